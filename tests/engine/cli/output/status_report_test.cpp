#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "engine/cli/output/poll_printer.h"
#include "poll_builder.h"

namespace swimscope::cli {
namespace {

class StatusReport : public ::testing::Test {
protected:
    using Check = diagnosis::Check;

    StatusReport() {
        m_status.pools = {{"Consul", "LAN", {"dc1"}, 2, 1, 3, "a", 2}};
        m_status.checks = {{Check::Kind::Udp, Check::State::Pending, base::verbatim("UDP")},
                           {Check::Kind::Raft, Check::State::NotChecked, base::verbatim("Raft")}};
    }
    static PollPrinter makePrinter(bool asJson, std::optional<base::Duration> interval = {}) {
        PollProgramOptions options;
        options.subcommand = PollSubcommand::Status;
        options.json = asJson;
        options.interval = interval;
        return PollPrinter(options);
    }
    std::string update(PollPrinter& printer) const {
        return printer.handle(recordAt(std::chrono::seconds(3), statusUpdate(m_status)));
    }
    diagnosis::Finding& addSymptom() {
        diagnosis::Finding& finding = m_status.findings.emplace_back(makeFinding());
        finding.candidates = {{diagnosis::CauseCode::Hung, base::verbatim("a TCP ping")},
                              {diagnosis::CauseCode::Mtu, base::verbatim("padded pings")}};
        finding.occurrences = 3;
        return finding;
    }

    diagnosis::ClusterStatus m_status = makeStatus({makeMember("a", {diagnosis::Verdict::Alive}),
                                                    makeMember("b", {diagnosis::Verdict::Dead})});
};

TEST_F(StatusReport, TextHasPoolsChecksAndCandidates) {
    addSymptom();
    PollPrinter printer = makePrinter(/*asJson=*/false);
    update(printer);
    const std::string text = printer.finish();
    for (const char* part :
         {"Consul LAN pool, datacenter dc1: 2 nodes, 1 of 3 servers alive",
          "last announced leader a, 2 elections\n", "pending      UDP\nnot-checked  Raft\n",
          "1 alive, 1 failed\n", "(3 occurrences)",
          "Possible cause: mtu (deciding check: padded pings)\n"}) {
        EXPECT_NE(text.find(part), std::string::npos) << part << " is missing in\n" << text;
    }
}

TEST_F(StatusReport, JsonKeepsTheStateNameAndEndsWithTheStatus) {
    PollPrinter printer = makePrinter(/*asJson=*/true);
    EXPECT_EQ(update(printer), "");
    const std::string text = printer.finish();
    EXPECT_NE(text.find(R"("verdict":"dead")"), std::string::npos) << text;
    EXPECT_NE(text.find(R"({"name":"raft","state":"not-checked","text":"Raft"}])"),
              std::string::npos);
    EXPECT_TRUE(printer.isHealthy()) << "only findings decide the exit code";
}

TEST_F(StatusReport, WatchRepeatsTheStatusOnlyIfAStateChanges) {
    PollPrinter printer = makePrinter(/*asJson=*/true, std::chrono::seconds(1));
    EXPECT_EQ(nlohmann::json::parse(update(printer))["pools"][0]["announcedLeader"], "a");
    m_status.checks.front().text = base::verbatim("UDP: 1 of 2");
    EXPECT_EQ(update(printer), "");
    m_status.checks.front().state = Check::State::Checked;
    EXPECT_EQ(nlohmann::json::parse(update(printer))["checks"][0]["state"], "checked");
}

TEST_F(StatusReport, ChangedCandidatesRepeatTheFinding) {
    PollPrinter printer = makePrinter(/*asJson=*/true, std::chrono::seconds(1));
    diagnosis::Finding& finding = addSymptom();
    update(printer);
    finding.candidates.pop_back();
    const auto line = nlohmann::json::parse(update(printer));
    EXPECT_EQ(line["candidates"].dump(), R"([{"cause":"hung","check":"a TCP ping"}])");
    EXPECT_EQ(line["occurrences"], 3);
}

}  // namespace
}  // namespace swimscope::cli
