#include "engine/sim/tracking/lab_status_tracker.h"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/apps/member_role.h"
#include "engine/diagnosis/limits.h"
#include "engine/sim/limits.h"

namespace swimscope::sim {

namespace {

using diagnosis::Verdict;

Verdict verdictForState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return Verdict::Alive;
        case swim::State::Suspect:
            return Verdict::Suspect;
        case swim::State::Dead:
            return Verdict::Dead;
        case swim::State::Left:
            return Verdict::Left;
        case swim::State::Unknown:
            break;
    }
    return Verdict::Unknown;
}

/// The content of an event that changes an entry of the member list.
struct MemberChange {
    const swim::Member* member = nullptr;
    /// The node that suspected the member or declared it dead, if any.
    std::string_view suspecter;
};

template <typename T, typename... Types>
constexpr bool kIsOneOf = (std::is_same_v<T, Types> || ...);

MemberChange findMemberChange(const swim::Event& event) {
    return std::visit(
        []<typename T>(const T& item) -> MemberChange {
            if constexpr (kIsOneOf<T, swim::NodeSuspected, swim::SuspicionConfirmed,
                                   swim::NodeDied>) {
                return {&item.member, item.from};
            } else if constexpr (kIsOneOf<T, swim::NodeJoined, swim::NodeRefuted, swim::NodeLeft,
                                          swim::NodeUpdated>) {
                return {&item.member, {}};
            } else {
                return {};
            }
        },
        event);
}

void addSuspicion(std::vector<diagnosis::SuspicionRecord>& suspicions,
                  diagnosis::SuspicionRecord added) {
    const auto known =
        std::ranges::find(suspicions, added.suspecter, &diagnosis::SuspicionRecord::suspecter);
    if (known != suspicions.end()) {
        *known = std::move(added);
    } else if (suspicions.size() < diagnosis::kMaxSuspicionsPerNode) {
        suspicions.push_back(std::move(added));
    }
}

}  // namespace

void LabStatusTracker::applyMemberList(base::Instant now,
                                       const std::vector<swim::Member>& members) {
    std::set<std::string_view> listed;
    for (const swim::Member& member : members) {
        updateMember(member, member.since);
        listed.insert(member.name());
    }
    std::vector<std::string> omitted;
    for (const auto& [name, entry] : m_members) {
        if (!listed.contains(name)) {
            omitted.push_back(name);
        }
    }
    for (const std::string& name : omitted) {
        markReaped(now, name);
    }
}

std::optional<diagnosis::SuspectedNode> LabStatusTracker::handleEvent(base::Instant now,
                                                                      std::string_view viewpoint,
                                                                      const swim::Event& event) {
    if (const auto* reaped = std::get_if<swim::NodeReaped>(&event)) {
        markReaped(now, reaped->name);
    }
    const auto [member, suspecter] = findMemberChange(event);
    if (member == nullptr) {
        return std::nullopt;
    }
    auto& suspicions = updateMember(*member, now).suspicions;
    if (suspecter.empty() && suspicions.empty()) {
        return std::nullopt;
    }
    if (suspecter.empty() || std::holds_alternative<swim::NodeSuspected>(event)) {
        suspicions.clear();
    }
    if (!suspecter.empty()) {
        const auto source = suspecter == viewpoint ? diagnosis::SuspicionSource::Direct
                                                   : diagnosis::SuspicionSource::Relayed;
        const bool dead = member->state == swim::State::Dead;
        addSuspicion(suspicions,
                     {std::string(suspecter), member->incarnation, source, dead, {}, now});
    }
    return diagnosis::SuspectedNode{std::string(member->name()), suspicions};
}

void LabStatusTracker::setSerfStatus(const apps::StatusChanged& change) {
    const auto found = m_members.find(change.node);
    // The evaluation stores a view, which must refer to a literal.
    for (const std::string_view literal : {"alive", "leaving", "left", "failed"}) {
        if (found != m_members.end() && literal == change.status) {
            Entry& entry = found->second;
            diagnosis::NodeEvaluation evaluation = *entry.status.evaluation();
            evaluation.serfStatus = literal;
            setStatus(entry, entry.status.identity(), std::move(evaluation));
        }
    }
}

diagnosis::ClusterStatusRef LabStatusTracker::takeStatus(base::Instant now) {
    if (!std::exchange(m_changed, false)) {
        return nullptr;
    }
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->at = now;
    for (const auto& [name, entry] : m_members) {
        status->members.append(entry.status);
        status->counts.add(entry.status.evaluation()->nodeVerdict);
    }
    return status;
}

LabStatusTracker::Entry& LabStatusTracker::updateMember(const swim::Member& member,
                                                        base::Instant since) {
    const auto [found, isNew] = m_members.try_emplace(std::string(member.name()));
    Entry& entry = found->second;
    auto evaluation = isNew ? diagnosis::NodeEvaluation() : *entry.status.evaluation();
    const Verdict verdict = verdictForState(member.state);
    if (const Verdict before = evaluation.nodeVerdict.verdict; before != verdict) {
        const bool wasFailing = before == Verdict::Suspect || before == Verdict::Dead;
        evaluation.flapCount += wasFailing && verdict == Verdict::Alive ? 1 : 0;
        evaluation.nodeVerdict = {verdict};
        evaluation.since = since;
    }
    evaluation.incarnation = member.incarnation;
    evaluation.wasEverListed = true;
    evaluation.reapedSince.reset();
    const bool isSameIdentity = !isNew && *entry.status.identity() == *member.identity;
    if (!isSameIdentity) {
        evaluation.role = apps::describeMember(member.identity->meta());
    }
    if (!isSameIdentity || evaluation != *entry.status.evaluation()) {
        setStatus(entry, member.identity, std::move(evaluation));
    }
    return entry;
}

void LabStatusTracker::markReaped(base::Instant now, std::string_view name) {
    const auto found = m_members.find(name);
    if (found == m_members.end() || found->second.status.evaluation()->reapedSince) {
        return;
    }
    Entry& entry = found->second;
    diagnosis::NodeEvaluation evaluation = *entry.status.evaluation();
    evaluation.reapedSince = now;
    setStatus(entry, entry.status.identity(), std::move(evaluation));
    m_reaped.emplace_back(name);
    if (m_reaped.size() > kMaxReapedMembers) {
        const auto oldest = m_members.find(m_reaped.front());
        if (oldest != m_members.end() && oldest->second.status.evaluation()->reapedSince) {
            m_members.erase(oldest);
        }
        m_reaped.pop_front();
    }
}

void LabStatusTracker::setStatus(Entry& entry, wire::IdentityRef identity,
                                 diagnosis::NodeEvaluation evaluation) {
    entry.status = {std::move(identity), std::move(evaluation)};
    m_changed = true;
}

}  // namespace swimscope::sim
