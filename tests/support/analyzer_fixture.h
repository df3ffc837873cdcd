#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/base/check.h"
#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/input/saved_history.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "tests/support/product_state.h"
#include "tests/support/view_builder.h"

namespace swimscope::test {

/// Feeds hand-made inputs to an analyzer on a virtual clock and inspects its findings.
///
/// Lookups are exact, like the calls of a strict mock. If a finding is active during find(), text()
/// or count(), the test must at some time get it from one of these or from findings(), or name it
/// in allowFindings(). Otherwise the destructor fails the test.
class AnalyzerFixture {
public:
    using ViewEditor = std::function<void(ViewBuilder&)>;

    ~AnalyzerFixture() {
        for (const auto& [key, title] : m_activeDuringLookup) {
            EXPECT_TRUE(m_expected.contains(key))
                << "Unexpected finding \"" << key << "\": " << title;
        }
    }

    /// Accepts findings that are true in the scenario, but that the test does not look up. Each key
    /// is the code and the subject, if there is one: "dead a-02" or "unreachable".
    void allowFindings(const std::set<std::string>& keys) {
        m_expected.insert(keys.begin(), keys.end());
    }

    base::Instant now() const { return m_now; }
    AnalyzerFixture& wait(base::Duration duration) {
        m_now += duration;
        return *this;
    }
    AnalyzerFixture& feed(const diagnosis::Input& input) {
        m_analyzer.apply(m_now, input);
        return *this;
    }
    AnalyzerFixture& feedView(ViewBuilder view) {
        view.at(m_now - base::Instant{});
        m_now += std::chrono::milliseconds(1);
        return feed(view.buildEvent());
    }
    /// Feeds one member list from each node in `observers`. Each list reports all these nodes as
    /// alive, unless `change` modifies it.
    AnalyzerFixture& pollAll(const std::vector<std::string>& observers,
                             const ViewEditor& change = nullptr) {
        for (const std::string& observer : observers) {
            ViewBuilder view(observer);
            for (const std::string& member : observers) {
                view.alive(member);
            }
            if (change) {
                change(view);
            }
            feedView(view);
        }
        return *this;
    }

    /// Like pollAll(), but also completes a poll round with a five-second interval.
    AnalyzerFixture& pollRound(const std::vector<std::string>& observers,
                               const ViewEditor& change = nullptr) {
        pollAll(observers, change);
        poller::PollProgress progress;
        progress.done = true;
        progress.interval = std::chrono::seconds(5);
        return feed(progress);
    }
    AnalyzerFixture& feedNoResponse(const std::string& member, poller::FetchError reason) {
        feed(poller::FetchFailed{addressForName(member), member, base::verbatim("no response"),
                                 reason});
        if (reason == poller::FetchError::Unresponsive) {
            // A silent node does not respond to the protocol check either.
            auto check = std::make_shared<poller::EndpointCheckResult>();
            check->address = addressForName(member);
            check->responses.emplace_back().reply = poller::CheckReply::Unresponsive;
            feed(poller::EndpointChecked{0, std::move(check)});
        }
        return *this;
    }

    diagnosis::Analyzer& analyzer() { return m_analyzer; }
    /// `wallTime` is the wall time of now().
    diagnosis::HistoryRestored saveHistory(base::WallTime wallTime = {}) {
        const diagnosis::ClusterStatus& last = status();
        return diagnosis::saveHistory(last, wallTime - (m_now - last.at));
    }
    const diagnosis::ClusterStatus& status() {
        const diagnosis::ClusterStatus& status = *m_analyzer.evaluate(m_now);
        base::check(m_analyzer.checkInvariants());
        for (const diagnosis::Finding& finding : status.findings) {
            EXPECT_FALSE(finding.evidence.empty())
                << finding.text.english() << ": finding has no evidence";
        }
        return status;
    }
    /// Returns the active findings. The elements stay valid until they change.
    const std::vector<diagnosis::Finding>& findings() {
        for (const diagnosis::Finding& finding : updateActive()) {
            m_expected.insert(keyOf(finding));
        }
        return m_active;
    }
    /// Returns the findings that have ended since the last call.
    std::vector<diagnosis::Finding> resolvedFindings() {
        status();
        std::vector<diagnosis::Finding> resolved;
        for (const diagnosis::FindingEvent& event : m_analyzer.takeFindingEvents()) {
            if (event.kind == diagnosis::FindingEvent::Kind::Ended) {
                resolved.push_back(*event.finding);
            }
        }
        return resolved;
    }
    /// Returns the first finding with this cause, or null.
    const diagnosis::Finding* find(diagnosis::CauseCode kind) {
        for (const diagnosis::Finding& finding : beginLookup()) {
            if (finding.cause == kind) {
                m_expected.insert(keyOf(finding));
                return &finding;
            }
        }
        return nullptr;
    }
    /// Returns the English text of the first finding with this cause, or "".
    std::string text(diagnosis::CauseCode kind) {
        const diagnosis::Finding* finding = find(kind);
        return finding ? finding->text.english() : "";
    }
    std::size_t count(diagnosis::CauseCode kind) {
        std::size_t count = 0;
        for (const diagnosis::Finding& finding : beginLookup()) {
            if (finding.cause == kind) {
                m_expected.insert(keyOf(finding));
                ++count;
            }
        }
        return count;
    }
    /// Returns all findings with their evidence, for failure messages.
    std::string dump() {
        std::string text;
        for (const diagnosis::Finding& finding : updateActive()) {
            text += std::string(diagnosis::causeName(finding.cause)) + ": " +
                    finding.text.english() + "\n";
            for (const std::string& line : base::english(finding.evidence)) {
                text += "    " + line + "\n";
            }
        }
        return text;
    }

private:
    static std::string keyOf(const diagnosis::Finding& finding) {
        const std::string code = diagnosis::causeName(finding.cause);
        return finding.subject.empty() ? code : code + " " + finding.subject;
    }

    const std::vector<diagnosis::Finding>& updateActive() {
        std::vector<diagnosis::Finding> active = status().findings;
        if (active != m_active) {
            m_active = std::move(active);
        }
        return m_active;
    }
    const std::vector<diagnosis::Finding>& beginLookup() {
        for (const diagnosis::Finding& finding : updateActive()) {
            m_activeDuringLookup.try_emplace(keyOf(finding), finding.text.english());
        }
        return m_active;
    }

    diagnosis::Analyzer m_analyzer{products::all()};
    std::vector<diagnosis::Finding> m_active;
    /// The title of each finding, by keyOf().
    std::map<std::string, std::string> m_activeDuringLookup;
    std::set<std::string> m_expected;
    base::Instant m_now = base::Instant{} + std::chrono::seconds(100);
};

/// Succeeds if the finding exists and one of its evidence lines equals `line`.
inline ::testing::AssertionResult hasEvidence(const diagnosis::Finding* finding,
                                              const std::string& line) {
    const auto lines = finding ? base::english(finding->evidence) : std::vector<std::string>();
    return ::testing::AssertionResult(std::find(lines.begin(), lines.end(), line) != lines.end())
           << "evidence: " << ::testing::PrintToString(lines);
}

/// Succeeds if the finding exists and one of its evidence lines contains `part`.
inline ::testing::AssertionResult evidenceContains(const diagnosis::Finding* finding,
                                                   const std::string& part) {
    const auto lines = finding ? base::english(finding->evidence) : std::vector<std::string>();
    const bool found = std::any_of(lines.begin(), lines.end(), [&part](const std::string& line) {
        return line.find(part) != std::string::npos;
    });
    return ::testing::AssertionResult(found) << "evidence: " << ::testing::PrintToString(lines);
}

/// Returns numbered names such as "api-01", "api-02" and so on.
inline std::vector<std::string> memberNames(const std::string& prefix, std::size_t count) {
    std::vector<std::string> names;
    for (std::size_t i = 1; i <= count; ++i) {
        names.push_back(prefix + "-" + (i < 10 ? "0" : "") + std::to_string(i));
    }
    return names;
}

inline poller::GossipReceived suspectGossip(const std::string& from, const std::string& subject,
                                            const std::string& sender,
                                            std::uint32_t incarnation = 1) {
    poller::GossipReceived gossip;
    gossip.kind = poller::GossipKind::Suspect;
    gossip.from = from;
    gossip.node = subject;
    gossip.sender = sender;
    gossip.incarnation = incarnation;
    return gossip;
}
inline poller::GossipReceived deadGossip(const std::string& from, const std::string& subject,
                                         const std::string& sender, std::uint32_t incarnation = 1) {
    poller::GossipReceived gossip = suspectGossip(from, subject, sender, incarnation);
    gossip.kind = poller::GossipKind::Dead;
    return gossip;
}
inline poller::GossipReceived aliveGossip(const std::string& subject, const std::string& sender,
                                          std::uint32_t incarnation) {
    poller::GossipReceived gossip = suspectGossip("", subject, sender, incarnation);
    gossip.kind = poller::GossipKind::Alive;
    gossip.address = addressForName(subject);
    return gossip;
}
inline poller::LinkProbed makeLinkResult(const std::string& from, const std::string& to,
                                         bool reaches,
                                         base::Duration rtt = std::chrono::milliseconds(1)) {
    poller::LinkProbed probed;
    probed.from = from;
    probed.to = to;
    probed.verdict =
        reaches ? poller::LinkProbed::Verdict::Reachable : poller::LinkProbed::Verdict::Unreachable;
    if (reaches) {
        probed.rtt = rtt;
    }
    return probed;
}

/// Feeds a successful probe for every ordered pair of members. `editResult` may modify each result.
inline void probeAllLinks(AnalyzerFixture& builder, const std::vector<std::string>& all,
                          const std::function<void(poller::LinkProbed&)>& editResult = nullptr) {
    for (const std::string& from : all) {
        for (const std::string& to : all) {
            if (from != to) {
                poller::LinkProbed probed = makeLinkResult(from, to, /*reaches=*/true);
                if (editResult) {
                    editResult(probed);
                }
                builder.wait(std::chrono::milliseconds(10)).feed(probed);
            }
        }
    }
}

inline bool isBetween(const poller::LinkProbed& probed, const char* a, const char* b) {
    return (probed.from == a && probed.to == b) || (probed.from == b && probed.to == a);
}

/// Feeds `rounds` polls, 4 s apart, in which `userState` provides each observer's application
/// state.
inline void pollWithUserState(AnalyzerFixture& builder, const std::vector<std::string>& all,
                              int rounds,
                              const std::function<base::Bytes(const std::string&)>& userState) {
    for (int i = 0; i < rounds; ++i) {
        builder.wait(std::chrono::seconds(4)).pollAll(all, [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.alive(name).meta("");
            }
            view.state(userState(view.build()->observer));
        });
    }
}

}  // namespace swimscope::test
