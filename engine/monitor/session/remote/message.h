#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "engine/common/base/result.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/capture/packet.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/session/command.h"
#include "engine/monitor/session/remote/limits.h"
#include "engine/monitor/session/settings/session_state.h"

/// The stream protocol between a session and an engine in another process; see remote.md. The
/// session is the client. Both sides treat their input as untrusted.
namespace swimscope::session::remote {

struct Heartbeat {};
/// The state of the server's engine. It is sent after each change, before the resulting entries.
struct StateReport {
    SessionState state{};
    /// Replaces `state.keys` if the server has a key file, so that no key leaves that host. It is
    /// encrypted with the first key of the file.
    base::Bytes sealedKeys{};
};
/// Starts a live session. It is the first message of a client, unless that is AttachRequest.
struct StartRequest {
    /// Only the settings of SettingRoute::Remote are transferred.
    LiveSettings settings;
    /// See SessionContext.
    diagnosis::HistoryRestored history{};
    diagnosis::PodsListed pods{};
    /// The last report of the previous engine. It overrides `settings`.
    std::optional<StateReport> previous{};
    /// The client's clock, to which the times of the history refer.
    base::WallTime sentAt{};
};
/// Requests the history and then the entries of a service's cluster.
struct AttachRequest {
    /// Its `via` is not transferred.
    AttachSource settings;
};
struct CommandRequest {
    swim::CommandId id = 0;
    SessionCommand command;
};
/// Requests the next HistoryChunk.
struct ChunkRequest {};
/// A part of an exported recording. An empty chunk ends the history.
struct HistoryChunk {
    std::string data;
    std::uint64_t totalBytes = 0;
};
/// The next output of a recording::SegmentEncoder. The first entry of a connection is a keyframe.
struct EntryBlock {
    std::string data;
};
/// Asks the client to read its key file again. The client responds with KeyList if it has keys.
struct KeyRequest {};
struct KeyList {
    std::vector<base::Bytes> keys;
};
/// Starts or pauses the capture of a live session. The server then sends capture::PacketBatch.
struct CaptureRequest {
    bool isEnabled = false;
};
/// The server has rejected the request. The client must close the connection.
struct Refusal {
    base::Phrase reason;
};

struct Message : std::variant<Heartbeat, StartRequest, AttachRequest, CommandRequest, ChunkRequest,
                              HistoryChunk, EntryBlock, Refusal, StateReport, KeyRequest, KeyList,
                              diagnosis::HistoryRestored, diagnosis::PodsListed, CaptureRequest,
                              capture::PacketBatch> {
    SWIMSCOPE_DECLARE_VARIANT(Message);
};

/// Version of proto/remote.proto, and of the keys and values of the settings in a StartRequest.
inline constexpr std::uint32_t kProtocolVersion = 10;

/// Start of the text line that a server sends first. streamVersion() follows.
inline constexpr std::string_view kGreetingPrefix = "swimscope-stream ";
/// Returns the release, kProtocolVersion and the version of the segment format, such as
/// "0.3.0-protocol-1.1". The result needs no quoting in a file name or a shell command.
std::string streamVersion();
/// Fails unless a server with this streamVersion() has the same protocol and segment format and, if
/// that is required, the same release.
base::Status checkStreamVersion(std::string_view version, bool requiresSameRelease);

/// Returns the message with its length prefix.
std::string encodeMessage(const Message& message);

/// Splits a byte stream into text lines, and after the greeting into messages.
class StreamParser {
public:
    explicit StreamParser(std::size_t maxMessageBytes = kMaxMessageBytes)
        : m_maxMessageBytes(maxMessageBytes) {}

    void feed(std::string_view bytes);
    /// Returns the next line without its terminator, or nullopt if it is incomplete. Fails after
    /// kMaxPreambleBytes.
    base::Result<std::optional<std::string>> takeLine();
    /// Returns the next message, or nullopt if it is incomplete. Fails if the message is malformed
    /// or too large.
    base::Result<std::optional<Message>> takeMessage();

private:
    const std::size_t m_maxMessageBytes;
    std::string m_buffer;
    /// Number of bytes of `m_buffer` that have been taken.
    std::size_t m_offset = 0;
    std::size_t m_lineBytes = 0;
};

/// Returns the error for a message that is malformed or not valid at this point.
base::Error protocolError();

}  // namespace swimscope::session::remote
