#include "engine/headless/status_json.h"

#include "engine/headless/json_line.h"

namespace swimscope::headless {

namespace {

JsonLine line(const char* event, const WallAnchor& now) {
    JsonLine line;
    line.add("event", event).add("at", isoTime(now.wall));
    return line;
}

/// Only what the metadata says.
void addKnown(JsonLine& json, std::string_view key, const std::string& value) {
    if (!value.empty()) {
        json.add(key, value);
    }
}

/// A "verdict" for one member after the other: what a line has in common with the one before is
/// written once. The members outlive it.
class VerdictLines {
public:
    explicit VerdictLines(const WallAnchor& now) : m_now(now), m_lines(line("verdict", now)) {}

    const std::string& operator()(const diagnosis::MemberStatus& member) {
        if (m_last == nullptr || m_last->assessment() != member.assessment()) {
            m_lines.endWith(restOf(member));
        }
        m_last = &member;
        const base::Endpoint address = member.address();
        return m_lines.about(member.name(),
                             address.ip.empty() ? std::nullopt : std::optional(address));
    }

private:
    JsonLine restOf(const diagnosis::MemberStatus& member) const {
        const diagnosis::Judgement& judgement = member.judgement();
        const char* const state = diagnosis::verdictName(judgement.verdict);
        JsonLine json;
        json.add("verdict", judgement.disputed ? "disputed" : state)
            .add("state", state)
            .add("unread", judgement.unread)
            .add("since", isoTime(m_now.at(member.since())))
            .add("sinceBefore", member.sinceBefore())
            .add("agree", member.agree())
            .add("of", member.of())
            .add("accusers", member.accusers());
        if (member.acknowledged()) {
            json.add("acknowledged", true);
        }
        addKnown(json, "product", member.role()->product);
        addKnown(json, "role", member.role()->role);
        addKnown(json, "version", member.role()->version);
        addKnown(json, "datacenter", member.role()->datacenter);
        addKnown(json, "segment", member.role()->segment);
        return json;
    }

    const WallAnchor m_now;
    MemberLines m_lines;
    const diagnosis::MemberStatus* m_last = nullptr;
};

}  // namespace

std::string verdictsJson(const diagnosis::ClusterStatus& status, const WallAnchor& now) {
    std::string lines;
    tellVerdicts({}, status, now, [&lines](const std::string& line) { lines += line; });
    return lines;
}

void tellVerdicts(const diagnosis::MemberStatuses& told, const diagnosis::ClusterStatus& status,
                  const WallAnchor& now, const std::function<void(const std::string&)>& tell) {
    VerdictLines lineOf(now);
    // Both are in the order of names.
    auto before = told.begin();
    for (std::size_t row = 0; row < status.members.size(); ++row) {
        const diagnosis::MemberStatus& member = status.members[row];
        while (before != told.end() && *before != member && before->name() < member.name()) {
            ++before;
        }
        if (before != told.end() && *before == member) {
            ++before;
        } else {
            status.members[std::min(row + wire::IdentityRef::kAhead, status.members.size() - 1)]
                .identity()
                .fetch();
            tell(lineOf(member));
        }
    }
}

std::string findingJson(const diagnosis::Finding& finding, const WallAnchor& now) {
    const char* const cause = diagnosis::causeName(finding.cause);
    JsonLine json = line("finding", now);
    json.add("cause", cause)
        .add("kind", cause)
        .add("severity", diagnosis::severityName(finding.severity))
        .add("subject", finding.subject)
        .add("text", finding.text.english())
        .add("evidence", base::english(finding.evidence))
        .add("advice", finding.advice.english())
        .add("nodes", finding.nodes)
        .add("since", isoTime(now.at(finding.since)))
        .add("sinceBefore", finding.sinceBefore)
        .add("ageMs", base::toMilliseconds(now.instant - finding.since));
    if (!finding.until) {
        return json.finish();
    }
    const std::string until = isoTime(now.at(*finding.until));
    return json.add("until", until).finish() + line("findingOver", now)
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
            lines += changeJson(diagnosis::arrivalOf(*newcomer, change.at), now);
        }
        return lines;
    }
    JsonLine json = line("change", now);
    json.add("kind", diagnosis::changeName(change.kind))
        .add("happened", isoTime(now.at(change.at)))
        .add("severity", diagnosis::severityName(change.severity));
    addKnown(json, "node", change.node);
    return json.add("text", change.text.english()).finish();
}

}  // namespace swimscope::headless
