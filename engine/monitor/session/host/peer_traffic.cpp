#include "engine/monitor/session/host/peer_traffic.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "engine/common/platform/process.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

base::Result<std::shared_ptr<PeerTraffic>> PeerTraffic::readPipe(const std::string& path) {
    // The packets of a file are older than the member lists that would name them.
    if (std::error_code ignored; path != "-" && !std::filesystem::is_fifo(path, ignored)) {
        return base::Error{
            base::phrase("Invalid live capture: expected - or a FIFO. Open a saved capture without "
                         "a connection.")};
    }
    auto traffic = std::make_shared<PeerTraffic>();
    const base::Status status = traffic->startReader(
        [path, self = traffic.get()] { return capture::readPcap(path, *self); });
    if (!status) {
        return status.error();
    }
    return traffic;
}

base::Result<std::shared_ptr<PeerTraffic>> PeerTraffic::startTcpdump(
    std::vector<base::Endpoint> addresses) {
    auto traffic = std::make_shared<PeerTraffic>();
    traffic->m_batch.isStarting = true;
    const base::Status status =
        traffic->startReader([addresses = std::move(addresses), self = traffic.get()] {
            return runTcpdump(addresses, *self);
        });
    if (!status) {
        return status.error();
    }
    return traffic;
}

base::Status PeerTraffic::startReader(std::function<base::Status()> read) {
    try {
        m_reader = platform::startThreadWithoutSignals([this, read = std::move(read)] {
            base::Status result = read();
            const std::lock_guard lock(m_mutex);
            m_batch.end = std::move(result);
        });
    } catch (const std::system_error& error) {
        return base::Error{
            base::phrase("Cannot start the capture: {0}", std::string(error.what()))};
    }
    return {};
}

PeerTraffic::~PeerTraffic() {
    stop();
    if (m_reader.joinable()) {
        m_reader.join();
    }
}

void PeerTraffic::drain(PeerTraffic* successor) {
    const std::lock_guard lock(m_mutex);
    m_until = std::min<base::WallTime>(m_until, std::chrono::system_clock::now());
    m_drainDeadline = std::chrono::steady_clock::now() + kCaptureDrainTime;
    if (successor) {
        const std::lock_guard successorLock(successor->m_mutex);
        successor->m_from = m_until;
        successor->m_frames = m_frames;
        std::erase_if(successor->m_batch.payloads,
                      [this](const Payload& payload) { return payload.header.time < m_until; });
    }
}

void PeerTraffic::setFrameLog(std::shared_ptr<capture::FrameLog> frames) {
    const std::lock_guard lock(m_mutex);
    m_frames = std::move(frames);
}

void PeerTraffic::add(const base::Endpoint& from, const base::Endpoint& to, base::BytesView bytes,
                      base::WallTime time) {
    handlePayload({.time = time, .from = from, .to = to, .bytes = bytes});
}

void PeerTraffic::addNotice(base::Phrase text) {
    const std::lock_guard lock(m_mutex);
    m_batch.notices.push_back(std::move(text));
}

void PeerTraffic::handleStart() {
    const std::lock_guard lock(m_mutex);
    m_batch.isStarting = false;
}

void PeerTraffic::handleDropped(std::uint64_t count) {
    const std::lock_guard lock(m_mutex);
    m_batch.dropped += count;
}

void PeerTraffic::handlePayload(const capture::TransportPayload& payload) {
    const std::lock_guard lock(m_mutex);
    if (!covers(payload.time)) {
        return;
    }
    if (m_bytes >= kMaxPeerTrafficBytes) {
        ++m_batch.dropped;
        return;
    }
    m_bytes += sizeof(Payload) + payload.bytes.size();
    m_batch.payloads.push_back({payload, base::toBytes(payload.bytes)});
    m_batch.payloads.back().header.bytes = {};
}

void PeerTraffic::handleFrame(const capture::CapturedFrame& frame, const base::Endpoint& from,
                              const base::Endpoint& to) {
    const std::lock_guard lock(m_mutex);
    if (m_frames && covers(frame.time)) {
        m_frames->add(frame, from, to);
    }
}

bool PeerTraffic::handleProgress(const capture::ReadProgress& progress) {
    const std::lock_guard lock(m_mutex);
    m_batch.lacksFragments = progress.lacksFragments;
    // Frames arrive in order, so a later one shows that all earlier ones have been read.
    const bool isDrained =
        progress.time >= m_until ||
        (progress.isWaiting && std::chrono::steady_clock::now() >= m_drainDeadline);
    return !m_isStopping && !isDrained;
}

PeerTraffic::Batch PeerTraffic::take() {
    const std::lock_guard lock(m_mutex);
    m_bytes = 0;
    return std::exchange(m_batch, {.lacksFragments = m_batch.lacksFragments,
                                   .isStarting = m_batch.isStarting,
                                   .end = m_batch.end});
}

}  // namespace swimscope::session
