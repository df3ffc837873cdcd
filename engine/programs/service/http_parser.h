#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace swimscope::service {

/// Incremental parser for the header of one HTTP/1.x request, based on Boost.Beast. It ignores the
/// body. Not thread-safe.
class HttpParser {
public:
    enum class State : std::uint8_t {
        Incomplete,
        Complete,
        Malformed,
        TooLarge,  ///< The header exceeds kMaxHttpHeaderBytes.
    };

    HttpParser();
    ~HttpParser();

    /// Consumes the next bytes. Call it again only after it has returned Incomplete.
    State feed(std::string_view bytes);
    /// Returns the method of a complete request.
    std::string method() const;
    /// Returns the target of a complete request without the query.
    std::string path() const;
    /// Returns the Host header of a complete request without the port and brackets, or "" if the
    /// header is missing.
    std::string host() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::service
