// Runs a live session that captures on request, until the input ends.
// Usage: capture_host SEED observe|join. The input lines are "start", "stop" and "save FILE".
// Prints the nodes, the command results, the state of the capture and the messages as JSON lines.
#include <iostream>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "engine/common/platform/terminal.h"
#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/session.h"

using namespace swimscope;

namespace {

nlohmann::json describe(const events::CaptureState& state) {
    const std::vector<std::string> kinds{"off", "starting", "running", "stopping"};
    return {{"event", "capture"},
            {"kind", kinds.at(static_cast<std::size_t>(state.kind))},
            {"can_stop", state.canStop},
            {"error", state.error.english()},
            {"dropped", state.droppedCount ? nlohmann::json(*state.droppedCount) : nullptr},
            {"uncovered", state.uncoveredNodes},
            {"messages", state.traffic.messageCount()}};
}

/// Returns null for a record that the tests do not use.
nlohmann::json describe(const events::FeedRecord& record) {
    if (const auto* update = record.as<events::StatusUpdate>()) {
        std::vector<std::string> names;
        for (const diagnosis::MemberStatus& member : update->status->members) {
            names.emplace_back(member.name());
        }
        return {{"event", "nodes"}, {"names", names}};
    }
    if (const auto* result = record.as<events::CommandResult>()) {
        return {{"event", "reply"}, {"ok", result->ok}, {"text", result->text.phrase().english()}};
    }
    if (const auto* message = record.as<events::MessageRecord>()) {
        std::vector<std::string> hops;
        for (const events::Transmission& copy : message->transmissions) {
            hops.push_back(copy.from + ">" + copy.to);
        }
        return {{"event", "path"},
                {"id", message->id},
                {"size", message->payload->size()},
                {"hops", hops},
                {"caveat", message->caveat.english()}};
    }
    const auto* update = record.as<events::SessionUpdate>();
    if (update && update->changed == events::SessionUpdate::Part::Capture) {
        return describe(*update->capture);
    }
    return nullptr;
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> arguments(argv + 1, argv + argc);
    session::LiveSettings settings;
    settings.seeds = {arguments.at(0)};
    settings.mode =
        arguments.at(1) == "join" ? session::AccessMode::Join : session::AccessMode::Observe;
    settings.name = "local";
    settings.timing = swim::Timing::Local;
    settings.acceptedRisks = events::listProgramRisks();
    const platform::WakeupEvent wakeup;
    const auto packets = std::make_shared<capture::PacketQueue>();
    const auto started =
        session::startLive(settings, [&wakeup] { wakeup.set(); }, {.packets = packets});
    if (!started) {
        std::cerr << started.error().english() << '\n';
        return 1;
    }
    session::Session& session = **started;
    while (true) {
        platform::waitReadable({0, wakeup.fd()});
        wakeup.clear();
        events::FeedBatch batch;
        session.takeFeed(batch);
        for (const events::FeedRecord& record : batch.records) {
            if (const nlohmann::json line = describe(record); !line.is_null()) {
                std::cout << line << std::endl;
            }
        }
        if (platform::waitReadable({0}, {})) {
            const std::string line = platform::readSome(0);
            if (line.empty()) {
                return 0;
            }
            if (line.starts_with("save ")) {
                const auto isSaved = static_cast<bool>(
                    packets->frames().copy().write(line.substr(5, line.size() - 6)));
                std::cout << nlohmann::json{{"event", "saved"}, {"ok", isSaved}} << std::endl;
            } else {
                session.submit(session::CaptureCommand{.isEnabled = line == "start\n"});
            }
        }
    }
}
