#include "engine/net/dns_message.h"

#include <algorithm>
#include <optional>
#include <string>

#include "engine/net/limits.h"

namespace swimscope::net {

namespace {

constexpr std::uint16_t kTypeA = 1;
constexpr std::uint16_t kTypeAaaa = 28;
constexpr std::uint16_t kTypeSrv = 33;
constexpr std::uint16_t kTypeAny = 255;
constexpr std::uint16_t kClassInternet = 1;
constexpr std::uint16_t kFlagResponse = 0x8000;
constexpr std::uint16_t kFlagRecursionDesired = 0x0100;
constexpr std::uint16_t kMaskFailure = 0x000f;
constexpr std::size_t kMaxDnsLabel = 63;

void putU16(base::Bytes& out, std::uint16_t value) {
    out.push_back(static_cast<std::uint8_t>(value >> 8));
    out.push_back(static_cast<std::uint8_t>(value));
}

/// Sequential reader. A read past the end sets the failed flag and returns zeros.
class Reader {
public:
    explicit Reader(base::BytesView bytes) : m_bytes(bytes) {}

    bool failed() const { return m_failed; }

    std::uint16_t u16() {
        const base::BytesView two = take(2);
        return two.empty() ? 0 : static_cast<std::uint16_t>(two[0] << 8 | two[1]);
    }

    base::BytesView take(std::size_t count) {
        if (count > m_bytes.size()) {
            m_failed = true;
            m_bytes = {};
            return {};
        }
        const base::BytesView part = m_bytes.first(count);
        m_bytes = m_bytes.subspan(count);
        return part;
    }

    /// Skips a name without following compression pointers.
    void skipName() {
        while (!m_failed) {
            const base::BytesView length = take(1);
            if (length.empty() || length[0] == 0) {
                return;
            }
            if ((length[0] & 0xc0) == 0xc0) {
                take(1);
                return;
            }
            take(length[0]);
        }
    }

private:
    base::BytesView m_bytes;
    bool m_failed = false;
};

/// Decodes the name at offset `at`, or returns "" if it is malformed. Always terminates, because
/// pointers must point backward and the name length is bounded.
std::string readName(base::BytesView message, std::size_t at) {
    std::string name;
    while (at < message.size() && message[at] != 0 && name.size() <= kMaxHostName) {
        const std::size_t length = message[at];
        if ((length & 0xc0) == 0xc0 && at + 1 < message.size()) {
            const std::size_t to = (length & 0x3f) << 8 | message[at + 1];
            if (to >= at) {
                return {};
            }
            at = to;
            continue;
        }
        if (length > kMaxDnsLabel || at + 1 + length > message.size()) {
            return {};
        }
        name +=
            (name.empty() ? "" : ".") + std::string(base::asText(message.subspan(at + 1, length)));
        at += 1 + length;
    }
    return name;
}

void readRecord(base::BytesView message, Reader& reader, DnsAnswer& out) {
    reader.skipName();
    const std::uint16_t type = reader.u16();
    reader.u16();
    reader.take(4);
    const base::BytesView data = reader.take(reader.u16());
    const bool address =
        (type == kTypeA && data.size() == 4) || (type == kTypeAaaa && data.size() == 16);
    if (address && out.addresses.size() < kMaxResolved) {
        out.addresses.push_back(*base::IpAddress::fromBytes(data));
    }
    // SRV data consists of priority, weight, port and target name.
    if (type == kTypeSrv && data.size() > 6 && out.services.size() < kMaxResolved) {
        const auto at = static_cast<std::size_t>(data.data() - message.data());
        out.services.push_back(
            {readName(message, at + 6), static_cast<std::uint16_t>(data[4] << 8 | data[5])});
    }
}

}  // namespace

base::Result<base::Bytes> encodeQuery(std::uint16_t id, std::string_view name) {
    if (!name.empty() && name.back() == '.') {
        name.remove_suffix(1);
    }
    if (name.empty() || name.size() > kMaxHostName) {
        return base::Error{base::phrase("the host name must be 1 to 253 characters long")};
    }
    const std::uint16_t type = isServiceName(name) ? kTypeSrv : kTypeAny;
    base::Bytes out;
    putU16(out, id);
    putU16(out, kFlagRecursionDesired);
    for (const std::uint16_t count : {1, 0, 0, 0}) {
        putU16(out, count);
    }
    while (true) {
        const std::string_view label = name.substr(0, name.find('.'));
        if (label.empty() || label.size() > kMaxDnsLabel) {
            return base::Error{
                base::phrase("each label of the host name must be 1 to 63 characters long")};
        }
        out.push_back(static_cast<std::uint8_t>(label.size()));
        out.insert(out.end(), label.begin(), label.end());
        if (label.size() == name.size()) {
            break;
        }
        name.remove_prefix(label.size() + 1);
    }
    out.push_back(0);
    putU16(out, type);
    putU16(out, kClassInternet);
    return out;
}

base::Result<DnsAnswer> decodeAnswer(base::BytesView message, std::uint16_t id) {
    Reader reader(message);
    const std::uint16_t gotId = reader.u16();
    const std::uint16_t flags = reader.u16();
    const std::uint16_t questions = reader.u16();
    const std::size_t answers = std::min<std::size_t>(reader.u16(), kMaxDnsRecords);
    reader.take(4);
    if (reader.failed() || gotId != id || (flags & kFlagResponse) == 0) {
        return base::Error{base::phrase("unexpected response from the DNS server")};
    }
    if ((flags & kMaskFailure) != 0) {
        return base::Error{
            base::phrase("the DNS server returned error code {0}", flags & kMaskFailure)};
    }
    for (std::uint16_t i = 0; i < questions && !reader.failed(); ++i) {
        reader.skipName();
        reader.take(4);
    }
    DnsAnswer answer;
    for (std::size_t i = 0; i < answers && !reader.failed(); ++i) {
        readRecord(message, reader, answer);
    }
    if (reader.failed()) {
        return base::Error{base::phrase("truncated DNS response")};
    }
    return answer;
}

}  // namespace swimscope::net
