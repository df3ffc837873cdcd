#pragma once

#include <chrono>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <type_traits>
#include <variant>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/entry.h"
#include "engine/products/products.h"

/// Fills and prints every field of the engine's value types. The fields are found with structured
/// bindings, so a test that uses these helpers also covers fields that are added later.
namespace swimscope::test {

struct AnyField {
    template <typename T>
    operator T() const;
};

template <typename T, typename... Fields>
constexpr std::size_t countFields() {
    if constexpr (requires { T{Fields{}..., AnyField{}}; }) {
        return countFields<T, Fields..., AnyField>();
    } else {
        return sizeof...(Fields);
    }
}

/// Returns references to the fields of an aggregate.
template <typename T>
auto tieFields(T& value) {
    constexpr std::size_t kCount = countFields<std::remove_const_t<T>>();
#define TIE_FIELDS(count, ...)        \
    if constexpr (kCount == count) {  \
        auto& [__VA_ARGS__] = value;  \
        return std::tie(__VA_ARGS__); \
    }
    TIE_FIELDS(1, m1)
    TIE_FIELDS(2, m1, m2)
    TIE_FIELDS(3, m1, m2, m3)
    TIE_FIELDS(4, m1, m2, m3, m4)
    TIE_FIELDS(5, m1, m2, m3, m4, m5)
    TIE_FIELDS(6, m1, m2, m3, m4, m5, m6)
    TIE_FIELDS(7, m1, m2, m3, m4, m5, m6, m7)
    TIE_FIELDS(8, m1, m2, m3, m4, m5, m6, m7, m8)
    TIE_FIELDS(9, m1, m2, m3, m4, m5, m6, m7, m8, m9)
    TIE_FIELDS(10, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10)
    TIE_FIELDS(11, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11)
    TIE_FIELDS(12, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12)
    TIE_FIELDS(13, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13)
    TIE_FIELDS(14, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14)
    TIE_FIELDS(15, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15)
    TIE_FIELDS(16, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16)
    TIE_FIELDS(17, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17)
    TIE_FIELDS(18, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18)
    TIE_FIELDS(19, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19)
    TIE_FIELDS(20, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20)
    TIE_FIELDS(21, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21)
    TIE_FIELDS(22, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22)
    TIE_FIELDS(23, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23)
    TIE_FIELDS(24, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24)
    TIE_FIELDS(25, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24, m25)
    TIE_FIELDS(26, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24, m25, m26)
    TIE_FIELDS(27, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24, m25, m26, m27)
    TIE_FIELDS(28, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24, m25, m26, m27, m28)
    TIE_FIELDS(29, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24, m25, m26, m27, m28, m29)
    TIE_FIELDS(30, m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18,
               m19, m20, m21, m22, m23, m24, m25, m26, m27, m28, m29, m30)
#undef TIE_FIELDS
    if constexpr (kCount == 0) {
        return std::tuple();
    }
}

template <typename T, template <typename...> typename Template>
inline constexpr bool kIsInstanceOf = false;
template <template <typename...> typename Template, typename... Arguments>
inline constexpr bool kIsInstanceOf<Template<Arguments...>, Template> = true;

/// Generates valid values. Texts and instants ascend, so lists of them are sorted.
class ValueGenerator {
public:
    /// `defaultShare` is the probability that a field keeps its default, which can violate the
    /// invariants that the engine maintains.
    explicit ValueGenerator(std::uint64_t seed, double defaultShare = 0)
        : m_random(seed), m_defaultShare(defaultShare) {}

    template <typename T>
    T make() {
        T value{};
        fill(value);
        return value;
    }

    /// Calls `use` with a generated value of each alternative, including those of nested variants.
    template <typename Variant, typename Use>
    void makeAlternatives(Use use) {
        [&]<typename... Types>(std::variant<Types...>*) {
            (makeAlternative<Types>(use), ...);
        }(static_cast<Variant*>(nullptr));
    }

private:
    template <typename T, typename Use>
    void makeAlternative(Use& use) {
        if constexpr (base::Variant<T>) {
            makeAlternatives<T>(use);
        } else {
            use(make<T>());
        }
    }

    template <typename T>
    void fill(T& value) {
        if constexpr (std::is_same_v<T, bool> || std::is_enum_v<T>) {
            value = static_cast<T>(m_random.nextBelow(2));
        } else if constexpr (std::is_arithmetic_v<T>) {
            value = static_cast<T>(1 + m_random.nextBelow(60'000));
        } else if constexpr (kIsInstanceOf<T, std::chrono::duration>) {
            value = T(1 + m_random.nextBelow(5'000'000'000));
        } else if constexpr (kIsInstanceOf<T, std::chrono::time_point>) {
            value = T(m_time += make<base::Duration>());
        } else if constexpr (kIsInstanceOf<T, std::optional>) {
            value = m_random.nextBelow(4) > 0 ? T(make<typename T::value_type>()) : T();
        } else if constexpr (kIsInstanceOf<T, std::vector> || kIsInstanceOf<T, std::set>) {
            value = {make<typename T::value_type>(), make<typename T::value_type>()};
        } else if constexpr (kIsInstanceOf<T, std::map>) {
            value.emplace(make<typename T::key_type>(), make<typename T::mapped_type>());
        } else if constexpr (kIsInstanceOf<T, std::shared_ptr>) {
            using Element = std::remove_const_t<typename T::element_type>;
            value = std::make_shared<Element>(make<Element>());
        } else if constexpr (kIsInstanceOf<T, base::Shared>) {
            value = make<std::remove_cvref_t<decltype(*value)>>();
        } else {
            std::apply([this](auto&... fields) { (this->fillField(fields), ...); },
                       tieFields(value));
            repair(value);
        }
    }
    template <typename T>
    void fillField(T& field) {
        if (m_defaultShare == 0 || m_random.nextDouble() >= m_defaultShare) {
            fill(field);
        }
    }
    /// No decoder returns a null identity.
    void fillField(wire::IdentityRef& identity) { fill(identity); }
    /// A view has either its decoded state, its opaque state, or the size and digest of that state.
    void fill(poller::MemberView& view) {
        fill<poller::MemberView>(view);
        if (make<bool>()) {
            view.omitted = {};
            view.userState.clear();
        } else if (make<bool>()) {
            view.omitted = {};
            view.state.reset();
        } else {
            view.state.reset();
            view.omitted = {view.omitted.size, view.omitted.digest};
            view.userState.clear();
        }
    }
    void fill(poller::RecordList& records) {
        for (int i = 0; i < 2; ++i) {
            records.add({make<std::string>(), make<std::uint64_t>(), make<std::string>()});
        }
    }
    void fill(diagnosis::CauseCode& code) {
        code = products::all().causes()[m_random.nextBelow(products::all().causes().size())];
    }
    void fill(std::string& text) { text = "text-" + std::to_string(++m_textNumber); }
    void fill(base::Bytes& bytes) { bytes = base::toBytes(make<std::string>()); }
    void fill(app_protocols::Tags& tags) { tags = {{make<std::string>(), make<std::string>()}}; }
    void fill(base::IpAddress& ip) {
        ip = base::IpAddress::parse("fe80::1")->withScopeId(make<std::uint32_t>());
    }
    void fill(base::Phrase& phrase) {
        phrase = base::phrase("{0}: {1}", make<std::string>(),
                              base::counted(m_random.nextBelow(3), "{0} node", "{0} nodes"));
    }
    void fill(base::LocalizedText& text) { text = make<base::Phrase>(); }
    void fill(base::ErrorText& text) { text = base::ErrorText(make<base::LocalizedText>()); }
    void fill(wire::IdentityRef& identity) {
        identity = wire::Identity::create(make<std::string>(), make<base::Endpoint>(),
                                          make<base::Bytes>(), make<base::Bytes>());
    }
    void fill(poller::ViewRows& rows) { rows = make<std::vector<poller::ViewRow>>(); }
    /// The lease of a member view is not recorded.
    void fill(std::shared_ptr<const void>&) {}
    /// A recording keeps only the counters that the GUI displays.
    void fill(swim::Counters& counters) {
        fill(counters.rejected);
        fill(counters.health);
    }
    void fill(events::NodeMetrics& metrics) {
        fill(metrics.counters);
        fill(metrics.dropped);
        fill(metrics.encrypted);
        fill(metrics.payloadLimits);
    }
    /// Statuses have their own tests.
    void fill(events::StatusEvaluated& event) {
        event.status = std::make_shared<diagnosis::ClusterStatus>();
    }
    void fill(app_protocols::SerfStatus& status) { status = app_protocols::SerfStatus::Leaving; }

    /// Establish the invariants between fields.
    template <typename T>
    static void repair(T&) {}
    static void repair(poller::EndpointCheckResult& result) {
        if (!result.responses.empty()) {
            result.responses[0].request.kind = poller::CheckKind::AsConfigured;
        }
    }
    static void repair(diagnosis::Finding& finding) {
        finding.startMargin = abs(finding.startMargin);
        finding.endMargin = abs(finding.endMargin);
        finding.unknownCode.clear();
    }
    static void repair(diagnosis::FindingEvent& event) { event.trace.clear(); }
    static void repair(diagnosis::NodeEvaluation& evaluation) { evaluation.lossRate = 1.0 / 3; }
    static void repair(swim::CommandResult& result) {
        result.transmissions.clear();
        result.cause = {};
    }
    /// A recording has the time in the enclosing entry, and omits the other fields.
    static void repair(events::JournalEntry& entry) {
        entry.time = {};
        entry.isRoutine = false;
        entry.joinedNodes.reset();
        entry.summarizedKind = events::JournalKind::Unknown;
    }

    base::Random m_random;
    const double m_defaultShare;
    base::Duration m_time{};
    int m_textNumber = 100'000;
};

/// Returns the contents of all fields, for comparison.
template <typename T>
std::string dumpFields(const T& value) {
    if constexpr (std::is_enum_v<T>) {
        return std::to_string(static_cast<int>(value));
    } else if constexpr (std::is_arithmetic_v<T>) {
        return std::to_string(value);
    } else if constexpr (std::is_convertible_v<T, std::string_view> &&
                         !std::is_base_of_v<base::LocalizedText, T>) {
        return base::printable(value);
    } else if constexpr (kIsInstanceOf<T, std::chrono::duration>) {
        return std::to_string(value.count());
    } else if constexpr (kIsInstanceOf<T, std::chrono::time_point>) {
        return dumpFields(value.time_since_epoch());
    } else if constexpr (std::is_same_v<T, diagnosis::CauseCode>) {
        return diagnosis::causeName(value);
    } else if constexpr (std::is_same_v<T, base::IpAddress>) {
        return base::toHex(value.bytes()) + "%" + std::to_string(value.scopeId());
    } else if constexpr (std::is_same_v<T, base::Phrase>) {
        return value.empty() ? ""
                             : dumpFields(std::tuple(value.key(), value.singular(), value.count(),
                                                     value.arguments()));
    } else if constexpr (std::is_base_of_v<base::LocalizedText, T>) {
        return dumpFields(value.phrase());
    } else if constexpr (std::is_same_v<T, wire::IdentityRef>) {
        return dumpFields(std::tuple(value->name(), value->address(), base::toHex(value->ipBytes()),
                                     base::toHex(value->meta()),
                                     base::toHex(value->versionBytes())));
    } else if constexpr (std::is_same_v<T, diagnosis::ClusterStatusRef> ||
                         std::is_same_v<T, std::shared_ptr<const void>>) {
        return "not compared";
    } else if constexpr (kIsInstanceOf<T, std::optional> || kIsInstanceOf<T, std::shared_ptr>) {
        return value ? dumpFields(*value) : "none";
    } else if constexpr (kIsInstanceOf<T, base::Shared>) {
        return dumpFields(*value);
    } else if constexpr (base::Variant<T>) {
        return std::to_string(value.index()) + ":" +
               std::visit([](const auto& active) { return dumpFields(active); }, value);
    } else if constexpr (kIsInstanceOf<T, std::tuple> || kIsInstanceOf<T, std::pair>) {
        std::string text = "{";
        std::apply([&](const auto&... fields) { ((text += dumpFields(fields) + " "), ...); },
                   value);
        return text + "}";
    } else if constexpr (requires { value.begin(); }) {
        std::string text = "[";
        for (const auto& element : value) {
            text += dumpFields(element) + " ";
        }
        return text + "]";
    } else {
        return dumpFields(tieFields(value));
    }
}

}  // namespace swimscope::test
