#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/common/net/loop.h"

namespace swimscope::service {

struct HttpResponse {
    /// Status code and reason phrase.
    const char* status = "200 OK";
    std::string body;
    const char* contentType = "text/plain; charset=utf-8";
};

/// Answers one GET or HEAD request per connection. Slow clients cannot block other clients, because
/// all I/O is asynchronous and a new connection replaces the oldest one at the limit. See limits.h.
/// Use the server only on the thread of its loop.
class HttpServer {
public:
    using Handler = std::function<HttpResponse(const std::string& path)>;

    HttpServer(net::Loop& loop, Handler handler);
    /// Closes all connections. The handler is not called afterward.
    ~HttpServer();

    /// Starts listening, or moves to another address. Port 0 selects an ephemeral port. After a
    /// failure, the server listens on the previous address.
    base::Status listen(const base::Endpoint& address);
    /// Returns the bound address.
    base::Endpoint address() const;

private:
    class Listener;
    std::shared_ptr<Listener> m_listener;
};

}  // namespace swimscope::service
