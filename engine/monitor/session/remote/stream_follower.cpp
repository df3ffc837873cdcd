#include "engine/monitor/session/remote/stream_follower.h"

#include <algorithm>
#include <utility>

#include "engine/common/platform/process.h"
#include "engine/monitor/diagnosis/input/saved_history.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/history_lookup.h"
#include "engine/monitor/session/remote/message.h"

namespace swimscope::session::remote {

StreamFollower::StreamFollower(const std::optional<recording::RecordingSettings>& settings,
                               bool isAttached, recording::EntrySink* sink, base::WallTime now)
    : m_history(isAttached ? std::nullopt : settings),
      m_isAttached(isAttached),
      m_sink(sink),
      m_epoch(now) {}

diagnosis::HistoryRestored StreamFollower::beginConnection(base::WallTime now) {
    m_hasKeyframe = false;
    m_isIdentified = m_isAttached;
    if (m_isAttached) {
        m_decoder.emplace(base::Instant());
        return {};
    }
    // The wall time of the last status must be determined before the epoch changes.
    auto history = m_history.load(nullptr).value_or(m_unreportedHistory.value_or(
        diagnosis::saveHistory(*m_status, clocksAt(m_status->at).wall)));
    if (m_history.requiresEncryption()) {
        history.requiresEncryption = true;
    }
    m_now = timeAt(now);
    m_epoch = now - m_now.time_since_epoch();
    m_outbox.setTime(m_now);
    // The clock of a new engine starts at zero.
    m_decoder.emplace(m_now);
    m_isCatchingUp = m_status->isPaused;
    m_heldStatus = nullptr;
    return history;
}

base::Status StreamFollower::applyBlock(base::BytesView block, base::WallTime now,
                                        base::Duration maxCpuTime) {
    m_decoder->resetExpansionLimit();
    const base::Duration cpuDeadline = platform::threadCpuTime() + maxCpuTime;
    while (true) {
        auto decoded = m_decoder->decode(block);
        if (!decoded || !*decoded) {
            return decoded ? base::Status() : protocolError();
        }
        if (m_decoder->expansion() > kMaxBlockExpansion ||
            m_decoder->retainedBytes() > kMaxRetainedViewBytes ||
            platform::threadCpuTime() > cpuDeadline) {
            return base::Error{
                base::phrase("The results of the remote engine need too much memory or CPU time")};
        }
        recording::Entry& entry = **decoded;
        const bool isKeyframe = std::holds_alternative<recording::Keyframe>(entry.content);
        const bool expectsKeyframe = !m_hasKeyframe;
        m_hasKeyframe = true;
        if (isKeyframe != expectsKeyframe) {
            return protocolError();
        }
        if (isKeyframe) {
            applyKeyframe(std::move(entry), now);
            continue;
        }
        if (clocksAt(entry.at).wall > now + kMaxClockLead) {
            return base::Error{base::phrase("The clocks of the two hosts have diverged")};
        }
        m_now = std::max(m_now, entry.at);
        m_outbox.setTime(m_now);
        if (auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
            applyInput(entry.at, std::move(*input));
        } else {
            applyEvent(std::get<events::SessionEvent>(std::move(entry.content)));
        }
    }
}

void StreamFollower::applyKeyframe(recording::Entry entry, base::WallTime now) {
    // An engine that the session has started has no earlier events.
    if (!m_isAttached) {
        return;
    }
    m_now = entry.at;
    // If the clocks agree, the delay of the connection must not shift the service's times.
    const bool isSameClock = entry.wallTime <= now && entry.wallTime >= now - kMaxKeyframeDelay;
    m_epoch = (isSameClock ? entry.wallTime : now) - m_now.time_since_epoch();
    m_outbox.setTime(m_now);
    for (events::EventRecord& record :
         recording::listStartEvents(std::get<recording::Keyframe>(std::move(entry.content)))) {
        applyEvent(std::move(record.event));
    }
}

void StreamFollower::applyInput(base::Instant at, diagnosis::Input input) {
    if (const auto* synced = std::get_if<diagnosis::WallClockSynced>(&input)) {
        m_clockLead = synced->time - clocksAt(at).wall;
    }
    recording::updateLocalName(m_localName, input);
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&input)) {
        auto history = m_history.load(fetched->view.get(), m_localName);
        if (!m_isIdentified &&
            !recording::listIdentifyingNodes(*fetched->view, m_localName).empty()) {
            m_isIdentified = true;
            if (history) {
                m_unreportedHistory = history;
            }
            m_lateHistory = std::move(history).value_or(diagnosis::HistoryRestored());
            diagnosis::shiftHistory(*m_lateHistory, m_clockLead);
        }
    }
    if (m_sink != nullptr) {
        m_sink->add({at, clocksAt(at).wall, std::move(input)});
    }
}

void StreamFollower::applyEvent(events::SessionEvent event) {
    using diagnosis::FindingEvent;
    if (auto* updated = std::get_if<events::StatusEvaluated>(&event)) {
        if (m_isCatchingUp) {
            m_heldStatus = std::move(updated->status);
        } else {
            reportStatus(std::move(updated->status));
        }
        return;
    }
    const auto* round = std::get_if<poller::PollProgress>(std::get_if<poller::PollerEvent>(&event));
    if (m_isCatchingUp && round && round->done) {
        m_isCatchingUp = false;
        if (m_heldStatus) {
            reportStatus(std::exchange(m_heldStatus, nullptr));
        }
    }
    // A new engine restores the findings that this session has already reported.
    const auto* finding = std::get_if<FindingEvent>(&event);
    const bool isRestored = finding && finding->kind == FindingEvent::Kind::Restored;
    if (isRestored && m_isCatchingUp &&
        std::ranges::count(m_status->findings, finding->finding->id, &diagnosis::Finding::id) > 0) {
        return;
    }
    if (const auto* suspected = std::get_if<diagnosis::SuspectedNode>(&event)) {
        if (suspected->suspicions.empty()) {
            m_suspectedNodes.erase(suspected->node);
        } else if (m_suspectedNodes.size() < diagnosis::kMaxTracked) {
            m_suspectedNodes.insert(suspected->node);
        }
    }
    m_outbox.forward(std::move(event));
}

void StreamFollower::reportStatus(diagnosis::ClusterStatusRef status) {
    m_status = std::move(status);
    if (!m_status->members.empty()) {
        m_unreportedHistory.reset();
    }
    m_outbox.report(events::StatusEvaluated{m_status});
}

void StreamFollower::endConnection() {
    finishJournal();
    for (const std::string& node : std::exchange(m_suspectedNodes, {})) {
        m_outbox.report(diagnosis::SuspectedNode{node, {}});
    }
    reportStatus(diagnosis::markOutdated(
        *m_status, m_status->isEnginePodIsolated
                       ? base::phrase("Swimscope runs in an isolated pod: {0}", m_status->enginePod)
                       : base::phrase("Remote connection lost, showing earlier data")));
}

void StreamFollower::report(events::SessionEvent event, base::WallTime now) {
    m_outbox.setTime(timeAt(now));
    m_outbox.report(std::move(event));
}

base::Instant StreamFollower::timeAt(base::WallTime now) const {
    return std::max(m_now, base::Instant(now - m_epoch));
}

ClockReading StreamFollower::clocksAt(base::Instant now) const {
    return {now, m_epoch + now.time_since_epoch()};
}

}  // namespace swimscope::session::remote
