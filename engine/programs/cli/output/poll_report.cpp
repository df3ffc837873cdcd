#include "engine/programs/cli/output/poll_report.h"

#include <algorithm>

#include "engine/common/base/format.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/programs/cli/output/feed_json.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/poll_json.h"
#include "engine/programs/cli/output/poll_text.h"
#include "engine/programs/cli/output/state_output.h"
#include "engine/programs/cli/output/status_json.h"
#include "engine/programs/options/text_wrap.h"

namespace swimscope::cli {

namespace {

/// Maximum number of lines of findings, nodes and checks without --all. With the headline, the
/// times and the blank lines, a report has fewer than 100.
constexpr std::size_t kMaxReportLines = 90;
/// Maximum number of pools, and of failed addresses, that are listed without --all.
constexpr std::size_t kMaxReportItems = 3;

/// States the limit of a single run after the result of its pings, if any ping was acked.
void addPacketLossCheck(std::vector<diagnosis::Check>& checks) {
    using diagnosis::Check;
    const auto udp = std::ranges::find(checks, Check::Kind::Udp, &Check::kind);
    if (udp == checks.end() ||
        (udp->state != Check::State::Checked && udp->state != Check::State::Partial)) {
        return;
    }
    checks.insert(udp + 1,
                  {Check::Kind::Product, Check::State::NotChecked,
                   base::verbatim("Packet loss not ruled out: too few pings. Run with --watch 5s."),
                   "packet-loss"});
}
/// Bounds the notices and diagnoses, which a remote engine controls.
constexpr std::size_t kMaxReportNotes = 10'000;

diagnosis::StateReport describeFetchedState(const PollResults& results, base::WallTime now) {
    events::StateSources sources{.views = {}, .wallTime = now};
    for (const auto& [address, view] : results.views) {
        sources.views.push_back(view);
    }
    return events::describeState(sources);
}

/// A status from before a failure, or one that has not checked it, must not pass for the result.
void markRequestFailed(diagnosis::Headline& headline) {
    if (headline.isHealthy() || headline.text.empty()) {
        headline.health = diagnosis::Health::Incomplete;
        headline.text = base::verbatim("Incomplete: a request failed");
    }
}

}  // namespace

const events::JournalEntry* findNotice(const events::FeedRecord& record) {
    const auto* entry = record.as<events::JournalEntry>();
    return entry && entry->kind == events::JournalKind::Notice ? entry : nullptr;
}

void PollReport::add(const events::FeedRecord& record) {
    m_now = {record.instant, record.wallTime};
    m_results.add(record);
    if (m_options.interval) {
        return;
    }
    if (const auto* update = record.as<events::StatusUpdate>(); update && isSingleStatusRun()) {
        addToRunLog(*update);
    }
    if (m_notices.size() + m_diagnoses.size() >= kMaxReportNotes) {
        return;
    }
    if (const events::JournalEntry* notice = findNotice(record)) {
        m_notices.push_back(entryJson(*notice));
    } else if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
        m_diagnoses.push_back(diagnosisJson(*diagnosed->finding, record.wallTime));
    }
}

void PollReport::startRound() {
    m_results.views.clear();
    m_results.failures.clear();
}

FindingStyle PollReport::findingStyle() const {
    if (m_options.subcommand != PollSubcommand::Status) {
        return {m_style};
    }
    return {m_style, m_options.showAll, "--all"};
}

void PollReport::addToRunLog(const events::StatusUpdate& update) {
    for (const diagnosis::Change& change : update.changes) {
        m_runLog.add(change);
    }
    for (const diagnosis::FindingEvent& event : update.findingEvents) {
        m_runLog.add(event);
    }
    m_runLog.add(*update.status);
}

/// Returns the last status. A single run adds a finding for its unexplained observations.
diagnosis::ClusterStatus PollReport::makeReportedStatus() const {
    diagnosis::ClusterStatus status = *m_results.status;
    if (isSingleStatusRun()) {
        if (auto unexplained = m_runLog.findUnexplained(status)) {
            status.findings.push_back(*std::move(unexplained));
        }
        // A service has pinged the nodes for longer than this run.
        const bool hasFoundLoss =
            std::ranges::count(status.findings, diagnosis::CauseCode::PacketLoss,
                               &diagnosis::Finding::cause) > 0;
        if (!m_options.settings.attach() && !hasFoundLoss) {
            addPacketLossCheck(status.checks);
        }
    }
    // The pod list shows the missing nodes, and a service has its own expectation.
    const bool isSizeUnknown =
        !m_options.isNodeCountGiven && !m_options.settings.kube() && !m_options.settings.attach();
    if (m_options.subcommand == PollSubcommand::Status && isSizeUnknown &&
        status.headline.isHealthy()) {
        status.checks.push_back({diagnosis::Check::Kind::Product,
                                 diagnosis::Check::State::NotChecked,
                                 base::verbatim("Nodes that never joined are not visible. Set "
                                                "--expect N, or add their addresses."),
                                 "node-count"});
    }
    return status;
}

std::string PollReport::reportDiagnosis(const diagnosis::EndpointDiagnosis& result) {
    if (m_options.subcommand == PollSubcommand::Status && m_results.hasResponded) {
        return {};
    }
    if (result.cause) {
        m_explainedCauses.insert(*result.cause);
    }
    return options::wrapText(diagnosisText(result, m_style), m_style.width);
}

std::string PollReport::formatText() const {
    if (m_options.subcommand == PollSubcommand::Doctor) {
        return {};
    }
    std::string text = options::wrapText(reportText(), m_style.width);
    if (m_options.interval && !text.empty()) {
        return base::formatTime(m_now.wall, base::TimeStyle::Millisecond) + "\n" + text + "\n";
    }
    return text;
}

std::string PollReport::formatJson(bool isOk, const std::string& error) const {
    diagnosis::ClusterStatus status = makeReportedStatus();
    if (!isOk) {
        markRequestFailed(status.headline);
    }
    if (m_options.subcommand == PollSubcommand::Doctor && !status.headline.isAlarm()) {
        status.headline.text = base::verbatim("Incomplete: only the given addresses were checked");
    }
    JsonLine json = beginLine("report", m_now.wall);
    json.add("ok", isOk).addIfNotEmpty("error", error);
    addStatusFields(json, status);

    std::vector<JsonLine> findings;
    const std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(status);
    for (const diagnosis::Finding& finding : status.findings) {
        findings.push_back(
            findingJson(finding, diagnosis::findIncident(incidents, finding.id)->id, m_now));
    }
    std::vector<JsonLine> verdicts;
    for (const diagnosis::MemberStatus& member : status.members) {
        verdicts.push_back(verdictJson(status, member, m_now));
    }
    json.addObjects("findings", findings)
        .addObjects("verdicts", verdicts)
        .addObjects("diagnoses", m_diagnoses)
        .addObjects("notices", m_notices);
    addMeasurementFields(json);
    return json.finish();
}

void PollReport::addMeasurementFields(JsonLine& json) const {
    std::vector<JsonLine> failures;
    for (const auto& [address, failure] : m_results.failures) {
        failures.push_back(pollFailureJson(failure, m_now.wall));
    }
    std::vector<JsonLine> pings;
    for (const auto& [node, result] : m_results.pings) {
        pings.push_back(pingJson({.result = result}, m_now.toWallTime(result.at)));
    }
    std::vector<JsonLine> links;
    for (const auto& [pair, link] : m_results.links) {
        links.push_back(linkJson(link, m_now.wall));
    }
    json.addObjects("pollFailures", failures)
        .addObjects("pings", pings)
        .addObjects("links", links)
        .addObject("traffic", trafficJson(m_results.traffic, m_now.wall));

    // The lists of all nodes grow with the square of the cluster size, so `status` needs --all.
    if (m_options.subcommand == PollSubcommand::Members || m_options.showAll) {
        std::vector<JsonLine> lists;
        for (const auto& [address, view] : m_results.views) {
            lists.push_back(memberListJson(*view, m_results.status->matrix, m_now));
        }
        json.addObjects("memberLists", lists);
    }
    if (m_options.subcommand == PollSubcommand::Members) {
        json.addObjects("applicationState",
                        stateReportJson(describeFetchedState(m_results, m_now.wall), m_now.wall,
                                        m_style.schema));
    }
}

/// Returns the cluster headline, the incidents, the subcommand's table and the checks.
std::string PollReport::reportText() const {
    diagnosis::ClusterStatus status = makeReportedStatus();
    if (!isResultComplete()) {
        markRequestFailed(status.headline);
    }
    const bool isStatus = m_options.subcommand == PollSubcommand::Status;
    // `members` runs no checks, so its status is expected to be incomplete.
    const bool isUnchecked = m_options.subcommand == PollSubcommand::Members &&
                             status.headline.health == diagnosis::Health::Incomplete;
    const bool hasHeadline = !status.members.empty() && !isUnchecked;
    std::string summary;
    if (isStatus) {
        // A pool of Consul or Nomad also has a line for the Raft cluster of each site.
        summary =
            limitLines(poolsText(status.pools), isAbridged() ? 2 * kMaxReportItems : kNoLineLimit);
        summary += checksText(status.checks, m_style);
    }
    if (status.members.empty()) {
        // The diagnosis of the seed addresses has already explained these failures.
        std::erase_if(status.findings, [this](const diagnosis::Finding& finding) {
            return m_explainedCauses.contains(finding.cause);
        });
    }
    const std::string table = tableText() + failuresText();
    std::size_t room = kNoLineLimit;
    if (isAbridged()) {
        room = kMaxReportLines - std::min(kMaxReportLines, countLines(table + summary));
    }
    std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(status);
    std::erase_if(incidents, [](const auto& incident) { return !incident.isActive(); });
    std::string text = incidentsText(hasHeadline ? status.headline : diagnosis::Headline(),
                                     std::move(incidents), m_now, findingStyle(), room);
    for (const std::string& part : {table, summary}) {
        if (!part.empty()) {
            base::appendItem(text, "\n", part);
        }
    }
    if (!m_results.links.empty() && !isResultComplete() && status.isUdpWithheld) {
        text +=
            "\nTo find the cause, run again with --test-udp. Nodes can miss some of the program's "
            "broadcasts during that test.\n";
    }
    if (isSingleStatusRun() && status.hasPendingCheck()) {
        text +=
            "\nThe run ended with pending checks, so the result is incomplete. Use --watch to "
            "complete them.\n";
    }
    return text;
}

std::string PollReport::tableText() const {
    const PollSubcommand subcommand = m_options.subcommand;
    std::string text;
    if (subcommand == PollSubcommand::Members) {
        for (const auto& [address, view] : m_results.views) {
            base::appendItem(text, "\n", viewText(*view, m_style));
        }
        text += stateReportText(describeFetchedState(m_results, m_now.wall), m_style);
    } else if (subcommand == PollSubcommand::Status && !m_results.status->members.empty()) {
        const PingResults* pings = m_options.sendsPings() ? &m_results.pings : nullptr;
        text = membersText(*m_results.status, m_now, pings, m_style, m_options.showAll);
    } else if (subcommand == PollSubcommand::Connectivity && !m_results.links.empty()) {
        text = connectivityText(m_results.links, m_style);
    }
    return text;
}

/// Lists the addresses that did not respond, unless a diagnosis, a finding or a leave explains it.
/// `status` reports each unreachable named node as a finding.
std::string PollReport::failuresText() const {
    std::string failures;
    for (const auto& [address, failure] : m_results.failures) {
        const bool hasFinding =
            m_options.subcommand == PollSubcommand::Status && !failure.name.empty();
        const diagnosis::MemberStatus* node = m_results.status->find(failure.name);
        const bool hasLeft = node != nullptr && node->verdict() == diagnosis::Verdict::Left;
        if (!hasFinding && !hasLeft && !m_results.diagnosed.contains(address)) {
            const std::string subject =
                failure.name.empty() ? address.toString() : printableName(failure.name);
            failures += "poll failed " + subject + ": " + printable(failure.reason) + "\n";
        }
    }
    return limitLines(failures, isAbridged() ? kMaxReportItems : kNoLineLimit);
}

/// Returns false if a request of `members` or `connectivity` got no complete response.
/// `status` reports failed requests as findings instead.
bool PollReport::isResultComplete() const {
    // A Swimscope node in a program's cluster answers only the polls of members.
    const auto isOfSwimscopeNode = [this](const auto& entry) {
        const diagnosis::MemberStatus* node = m_results.status->find(entry.second.name);
        return node != nullptr && node->isVisitor() && node->verdict() == diagnosis::Verdict::Alive;
    };
    switch (m_options.subcommand) {
        case PollSubcommand::Members:
            return std::ranges::all_of(m_results.failures, isOfSwimscopeNode) &&
                   std::none_of(m_results.views.begin(), m_results.views.end(),
                                [](const auto& entry) { return entry.second->partial; });
        case PollSubcommand::Connectivity:
            return m_results.status->failedPollCount == 0 &&
                   std::all_of(
                       m_results.links.begin(), m_results.links.end(), [](const auto& entry) {
                           return entry.second.verdict == events::LinkProbe::Verdict::Reachable;
                       });
        case PollSubcommand::Status:
        case PollSubcommand::Doctor:
            break;
    }
    return true;
}

bool PollReport::isHealthy() const {
    return !m_results.status->headline.isAlarm() && isResultComplete();
}

}  // namespace swimscope::cli
