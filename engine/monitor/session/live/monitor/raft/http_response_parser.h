#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/result.h"

namespace swimscope::session {

/// Incremental parser for one untrusted HTTP/1.x response, based on Boost.Beast. Not thread-safe.
class HttpResponseParser {
public:
    /// Maximum size of a response, including its header.
    static constexpr std::size_t kMaxBytes = 32 * 1024;

    HttpResponseParser();
    ~HttpResponseParser();

    /// Consumes the next bytes. Returns the body, an error, or nullopt if more input is needed. Any
    /// status other than 200 is an error. Do not use the parser after it has returned a result.
    std::optional<base::Result<std::string>> feed(std::string_view bytes);
    /// Like feed(), for the end of the stream.
    base::Result<std::string> finish();

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::session
