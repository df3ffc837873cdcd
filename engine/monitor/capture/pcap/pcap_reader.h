#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"

/// Reads pcap and pcapng files up to the transport layer. Nothing here is specific to memberlist.
namespace swimscope::capture {

struct CapturedFrame {
    base::WallTime time{};
    base::BytesView bytes{};
    /// Number of bytes beyond the snapshot length.
    std::size_t missingBytes = 0;
    /// A DLT constant of libpcap.
    int dataLinkType = 0;
};

/// A CapturedFrame that owns its bytes.
struct StoredFrame {
    explicit StoredFrame(const CapturedFrame& frame)
        : time(frame.time), bytes(base::toBytes(frame.bytes)), missingBytes(frame.missingBytes) {}
    std::size_t memoryUsage() const { return sizeof(StoredFrame) + bytes.size(); }

    base::WallTime time;
    base::Bytes bytes;
    std::size_t missingBytes;
};

/// The data of a UDP packet, or what one side of a TCP connection has sent until the other side
/// sent data or the connection ended.
struct TransportPayload {
    enum class Kind : std::uint8_t { Udp, TcpRequest, TcpResponse };

    Kind kind = Kind::Udp;
    /// Time of the first frame, between the years 1970 and 2200.
    base::WallTime time{};
    base::Endpoint from{};
    base::Endpoint to{};
    /// Valid only during the call that receives the payload.
    base::BytesView bytes{};
    /// If the snapshot length has cut the payload, the captured length of that frame in bytes.
    std::optional<std::uint32_t> cutAt{};
};

struct ReadProgress {
    std::uint64_t frameCount = 0;
    /// Time of the last frame.
    base::WallTime time{};
    /// From 0 to 1. Unset for a pipe.
    std::optional<double> fraction{};
    /// True if the reader waits for a pipe.
    bool isWaiting = false;
    /// True if there are first IP fragments but no later ones, which is the effect of a port
    /// filter.
    bool lacksFragments = false;
};

class PayloadSink {
public:
    virtual ~PayloadSink() = default;
    virtual void handlePayload(const TransportPayload& payload) = 0;
    /// Receives the frame of each UDP packet and TCP segment, or the frames of all its fragments.
    /// In a tunnel, the endpoints are the inner ones.
    virtual void handleFrame(const CapturedFrame& /*frame*/, const base::Endpoint& /*from*/,
                             const base::Endpoint& /*to*/) {}
    /// Called every 1,000 frames, before waiting for a pipe, every 100 ms of that wait, and at the
    /// end. Returns false to stop reading.
    virtual bool handleProgress(const ReadProgress& progress) = 0;
};

/// Returns true for "-", a pipe, and a file that is named or starts like a pcap or pcapng file.
/// Reads nothing from a pipe. `path` is in the encoding of the file system.
bool isCaptureFile(const std::string& path);

/// Reads `path`, or standard input for "-", and calls `sink` on the calling thread. Of a TCP
/// connection, only the first request and the first response are passed, and only if the capture
/// has the handshake. Memory is bounded. Returns only the reason if the file is unreadable,
/// unsupported or damaged; everything before the damage has then been passed. A stop is no error.
base::Status readPcap(const std::string& path, PayloadSink& sink);

}  // namespace swimscope::capture
