#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include "engine/session/lab.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

/// Added to the IDs of the lab's commands, because both sessions number their commands from 1.
constexpr swim::CommandId kLabCommandOffset = swim::CommandId{1} << 48;

/// Numbers the local node's recent raw broadcasts; see LabSettings::findBroadcastId. Thread-safe.
class BroadcastIds {
public:
    void handleCommand(const SessionCommand& command) {
        const std::lock_guard lock(m_mutex);
        if (const auto* broadcast = std::get_if<BroadcastCommand>(&command)) {
            m_ids[hash(broadcast->payload)] = ++m_lastId;
            std::erase_if(m_ids, [this](const auto& entry) {
                return entry.second + kMaxDemoBroadcasts <= m_lastId;
            });
        } else if (const auto* send = std::get_if<SendCommand>(&command); send && !send->reliable) {
            m_ids.erase(hash(send->payload));
        }
    }

    std::uint64_t find(base::BytesView payload) {
        const std::lock_guard lock(m_mutex);
        const auto found = m_ids.find(hash(payload));
        return found == m_ids.end() ? 0 : found->second;
    }

private:
    static std::size_t hash(base::BytesView payload) {
        return std::hash<std::string_view>()(base::asText(payload));
    }

    std::mutex m_mutex;
    std::map<std::size_t, std::uint64_t> m_ids;
    std::uint64_t m_lastId = 0;
};

/// Presents a live lab and the live session that is connected to it as one session.
class JoinedLab final : public Lab {
public:
    JoinedLab(std::unique_ptr<Lab> lab, std::unique_ptr<Session> session,
              std::shared_ptr<BroadcastIds> broadcasts)
        : m_lab(std::move(lab)),
          m_session(std::move(session)),
          m_broadcasts(std::move(broadcasts)) {}

    swim::CommandId submit(SessionCommand command) override {
        m_broadcasts->handleCommand(command);
        const bool isForLab = std::holds_alternative<KillNodeCommand>(command) ||
                              std::holds_alternative<RestartNodeCommand>(command);
        return isForLab ? kLabCommandOffset + m_lab->submit(std::move(command))
                        : m_session->submit(std::move(command));
    }

    bool takeEvents(events::EventBatch& batch) override {
        m_session->takeEvents(batch);
        appendLabResults(batch.records);
        return !batch.records.empty();
    }

    recording::RecordingState recordingState() const override {
        return m_session->recordingState();
    }
    void configureRecording(const recording::RecordingSettings& settings, bool clear) override {
        m_session->configureRecording(settings, clear);
    }

    swim::CommandId submitLabCommand(LabCommand command) override {
        return kLabCommandOffset + m_lab->submitLabCommand(std::move(command));
    }
    std::shared_ptr<const LabFrame> frame() const override { return m_lab->frame(); }

private:
    /// Discards the lab's other events, because the live session reports the same cluster.
    void appendLabResults(std::vector<events::EventRecord>& records) {
        events::EventBatch batch;
        m_lab->takeEvents(batch);
        for (events::EventRecord& record : batch.records) {
            auto* event = std::get_if<swim::Event>(&record.event);
            if (auto* result = std::get_if<swim::CommandResult>(event)) {
                result->id += kLabCommandOffset;
                records.push_back(std::move(record));
            }
        }
    }

    /// Declared first, so that the lab is still running when the local node leaves.
    std::unique_ptr<Lab> m_lab;
    std::unique_ptr<Session> m_session;
    std::shared_ptr<BroadcastIds> m_broadcasts;
};

/// Blocks until the first node lists all nodes, or for kLabFormTimeout. If nodes joined after the
/// first poll, the diagnosis would report a merge of two clusters.
void waitUntilFormed(const Lab& lab) {
    const auto deadline = std::chrono::steady_clock::now() + kLabFormTimeout;
    const auto isListed = [](const LabNode& node) { return node.reportedState.has_value(); };
    while (!std::ranges::all_of(lab.frame()->nodes, isListed) &&
           std::chrono::steady_clock::now() < deadline) {
        std::this_thread::sleep_for(kFrameInterval);
    }
}

}  // namespace

base::Result<std::unique_ptr<Lab>> startJoinedLab(std::size_t nodes, LiveSettings settings,
                                                  std::function<void()> onWake) {
    const auto broadcasts = std::make_shared<BroadcastIds>();
    LabSettings labSettings;
    labSettings.live = true;
    labSettings.echo = true;
    labSettings.findBroadcastId = [broadcasts](base::BytesView payload) {
        return broadcasts->find(payload);
    };
    labSettings.nodes = nodes;
    labSettings.timing = settings.timing.value_or(swim::Timing::Lan);
    labSettings.keys = settings.keys;
    labSettings.label = settings.label;
    labSettings.app = effectiveApp(settings);
    auto lab = startLab(std::move(labSettings), onWake);
    if (!lab) {
        return lab;
    }
    waitUntilFormed(**lab);
    settings.seeds = {(*lab)->frame()->joinInfo->address.toString()};
    if (settings.bind.empty()) {
        // The default port may belong to an agent on this host.
        settings.bind = "127.0.0.1:0";
    }
    auto session = startLive(std::move(settings), std::move(onWake));
    if (!session) {
        return base::Error{session.error()};
    }
    return std::unique_ptr<Lab>(
        std::make_unique<JoinedLab>(*std::move(lab), *std::move(session), broadcasts));
}

}  // namespace swimscope::session
