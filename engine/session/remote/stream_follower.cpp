#include "engine/session/remote/stream_follower.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/member_conversion.h"
#include "engine/platform/process.h"
#include "engine/session/remote/message.h"

namespace swimscope::session::remote {

StreamFollower::StreamFollower(const std::optional<recording::RecordingSettings>& settings,
                               bool isAttached, recording::EntrySink* sink, base::WallTime now)
    : m_history(isAttached ? std::nullopt : settings),
      m_isAttached(isAttached),
      m_sink(sink),
      m_epoch(now) {}

diagnosis::HistoryRestored StreamFollower::beginConnection(base::WallTime now) {
    m_hasKeyframe = false;
    m_awaitsRestore = false;
    if (m_isAttached) {
        m_decoder.emplace(base::Instant());
        return {};
    }
    m_now = timeAt(now);
    m_epoch = now - m_now.time_since_epoch();
    m_outbox.setTime(m_now);
    // The clock of a new engine starts at zero.
    m_decoder.emplace(m_now);
    if (m_analyzer) {
        m_analyzer->beginCatchUp(m_now);
        if (!m_localNodeAddress.empty()) {
            applyInput(m_now, diagnosis::LocalNodeStopped{m_localNodeAddress});
        }
    } else {
        m_analyzer.emplace(m_now, *this, m_outbox).start(m_now, {});
    }
    auto history = m_history.load(nullptr).value_or(m_analyzer->saveHistory());
    history.requiresEncryption = history.requiresEncryption || m_history.requiresEncryption();
    return history;
}

base::Status StreamFollower::applyBlock(base::BytesView block, base::WallTime now,
                                        base::Duration maxCpuTime) {
    m_decoder->resetExpansionLimit();
    const base::Duration cpuDeadline = cpuTime() + maxCpuTime;
    while (true) {
        auto decoded = m_decoder->decode(block);
        if (!decoded || !*decoded) {
            return decoded ? base::Status() : protocolError();
        }
        if (m_decoder->expansion() > kMaxBlockExpansion || cpuTime() > cpuDeadline) {
            return base::Error{
                base::phrase("The results of the remote engine need too much memory or CPU time")};
        }
        recording::Entry& entry = **decoded;
        if (std::holds_alternative<recording::Keyframe>(entry.content) ==
            std::exchange(m_hasKeyframe, true)) {
            return protocolError();
        }
        if (std::holds_alternative<recording::Keyframe>(entry.content)) {
            if (base::Status status = applyKeyframe(entry, now); !status) {
                return status;
            }
            continue;
        }
        if (clocksAt(entry.at).wall > now + kMaxClockLead) {
            return base::Error{base::phrase("The clocks of the two hosts have diverged")};
        }
        m_now = std::max(m_now, entry.at);
        m_outbox.setTime(m_now);
        if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
            applyInput(entry.at, *input);
        } else if (auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
            if (const auto* started = std::get_if<events::SessionStarted>(event);
                started && !started->name.empty()) {
                m_localNodeAddress = started->address.toString();
            }
            m_outbox.report(std::move(*event));
        } else if (!m_awaitsRestore) {
            m_analyzer->evaluate(entry.at);
        }
    }
}

base::Status StreamFollower::applyKeyframe(const recording::Entry& entry, base::WallTime now) {
    if (!m_isAttached) {
        return {};
    }
    const auto& keyframe = std::get<recording::Keyframe>(entry.content);
    m_now = entry.at;
    // If the clocks agree, the delay of the connection must not shift the service's times.
    const bool isSameClock = entry.wallTime <= now && entry.wallTime >= now - kMaxKeyframeDelay;
    m_epoch = (isSameClock ? entry.wallTime : now) - m_now.time_since_epoch();
    m_outbox.setTime(m_now);
    m_analyzer.emplace(m_now, *this, m_outbox);
    if (!m_analyzer->startFromState(m_now, keyframe.analyzerState)) {
        return protocolError();
    }
    for (const events::EventRecord& record : keyframe.context) {
        m_outbox.report(record.event);
    }
    return {};
}

void StreamFollower::applyInput(base::Instant at, const diagnosis::Input& input) {
    // The engine has received this history from this analyzer.
    if (std::holds_alternative<diagnosis::HistoryRestored>(input) && !m_isAttached) {
        m_awaitsRestore = false;
        return;
    }
    if (m_awaitsRestore && std::holds_alternative<poller::PollProgress>(input)) {
        return;
    }
    if (std::holds_alternative<diagnosis::LocalNodeStopped>(input)) {
        m_localNodeAddress.clear();
    }
    m_analyzer->apply(at, input);
    if (const auto* synced = std::get_if<diagnosis::WallClockSynced>(&input)) {
        m_clockLead = synced->time - clocksAt(at).wall;
    }
    const auto* fetched = std::get_if<poller::FetchSucceeded>(&input);
    if (auto history = fetched ? m_history.load(fetched->view.get()) : std::nullopt) {
        // The history has the times of this host's clock.
        m_analyzer->apply(at, diagnosis::WallClockSynced{clocksAt(at).wall});
        m_analyzer->apply(at, *history);
        m_analyzer->apply(at, diagnosis::WallClockSynced{clocksAt(at).wall + m_clockLead});
        m_awaitsRestore = !history->members.empty();
        m_lateHistory = std::move(history);
    }
    if (const auto* round = std::get_if<poller::PollProgress>(&input); round && round->done) {
        m_analyzer->endRound(at, /*isPaused=*/false);
    }
}

void StreamFollower::endConnection() {
    if (m_analyzer) {
        m_analyzer->pause(m_now);
    }
}

void StreamFollower::close() {
    if (m_analyzer) {
        m_analyzer->close(m_now);
    }
}

void StreamFollower::report(events::SessionEvent event, base::WallTime now) {
    m_outbox.setTime(timeAt(now));
    m_outbox.report(std::move(event));
}

base::Instant StreamFollower::timeAt(base::WallTime now) const {
    return std::max(m_now, base::Instant(now - m_epoch));
}

events::MemberListing StreamFollower::memberListing() const {
    events::MemberListing listing;
    if (m_analyzer) {
        for (const diagnosis::MemberStatus& member : m_analyzer->status().members) {
            listing.members.push_back(diagnosis::toMember(member));
        }
    }
    return listing;
}

ClockReading StreamFollower::clocksAt(base::Instant now) const {
    return {now, m_epoch + now.time_since_epoch()};
}

base::Duration StreamFollower::cpuTime() const {
    return platform::threadCpuTime();
}

}  // namespace swimscope::session::remote
