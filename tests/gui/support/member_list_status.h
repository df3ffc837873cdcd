#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/event_record.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/products/products.h"

namespace swimscope::gui::test {

/// Stands in for the analyzer. It builds a ClusterStatus from the events of one node, with members
/// and counts but without member views, findings or a headline.
class MemberListStatus {
public:
    /// Returns the member's suspicions if the event has changed them.
    std::optional<diagnosis::SuspectedNode> handleEvent(base::Instant now,
                                                        const std::string& localName,
                                                        const swim::Event& event) {
        if (const auto* reaped = std::get_if<swim::NodeReaped>(&event)) {
            edit(reaped->name, [now](auto& evaluation) { evaluation.reapedSince = now; });
        }
        const auto [member, suspecter] = findChange(event);
        if (member == nullptr) {
            return std::nullopt;
        }
        auto& suspicions = update(*member, now).suspicions;
        if (suspecter.empty() && suspicions.empty()) {
            return std::nullopt;
        }
        if (suspecter.empty() || std::holds_alternative<swim::NodeSuspected>(event)) {
            suspicions.clear();
        }
        if (!suspecter.empty()) {
            using diagnosis::SuspicionSource;
            const auto source =
                suspecter == localName ? SuspicionSource::Direct : SuspicionSource::Relayed;
            const bool isDead = member->state == swim::State::Dead;
            auto record =
                std::ranges::find(suspicions, suspecter, &diagnosis::SuspicionRecord::suspecter);
            if (record == suspicions.end()) {
                record = suspicions.emplace(record);
            }
            *record = {suspecter, member->incarnation, source, isDead, {}, now};
        }
        return diagnosis::SuspectedNode{std::string(member->name()), suspicions};
    }

    void setSerfStatus(const app_protocols::StatusChanged& change) {
        edit(change.node, [&change](auto& evaluation) { evaluation.serfStatus = change.status; });
    }

    /// Returns null if nothing has changed since the last call.
    diagnosis::ClusterStatusRef takeStatus(base::Instant now) {
        if (!std::exchange(m_hasChanged, false)) {
            return nullptr;
        }
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->at = now;
        for (const auto& [name, entry] : m_entries) {
            status->members.append(entry.status);
            status->counts.add(entry.status.evaluation()->nodeVerdict);
        }
        return status;
    }

private:
    struct Entry {
        diagnosis::MemberStatus status;
        std::vector<diagnosis::SuspicionRecord> suspicions;
    };
    /// The changed member, and the node that suspected it or declared it dead.
    using MemberChange = std::pair<const swim::Member*, std::string>;

    template <typename T, typename... Types>
    static constexpr bool kIsOneOf = (std::is_same_v<T, Types> || ...);

    static MemberChange findChange(const swim::Event& event) {
        using namespace swim;
        return std::visit(
            []<typename T>(const T& item) -> MemberChange {
                if constexpr (kIsOneOf<T, NodeSuspected, SuspicionConfirmed, NodeDied>) {
                    return {&item.member, item.from};
                } else if constexpr (kIsOneOf<T, NodeJoined, NodeRefuted, NodeLeft, NodeUpdated>) {
                    return {&item.member, {}};
                } else {
                    return {};
                }
            },
            event);
    }

    Entry& update(const swim::Member& member, base::Instant now) {
        using diagnosis::Verdict;
        static const std::map<swim::State, Verdict> verdicts{
            {swim::State::Alive, Verdict::Alive},
            {swim::State::Suspect, Verdict::Suspect},
            {swim::State::Dead, Verdict::Dead},
            {swim::State::Left, Verdict::Left},
            {swim::State::Unknown, Verdict::Unknown}};
        const auto [found, isNew] = m_entries.try_emplace(std::string(member.name()));
        Entry& entry = found->second;
        auto evaluation = isNew ? diagnosis::NodeEvaluation() : *entry.status.evaluation();
        const Verdict before = evaluation.nodeVerdict.verdict;
        const Verdict verdict = verdicts.at(member.state);
        if (verdict == Verdict::Alive && (before == Verdict::Suspect || before == Verdict::Dead)) {
            ++evaluation.flapCount;
        }
        if (verdict != before) {
            evaluation.nodeVerdict = {verdict};
            evaluation.since = now;
        }
        evaluation.incarnation = member.incarnation;
        evaluation.wasEverListed = true;
        evaluation.reapedSince.reset();
        evaluation.role = products::all().describeMember(member.identity->meta());
        entry.status = {member.identity, std::move(evaluation)};
        m_hasChanged = true;
        return entry;
    }

    template <typename Edit>
    void edit(const std::string& name, Edit change) {
        const auto found = m_entries.find(name);
        if (found == m_entries.end()) {
            return;
        }
        diagnosis::MemberStatus& status = found->second.status;
        diagnosis::NodeEvaluation evaluation = *status.evaluation();
        change(evaluation);
        status = {status.identity(), std::move(evaluation)};
        m_hasChanged = true;
    }

    std::map<std::string, Entry> m_entries;
    bool m_hasChanged = false;
};

}  // namespace swimscope::gui::test
