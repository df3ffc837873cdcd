#include "engine/programs/service/http_parser.h"

#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include "engine/programs/service/limits.h"

namespace swimscope::service {

namespace http = boost::beast::http;

struct HttpParser::Impl {
    http::request_parser<http::empty_body> parser;
    /// Input that the parser has not consumed yet.
    std::string pending;
};

HttpParser::HttpParser() : m_impl(std::make_unique<Impl>()) {
    m_impl->parser.header_limit(kMaxHttpHeaderBytes);
}

HttpParser::~HttpParser() = default;

HttpParser::State HttpParser::feed(std::string_view bytes) {
    std::string& pending = m_impl->pending;
    pending += bytes;
    boost::beast::error_code error;
    pending.erase(0, m_impl->parser.put(boost::asio::buffer(pending), error));
    if (error == http::error::header_limit) {
        return State::TooLarge;
    }
    if (error && error != http::error::need_more) {
        return State::Malformed;
    }
    return m_impl->parser.is_header_done() ? State::Complete : State::Incomplete;
}

std::string HttpParser::method() const {
    const auto method = m_impl->parser.get().method_string();
    return {method.data(), method.size()};
}

std::string HttpParser::path() const {
    const auto target = m_impl->parser.get().target();
    return {target.data(), std::min(target.size(), target.find('?'))};
}

std::string HttpParser::host() const {
    const auto field = m_impl->parser.get()[http::field::host];
    const std::string_view text(field.data(), field.size());
    if (text.starts_with('[')) {
        return std::string(text.substr(1, text.find(']') - 1));
    }
    return std::string(text.substr(0, text.find(':')));
}

}  // namespace swimscope::service
