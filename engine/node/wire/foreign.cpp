#include "engine/node/wire/foreign.h"

#include <algorithm>
#include <span>
#include <string_view>

namespace swimscope::wire {

namespace {

/// HTTP request prefixes (RFC 9110 section 9 and RFC 9113 section 3.4).
constexpr std::string_view kHttp[] = {"GET ",   "HEAD ",   "POST ",    "PUT ",
                                      "PATCH ", "DELETE ", "OPTIONS ", "CONNECT ",
                                      "TRACE ", "PRI * ",  "HTTP/"};
/// TLS (RFC 8446 section 5.1) and DTLS (RFC 9147 section 4) handshake records.
constexpr std::string_view kTls[] = {"\x16\x03", "\x16\xfe"};
/// Prefix of the SSH identification string (RFC 4253 section 4.2).
constexpr std::string_view kSsh[] = {"SSH-"};

bool startsWithAny(std::string_view text, std::span<const std::string_view> prefixes) {
    return std::any_of(prefixes.begin(), prefixes.end(),
                       [text](std::string_view prefix) { return text.starts_with(prefix); });
}

}  // namespace

std::optional<base::Phrase> detectForeignProtocol(base::BytesView bytes) {
    const std::string_view text = base::asText(bytes);
    if (startsWithAny(text, kHttp)) {
        return base::phrase("received HTTP instead of memberlist traffic");
    }
    if (startsWithAny(text, kTls)) {
        return base::phrase("received TLS instead of memberlist traffic");
    }
    if (startsWithAny(text, kSsh)) {
        return base::phrase("received SSH instead of memberlist traffic");
    }
    return std::nullopt;
}

}  // namespace swimscope::wire
