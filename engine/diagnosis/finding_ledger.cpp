#include "engine/diagnosis/finding_ledger.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

/// What comes back within this has not been over.
constexpr base::Duration kResumed = std::chrono::seconds(30);

/// While some lose a member and others find it again, one look may show neither; and one that
/// misses a round of looking shows nothing of its state.
constexpr base::Duration kOneLook = std::chrono::milliseconds(1500);

/// Until everybody was read once more: a round begins five seconds after the last one, and takes
/// time itself.
constexpr base::Duration kNextLook = std::chrono::seconds(7);

/// What is seen and not explained tells less than a cause.
bool isPlain(const Finding& finding) {
    return finding.cause == CauseCode::Unread || finding.cause == CauseCode::Doubted;
}

/// Read off what is lost or doubted now and then, or off who of several answers: there are moments
/// in which nothing shows it.
bool showsNowAndThen(const Finding& finding) {
    switch (finding.cause) {
        case CauseCode::LinkBroken:
            // Of a pair that was measured it is known.
            return finding.subject == "cluster";
        case CauseCode::FalseAccuser:
        case CauseCode::Lossy:
        case CauseCode::Flapping:
        case CauseCode::CrashLoop:
        case CauseCode::SettingDiffers:
        case CauseCode::SlowLink:
        case CauseCode::SameName:
        case CauseCode::OneAddressTwoHosts:
            return true;
        default:
            return false;
    }
}

bool blames(const Finding& finding, const std::string& name) {
    const auto culprits = finding.nodes.begin() + static_cast<std::ptrdiff_t>(finding.culprits);
    return std::find(finding.nodes.begin(), culprits, name) != culprits;
}

/// For how long its end is only a lull: for whoever was wrong about others before, where one
/// trouble follows the other, and for a doubt, which may come back with the next look. A restart
/// that is done is done.
base::Duration restOf(const Finding& finding, bool follows) {
    return finding.cause == CauseCode::FalseAccuser            ? 4 * kResumed
           : follows && finding.cause != CauseCode::Restarting ? kResumed
           : finding.cause == CauseCode::Doubted               ? kNextLook
                                                               : base::Duration();
}

std::vector<std::string> culpritsOf(const Finding& finding) {
    const std::size_t count = std::min({finding.culprits, finding.nodes.size(), kMaxFindingNodes});
    return {finding.nodes.begin(), finding.nodes.begin() + static_cast<std::ptrdiff_t>(count)};
}

/// Nobody is accused of what is not so at this moment, and nothing is advised against it.
Finding atRest(const Finding& finding) {
    Finding remark = finding;
    remark.severity = Severity::Info;
    remark.removes = false;
    remark.text = base::sentence("just over, unless it comes back: {0}", finding.text);
    remark.advice = base::sentence("Wait a little: if it does not come back, this goes by itself.");
    return remark;
}

/// It is the one that was there before.
void beginAs(const Finding& before, Finding& finding) {
    finding.since = before.since;
    finding.sinceBefore = before.sinceBefore;
}

bool comesFirst(const Finding& a, const Finding& b) {
    const bool plainA = isPlain(a);
    const bool plainB = isPlain(b);
    return std::tie(b.severity, plainA, a.since, a.cause, a.subject) <
           std::tie(a.severity, plainB, b.since, b.cause, b.subject);
}

}  // namespace

void FindingLedger::replace(base::Instant now, std::vector<Finding> findings) {
    std::map<Key, Finding> before;
    for (Finding& finding : m_findings) {
        before.emplace(Key{finding.cause, finding.subject}, std::move(finding));
    }
    m_findings.clear();
    std::set<Key> told;
    std::map<Key, Trace> traces;
    for (Finding& finding : findings) {
        Key key{finding.cause, finding.subject};
        if (!told.insert(key).second) {
            continue;
        }
        Trace trace;
        trace.seen = now;
        if (const auto known = before.find(key); known != before.end()) {
            beginAs(known->second, finding);
            before.erase(known);
        } else if (const auto over = resume(now, key)) {
            beginAs(*over, finding);
        } else {
            if (finding.since == base::Instant{}) {
                finding.since = now;
            }
            m_changes.push_back({Change::Kind::FindingBegan,
                                 finding.since,
                                 {},
                                 finding.severity,
                                 finding.text,
                                 culpritsOf(finding)});
        }
        if (finding.nodes.size() > kMaxFindingNodes) {
            finding.nodes.resize(kMaxFindingNodes);
            finding.culprits = std::min(finding.culprits, kMaxFindingNodes);
        }
        traces.emplace(std::move(key), std::move(trace));
        m_findings.push_back(std::move(finding));
    }
    const bool follows =
        before.size() > 1 || (!m_past.empty() && now < *m_past.front().until + 2 * kResumed);
    for (auto& [key, finding] : before) {
        Trace& trace = m_traces[key];
        if (lingers(now, trace, finding)) {
            m_findings.push_back(std::move(finding));
            traces.emplace(key, std::move(trace));
        } else if (m_findings.empty() &&
                   now < trace.seen + restOf(trace.resting ? *trace.resting : finding, follows)) {
            trace.resting = trace.resting.value_or(std::move(finding));
            m_findings.push_back(atRest(*trace.resting));
            traces.emplace(key, std::move(trace));
        } else {
            end(trace.resting ? trace.seen : now, trace.resting.value_or(std::move(finding)));
        }
    }
    m_traces = std::move(traces);
    std::sort(m_findings.begin(), m_findings.end(), comesFirst);
    if (m_findings.size() > kMaxFindings) {
        m_findings.resize(kMaxFindings);
    }
}

bool FindingLedger::lingers(base::Instant now, const Trace& trace, const Finding& finding) const {
    const bool skips =
        finding.cause == CauseCode::CutOff || finding.cause == CauseCode::StateBehind;
    const base::Duration kept = showsNowAndThen(finding) ? kResumed
                                : skips                  ? kOneLook
                                                         : base::Duration();
    return !trace.resting && now < trace.seen + kept && !isReplaced(finding);
}

bool FindingLedger::isReplaced(const Finding& finding) const {
    return std::any_of(m_findings.begin(), m_findings.end(), [&finding](const Finding& other) {
        // Who is on one side of a split doubts the other side with good reason.
        if (other.cause == CauseCode::Split && other.severity == Severity::Critical) {
            return std::find(other.nodes.begin(), other.nodes.end(), finding.subject) !=
                   other.nodes.end();
        }
        const std::size_t named = other.severity == Severity::Info ? 1 : finding.nodes.size();
        const std::size_t all = std::min(named, finding.nodes.size());
        return std::any_of(finding.nodes.begin(),
                           finding.nodes.begin() + static_cast<std::ptrdiff_t>(all),
                           [&other](const auto& name) { return blames(other, name); });
    });
}

void FindingLedger::end(base::Instant at, Finding finding) {
    m_changes.push_back({Change::Kind::FindingEnded,
                         at,
                         {},
                         Severity::Info,
                         base::sentence("over: {0}", finding.text),
                         culpritsOf(finding)});
    finding.until = at;
    m_past.insert(m_past.begin(), std::move(finding));
    if (m_past.size() > kMaxPastFindings) {
        m_past.pop_back();
    }
}

std::optional<Finding> FindingLedger::resume(base::Instant now, const Key& key) {
    // Members have answered in between: that one is over, and this is another outage of ours.
    if (key.first == CauseCode::WeAreCutOff) {
        return std::nullopt;
    }
    const auto known = std::find_if(m_past.begin(), m_past.end(), [&](const Finding& finding) {
        return finding.cause == key.first && finding.subject == key.second;
    });
    if (known == m_past.end() || now > *known->until + kResumed) {
        return std::nullopt;
    }
    Finding over = std::move(*known);
    m_past.erase(known);
    return over;
}

FindingBuilder::FindingBuilder(CauseCode cause, Severity severity, std::string_view subject) {
    m_finding.cause = cause;
    m_finding.severity = severity;
    m_finding.subject = subject;
}

FindingBuilder::FindingBuilder(Finding finding) : m_finding(std::move(finding)) {
    m_lines = m_finding.evidence.size();
    m_closed = m_lines >= kMaxEvidenceLines;
}

FindingBuilder& FindingBuilder::text(base::Sentence text) {
    m_finding.text = std::move(text);
    return *this;
}

FindingBuilder& FindingBuilder::evidence(base::Sentence line) {
    if (!m_closed && ++m_lines < kMaxEvidenceLines) {
        m_finding.evidence.push_back(std::move(line));
    }
    return *this;
}

FindingBuilder& FindingBuilder::advice(base::Sentence advice) {
    m_finding.advice = std::move(advice);
    return *this;
}

FindingBuilder& FindingBuilder::culprit(std::string_view name) {
    node(name);
    m_finding.culprits = m_finding.nodes.size();
    return *this;
}

FindingBuilder& FindingBuilder::node(std::string_view name) {
    constexpr std::size_t kFew = 32;
    auto& nodes = m_finding.nodes;
    if (nodes.size() < kFew) {
        if (std::find(nodes.begin(), nodes.end(), name) == nodes.end()) {
            nodes.emplace_back(name);
        }
        return *this;
    }
    if (m_named.empty()) {
        m_named.insert(nodes.begin(), nodes.end());
    }
    if (m_named.emplace(name).second) {
        nodes.emplace_back(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::nodes(const std::vector<std::string>& names) {
    // Of a large cluster they come in order, and none twice.
    const auto notBefore = [](const std::string& a, const std::string& b) { return a >= b; };
    if (m_finding.nodes.empty() &&
        std::adjacent_find(names.begin(), names.end(), notBefore) == names.end()) {
        m_finding.nodes = names;
        return *this;
    }
    for (const std::string& name : names) {
        node(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::since(base::Instant since, bool sinceBefore) {
    m_finding.since = since;
    m_finding.sinceBefore = sinceBefore;
    return *this;
}

FindingBuilder& FindingBuilder::began(base::Instant since) {
    if (m_finding.since == base::Instant{} || since < m_finding.since) {
        this->since(since);
    }
    return *this;
}

FindingBuilder& FindingBuilder::removes() {
    m_finding.removes = true;
    return *this;
}

Finding FindingBuilder::build() {
    if (m_finding.culprits == 0 && !m_finding.nodes.empty()) {
        m_finding.culprits = 1;
    }
    if (!m_closed && m_lines >= kMaxEvidenceLines) {
        const std::size_t rest = m_lines - m_finding.evidence.size();
        m_finding.evidence.push_back(base::sentence("and {0} more", rest));
    }
    return std::move(m_finding);
}

FindingBuilder udpBlocked(std::string_view name) {
    FindingBuilder finding(CauseCode::UdpBlocked, Severity::Warning, name);
    finding.text(sentence("{0} answers over TCP, but no ping reaches it: UDP is blocked", name))
        .advice(sentence(
            "Open UDP for the gossip port of {0}, both ways; members with blocked UDP flap.", name))
        .culprit(name);
    return finding;
}

}  // namespace swimscope::diagnosis
