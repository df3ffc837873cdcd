#include "engine/recording/comparison.h"

#include <gtest/gtest.h>

#include "engine/apps/tags.h"

namespace swimscope::recording {
namespace {

struct ComparedNode {
    std::string name;
    diagnosis::Verdict verdict = diagnosis::Verdict::Alive;
    const char* address = "10.0.0.1:7946";
    std::uint32_t incarnation = 1;
    apps::Tags tags{};
    bool wasEverListed = true;
};

diagnosis::ClusterStatus makeComparedStatus(const std::vector<ComparedNode>& nodes) {
    diagnosis::ClusterStatus status;
    for (const ComparedNode& node : nodes) {
        diagnosis::NodeEvaluation evaluation;
        evaluation.nodeVerdict.verdict = node.verdict;
        evaluation.incarnation = node.incarnation;
        evaluation.wasEverListed = node.wasEverListed;
        status.members.append(
            {wire::Identity::create(node.name, *base::Endpoint::parse(node.address),
                                    apps::encodeTagMap(node.tags), {}),
             evaluation});
    }
    return status;
}

using DifferenceRows = std::vector<std::pair<Difference::Kind, std::string>>;

DifferenceRows listDifferences(const diagnosis::ClusterStatus& before,
                               const diagnosis::ClusterStatus& after) {
    DifferenceRows rows;
    for (const Difference& row : compareStatuses(before, after)) {
        rows.emplace_back(row.kind,
                          row.node + "|" + row.before.english() + "|" + row.after.english());
    }
    return rows;
}

TEST(Comparison, ListsNodeChangesByKind) {
    using enum Difference::Kind;
    const auto before =
        makeComparedStatus({{.name = "a", .tags = {{"gone", "1"}, {"same", "x"}, {"zone", "a"}}},
                            {"b"},
                            {"c"},
                            {"d"}});
    const auto after = makeComparedStatus({{.name = "a",
                                            .address = "10.0.0.2:7946",
                                            .incarnation = 4,
                                            .tags = {{"new", ""}, {"same", "x"}, {"zone", "b"}}},
                                           {"b", diagnosis::Verdict::Dead},
                                           {"d"},
                                           {"e"}});
    EXPECT_EQ(listDifferences(before, after),
              (DifferenceRows{{NodeAdded, "e||alive"},
                              {NodeRemoved, "c|alive|"},
                              {State, "b|alive|dead"},
                              {Address, "a|10.0.0.1:7946|10.0.0.2:7946"},
                              {Tag, "a|gone=1|"},
                              {Tag, "a||new="},
                              {Tag, "a|zone=a|zone=b"},
                              {Incarnation, "a|1|4"}}));
    EXPECT_TRUE(compareStatuses(after, after).empty());
}

TEST(Comparison, IgnoresTheUnknownIdentityOfAnUnlistedNode) {
    const auto listed = makeComparedStatus({{.name = "a", .tags = {{"zone", "a"}}}});
    const auto unlisted =
        makeComparedStatus({{.name = "a", .incarnation = 0, .wasEverListed = false}});
    EXPECT_TRUE(compareStatuses(listed, unlisted).empty());
}

TEST(Comparison, MatchesFindingsByCauseAndSubject) {
    const auto makeDown = [](const std::string& node, const std::string& title) {
        diagnosis::Finding finding;
        finding.cause = diagnosis::CauseCode::Dead;
        finding.id = node;
        finding.text = base::verbatim(title);
        finding.nodes = {node};
        finding.culpritCount = 1;
        return finding;
    };
    diagnosis::ClusterStatus before;
    diagnosis::ClusterStatus after;
    before.findings = {makeDown("a", "a down"), makeDown("b", "b down")};
    after.findings = {makeDown("b", "b still down"), makeDown("c", "c down")};
    before.partitions = {{"b", "a"}, {"c"}};
    after.partitions = {{"a", "b"}, {"d"}, {"c"}};
    using enum Difference::Kind;
    EXPECT_EQ(listDifferences(before, after), (DifferenceRows{{FindingBegan, "c||c down"},
                                                              {FindingResolved, "a|a down|"},
                                                              {PartitionGroup, "|c|d"},
                                                              {PartitionGroup, "||c"}}));
}

}  // namespace
}  // namespace swimscope::recording
