#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/result.h"
#include "engine/base/time.h"

/// Reads pcap and pcapng files up to the transport layer. Nothing here is specific to memberlist.
namespace swimscope::capture {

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
