#pragma once

#include <algorithm>
#include <any>
#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <typeindex>
#include <utility>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/cow_array.h"
#include "engine/base/shared.h"
#include "engine/base/time.h"
#include "engine/diagnosis/archive/reflection.h"

namespace swimscope::diagnosis {

/// Saves or loads values in a compact binary format. The same code describes both directions.
///
/// Numbers, enumerations, times, containers, owning pointers and aggregates need no code. For any
/// other type, or to validate an aggregate, declare `void transfer(Archive&, T&)`; see
/// state_layout.h. Such a function must not modify the value unless isLoading() is true.
///
/// Loaded bytes are untrusted. After the first error, all further numbers are 0 and all further
/// containers are empty. Loading expects default-constructed values.
class Archive {
public:
    /// Loaded instants and durations are clamped to these magnitudes, 36 years and 417 days, so
    /// that later arithmetic cannot overflow.
    static constexpr base::Duration kMaxInstant{std::int64_t{1} << 60};
    static constexpr base::Duration kMaxDuration{std::int64_t{1} << 55};

    template <typename T>
    static base::Bytes save(const T& value) {
        Archive archive(Mode::Save, {});
        archive(hashLayout<T>(), value);
        return std::move(archive.m_output);
    }

    enum class LoadResult : std::uint8_t { Loaded, OtherLayout, Malformed };
    template <typename T>
    static LoadResult load(base::BytesView bytes, T& value) {
        Archive archive(Mode::Load, bytes);
        std::uint64_t layout = 0;
        archive(layout);
        if (layout != hashLayout<T>()) {
            return LoadResult::OtherLayout;
        }
        archive(value);
        return archive.m_isValid && archive.m_input.empty() ? LoadResult::Loaded
                                                            : LoadResult::Malformed;
    }

    /// Transfers each value. Const values can only be saved.
    template <typename... T>
    void operator()(T&&... values) {
        (transferValue(const_cast<std::remove_cvref_t<T>&>(values)), ...);
    }
    template <typename Aggregate>
    void transferFields(Aggregate& value) {
        reflection::visitFields(value, *this);
    }
    /// Transfers a number from 0 to `max`: saves and returns `value`, or returns the loaded number.
    std::uint64_t transferNumber(std::uint64_t value, std::uint64_t max);

    /// Transfers an object that may be referenced several times. `transferObject` runs only for the
    /// first `value` that is saved with `key`, and later ones are loaded as copies of the first.
    template <typename T, typename Function>
    void transferShared(T& value, const std::string& key, const Function& transferObject) {
        SharedObjects& table = m_shared[typeid(T)];
        const auto known = table.indexes.find(key);
        if (transferNumber(known == table.indexes.end(), 1) == 1) {
            const std::uint64_t before = m_budget;
            transferObject();
            table.indexes.emplace(key, table.objects.size());
            table.objects.emplace_back(value, before - m_budget);
            return;
        }
        // Consecutive indexes compress well as differences.
        table.last += static_cast<std::size_t>(transferSigned(
            isLoading() ? 0 : static_cast<std::int64_t>(known->second - table.last)));
        if (isLoading() && require(table.last < table.objects.size()) &&
            allocate(table.objects[table.last].second)) {
            value = std::any_cast<const T&>(table.objects[table.last].first);
        }
    }

    bool isLoading() const { return m_mode != Mode::Save; }
    /// Returns true if values are being loaded and all so far are valid.
    bool hasLoaded() const { return m_mode == Mode::Load && m_isValid; }
    /// Rejects the loaded bytes unless `condition` is true. Returns hasLoaded().
    bool require(bool condition);
    /// Accounts for memory that loading needs, and rejects the bytes if the total is out of
    /// proportion to their size. Returns hasLoaded().
    bool allocate(std::uint64_t bytes);

    /// Magnitude to which loaded durations are clamped.
    base::Duration durationLimit = kMaxDuration;

private:
    /// Hash loads one element into every container and hashes the range of each number.
    enum class Mode : std::uint8_t { Save, Load, Hash };
    struct SharedObjects {
        std::map<std::string, std::size_t> indexes;
        /// Each object and its size. A reference counts in full, because users may copy the object.
        std::vector<std::pair<std::any, std::uint64_t>> objects;
        std::size_t last = 0;
    };

    Archive(Mode mode, base::BytesView input);

    /// Returns a hash of the order, nesting and ranges of all fields, and of the enumerator names.
    template <typename T>
    static std::uint64_t hashLayout() {
        static const std::uint64_t kHash = [] {
            Archive archive(Mode::Hash, {});
            archive(*std::make_unique<T>());
            // The top bit gives the saved hash a constant length.
            return archive.m_hash | std::uint64_t{1} << 63;
        }();
        return kHash;
    }
    void addToHash(std::uint64_t value);
    std::int64_t transferSigned(std::int64_t value);
    std::size_t transferSize(std::size_t size, std::size_t elementBytes);

    template <typename T>
    void store(T& target, T value) const {
        if (isLoading()) {
            target = std::move(value);
        }
    }

    template <typename T>
    void transferValue(T& value) {
        if constexpr (requires { transfer(*this, value); }) {
            transfer(*this, value);
        } else if constexpr (std::is_unsigned_v<T>) {
            store(value, static_cast<T>(transferNumber(value, std::numeric_limits<T>::max())));
        } else if constexpr (std::is_enum_v<T>) {
            transferEnum(value);
        } else if constexpr (requires { transferBuiltIn(value); }) {
            transferBuiltIn(value);
        } else if constexpr (requires { value.clear(); }) {
            transferContainer(value);
        } else {
            static_assert(std::is_aggregate_v<T>, "Declare transfer(Archive&, T&) for this type");
            transferFields(value);
        }
    }

    template <typename Enum>
    void transferEnum(Enum& value) {
        static const std::vector<std::string_view> kNames = reflection::listEnumerators<Enum>();
        store(value,
              static_cast<Enum>(transferEnumerator(static_cast<std::size_t>(value), kNames)));
    }
    std::size_t transferEnumerator(std::size_t value, const std::vector<std::string_view>& names);

    template <typename Container>
    void transferContainer(Container& all) {
        using Element = typename Container::value_type;
        constexpr bool kHasKeys = requires {
            typename Container::key_type;
        };
        constexpr std::size_t kTreeNodeBytes = 48;
        const std::size_t size =
            transferSize(all.size(), sizeof(Element) + (kHasKeys ? kTreeNodeBytes : 0));
        if (!isLoading()) {
            // Hash order would make the bytes differ between equal states.
            if constexpr (requires { typename Container::hasher; }) {
                std::map<std::string_view, const Element*> sorted;
                for (const Element& element : all) {
                    sorted.emplace(element.first, &element);
                }
                for (const auto& entry : sorted) {
                    (*this)(*entry.second);
                }
            } else {
                for (const Element& element : all) {
                    (*this)(element);
                }
            }
            return;
        }
        all.clear();
        for (std::size_t i = 0; i < size && m_isValid; ++i) {
            if constexpr (requires { typename Container::mapped_type; }) {
                typename Container::key_type key{};
                (*this)(key);
                const auto [entry, isNew] = all.try_emplace(std::move(key));
                require(isNew);
                (*this)(entry->second);
            } else {
                Element element{};
                (*this)(element);
                all.insert(all.end(), std::move(element));
            }
        }
        addToHash(kHasKeys ? '}' : ']');
    }

    /// Transfers a nullable value. `create` makes `pointer` refer to a default-constructed value.
    template <typename Pointer, typename Function>
    void transferOptional(Pointer& pointer, const Function& create) {
        if (transferNumber(pointer ? 1 : 0, 1) == 1) {
            if (isLoading()) {
                allocate(sizeof(*pointer));
                create();
            }
            (*this)(*pointer);
            addToHash('?');
        }
    }

    void transferBuiltIn(double& value);
    void transferBuiltIn(std::string& text);
    void transferBuiltIn(base::Duration& duration);
    void transferBuiltIn(base::Instant& instant);
    void transferBuiltIn(base::WallTime& time);
    template <typename T>
    void transferBuiltIn(std::optional<T>& value) {
        transferOptional(value, [&value] { value = T{}; });
    }
    template <typename T>
    void transferBuiltIn(std::unique_ptr<T>& pointer) {
        transferOptional(pointer, [&pointer] { pointer = std::make_unique<T>(); });
    }
    template <typename T>
    void transferBuiltIn(std::shared_ptr<const T>& pointer) {
        transferOptional(pointer, [&pointer] { pointer = std::make_shared<T>(); });
    }
    template <typename T>
    void transferBuiltIn(base::Ref<T>& pointer) {
        const auto address = reinterpret_cast<std::uintptr_t>(pointer ? &*pointer : nullptr);
        transferShared(pointer, std::to_string(address), [&] {
            transferOptional(pointer, [&pointer] { pointer = base::Ref<T>::make(); });
        });
    }

    const Mode m_mode;
    base::BytesView m_input;
    base::Bytes m_output;
    bool m_isValid = true;
    /// Number of bytes that loading may still allocate.
    std::uint64_t m_budget = 0;
    std::uint64_t m_hash = 0;
    std::map<std::type_index, SharedObjects> m_shared;
};

template <typename First, typename Second>
void transfer(Archive& archive, std::pair<First, Second>& pair) {
    archive(pair.first, pair.second);
}

template <typename T, std::size_t Size>
void transfer(Archive& archive, std::array<T, Size>& all) {
    for (T& element : all) {
        archive(element);
    }
}

template <typename T>
void transfer(Archive& archive, base::Shared<T>& shared) {
    std::optional<T> value = *shared == T() ? std::nullopt : std::optional(*shared);
    archive(value);
    if (archive.hasLoaded() && value) {
        shared = *std::move(value);
    }
}

template <typename T, std::size_t BlockSize>
void transfer(Archive& archive, base::CowArray<T, BlockSize>& array) {
    std::vector<T> all(array.begin(), array.end());
    archive(all);
    for (std::size_t i = 0; archive.hasLoaded() && i < all.size(); ++i) {
        array.append(std::move(all[i]));
    }
}

}  // namespace swimscope::diagnosis
