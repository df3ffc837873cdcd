#include "engine/monitor/session/remote/attach_server.h"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <future>
#include <list>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>

#include "engine/common/platform/network.h"
#include "engine/common/platform/terminal.h"
#include "engine/common/platform/unix_socket.h"
#include "engine/monitor/recording/store/store_reader.h"
#include "engine/monitor/session/remote/history_download.h"

namespace swimscope::session::remote {

namespace {

/// Exports the last `period` of a recording and opens the result, which is already deleted. The
/// stream is not open if nothing was recorded in that period.
base::Result<std::ifstream> exportHistory(const std::string& database, base::Duration period) {
    std::error_code ignored;
    if (period <= base::Duration::zero() || !std::filesystem::exists(database, ignored)) {
        return std::ifstream();
    }
    const auto reader = recording::StoreReader::open(database);
    const auto info = reader ? (*reader)->readInfo() : reader.error();
    if (!info || !info->extent) {
        return info ? base::Result<std::ifstream>(std::ifstream()) : info.error();
    }
    const base::WallTime until = info->extent->until;
    const TemporaryRecording file;
    const base::Status status = (*reader)->exportRange({until - period, until}, file.path());
    return status ? base::Result<std::ifstream>(std::ifstream(file.path(), std::ios::binary))
                  : status.error();
}

/// One client of an AttachServer.
class AttachedClient {
public:
    AttachedClient(net::Loop& loop, platform::Descriptor socket,
                   const AttachServer::ClusterLister& listClusters, bool isAdmitted)
        : m_loop(loop), m_listClusters(listClusters), m_isAdmitted(isAdmitted), m_timer(loop) {
        platform::Descriptor output = platform::duplicate(socket.get());
        m_channel.emplace(loop, std::move(socket), std::move(output),
                          Channel::Handlers{[this](const Message& message) { handle(message); },
                                            [this](const base::Phrase&) { close(); }},
                          kMaxServiceRequestBytes);
    }

    /// Returns true if the destructor would neither end a connection nor wait for an export.
    bool isFinished() const { return !m_channel && !isExporting(); }

private:
    void handle(const Message& message) {
        const auto* request = std::get_if<AttachRequest>(&message);
        if (request && !m_hasRequest) {
            m_hasRequest = true;
            attach(request->settings);
        } else if (std::holds_alternative<ChunkRequest>(message) && m_history) {
            sendChunk();
        } else {
            close();
        }
    }

    void attach(const AttachSource& settings) {
        if (!m_isAdmitted) {
            m_channel->send(Refusal{base::phrase(
                "The service has reached its limit of {0} sessions", kMaxAttachedSessions)});
            return;
        }
        const auto clusters = m_listClusters();
        const auto cluster = settings.cluster.empty() && clusters.size() == 1
                                 ? clusters.begin()
                                 : clusters.find(settings.cluster);
        if (cluster == clusters.end()) {
            std::vector<std::string> names;
            for (const auto& known : clusters) {
                names.push_back(known.first);
            }
            m_channel->send(Refusal{
                base::phrase("The service has no running cluster named \"{0}\". Its clusters: {1}",
                             settings.cluster, base::formatList(names, names.size()))});
            return;
        }
        // The entries start before the export, so that the client misses none during the transfer.
        m_sender.emplace(m_loop, cluster->second.feed, *m_channel, /*includePayloads=*/false);
        // The deferred policy is the fallback if no thread can be started.
        m_export = std::async(std::launch::async | std::launch::deferred, exportHistory,
                              cluster->second.database, settings.history);
        awaitExport();
    }

    bool isExporting() const {
        return m_export.valid() &&
               m_export.wait_for(std::chrono::seconds(0)) == std::future_status::timeout;
    }

    void awaitExport() {
        if (isExporting()) {
            m_timer.after(kBatchInterval, [this] { awaitExport(); });
            return;
        }
        auto history = m_export.get();
        if (!history) {
            m_channel->send(Refusal{history.error().phrase()});
            return;
        }
        m_history = *std::move(history);
        m_historyBytes = static_cast<std::uint64_t>(
            std::max<std::streamoff>(m_history->seekg(0, std::ios::end).tellg(), 0));
        m_history->seekg(0);
        sendChunk();
    }

    void sendChunk() {
        HistoryChunk chunk{std::string(kHistoryChunkBytes, '\0'), m_historyBytes};
        m_history->read(chunk.data.data(), static_cast<std::streamsize>(chunk.data.size()));
        chunk.data.resize(static_cast<std::size_t>(m_history->gcount()));
        m_channel->send(chunk);
        if (chunk.data.empty()) {
            m_history.reset();
        }
    }

    void close() {
        m_timer.cancel();
        m_history.reset();
        m_sender.reset();
        m_channel.reset();
    }

    net::Loop& m_loop;
    const AttachServer::ClusterLister& m_listClusters;
    const bool m_isAdmitted;
    net::TimerSet m_timer;
    std::optional<Channel> m_channel;
    bool m_hasRequest = false;
    std::future<base::Result<std::ifstream>> m_export;
    std::optional<std::ifstream> m_history;
    std::uint64_t m_historyBytes = 0;
    std::optional<EntrySender> m_sender;
};

}  // namespace

struct AttachServer::Impl : std::enable_shared_from_this<Impl> {
    Impl(net::Loop& owner, std::string socketPath)
        : loop(owner), path(std::move(socketPath)), listener(owner.context()), timer(owner) {}

    net::Loop& loop;
    const std::string path;
    asio::posix::stream_descriptor listener;
    net::TimerSet timer;
    ClusterLister listClusters;
    std::list<AttachedClient> clients;

    void awaitClient() {
        listener.async_wait(asio::posix::stream_descriptor::wait_read,
                            [weak = weak_from_this()](asio::error_code error) {
                                if (const auto self = weak.lock(); self && !error) {
                                    self->accept();
                                }
                            });
    }

    void accept() {
        std::erase_if(clients, [](const AttachedClient& client) { return client.isFinished(); });
        platform::Descriptor socket = platform::acceptConnection(listener.native_handle());
        // Connections up to twice the limit are accepted, so that the excess ones get a Refusal.
        if (socket && clients.size() < 2 * kMaxAttachedSessions) {
            clients.emplace_back(loop, std::move(socket), listClusters,
                                 clients.size() < kMaxAttachedSessions);
        }
        // The delay prevents a busy loop while the process is out of file descriptors.
        timer.after(kBatchInterval, [this] { awaitClient(); });
    }
};

base::Result<std::unique_ptr<AttachServer>> AttachServer::listen(net::Loop& loop,
                                                                 const std::string& path,
                                                                 ClusterLister listClusters) {
    platform::Descriptor socket = platform::listenUnixSocket(path);
    asio::error_code error(socket ? 0 : errno, asio::error::get_system_category());
    auto impl = std::make_shared<Impl>(loop, path);
    if (!error) {
        impl->listener.assign(socket.get(), error);
    }
    if (error) {
        return base::Error{base::phrase("Cannot listen on {0}: {1}", path, error.message())};
    }
    socket.release();
    impl->listClusters = std::move(listClusters);
    impl->awaitClient();
    return std::unique_ptr<AttachServer>(new AttachServer(std::move(impl)));
}

AttachServer::~AttachServer() {
    std::error_code ignored;
    std::filesystem::remove(m_impl->path, ignored);
}

}  // namespace swimscope::session::remote
