#include "engine/monitor/capture/pcap/pcap_reader.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string_view>
#include <vector>

#include <pcap/pcap.h>

#include "engine/common/base/output_file.h"
#include "engine/common/platform/input_file.h"
#include "engine/monitor/capture/pcap/duplicate_filter.h"
#include "engine/monitor/capture/pcap/fragment_reassembler.h"
#include "engine/monitor/capture/pcap/limits.h"
#include "engine/monitor/capture/pcap/tcp_reassembler.h"

namespace swimscope::capture {

namespace {

constexpr std::uint64_t kFramesPerProgress = 1000;

std::optional<LinkType> findLinkType(int dataLinkType) {
    switch (dataLinkType) {
        case DLT_EN10MB:
            return LinkType::Ethernet;
        case DLT_NULL:
        case DLT_LOOP:
            return LinkType::Loopback;
        case DLT_RAW:
        case DLT_IPV4:
        case DLT_IPV6:
            return LinkType::RawIp;
        case DLT_LINUX_SLL:
            return LinkType::CookedV1;
        case DLT_LINUX_SLL2:
            return LinkType::CookedV2;
        default:
            return std::nullopt;
    }
}

CapturedFrame makeCapturedFrame(const pcap_pkthdr& header, const std::uint8_t* bytes,
                                int dataLinkType) {
    constexpr std::int64_t kYear2200 = 7'258'118'400;
    const std::chrono::seconds seconds(std::clamp<std::int64_t>(header.ts.tv_sec, 0, kYear2200));
    // With PCAP_TSTAMP_PRECISION_NANO, tv_usec counts nanoseconds.
    const base::Duration fraction(std::clamp<std::int64_t>(header.ts.tv_usec, 0, 999'999'999));
    return {.time = base::WallTime(seconds + fraction),
            .bytes = {bytes, header.caplen},
            .missingBytes = header.len - std::min(header.len, header.caplen),
            .dataLinkType = dataLinkType};
}

base::Phrase describeDamage(pcap_t* file) {
    if (std::feof(pcap_file(file)) != 0) {
        return base::phrase("the input ends in the middle of a frame");
    }
    const std::string reason = pcap_geterr(file);
    // libpcap has no error codes, and does not translate its messages.
    if (reason.starts_with("an interface has a snapshot length")) {
        return base::phrase(
            "its interfaces have different snapshot lengths, so convert it with \"editcap -F pcap "
            "FILE new.pcap\"");
    }
    if (reason.starts_with("an interface has a type")) {
        return base::phrase(
            "its interfaces have different link types, so convert it with \"tshark -r FILE -U IP "
            "-w "
            "new.pcapng\"");
    }
    return base::phrase("the data is damaged or unsupported ({0})", reason);
}

bool isCompressedCapture(std::string_view path) {
    return path.ends_with(".pcap.gz") || path.ends_with(".pcapng.gz");
}

class PcapReader {
public:
    PcapReader(const std::string& path, PayloadSink& sink)
        : m_sink(sink),
          m_input(path, [this] { return reportProgress(/*isWaiting=*/true); }),
          m_connections(sink) {}

    base::Status read() {
        const base::Status result = readFile();
        // To libpcap, a stop and a read error are a premature end of the file.
        const bool wasStopped = m_isStopped;
        m_connections.finishAll();
        reportProgress(/*isWaiting=*/false);
        if (m_input.error()) {
            return base::Error{base::verbatim(m_input.error().message())};
        }
        return wasStopped ? base::Status() : result;
    }

private:
    base::Status readFile() {
        if (m_input.isTerminal()) {
            return base::Error{base::phrase("the input is a terminal instead of a file or pipe")};
        }
        std::FILE* const stream = m_input.openStream();
        if (!stream) {
            return base::Error{base::verbatim(m_input.error().message())};
        }
        char reason[PCAP_ERRBUF_SIZE] = "";
        const std::unique_ptr<pcap_t, void (*)(pcap_t*)> file(
            pcap_fopen_offline_with_tstamp_precision(stream, PCAP_TSTAMP_PRECISION_NANO, reason),
            pcap_close);
        if (file) {
            return readFrames(file.get());
        }
        // libpcap owns the stream only after a success.
        std::fclose(stream);
        if (m_input.bytesRead() == 0) {
            return base::Error{base::phrase("the input is empty")};
        }
        return base::Error{base::phrase("the input has no valid pcap or pcapng header ({0})",
                                        std::string(reason))};
    }

    base::Status readFrames(pcap_t* file) {
        const std::optional<LinkType> linkType = findLinkType(pcap_datalink(file));
        if (!linkType) {
            const std::string name = pcap_datalink_val_to_description_or_dlt(pcap_datalink(file));
            return base::Error{base::phrase("the link type {0} is not supported", name)};
        }
        while (!m_isStopped) {
            pcap_pkthdr* header = nullptr;
            const std::uint8_t* bytes = nullptr;
            const int result = pcap_next_ex(file, &header, &bytes);
            if (result == PCAP_ERROR_BREAK) {
                break;
            }
            if (result != 1) {
                return base::Error{describeDamage(file)};
            }
            handleFrame(*linkType, makeCapturedFrame(*header, bytes, pcap_datalink(file)));
            ++m_frameCount;
            if (m_frameCount % kFramesPerProgress == 0) {
                reportProgress(/*isWaiting=*/false);
            }
        }
        return {};
    }

    void handleFrame(LinkType linkType, const CapturedFrame& frame) {
        m_lastTime = frame.time;
        m_connections.finishIdle(frame.time);
        std::vector<StoredFrame> fragments;
        const std::optional<IpPacket> packet = readInnermostPacket(linkType, frame, fragments);
        if (!packet) {
            return;
        }
        const auto passFrames = [&](const base::Endpoint& from, const base::Endpoint& to) {
            if (fragments.empty()) {
                m_sink.handleFrame(frame, from, to);
            }
            for (const StoredFrame& each : fragments) {
                m_sink.handleFrame({each.time, each.bytes, each.missingBytes, frame.dataLinkType},
                                   from, to);
            }
        };
        if (const std::optional<TransportPayload> udp = parseUdp(*packet)) {
            const bool isCooked = linkType == LinkType::CookedV1 || linkType == LinkType::CookedV2;
            if (!isCooked || m_duplicates.admit(*packet, *udp)) {
                passFrames(udp->from, udp->to);
                m_sink.handlePayload(*udp);
            }
        } else if (const std::optional<TcpSegment> segment = parseTcp(*packet)) {
            passFrames(segment->from, segment->to);
            m_connections.add(*segment);
        }
    }

    /// Reassembles fragments and opens tunnels. `fragments` receives the frames of a fragmented
    /// packet.
    std::optional<IpPacket> readInnermostPacket(LinkType linkType, const CapturedFrame& frame,
                                                std::vector<StoredFrame>& fragments) {
        std::optional<IpPacket> packet = parseIpPacket(linkType, frame);
        for (int depth = 0; packet && depth <= kMaxTunnelDepth; ++depth) {
            if (packet->isFragment()) {
                if (fragments.empty()) {
                    fragments.emplace_back(frame);
                }
                packet = addFragment(*packet, fragments);
            }
            std::optional<IpPacket> inner = packet ? parseTunnel(*packet) : std::nullopt;
            if (!inner) {
                return packet;
            }
            packet = inner;
        }
        return std::nullopt;
    }

    std::optional<IpPacket> addFragment(const IpPacket& fragment,
                                        std::vector<StoredFrame>& frames) {
        if (fragment.fragmentOffset > 0) {
            m_hasLaterFragments = true;
        } else if (!m_firstFragmentFrame) {
            m_firstFragmentFrame = m_frameCount;
        }
        return m_fragments.add(fragment, frames);
    }

    /// Returns false once the sink has requested a stop.
    bool reportProgress(bool isWaiting) {
        ReadProgress progress{
            .frameCount = m_frameCount, .time = m_lastTime, .isWaiting = isWaiting};
        // Other frames can come between two fragments.
        constexpr std::uint64_t kFragmentDistance = 8;
        progress.lacksFragments = m_firstFragmentFrame && !m_hasLaterFragments &&
                                  m_frameCount > *m_firstFragmentFrame + kFragmentDistance;
        if (const std::optional<std::uint64_t> size = m_input.size()) {
            // A file can grow while it is read.
            const std::uint64_t position = m_input.bytesRead();
            progress.fraction =
                position < *size ? static_cast<double>(position) / static_cast<double>(*size) : 1.0;
        }
        if (!m_sink.handleProgress(progress)) {
            m_isStopped = true;
        }
        return !m_isStopped;
    }

    PayloadSink& m_sink;
    platform::InputFile m_input;
    FragmentReassembler m_fragments;
    DuplicateFilter m_duplicates;
    TcpReassembler m_connections;
    std::uint64_t m_frameCount = 0;
    base::WallTime m_lastTime{};
    std::optional<std::uint64_t> m_firstFragmentFrame;
    bool m_hasLaterFragments = false;
    bool m_isStopped = false;
};

}  // namespace

bool isCaptureFile(const std::string& path) {
    std::error_code ignored;
    if (path == "-" || std::filesystem::is_fifo(path, ignored)) {
        return true;
    }
    if (!std::filesystem::is_regular_file(path, ignored)) {
        return false;
    }
    const bool hasCaptureName = path.ends_with(".pcap") || path.ends_with(".pcapng");
    return hasCaptureName || isCompressedCapture(path) || base::hasCaptureSignature(path);
}

base::Status readPcap(const std::string& path, PayloadSink& sink) {
    if (isCompressedCapture(path) && !base::hasCaptureSignature(path)) {
        return base::Error{base::phrase("the file is compressed, so unpack it with gunzip")};
    }
    return PcapReader(path, sink).read();
}

}  // namespace swimscope::capture
