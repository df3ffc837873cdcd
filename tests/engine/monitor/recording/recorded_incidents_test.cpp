#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <map>
#include <sstream>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/status/health.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/products/products.h"
#include "tests/support/recorded_inputs.h"

namespace swimscope::recording {
namespace {

/// The text of each incident by its name.
using IncidentTexts = std::map<std::string, std::string>;

constexpr const char* kExpectedFindingsFile = SWIMSCOPE_INCIDENTS "/expected.txt";
constexpr const char* kExpectedFindingsHeader =
    "# The findings that the analyzer must report for each recording in this folder.\n"
    "# See docs/internals/testing.md, \"Recorded incidents\". Each revision of a finding is one "
    "line:\n"
    "# TIME #NUMBER STATE SEVERITY CODE [NODES] TITLE\n";

std::string formatRevision(const diagnosis::Finding& finding) {
    std::ostringstream line;
    line << diagnosis::findingStateName(finding.state) << ' '
         << diagnosis::severityName(finding.severity) << ' ' << diagnosis::causeName(finding.cause);
    line << " [";
    for (std::size_t i = 0; i < finding.nodes.size(); ++i) {
        line << (i > 0 ? " " : "") << finding.nodes[i];
    }
    line << "] " << finding.text.english();
    return line.str();
}

/// Returns the revisions of the findings, the incidents, the numbers of changes, and the final
/// verdicts.
std::string diagnoseIncident(const std::filesystem::path& file) {
    std::ostringstream text;
    diagnosis::Analyzer analyzer{products::all()};
    diagnosis::ClusterStatusRef first;
    diagnosis::ClusterStatusRef last;
    // The number and the last revision of each finding, by ID.
    std::map<std::string, std::pair<std::size_t, std::string>> findings;
    const auto onStatus = [&](const diagnosis::ClusterStatusRef& status) {
        first = first ? first : status;
        last = status;
        for (const diagnosis::FindingEvent& event : analyzer.takeFindingEvents()) {
            auto& [number, previous] =
                findings.try_emplace(event.finding->id, findings.size() + 1, "").first->second;
            const std::string revision = formatRevision(*event.finding);
            if (revision != previous) {
                text << std::setw(5) << (status->at - first->at) / std::chrono::seconds(1) << " s #"
                     << number << ' ' << revision << '\n';
                previous = revision;
            }
        }
    };
    const base::Status analyzed = test::analyzeRecordedInputs(file.string(), analyzer, onStatus);
    if (!analyzed || !last) {
        ADD_FAILURE() << file << ": "
                      << (analyzed ? "no evaluation" : analyzed.error().phrase().english());
        return {};
    }
    for (const diagnosis::Incident& incident : listIncidents(*last)) {
        text << "incident #" << findings.at(incident.id).first << ": " << incident.heading.english()
             << '\n';
    }
    std::map<std::string, std::size_t> changeCounts;
    for (const diagnosis::Change& change : analyzer.takeChanges()) {
        ++changeCounts[diagnosis::changeName(change.kind)];
    }
    text << "changes:";
    for (const auto& [kind, count] : changeCounts) {
        text << ' ' << kind << '=' << count;
    }
    text << "\nverdicts:";
    for (const diagnosis::MemberStatus& member : last->members) {
        text << ' ' << member.name() << '=' << diagnosis::verdictName(member.verdict())
             << (member.nodeVerdict().disputed ? "(disputed)" : "");
    }
    text << "\nstatus: " << diagnosis::healthName(last->headline.health) << '\n';
    return text.str();
}

IncidentTexts readExpectedFindings() {
    IncidentTexts incidents;
    std::ifstream file(kExpectedFindingsFile);
    std::string name;
    for (std::string line; std::getline(file, line);) {
        if (line.starts_with("== ")) {
            name = line.substr(3);
        } else if (!line.empty() && !line.starts_with('#')) {
            incidents[name] += line + '\n';
        }
    }
    return incidents;
}

void writeExpectedFindings(const IncidentTexts& incidents) {
    std::ofstream file(kExpectedFindingsFile);
    file << kExpectedFindingsHeader;
    for (const auto& [name, text] : incidents) {
        file << "\n== " << name << '\n' << text;
    }
}

TEST(RecordedIncidents, HaveTheExpectedFindings) {
    IncidentTexts actual;
    for (const auto& entry : std::filesystem::directory_iterator(SWIMSCOPE_INCIDENTS)) {
        if (entry.path().extension() == ".swimscope") {
            actual[entry.path().stem().string()] = diagnoseIncident(entry.path());
        }
    }
    ASSERT_FALSE(actual.empty());
    if (std::getenv("SWIMSCOPE_REWRITE_EXPECTED")) {
        writeExpectedFindings(actual);
    }
    IncidentTexts expected = readExpectedFindings();
    for (const auto& [name, text] : expected) {
        EXPECT_TRUE(actual.contains(name)) << "no recording of " << name;
    }
    for (const auto& [name, text] : actual) {
        EXPECT_EQ(expected[name], text) << name;
    }
}

}  // namespace
}  // namespace swimscope::recording
