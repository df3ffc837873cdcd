#include "engine/programs/service/resource_check.h"

#include <cerrno>
#include <filesystem>
#include <system_error>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/open_socket.h"
#include "engine/common/platform/file.h"
#include "engine/common/platform/unix_socket.h"

namespace swimscope::service {

namespace {

asio::error_code tryBind(const base::Endpoint& address) {
    asio::io_context context;
    asio::ip::tcp::acceptor acceptor(context);
    const asio::ip::tcp::endpoint endpoint(net::toAsio(address.ip).value_or(asio::ip::address()),
                                           address.port);
    asio::error_code error = net::openSocket(acceptor, endpoint.protocol());
    if (!error) {
        acceptor.set_option(asio::socket_base::reuse_address(true), error);
    }
    if (!error) {
        acceptor.bind(endpoint, error);
    }
    return error;
}

std::error_code tryListen(const std::string& path) {
    if (!platform::listenUnixSocket(path)) {
        return {errno, std::generic_category()};
    }
    std::error_code error;
    std::filesystem::remove(path, error);
    return error;
}

/// The service creates a missing folder, so the nearest existing ancestor must be writable.
std::error_code tryWrite(const std::string& folder) {
    std::error_code error;
    std::filesystem::path existing = std::filesystem::absolute(folder, error);
    while (existing.has_relative_path() && !std::filesystem::exists(existing, error)) {
        existing = existing.parent_path();
    }
    std::string file = (existing / ".swimscope-check").string();
    error = platform::createTemporaryFile(file);
    if (!error) {
        std::filesystem::remove(file, error);
    }
    return error;
}

}  // namespace

base::Result<std::vector<std::string>> checkResources(const Config& config) {
    std::vector<std::string> inUse;
    if (const asio::error_code error = tryBind(config.listen);
        error == asio::error::address_in_use) {
        inUse.push_back(config.listen.toString());
    } else if (error) {
        return base::Error{
            base::phrase("Cannot listen on {0}: {1}", config.listen.toString(), error.message())};
    }
    if (!config.socket.empty()) {
        const std::error_code error = tryListen(config.socket);
        std::error_code ignored;
        if (error == std::errc::address_in_use &&
            std::filesystem::is_socket(config.socket, ignored)) {
            inUse.push_back(config.socket);
        } else if (error) {
            return base::Error{
                base::phrase("Cannot listen on {0}: {1}", config.socket, error.message())};
        }
    }
    for (const ClusterConfig& cluster : config.clusters) {
        if (const std::error_code error = tryWrite(cluster.historyFolder())) {
            return base::Error{base::verbatim("Cannot write to the history folder " +
                                              cluster.historyFolder() + ": " + error.message())};
        }
    }
    return inUse;
}

}  // namespace swimscope::service
