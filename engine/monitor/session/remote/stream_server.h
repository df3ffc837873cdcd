#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/session/live/live_driver.h"
#include "engine/monitor/session/remote/entry_feed.h"

namespace swimscope::session::remote {

/// The server side of one connection, as run by `swimscope-node stream`. It runs a live engine for
/// the client, or relays the client to a service on this host. Use only on the loop's thread, which
/// must ignore or block SIGPIPE.
class StreamServer {
public:
    /// `onFinished` is called once, when the connection has ended and the engine has left the
    /// cluster. The error is empty at the end of the input and after finish().
    StreamServer(net::Loop& loop, platform::Descriptor input, platform::Descriptor output,
                 std::function<void(const base::Phrase& error)> onFinished);

    /// Ends the connection and the engine, which takes at most kExitTimeout.
    void finish(const base::Phrase& error = {});

private:
    base::Status handleMessage(Message message);
    base::Status startEngine(StartRequest request);
    /// Returns the keys in `file` and those that the client has sent, and asks the client to send
    /// its current keys for the next call.
    base::Result<std::vector<base::Bytes>> rereadKeys(const std::string& file);
    /// Sends the engine's state if it has changed.
    void reportState();
    /// Sends the captured packets, and repeats that while the capture is enabled.
    void sendPackets();
    base::Status relayToService(const AttachRequest& request);

    net::Loop& m_loop;
    std::function<void(const base::Phrase&)> m_onFinished;
    net::TimerSet m_timer;
    net::TimerSet m_captureTimer;
    const std::shared_ptr<capture::PacketQueue> m_packets =
        std::make_shared<capture::PacketQueue>();
    std::optional<Channel> m_client;
    std::unique_ptr<Channel> m_service;
    std::optional<EntrySender> m_sender;
    std::unique_ptr<LiveDriver> m_engine;
    std::optional<SessionState> m_reportedState;
    /// The keys in this host's key file when the engine started.
    std::vector<base::Bytes> m_fileKeys;
    std::vector<base::Bytes> m_clientKeys;
};

}  // namespace swimscope::session::remote
