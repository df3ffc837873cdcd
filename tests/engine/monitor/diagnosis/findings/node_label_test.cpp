#include "engine/monitor/diagnosis/findings/node_label.h"

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

/// A cluster of nine nodes that are named like Alertmanager replicas.
class NodeLabels : public ::testing::Test, public test::AnalyzerFixture {
protected:
    NodeLabels() {
        for (int i = 0; i < 9; ++i) {
            m_names.push_back("01MBBVZZTW7X4C69SKC8NVVKZ" + std::to_string(i));
        }
        pollRound(m_names).status();
    }

    std::string addressAt(std::size_t index) const {
        return test::addressForName(m_names[index]).toString();
    }

    void killFirst(std::ptrdiff_t downCount) {
        const std::vector<std::string> down(m_names.begin(), m_names.begin() + downCount);
        for (int round = 0; round < 4; ++round) {
            wait(std::chrono::seconds(5));
            for (const std::string& name : down) {
                feedNoResponse(name, poller::FetchError::Refused);
            }
            pollRound({m_names.begin() + downCount, m_names.end()},
                      [&down](test::ViewBuilder& view) {
                          for (const std::string& name : down) {
                              view.dead(name, 1);
                          }
                      });
            status();
        }
    }

    std::vector<std::string> m_names;
};

TEST_F(NodeLabels, ReplaceOnlyNamesWithoutMeaning) {
    const base::Endpoint address = *base::Endpoint::parse("[fd00::5]:9094");
    for (const char* name :
         {"01MBBVZZTW7X4C69SKC8NVVKZX", "3f2b8c1e-9d4a-4e7b-a1c2-5d6e7f8a9b0c"}) {
        EXPECT_EQ(labelNode(name, address), "[fd00::5]:9094");
        EXPECT_EQ(labelNode(name, {}), name);
    }
    for (const char* name : {"", "payment-service-eu-west-04", "4f9c2a7be013",
                             "web-3f2b8c1e-9d4a-4e7b-a1c2-5d6e7f8a9b0c"}) {
        EXPECT_EQ(labelNode(name, address), name);
    }
}

TEST_F(NodeLabels, FindingHasTheAddressInItsTextAndTheNameInItsData) {
    killFirst(1);
    ASSERT_EQ(text(CauseCode::Dead), "Node down: " + addressAt(0) + " (connection refused)");
    const Finding* finding = find(CauseCode::Dead);
    EXPECT_TRUE(finding->advice.english().starts_with("Restart " + addressAt(0)));
    EXPECT_EQ(finding->nodes.at(0), m_names[0]);
    EXPECT_TRUE(test::evidenceContains(finding, m_names[0] + " at " + addressAt(0)));
}

TEST_F(NodeLabels, HeadingOfSeveralFindingsHasAllAddresses) {
    killFirst(2);
    const std::string heading = status().headline.text.english();
    EXPECT_NE(heading.find(addressAt(0)), std::string::npos) << heading;
    EXPECT_NE(heading.find(addressAt(1)), std::string::npos) << heading;
}

TEST_F(NodeLabels, CommandKeepsTheName) {
    const std::string command = "serf force-leave " + m_names[0];
    EXPECT_EQ(labelNodes(base::phrase("{0}: {1}", m_names[0], command), status()).english(),
              addressAt(0) + ": " + command);
}

TEST_F(NodeLabels, NodesAtOneAddressStayDistinct) {
    const std::string other = "01MBBW0000000000000000000A";
    pollRound(m_names, [&](test::ViewBuilder& view) { view.alive(other).address(addressAt(0)); });
    EXPECT_NE(labelNodes(base::formatList({m_names[0], other}, 2), status()).english(),
              addressAt(0) + " and " + addressAt(0));
}

}  // namespace
}  // namespace swimscope::diagnosis
