#include "engine/diagnosis/serf_findings.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

/// What nobody has shown in so many rounds of answers is no clock of this cluster any more.
constexpr std::uint64_t kClockRounds = 4;
/// Steps of the furthest clock that are remembered, and how far apart they are at least.
constexpr base::Duration kClockStep = std::chrono::milliseconds(250);
constexpr std::size_t kClockSteps = 64;
/// A few events may be lost to gossip until the next table exchange.
constexpr std::uint64_t kClockLag = 16;

}  // namespace

void SerfFindings::answered(const watch::View& view, const dialect::SerfPushPull& state) {
    if (m_agents.size() >= kMaxTracked && m_agents.count(view.observer) == 0) {
        return;
    }
    Agent& agent = m_agents[view.observer];
    ++agent.views;
    ++m_answers;
    agent.askedAt = view.askedAt;
    agent.lagsBefore = std::move(agent.lags);
    agent.lags = {readClock(0, state.ltime, view), readClock(1, state.eventLTime, view),
                  readClock(2, state.queryLTime, view)};
    const auto keep = [&view](const Since& before, Since& after, const std::string& name) {
        const auto known = before.find(name);
        if (after.size() < kMaxStateRecords) {
            after.emplace(name, known == before.end() ? view.answeredAt : known->second);
        }
    };
    Since left;
    for (const std::string& name : state.leftMembers) {
        keep(agent.left, left, name);
    }
    Since failed;
    for (const auto& [name, ltime] : state.statusLTimes) {
        const watch::Row* row = view.find(name);
        const bool present =
            row && (row->belief == watch::Belief::Alive || row->belief == watch::Belief::Suspect);
        if (!present && left.count(name) == 0) {
            keep(agent.failed, failed, name);
        }
    }
    agent.left = std::move(left);
    agent.failed = std::move(failed);
}

void SerfFindings::find(const Situation& situation, std::vector<Finding>& out) const {
    findClocks(situation, out);
    findGhosts(situation, out);
}

/// Behind what others had shown before it was asked, and long enough for news to travel.
SerfFindings::Lag SerfFindings::readClock(std::size_t which, std::uint64_t clock,
                                          const watch::View& view) {
    std::deque<Furthest>& furthest = m_furthest[which];
    const base::Instant told = view.askedAt - Situation::settleOf(view.rows.size());
    const auto known = std::find_if(furthest.rbegin(), furthest.rend(),
                                    [told](const Furthest& one) { return one.since <= told; });
    Lag lag{0, clock, {}};
    if (known != furthest.rend() && known->clock > clock) {
        lag.ticks = known->clock - clock;
        lag.ahead = known->who;
    }
    // A cluster that began anew has other clocks.
    while (!furthest.empty() && furthest.back().seen + kClockRounds * m_agents.size() < m_answers) {
        furthest.pop_back();
    }
    if (furthest.size() > 1 && furthest.back().clock < clock &&
        view.answeredAt < furthest.back().since + kClockStep) {
        furthest.back() = {furthest.back().since, m_answers, clock, view.observer};
    } else if (furthest.empty() || furthest.back().clock < clock) {
        furthest.push_back({view.answeredAt, m_answers, clock, view.observer});
    } else if (const auto shown =
                   std::find_if(furthest.rbegin(), furthest.rend(),
                                [clock](const Furthest& one) { return one.clock <= clock; });
               shown != furthest.rend()) {
        shown->seen = m_answers;
    }
    if (furthest.size() > kClockSteps) {
        furthest.pop_front();
    }
    return lag;
}

void SerfFindings::findClocks(const Situation& situation, std::vector<Finding>& out) const {
    struct Kind {
        const char* name;
        /// Of the member, by so many, of whom.
        base::Template<3> lags;
    };
    constexpr Kind kKindsOfClock[kClocks] = {
        {"member",
         base::Template<3>(
             "{0}'s member clock is {1} behind what {2} had before: it misses joins and leaves")},
        {"event",
         base::Template<3>(
             "{0}'s event clock is {1} behind what {2} had before: it misses user events")},
        {"query", base::Template<3>(
                      "{0}'s query clock is {1} behind what {2} had before: it misses queries")}};
    // A clock that nobody has any more was that of a cluster that began anew.
    std::array<std::uint64_t, kClocks> newest{};
    for (const auto& [name, agent] : m_agents) {
        for (std::size_t which = 0; situation.find(name) && which < kClocks; ++which) {
            newest[which] = std::max(newest[which], agent.lags[which].own);
        }
    }
    for (const auto& [name, agent] : m_agents) {
        if (agent.views < 2 || !situation.find(name)) {
            continue;
        }
        for (std::size_t which = 0; which < kClocks; ++which) {
            const Kind& kind = kKindsOfClock[which];
            const Lag& lag = agent.lags[which].ticks <= agent.lagsBefore[which].ticks
                                 ? agent.lags[which]
                                 : agent.lagsBefore[which];
            if (lag.ticks < kClockLag || newest[which] < agent.lags[which].own + kClockLag) {
                continue;
            }
            FindingBuilder finding(CauseCode::StateBehind, Severity::Warning,
                                   name + "|" + kind.name);
            finding.text(sentence(kind.lags, name, lag.ticks, lag.ahead))
                .evidence(
                    sentence("its clock is at {0}, and it was as far behind in the answer before",
                             agent.lags[which].own))
                .advice(sentence("Look whether gossip reaches {0}; table exchanges alone bring it "
                                 "up to date only now and then.",
                                 name))
                .node(name);
            out.push_back(finding.build());
        }
    }
}

void SerfFindings::findGhosts(const Situation& situation, std::vector<Finding>& out) const {
    Since names;
    for (const auto& entry : m_agents) {
        names.insert(entry.second.failed.begin(), entry.second.failed.end());
    }
    for (const auto& entry : names) {
        findGhost(situation, entry.first, out);
    }
    for (const std::size_t observed : situation.notable()) {
        const std::string_view node = situation.opinions().members()[observed];
        if (names.count(node) == 0 && madeToLeave(node)) {
            findRemains(situation, observed, out);
        }
    }
}

bool SerfFindings::madeToLeave(std::string_view node) const {
    return std::any_of(m_agents.begin(), m_agents.end(), [&](const auto& entry) {
        return entry.second.left.find(node) != entry.second.left.end();
    });
}

std::vector<std::string> SerfFindings::released(const Situation& situation,
                                                const std::string& node) const {
    std::vector<std::string> names;
    for (const auto& [name, agent] : m_agents) {
        if (agent.left.count(node) != 0 && situation.find(name)) {
            names.push_back(name);
        }
    }
    return names;
}

void SerfFindings::findRemains(const Situation& situation, std::size_t observed,
                               std::vector<Finding>& out) const {
    const std::string_view node = situation.opinions().members()[observed];
    const Sides sides = situation.sides(observed);
    if (sides.dead.empty() || sides.holding() > 0 || sides.own) {
        return;
    }
    const std::vector<std::string> holders = situation.names(sides.dead);
    FindingBuilder finding(CauseCode::Ghost, Severity::Info, node);
    finding.text(plural(
        holders.size(), "{0} was made to leave; {1} still has it in the table as dead",
        "{0} was made to leave; {1} still have it in the table as dead", node, listed(holders)));
    for (const std::size_t holder : sides.dead) {
        finding.evidence(heldAt(situation.name(holder), *situation.row(observed, holder)));
    }
    finding.evidence(ofWhom(sentence("left"), released(situation, std::string(node))))
        .evidence(sentence("nobody holds it alive, so nobody brings it back"))
        .advice(sentence(
            "Nothing needs to be done: the dead are forgotten after half a minute to a minute."))
        .node(node)
        .nodes(holders);
    out.push_back(finding.build());
}

void SerfFindings::findGhost(const Situation& situation, const std::string& node,
                             std::vector<Finding>& out) const {
    std::vector<std::string> holders;
    const std::vector<std::string> gone = released(situation, node);
    base::Instant told = base::Instant::max();
    for (const std::string& name : gone) {
        told = std::min(told, m_agents.find(name)->second.left.find(node)->second);
    }
    for (const auto& [name, agent] : m_agents) {
        const auto failed = agent.failed.find(node);
        if (failed == agent.failed.end() || !situation.find(name) || gone.empty()) {
            continue;
        }
        const base::Instant due = std::max(told, failed->second) + situation.settle();
        if (agent.views > 1 && agent.askedAt >= due) {
            holders.push_back(name);
        } else {
            situation.wait(due);
        }
    }
    if (holders.empty() || gone.size() < holders.size()) {
        return;
    }
    FindingBuilder finding(CauseCode::Ghost, Severity::Warning, node);
    finding
        .text(plural(holders.size(), "{0} has left for {1}; {2} still lists it as failed",
                     "{0} has left for {1}; {2} still list it as failed", node,
                     counted(gone.size(), "{0} agent", "{0} agents"), listed(holders)))
        .evidence(ofWhom(sentence("left"), gone))
        .evidence(plural(holders.size(),
                         "failed: {0}, which goes on trying to reach it and would take it back",
                         "failed: {0}, which go on trying to reach it and would take it back",
                         listed(holders, 16)))
        .advice(
            sentence("Check that {0} is permanently gone. If it is, run force-leave for it on {1}.",
                     node, holders[0]))
        .node(node)
        .nodes(holders);
    out.push_back(finding.build());
}

}  // namespace swimscope::diagnosis
