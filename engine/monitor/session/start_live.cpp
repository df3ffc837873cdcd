#include <utility>

#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/session/engine_session.h"
#include "engine/monitor/session/host/peer_traffic.h"
#include "engine/monitor/session/live/live_driver.h"
#include "engine/monitor/session/remote/remote_driver.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

namespace {

using LiveSession = EngineSession<LiveDriver, SessionConfig>;
using RemoteSession = EngineSession<remote::RemoteDriver, SessionConfig>;

/// A session whose recording is a temporary copy of a service's history.
class AttachedSession final : public RemoteSession {
public:
    using RemoteSession::RemoteSession;

    void configureRecording(const recording::RecordingSettings&, bool) override {}
};

}  // namespace

events::Capabilities findCapabilities(const LiveSettings& settings) {
    using Packets = events::Capabilities::Packets;
    if (settings.file()) {
        return events::makeRecordingCapabilities();
    }
    if (settings.attach()) {
        return {.canConfigureRecording = false,
                .packets = Packets::None,
                .commandBlockReason =
                    base::phrase("Not available while attached to a service, which is read-only")};
    }
    return {.canAlert = !settings.isDemo(),
            .packets = settings.isRemote() ? Packets::OnRequest : Packets::Background};
}

base::Result<std::unique_ptr<Session>> startLive(LiveSettings settings,
                                                 std::function<void()> onWake,
                                                 SessionContext context) {
    const SessionLog log;
    log.logStep("starting with " + describeSettings(settings));
    if (settings.recording && settings.recording->seeds.empty()) {
        settings.recording->seeds = settings.seeds;
    }
    if (!settings.capture.empty() && !context.peerTraffic) {
        auto traffic = PeerTraffic::readPipe(settings.capture);
        if (!traffic) {
            return traffic.error();
        }
        context.peerTraffic = *std::move(traffic);
    }
    if (context.peerTraffic && !context.packets) {
        context.packets = std::make_shared<capture::PacketQueue>();
    }
    auto checked = checkSettings(settings, std::move(context));
    if (!checked) {
        log.logStartError(checked.error().phrase());
        return checked.error();
    }
    if (!settings.hasExternalEngine()) {
        return LiveSession::run(*std::move(checked), std::move(onWake));
    }
    // The gossip port is free while the application restarts, but must stay available to it.
    if (settings.kube() && settings.bind.empty()) {
        settings.bind = ":0";
    }
    // The remote engine checks the original settings again, and fills in the defaults of its host.
    checked->settings = std::move(settings);
    if (checked->settings.attach()) {
        return RemoteSession::run<AttachedSession>(*std::move(checked), std::move(onWake));
    }
    return RemoteSession::run(*std::move(checked), std::move(onWake));
}

}  // namespace swimscope::session
