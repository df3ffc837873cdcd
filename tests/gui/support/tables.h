#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/diagnosis/verdict.h"
#include "engine/dialect/member_role.h"
#include "tests/gui/support/reports.h"

namespace swimscope::gui::test {

/// A member's table, told row by row: Table("a").holds("b", watch::Belief::Dead, 4).
class Table {
public:
    explicit Table(std::string observer) {
        m_view.observer = std::move(observer);
        m_view.asked = {base::IpAddress::v4(10, 0, 0, 1), 7946};
    }
    Table& holds(const std::string& name, watch::Belief belief = watch::Belief::Alive,
                 std::uint32_t incarnation = 1, const std::string& meta = {}) {
        auto record = wire::Identity::of(name, {base::IpAddress::v4(10, 0, 0, 1), 7946},
                                         base::toBytes(std::string_view(meta)), {});
        m_view.rows.edit().push_back({std::move(record), incarnation, belief});
        return *this;
    }
    /// Rows are missing.
    Table& breaksOff(const std::string& why) {
        m_view.partial = true;
        m_view.why = base::verbatim(why);
        return *this;
    }
    watch::ViewRef answer(base::Instant at) const {
        auto view = std::make_shared<watch::View>(m_view);
        std::ranges::sort(view->rows.edit(),
                          [](const auto& a, const auto& b) { return a.name() < b.name(); });
        view->askedAt = at;
        view->answeredAt = at;
        return view;
    }

private:
    watch::View m_view;
};

/// What is concluded of one member by those who answer, at once.
inline diagnosis::MemberStatus memberStatus(const diagnosis::ClusterStatus& before,
                                            const diagnosis::OpinionTable& opinions,
                                            std::size_t row, base::Instant now) {
    diagnosis::Assessment member;
    const std::string_view name = opinions.members()[row];
    wire::IdentityRef identity = wire::Identity::of({name});
    diagnosis::Testimony testimony;
    testimony.tally = opinions.tally(row);
    testimony.answers = opinions.findObserver(name).has_value();
    testimony.contradicted = diagnosis::contradict(testimony.tally, testimony.answers);
    member.judgement = diagnosis::judge(testimony);
    member.of = testimony.tally.all() + (testimony.answers ? 1 : 0);
    for (std::size_t observer = 0; observer < opinions.observers().size(); ++observer) {
        const watch::Row* held = opinions.row(row, observer);
        const std::string said = held == nullptr ? "" : watch::beliefName(held->belief);
        member.agree += said == diagnosis::verdictName(member.verdict()) ? 1 : 0;
        if (said == "suspect" || said == "dead") {
            member.accusers.push_back(opinions.observers()[observer]);
        }
    }
    if (const watch::Row* newest = opinions.newest(row)) {
        identity = newest->identity;
        member.incarnation = newest->incarnation;
        member.recorded = true;
        member.role = dialect::describeMember(newest->identity->meta());
    } else {
        member.forgottenSince = now;
    }
    const diagnosis::MemberStatus* was = before.find(name);
    member.since = was && was->judgement() == member.judgement ? was->since() : now;
    if (was && *was->identity() == *identity && *was->assessment() == member) {
        return *was;
    }
    return {identity, std::move(member)};
}

/// Observers that have lost each other both ways stand apart.
inline std::vector<std::vector<std::string>> islandsIn(const diagnosis::OpinionTable& opinions) {
    const auto lost = [&](const std::string& a, const std::string& b) {
        const auto row = opinions.findMember(b);
        const watch::Row* held = row ? opinions.row(*row, *opinions.findObserver(a)) : nullptr;
        return held != nullptr && held->belief == watch::Belief::Dead;
    };
    std::vector<std::vector<std::string>> islands;
    for (const std::string& name : opinions.observers()) {
        const auto home = std::find_if(islands.begin(), islands.end(), [&](const auto& island) {
            return !lost(name, island.front()) || !lost(island.front(), name);
        });
        (home == islands.end() ? islands.emplace_back() : *home).push_back(name);
    }
    return islands.size() > 1 ? islands : std::vector<std::vector<std::string>>();
}

/// Tables that all arrive at this moment of the story, and what an engine concludes from them.
inline Story& answered(Story& story, const std::vector<Table>& tables) {
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->at = story.instant();
    status->opinions = story.concluded->opinions;
    for (const Table& table : tables) {
        const watch::ViewRef view = table.answer(story.instant());
        status->opinions.put(view);
        story.add(watch::Event(watch::Answered{view}));
    }
    status->opinions.settle();
    for (std::size_t row = 0; row < status->opinions.members().size(); ++row) {
        status->members.append(
            memberStatus(*story.concluded, status->opinions, row, story.instant()));
        status->counts.add(status->members[row].judgement());
    }
    status->islands = islandsIn(status->opinions);
    story.concluded = status;
    return story.add(observe::Concluded{status});
}

/// a, b and c hold each other alive and d and e dead, and the other way round: two islands; and all
/// hold x for left.
inline std::vector<Table> splitCluster() {
    const std::vector<std::string> names{"a", "b", "c", "d", "e"};
    std::vector<Table> tables;
    for (std::size_t i = 0; i < names.size(); ++i) {
        Table table(names[i]);
        for (std::size_t k = 0; k < names.size(); ++k) {
            const bool same = (i < 3) == (k < 3);
            table.holds(names[k], same ? watch::Belief::Alive : watch::Belief::Dead, 1);
        }
        tables.push_back(table.holds("x", watch::Belief::Left));
    }
    return tables;
}

}  // namespace swimscope::gui::test
