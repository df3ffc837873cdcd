#pragma once

#include <any>
#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <typeindex>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/observer_key.h"
#include "engine/monitor/poller/fetch/view_budget.h"
#include "engine/monitor/recording/codec/limits.h"
#include "engine/node/wire/identity.h"
#include "recording.pb.h"

namespace swimscope::recording::codec {

/// Number of a definition. 0 is the empty value.
using Reference = std::uint32_t;
/// A message type and a field name.
using FieldId = std::pair<std::type_index, std::string_view>;

enum class ListKind : std::uint8_t {
    Members,
    Records,
    MergedRecords,
    Findings,
    Checks,
    Partitions,
    PendingNodes,
    ProbeRequests,
    Successors,
    PodNames,
    StateVersions,
    ResolvedFindings,
};

struct ListItem {
    Reference key = 0;
    std::uint64_t value = 0;

    bool operator==(const ListItem&) const = default;
};

/// A list that later lists can use as their base.
struct RecentList {
    /// Sorted by key, without duplicates.
    std::vector<ListItem> items;
    /// The decoder's result for `items`, and the number of bytes that a copy of it costs.
    std::any decoded = {};
    std::uint64_t decodedBytes = 0;
};

/// One member of a status; see pb::MemberDelta.
struct MemberRow {
    enum Field : std::uint8_t {
        Identity,
        Evaluation,
        UncountedObservers,
        DisagreeingObservers,
        LastResponse,
        LossRate,
        FieldCount
    };
    std::array<std::uint64_t, FieldCount> numbers{};
    /// The decoded size of the evaluation.
    std::uint64_t bytes = 0;
};

/// A field of pb::Segment.
struct Record {
    int number = 0;
    std::string_view content;
};

/// The state of one direction of the codec. The functions in mapping.h copy values into protobuf
/// messages if the mapper is encoding, and out of them if it is decoding, so that each type has one
/// mapping for both directions. The first violated requirement makes the mapper invalid. Mapping
/// then continues with default values, and the caller discards the result. Not thread-safe.
class Mapper {
public:
    enum class Mode : std::uint8_t { Encode, EncodeWithoutPayloads, Decode };

    /// Everything that later records can refer to. A header clears it.
    struct Tables {
        /// Time of the current entry, and the wall time minus that time.
        base::Instant now{};
        base::Duration wallOffset{};
        std::deque<std::string> definitions;
        /// Estimated memory use of `definitions`.
        std::size_t definitionBytes = 0;
        std::unordered_map<Reference, wire::IdentityRef> identities;
        /// The encoder's indexes of `definitions` and `identities`.
        std::unordered_map<std::string_view, Reference> references;
        std::unordered_map<const wire::Identity*, Reference> identityReferences;
        /// By kind and slot. The most recently used list is first.
        std::map<std::pair<ListKind, std::size_t>, std::vector<RecentList>> lists;
        std::map<FieldId, std::uint64_t> previousValues;
        /// The last quantized coordinate for each node name.
        std::unordered_map<Reference, std::vector<std::int64_t>> coordinates;
        /// The base of the next pb::StatusDelta, and the numbers of its members.
        diagnosis::ClusterStatusRef status = std::make_shared<diagnosis::ClusterStatus>();
        std::vector<MemberRow> members;
        /// The decoded size of each list of that status, and of its summary and headline.
        std::map<std::string_view, std::uint64_t> statusFieldBytes;
        /// The highest number of rows so far. Each column of a matrix has room for that many.
        std::size_t peakRowCount = 0;
        /// The last input of each observer since that status.
        std::map<diagnosis::ObserverKey, poller::MemberViewRef> polledViews;
    };

    /// See SegmentEncoder::Purpose for `isStream`, and SegmentDecoder for `origin`.
    explicit Mapper(Mode mode, bool isStream = false, base::Instant origin = {})
        : m_mode(mode), m_isStream(isStream), m_origin(origin) {}

    bool isEncoding() const { return m_mode != Mode::Decode; }
    bool isDecoding() const { return m_mode == Mode::Decode; }
    bool omitsPayloads() const { return m_mode == Mode::EncodeWithoutPayloads; }
    bool isStream() const { return m_isStream; }
    bool isValid() const { return m_isValid; }
    base::Instant origin() const { return m_origin; }
    Tables& tables() { return m_tables; }

    /// Makes the mapper invalid unless `condition` is true. Returns isValid().
    bool require(bool condition) {
        if (!condition) {
            m_isValid = false;
        }
        return m_isValid;
    }
    /// Counts `count` decoded objects of `size` bytes toward the expansion limits. Returns
    /// isValid(). Call it before allocating an amount of memory that the input controls. The
    /// encoder must count at least as much as the decoder, so that it writes only readable entries.
    bool charge(std::uint64_t count, std::size_t size = 1);
    /// Like charge(), but does not count toward the limit of one entry. Use it for memory that has
    /// a limit of its own.
    void chargeSegment(std::uint64_t bytes) {
        m_entryStart += bytes;
        m_expansion += bytes;
        charge(0);
    }
    /// Returns the number of bytes charged so far.
    std::uint64_t expansion() const { return m_expansion; }
    void resetExpansion() { m_expansion = 0; }
    /// Restarts the count toward the limit of one entry.
    void beginEntry() { m_entryStart = m_expansion; }
    /// Returns the limit on the decoded size of one entry, which is lower for the encoder.
    std::uint64_t maxEntryExpansion() const {
        return kMaxEntryExpansion / (isEncoding() ? kEncoderMargin : 1);
    }
    /// Counts `bytes` toward retainedBytes() until the result is destroyed.
    poller::ViewBudget::Lease retain(std::size_t bytes) { return m_views.lease(bytes); }
    std::size_t retainedBytes() const { return SIZE_MAX - m_views.availableBytes(); }
    /// Clears a payload that must not be recorded. Returns the number of bytes removed.
    std::size_t redact(base::Bytes& payload) const;

    /// Returns the reference for `content`, and adds a definition if there is none.
    Reference define(std::string_view content);
    /// Returns the content of a definition. The view is valid until the next header.
    std::string_view resolve(Reference reference);

    /// Appends a header if needed, the new definitions and `message` to `out`. If the mapper is
    /// invalid or a limit is exceeded, appends nothing, starts over with empty tables and returns
    /// false.
    bool write(int number, const google::protobuf::MessageLite& message, base::Bytes& out);
    /// Removes records from the front of `bytes` up to the first one that is neither a header nor a
    /// definition, and returns it. Returns nullopt at the end of `bytes` or on an error.
    std::optional<Record> read(base::BytesView& bytes);
    /// Parses a message. Returns isValid().
    bool parse(google::protobuf::MessageLite& message, std::string_view content);
    /// Returns the reason why the decoder is invalid.
    base::Error error() const;

    /// Maps a value that is stored as a message of type `Pb` in a definition.
    template <typename Pb, typename Value, typename Map = void (*)(Mapper&, Pb&, Value&)>
    Reference mapDefinition(Reference stored, Value& value, Map mapFields) {
        Pb message;
        charge(sizeof(Pb) + sizeof(Value));
        if (isEncoding()) {
            mapFields(*this, message, value);
            require(message.ByteSizeLong() <= kMaxMessageBytes);
            return define(message.SerializeAsString());
        }
        if (parse(message, resolve(stored))) {
            mapFields(*this, message, value);
        }
        return stored;
    }

    /// Like mapDefinition(), but the instants do not depend on the time of the entry.
    template <typename Pb, typename Value, typename Map = void (*)(Mapper&, Pb&, Value&)>
    Reference mapShared(Reference stored, Value& value, Map mapFields) {
        const base::Instant now = std::exchange(m_tables.now, m_origin);
        stored = mapDefinition<Pb>(stored, value, mapFields);
        m_tables.now = now;
        return stored;
    }

    /// Returns true if an optional field is set. The decoder then creates the value.
    template <typename Value>
    bool isPresent(bool isStored, std::optional<Value>& value) {
        if (isStored) {
            value.emplace();
        }
        return value.has_value();
    }

    /// Calls `mapElement(stored, value)` for each element of a repeated field.
    template <typename Field, typename Value, typename Map>
    void mapEach(Field& field, std::vector<Value>& values, Map mapElement) {
        const std::size_t count =
            isEncoding() ? values.size() : static_cast<std::size_t>(field.size());
        if (charge(count, sizeof(Value))) {
            values.resize(count);
        }
        for (std::size_t i = 0; i < values.size() && m_isValid; ++i) {
            if (isEncoding()) {
                *field.Add() = typename Field::value_type();
            }
            mapElement(field[static_cast<int>(i)], values[i]);
        }
    }

    /// Returns the alternative of type `Type` in a possibly nested variant, or null. The decoder
    /// creates the alternative if `isStored` is true.
    template <typename Type, typename Variant>
    Type* select(bool isStored, Variant& variant) {
        if (isStored) {
            variant = Type{};
        }
        return isStored || isEncoding() ? findAlternative<Type>(variant) : nullptr;
    }

private:
    template <typename Type, typename... Types>
    static Type* findAlternative(std::variant<Types...>& variant) {
        if constexpr ((std::is_same_v<Type, Types> || ...)) {
            return std::get_if<Type>(&variant);
        } else {
            Type* found = nullptr;
            (searchAlternative<Types>(variant, found), ...);
            return found;
        }
    }

    template <typename Inner, typename Type>
    static void searchAlternative(auto& variant, Type*& found) {
        if constexpr (base::Variant<Inner>) {
            if (Inner* inner = std::get_if<Inner>(&variant)) {
                found = findAlternative<Type>(*inner);
            }
        }
    }

    void addDefinition(std::string_view content);
    void reset();

    Mode m_mode;
    bool m_isStream;
    base::Instant m_origin;
    Tables m_tables;
    poller::ViewBudget m_views{SIZE_MAX};
    bool m_isValid = true;
    bool m_hasHeader = false;
    /// The version of the last header.
    std::uint32_t m_version = kFormatVersion;
    /// Number of definitions that the encoder has written.
    std::size_t m_writtenCount = 0;
    std::uint64_t m_expansion = 0;
    /// Value of `m_expansion` at the start of the current entry.
    std::uint64_t m_entryStart = 0;
};

}  // namespace swimscope::recording::codec
