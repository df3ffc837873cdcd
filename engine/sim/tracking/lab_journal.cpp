#include "engine/sim/tracking/lab_journal.h"

#include <type_traits>
#include <variant>

#include "engine/sim/frame/host_status.h"
#include "engine/sim/limits.h"

namespace swimscope::sim {

namespace {

std::size_t stateIndex(swim::State state) {
    return static_cast<std::size_t>(state);
}

template <typename T>
inline constexpr bool kEndsProcess =
    std::is_same_v<T, Kill> || std::is_same_v<T, LeaveGracefully> || std::is_same_v<T, Restart>;

}  // namespace

LabJournal::LabJournal(const LabWorld& world) : m_world(world), m_decisions(world.options().nodes) {
    m_keys.assignNumbers(world.options().security.toWireSecurity().keyring);
}

void LabJournal::handleEvent(HostId observer, const swim::Event& event) {
    if (isDecision(event)) {
        m_decisions.addDecision(makeDecision(m_world, observer, event));
    }
    // Ignore the states reported by a node that is leaving.
    if (m_world.truth().host(observer).leaving) {
        return;
    }
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        recordState(observer, joined->member, swim::State::Alive);
    } else if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event)) {
        recordState(observer, suspected->member, swim::State::Suspect);
    } else if (const auto* refuted = std::get_if<swim::NodeRefuted>(&event)) {
        recordState(observer, refuted->member, swim::State::Alive);
    } else if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        recordState(observer, died->member, swim::State::Dead);
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        recordState(observer, left->member, swim::State::Left);
    } else if (const auto* reaped = std::get_if<swim::NodeReaped>(&event)) {
        const HostId subject = resolveHost(m_world, reaped->name, reaped->address);
        if (subject != kNoHost) {
            m_stateTally.markUnlisted(observer, subject);
        }
    }
}

void LabJournal::handleHostStarted(HostId newcomer) {
    addMark(TimelineMarkKind::Started, newcomer);
    if (newcomer <= m_world.options().nodes || m_world.truth().host(newcomer).generation > 1) {
        return;
    }
    for (HostId id = 1; id <= m_world.truth().size(); ++id) {
        if (id != newcomer && m_world.node(id) != nullptr) {
            m_stateTally.markNotYetListed(id, newcomer);
        }
    }
}

void LabJournal::recordState(HostId observer, const swim::Member& member, swim::State state) {
    const HostId subject = resolveHost(m_world, member.name(), member.identity->address());
    if (subject == kNoHost) {
        return;
    }
    if (subject == observer) {
        if (state == swim::State::Alive) {
            handleHostStarted(subject);
        }
        return;
    }
    markStateChange(observer, subject, state);
    m_stateTally.setState(observer, subject, state);
}

void LabJournal::markStateChange(HostId observer, HostId subject, swim::State state) {
    const auto& stateCounts = m_stateTally.stateCounts(subject);
    if (m_lastStateMark.size() < subject) {
        m_lastStateMark.resize(subject, TimelineMarkKind::Refuted);
    }
    TimelineMarkKind& last = m_lastStateMark[indexOf(subject)];
    const std::size_t dead = stateCounts[stateIndex(swim::State::Dead)];
    TimelineMarkKind now = last;
    switch (state) {
        case swim::State::Alive:
            now = last == TimelineMarkKind::Left ? last : TimelineMarkKind::Refuted;
            break;
        case swim::State::Suspect:
            now = stateCounts[stateIndex(state)] + dead == 0 ? TimelineMarkKind::Suspected : last;
            break;
        case swim::State::Dead:
            now = dead == 0 ? TimelineMarkKind::Died : last;
            break;
        case swim::State::Left:
            now = stateCounts[stateIndex(state)] == 0 ? TimelineMarkKind::Left : last;
            break;
        case swim::State::Unknown:
            break;
    }
    if (now != last) {
        last = now;
        addMark(now, subject, observer);
    }
}

void LabJournal::handleFault(const Fault& fault) {
    std::visit(
        [this](const auto& item) {
            using FaultType = std::decay_t<decltype(item)>;
            if constexpr (kEndsProcess<FaultType>) {
                m_stateTally.clearObserver(item.host);
            }
            if constexpr (std::is_same_v<FaultType, Kill>) {
                addMark(TimelineMarkKind::Killed, item.host);
            } else if constexpr (std::is_same_v<FaultType, LeaveGracefully>) {
                addMark(TimelineMarkKind::Leaving, item.host);
            } else if constexpr (std::is_same_v<FaultType, RotateKey>) {
                m_keys.assignNumbers(m_world.node(item.host)->security().keyring);
                addMark(TimelineMarkKind::OtherFault, item.host);
            } else if constexpr (requires { item.host; }) {
                addMark(TimelineMarkKind::OtherFault, item.host);
            } else {
                addMark(TimelineMarkKind::OtherFault, kNoHost);
            }
        },
        fault);
}

void LabJournal::addMark(TimelineMarkKind kind, HostId host, HostId observer) {
    if (m_marks.size() < kMaxMarks) {
        m_marks.push_back({m_world.now(), m_world.stepCount(), kind, host, observer});
    }
}

}  // namespace swimscope::sim
