#include "engine/monitor/capture/pcap/frame_log.h"

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <utility>

#include <pcap/pcap.h>

#include "engine/common/base/output_file.h"
#include "engine/monitor/capture/pcap/limits.h"

namespace swimscope::capture {

namespace {

/// tcpdump's default, which is also the largest frame that libpcap reads.
constexpr int kSavedSnapshotLength = 262'144;

void dumpFrame(pcap_dumper_t* dumper, const StoredFrame& frame) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(frame.time);
    pcap_pkthdr header{};
    header.ts.tv_sec = seconds.time_since_epoch().count();
    // With PCAP_TSTAMP_PRECISION_NANO, tv_usec counts nanoseconds.
    header.ts.tv_usec = std::chrono::nanoseconds(frame.time - seconds).count();
    header.caplen = static_cast<bpf_u_int32>(frame.bytes.size());
    header.len = static_cast<bpf_u_int32>(frame.bytes.size() + frame.missingBytes);
    pcap_dump(reinterpret_cast<u_char*>(dumper), &header, frame.bytes.data());
}

}  // namespace

base::Status SavedFrames::write(const std::string& path) const {
    const base::Error outOfMemory =
        base::makeWriteError(path, std::make_error_code(std::errc::not_enough_memory));
    const std::unique_ptr<pcap_t, decltype(&pcap_close)> format(
        pcap_open_dead_with_tstamp_precision(dataLinkType, kSavedSnapshotLength,
                                             PCAP_TSTAMP_PRECISION_NANO),
        pcap_close);
    char* data = nullptr;
    std::size_t size = 0;
    std::FILE* const stream = format ? open_memstream(&data, &size) : nullptr;
    pcap_dumper_t* const dumper = stream ? pcap_dump_fopen(format.get(), stream) : nullptr;
    if (dumper == nullptr) {
        return outOfMemory;
    }
    for (const StoredFrame& frame : frames) {
        dumpFrame(dumper, frame);
    }
    const bool isComplete = pcap_dump_flush(dumper) == 0 && std::ferror(stream) == 0;
    pcap_dump_close(dumper);
    const std::unique_ptr<char, decltype(&std::free)> owner(data, std::free);
    if (!isComplete) {
        return outOfMemory;
    }
    return base::writeFile(path, {data, size}, base::NewFileMode::Private);
}

void FrameLog::setNodes(std::set<base::Endpoint> nodes) {
    const std::scoped_lock lock(m_mutex);
    m_nodes = std::move(nodes);
}

void FrameLog::add(const CapturedFrame& frame, const base::Endpoint& from,
                   const base::Endpoint& to) {
    const std::scoped_lock lock(m_mutex);
    if (!m_nodes.contains(from) && !m_nodes.contains(to)) {
        return;
    }
    while (frame.dataLinkType != m_saved.dataLinkType && !m_saved.frames.empty()) {
        discardOldest();
    }
    m_saved.dataLinkType = frame.dataLinkType;
    m_bytes += m_saved.frames.emplace_back(frame).memoryUsage();
    while (m_bytes > kMaxFrameLogBytes) {
        discardOldest();
    }
}

void FrameLog::discardOldest() {
    m_bytes -= m_saved.frames.front().memoryUsage();
    m_saved.frames.pop_front();
    ++m_saved.discardedCount;
}

bool FrameLog::isEmpty() const {
    const std::scoped_lock lock(m_mutex);
    return m_saved.frames.empty();
}

SavedFrames FrameLog::copy() const {
    const std::scoped_lock lock(m_mutex);
    return m_saved;
}

}  // namespace swimscope::capture
