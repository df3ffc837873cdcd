#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "engine/monitor/capture/pcap/frame_log.h"
#include "engine/monitor/session/host/tcpdump.h"

namespace swimscope::session {

/// Carries the packets between other nodes to one session at a time, from the demo cluster's
/// thread, a pipe or tcpdump. The producer never waits. Thread-safe.
class PeerTraffic final : private TcpdumpSink {
public:
    struct Payload {
        /// Lacks its bytes.
        capture::TransportPayload header;
        base::Bytes bytes;
    };
    struct Batch {
        std::vector<Payload> payloads{};
        /// What the producer reports to the user, such as a fault of the demo.
        std::vector<base::Phrase> notices{};
        /// Number of payloads beyond kMaxPeerTrafficBytes, and of packets that the kernel has
        /// dropped.
        std::uint64_t dropped = 0;
        /// True if a port filter has dropped IP fragments.
        bool lacksFragments = false;
        /// True in every batch until tcpdump captures.
        bool isStarting = false;
        /// Set in every batch once the reader has ended, with the reason if it was an error.
        std::optional<base::Status> end{};
    };

    /// Starts a thread that reads a pcap stream from the FIFO `path`, or from standard input for
    /// "-". Fails if `path` is neither. The destructor waits for that thread, at most about 100 ms.
    static base::Result<std::shared_ptr<PeerTraffic>> readPipe(const std::string& path);
    /// Starts a thread that calls runTcpdump(). The destructor waits for that thread, which takes
    /// about 100 ms, or seconds if the helper does not exit.
    static base::Result<std::shared_ptr<PeerTraffic>> startTcpdump(
        std::vector<base::Endpoint> addresses);
    ~PeerTraffic() override;

    /// Makes the reader end at once, without waiting for it. See Batch::end.
    void stop() { m_isStopping = true; }
    /// Makes the reader end after it has delivered all packets from before this call, and no later
    /// one. `successor`, if given, delivers exactly the later ones and takes over the frame log.
    void drain(PeerTraffic* successor = nullptr);
    /// Sets the log for the frames that are read from then on.
    void setFrameLog(std::shared_ptr<capture::FrameLog> frames);

    /// Appends a UDP packet.
    void add(const base::Endpoint& from, const base::Endpoint& to, base::BytesView bytes,
             base::WallTime time = std::chrono::system_clock::now());
    void addNotice(base::Phrase text);
    Batch take();

private:
    base::Status startReader(std::function<base::Status()> read);
    void handleStart() override;
    void handleDropped(std::uint64_t count) override;
    void handlePayload(const capture::TransportPayload& payload) override;
    void handleFrame(const capture::CapturedFrame& frame, const base::Endpoint& from,
                     const base::Endpoint& to) override;
    bool handleProgress(const capture::ReadProgress& progress) override;
    /// Requires the mutex.
    bool covers(base::WallTime time) const { return time >= m_from && time < m_until; }

    std::mutex m_mutex;
    Batch m_batch;
    std::size_t m_bytes = 0;
    std::shared_ptr<capture::FrameLog> m_frames;
    /// Packets outside this period are ignored.
    base::WallTime m_from = base::WallTime::min();
    base::WallTime m_until = base::WallTime::max();
    /// When an idle reader stops waiting for a packet after `m_until`.
    std::chrono::steady_clock::time_point m_drainDeadline =
        std::chrono::steady_clock::time_point::max();
    std::atomic<bool> m_isStopping = false;
    std::thread m_reader;
};

}  // namespace swimscope::session
