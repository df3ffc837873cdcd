#include "engine/cli/output/lab_node_printer.h"

#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace swimscope::cli {
namespace {

session::LabFrame twoNodes() {
    session::LabFrame frame;
    frame.live = true;
    frame.identities = std::make_shared<const std::vector<session::LabIdentity>>(
        std::vector<session::LabIdentity>{{"n-0001", {base::IpAddress::v4(127, 0, 0, 1), 17946}},
                                          {"student", {base::IpAddress::v4(127, 0, 0, 1), 7950}}});
    frame.nodes.resize(2);
    frame.nodes[0].id = 1;
    frame.nodes[0].truth = session::HostStatus::Running;
    frame.nodes[0].reportedState = swim::State::Alive;
    frame.nodes[1].id = 2;
    frame.nodes[1].external = true;
    frame.nodes[1].truth = session::HostStatus::Killed;
    frame.nodes[1].reportedState = swim::State::Dead;
    frame.nodes[1].stateCounts = {0, 1, 2, 0};
    return frame;
}

TEST(LabNodePrinter, PrintsOnlyChangedNodes) {
    LabNodePrinter nodes(/*json=*/true);
    session::LabFrame frame = twoNodes();
    EXPECT_NE(nodes.formatChanges(frame).find("student"), std::string::npos);
    EXPECT_EQ(nodes.formatChanges(frame), "");
    frame.nodes[0].truth = session::HostStatus::Paused;
    const auto line = nlohmann::json::parse(nodes.formatChanges(frame));
    EXPECT_EQ(line["schema"], 2);
    EXPECT_EQ(line["event"], "labNode");
    EXPECT_EQ(line["node"], "n-0001");
    EXPECT_EQ(line["actualState"], "paused");
    EXPECT_EQ(line["live"], true);
}

TEST(LabNodePrinter, PrintsNonAliveStatesOfPolledExternalNode) {
    const LabNodePrinter nodes(/*json=*/true);
    session::LabFrame frame = twoNodes();
    const auto externalLine = [&] {
        const std::string text = nodes.formatAll(frame);
        return nlohmann::json::parse(text.substr(text.find('\n') + 1));
    };
    frame.externalNodes = std::make_shared<const session::LabExternalNodes>();
    EXPECT_FALSE(externalLine().contains("notAlive"));
    session::LabExternalNodes external;
    external.lastPolled = {{2, {}}};
    frame.externalNodes = std::make_shared<const session::LabExternalNodes>(external);
    EXPECT_TRUE(externalLine()["notAlive"].empty());
    external.reportedStates = {{2, 1, swim::State::Suspect}};
    frame.externalNodes = std::make_shared<const session::LabExternalNodes>(external);
    EXPECT_EQ(externalLine()["notAlive"]["n-0001"], "suspect");
}

TEST(LabNodePrinter, PrintsAllNodes) {
    const LabNodePrinter nodes(/*json=*/true);
    const std::string text = nodes.formatAll(twoNodes());
    EXPECT_EQ(std::count(text.begin(), text.end(), '\n'), 2);
    const auto line = nlohmann::json::parse(text.substr(text.find('\n') + 1));
    EXPECT_EQ(line["external"], true);
    EXPECT_EQ(line["reportedState"], "dead");
    EXPECT_EQ(line["suspect"], 1);
    EXPECT_EQ(line["dead"], 2);
}

TEST(LabNodePrinter, PrintsReadableText) {
    const LabNodePrinter nodes(/*json=*/false);
    EXPECT_NE(nodes.formatAll(twoNodes())
                  .find("student (127.0.0.1:7950) external, killed, reported as dead, suspected by "
                        "1, marked dead by 2"),
              std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
