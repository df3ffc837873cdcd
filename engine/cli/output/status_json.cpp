#include "engine/cli/output/status_json.h"

#include "engine/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

JsonLine beginLine(const char* event, const WallAnchor& now) {
    JsonLine line = JsonLine::record();
    line.add("event", event).add("at", isoTime(now.wall));
    return line;
}

/// Adds the field only if the value is not empty.
void addIfNotEmpty(JsonLine& json, std::string_view key, const std::string& value) {
    if (!value.empty()) {
        json.add(key, value);
    }
}

/// Builds "verdict" lines, reusing the fields that a member shares with the previous one. The
/// members must outlive the builder.
class VerdictLineBuilder {
public:
    explicit VerdictLineBuilder(const WallAnchor& now)
        : m_now(now), m_lines(beginLine("verdict", now)) {}

    const std::string& operator()(const diagnosis::MemberStatus& member) {
        if (m_last == nullptr || m_last->evaluation() != member.evaluation()) {
            m_lines.setSuffix(makeSuffix(member));
        }
        m_last = &member;
        const base::Endpoint address = member.address();
        return m_lines.build(member.name(),
                             address.ip.empty() ? std::nullopt : std::optional(address));
    }

private:
    JsonLine makeSuffix(const diagnosis::MemberStatus& member) const {
        const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
        const char* const state = diagnosis::verdictName(verdict.verdict);
        JsonLine json;
        json.add("verdict", verdict.disputed ? "disputed" : state)
            .add("state", state)
            .add("unread", verdict.indirect)
            .add("since", isoTime(m_now.toWallTime(member.verdictSince())))
            .add("sinceBefore", member.isStartTimeEstimated())
            .add("agree", member.agreeingObserverCount())
            .add("of", member.observerCount())
            .add("accusers", member.suspectedBy());
        if (member.isAcknowledged()) {
            json.add("acknowledged", true);
        }
        addIfNotEmpty(json, "product", member.role()->product);
        addIfNotEmpty(json, "role", member.role()->role);
        addIfNotEmpty(json, "version", member.role()->version);
        addIfNotEmpty(json, "datacenter", member.role()->datacenter);
        addIfNotEmpty(json, "segment", member.role()->segment);
        return json;
    }

    const WallAnchor m_now;
    MemberLineBuilder m_lines;
    const diagnosis::MemberStatus* m_last = nullptr;
};

}  // namespace

std::string verdictsJson(const diagnosis::ClusterStatus& status, const WallAnchor& now) {
    std::string lines;
    printVerdicts({}, status, now, [&lines](const std::string& line) { lines += line; });
    return lines;
}

void printVerdicts(const diagnosis::MemberStatuses& previous,
                   const diagnosis::ClusterStatus& status, const WallAnchor& now,
                   const std::function<void(const std::string&)>& print) {
    VerdictLineBuilder formatLine(now);
    // Both lists are sorted by name.
    auto before = previous.begin();
    for (std::size_t row = 0; row < status.members.size(); ++row) {
        const diagnosis::MemberStatus& member = status.members[row];
        while (before != previous.end() && *before != member && before->name() < member.name()) {
            ++before;
        }
        if (before != previous.end() && *before == member) {
            ++before;
        } else {
            status
                .members[std::min(row + wire::IdentityRef::kPrefetchDistance,
                                  status.members.size() - 1)]
                .identity()
                .prefetch();
            print(formatLine(member));
        }
    }
}

std::string findingJson(const diagnosis::Finding& finding, const WallAnchor& now) {
    const char* const cause = diagnosis::causeName(finding.cause);
    JsonLine json = beginLine("finding", now);
    json.add("cause", cause)
        .add("kind", cause)
        .add("severity", diagnosis::severityName(finding.severity))
        .add("subject", finding.subject)
        .add("text", finding.text.english())
        .add("evidence", base::english(finding.evidence))
        .add("advice", finding.advice.english())
        .add("nodes", finding.nodes)
        .add("since", isoTime(now.toWallTime(finding.since)))
        .add("sinceBefore", finding.isStartTimeEstimated)
        .add("ageMs", base::toMilliseconds(now.instant - finding.since));
    if (!finding.until) {
        return json.finish();
    }
    const std::string until = isoTime(now.toWallTime(*finding.until));
    return json.add("until", until).finish() + beginLine("findingResolved", now)
                                                   .add("cause", cause)
                                                   .add("kind", cause)
                                                   .add("subject", finding.subject)
                                                   .add("text", finding.text.english())
                                                   .add("until", until)
                                                   .finish();
}

std::string changeJson(const diagnosis::Change& change, const WallAnchor& now) {
    if (!change.newcomers.empty()) {
        std::string lines;
        for (const wire::IdentityRef& newcomer : change.newcomers) {
            lines += changeJson(diagnosis::makeJoinChange(*newcomer, change.at), now);
        }
        return lines;
    }
    JsonLine json = beginLine("change", now);
    json.add("kind", diagnosis::changeName(change.kind))
        .add("occurredAt", isoTime(now.toWallTime(change.at)))
        .add("severity", diagnosis::severityName(change.severity));
    addIfNotEmpty(json, "node", change.node);
    return json.add("text", change.text.english()).finish();
}

}  // namespace swimscope::cli
