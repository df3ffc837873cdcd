#include "engine/diagnosis/leave_orders.h"

#include <algorithm>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/wording.h"
#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

void LeaveOrders::answered(const watch::View& view, const dialect::SerfPushPull& state) {
    if (m_own.size() >= kMaxTracked && m_own.count(view.observer) == 0) {
        return;
    }
    if (const auto own = state.statusLTimes.find(view.observer); own != state.statusLTimes.end()) {
        m_own[view.observer] = own->second;
        for (auto& entry : m_held) {
            const auto order = entry.second.find(view.observer);
            if (order != entry.second.end() && own->second < order->second.ltime &&
                view.askedAt > order->second.since) {
                order->second.unheard = true;
            }
        }
    }
    std::map<std::string, Held> held;
    const auto before = m_held.find(view.observer);
    for (const auto& [member, ltime] : state.statusLTimes) {
        const auto own = m_own.find(member);
        const auto& left = state.leftMembers;
        const Held* known = nullptr;
        if (before != m_held.end()) {
            const auto order = before->second.find(member);
            known = order == before->second.end() ? nullptr : &order->second;
        }
        // A table exchange brings the time of the order, and not the order itself.
        const bool stands = known && known->unheard && known->ltime == ltime;
        const bool answeredIt =
            own != m_own.end() && (ltime < own->second || (ltime == own->second && !stands));
        if (answeredIt || held.size() >= kMaxStateRecords ||
            std::find(left.begin(), left.end(), member) != left.end()) {
            continue;
        }
        if (own == m_own.end()) {
            claim(member, ltime, view.answeredAt);
            continue;
        }
        const auto claimed = m_claimed.find(member);
        const bool earlier = claimed != m_claimed.end() && claimed->second.ltime == ltime;
        base::Instant since = earlier ? claimed->second.since : view.answeredAt;
        held[member] = {ltime, known ? known->since : since, stands};
    }
    m_held[view.observer] = std::move(held);
}

void LeaveOrders::claim(const std::string& member, std::uint64_t ltime, base::Instant at) {
    if (m_claimed.size() >= kMaxTracked && m_claimed.count(member) == 0) {
        return;
    }
    Held& claimed = m_claimed[member];
    if (ltime > claimed.ltime) {
        claimed = {ltime, at};
    }
}

void LeaveOrders::find(const Situation& situation, std::vector<Finding>& out) const {
    std::map<std::string, std::vector<std::string>> holders;
    for (const auto& [agent, held] : m_held) {
        const auto witness = situation.find(agent);
        for (const auto& [member, order] : held) {
            const auto own = m_own.find(member);
            const auto living = situation.find(member);
            const bool answeredIt =
                own != m_own.end() &&
                (order.ltime < own->second || (order.ltime == own->second && !order.unheard));
            if (!witness || !living || own == m_own.end() || answeredIt) {
                continue;
            }
            // The member itself may be about to answer the order.
            const base::Instant due = order.since + situation.settle();
            if (situation.view(*living).askedAt < due || situation.view(*witness).askedAt < due) {
                situation.wait(due);
                continue;
            }
            holders[member].push_back(agent);
        }
    }
    // Who had been asked before the member itself is asked once more.
    for (const auto& [member, claimed] : m_claimed) {
        const auto own = m_own.find(member);
        const base::Instant due = claimed.since + situation.settle();
        if (own != m_own.end() && claimed.ltime > own->second && situation.now() < due) {
            situation.wait(due);
        }
    }
    for (const auto& [member, agents] : holders) {
        const auto row = situation.opinions().findMember(member);
        const MemberStatus& status = situation.status(*row);
        const std::string command =
            dialect::joinCommand(status.role()->product.empty() ? "Serf" : status.role()->product,
                                 situation.view(*situation.find(agents.front())).asked.toString());
        FindingBuilder finding(CauseCode::OldOrder, Severity::Warning, member);
        finding
            .text(
                plural(agents.size(),
                       "{0} holds an old order that {1} should leave, and calls it leaving though "
                       "it lives",
                       "{0} hold an old order that {1} should leave, and call it leaving though it "
                       "lives",
                       listed(agents), member))
            .evidence(sentence("their status time of {0} is later than its own", member))
            .advice(sentence("Let {0} join again: {1}", member, command))
            .culprit(member)
            .nodes(agents);
        out.push_back(finding.build());
    }
}

}  // namespace swimscope::diagnosis
