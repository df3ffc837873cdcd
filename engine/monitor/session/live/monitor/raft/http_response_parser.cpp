#include "engine/monitor/session/live/monitor/raft/http_response_parser.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

namespace swimscope::session {

namespace http = boost::beast::http;

struct HttpResponseParser::Impl {
    http::response_parser<http::string_body> parser;
    /// Input that the parser has not consumed yet.
    std::string pending;
    std::size_t receivedBytes = 0;
};

HttpResponseParser::HttpResponseParser() : m_impl(std::make_unique<Impl>()) {
    m_impl->parser.body_limit(kMaxBytes);
}

HttpResponseParser::~HttpResponseParser() = default;

std::optional<base::Result<std::string>> HttpResponseParser::feed(std::string_view bytes) {
    auto& [parser, pending, receivedBytes] = *m_impl;
    receivedBytes += bytes.size();
    if (receivedBytes > kMaxBytes) {
        return base::Error{base::phrase("the response is too large")};
    }
    pending += bytes;
    while (!pending.empty()) {
        boost::beast::error_code error;
        pending.erase(0, parser.put(boost::asio::buffer(pending), error));
        if (error == http::error::need_more) {
            break;
        }
        if (error) {
            return base::Error{base::phrase("invalid HTTP response")};
        }
        if (parser.is_header_done() && parser.get().result() != http::status::ok) {
            return base::Error{
                base::phrase("HTTP status {0}", std::to_string(parser.get().result_int()))};
        }
        if (parser.is_done()) {
            return parser.get().body();
        }
    }
    return std::nullopt;
}

base::Result<std::string> HttpResponseParser::finish() {
    // Without a length or chunks, the end of the stream ends the body.
    if (m_impl->parser.is_header_done() && m_impl->parser.need_eof()) {
        return m_impl->parser.get().body();
    }
    return base::Error{base::phrase("incomplete HTTP response")};
}

}  // namespace swimscope::session
