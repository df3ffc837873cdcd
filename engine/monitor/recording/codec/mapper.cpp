#include "engine/monitor/recording/codec/mapper.h"

#include <algorithm>

#include "engine/payload/gossip_keys.h"

namespace swimscope::recording::codec {

namespace {

/// Protobuf's wire type for bytes and messages, in the low bits of a tag.
constexpr std::uint64_t kLengthDelimited = 2;
constexpr int kWireTypeBits = 3;
/// Estimated memory use of a definition in addition to its content.
constexpr std::size_t kDefinitionOverhead = 96;
/// A header counts this many bytes toward the expansion limits, which bounds the number of headers.
constexpr std::size_t kHeaderCost = 64'000;

void appendRecord(int number, std::string_view content, base::Bytes& out) {
    out.push_back(static_cast<std::uint8_t>(number << kWireTypeBits | kLengthDelimited));
    std::size_t length = content.size();
    for (; length >= 0x80; length >>= 7) {
        out.push_back(static_cast<std::uint8_t>(length | 0x80));
    }
    out.push_back(static_cast<std::uint8_t>(length));
    out.insert(out.end(), content.begin(), content.end());
}

std::optional<Record> takeRecord(base::BytesView& bytes) {
    const auto tag = base::takeVarint(bytes);
    const auto length = tag ? base::takeVarint(bytes) : std::nullopt;
    if (!length || *length > bytes.size()) {
        return std::nullopt;
    }
    const auto wireType = *tag % (1 << kWireTypeBits);
    if (*tag > UINT32_MAX || wireType != kLengthDelimited) {
        return std::nullopt;
    }
    const Record record{static_cast<int>(*tag >> kWireTypeBits),
                        base::asText(bytes.first(*length))};
    bytes = bytes.subspan(*length);
    return record;
}

}  // namespace

bool Mapper::charge(std::uint64_t count, std::size_t size) {
    if (require(count <= kMaxEntryExpansion)) {
        m_expansion += count * size;
        require(m_expansion - m_entryStart <= maxEntryExpansion());
        // The owner of an encoder ends the segment in time, and a stream has no end.
        require(isEncoding() || m_expansion <= kMaxSegmentExpansion);
    }
    return m_isValid;
}

std::size_t Mapper::redact(base::Bytes& payload) const {
    if (!omitsPayloads() && !payload::containsKeys(payload)) {
        return 0;
    }
    return std::exchange(payload, {}).size();
}

Reference Mapper::define(std::string_view content) {
    if (content.empty() || !charge(content.size())) {
        return 0;
    }
    if (const auto known = m_tables.references.find(content); known != m_tables.references.end()) {
        return known->second;
    }
    addDefinition(content);
    const auto reference = static_cast<Reference>(m_tables.definitions.size());
    if (m_isValid) {
        m_tables.references.emplace(m_tables.definitions.back(), reference);
    }
    return reference;
}

std::string_view Mapper::resolve(Reference reference) {
    if (reference == 0 || !require(reference <= m_tables.definitions.size())) {
        return {};
    }
    const std::string_view content = m_tables.definitions[reference - 1];
    return charge(content.size()) ? content : std::string_view();
}

bool Mapper::write(int number, const google::protobuf::MessageLite& message, base::Bytes& out) {
    if (!require(message.ByteSizeLong() <= kMaxMessageBytes)) {
        // No decoder will see this entry.
        m_expansion = m_entryStart;
        reset();
        return false;
    }
    if (!m_hasHeader) {
        m_hasHeader = true;
        pb::Header header;
        header.set_version(kFormatVersion);
        appendRecord(pb::Segment::kHeaderFieldNumber, header.SerializeAsString(), out);
    }
    for (; m_writtenCount < m_tables.definitions.size(); ++m_writtenCount) {
        appendRecord(pb::Segment::kDefinitionFieldNumber, m_tables.definitions[m_writtenCount],
                     out);
    }
    appendRecord(number, message.SerializeAsString(), out);
    if (m_tables.definitionBytes > kTableResetBytes) {
        reset();
    }
    return true;
}

std::optional<Record> Mapper::read(base::BytesView& bytes) {
    beginEntry();
    while (m_isValid && !bytes.empty()) {
        const std::optional<Record> record = takeRecord(bytes);
        if (!require(record &&
                     (m_hasHeader || record->number == pb::Segment::kHeaderFieldNumber))) {
            break;
        }
        if (record->number == pb::Segment::kHeaderFieldNumber) {
            reset();
            pb::Header header;
            if (parse(header, record->content) && header.version() > 0) {
                m_version = header.version();
            }
            const bool isReadable =
                header.version() >= kOldestFormatVersion && header.version() <= kFormatVersion;
            m_hasHeader = require(isReadable) && charge(kHeaderCost);
        } else if (record->number == pb::Segment::kDefinitionFieldNumber) {
            addDefinition(record->content);
        } else {
            return record;
        }
    }
    return std::nullopt;
}

bool Mapper::parse(google::protobuf::MessageLite& message, std::string_view content) {
    return require(m_isValid && content.size() <= kMaxMessageBytes &&
                   message.ParseFromArray(content.data(), static_cast<int>(content.size())));
}

base::Error Mapper::error() const {
    if (m_version > kFormatVersion) {
        return {
            base::phrase("Cannot read the recording: it requires a newer version of Swimscope")};
    }
    if (m_version < kOldestFormatVersion) {
        return {base::phrase("Cannot read the recording: an older version of Swimscope made it")};
    }
    return {base::phrase("Cannot read the recording: the data is damaged")};
}

void Mapper::addDefinition(std::string_view content) {
    m_tables.definitionBytes += content.size() + kDefinitionOverhead;
    if (require(m_tables.definitionBytes <= kMaxTableBytes)) {
        m_tables.definitions.emplace_back(content);
    }
}

void Mapper::reset() {
    m_tables = {};
    m_tables.now = m_origin;
    m_isValid = true;
    m_hasHeader = false;
    m_writtenCount = 0;
}

}  // namespace swimscope::recording::codec
