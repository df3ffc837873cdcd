#pragma once

#include <QStringList>
#include <QTemporaryDir>
#include <algorithm>
#include <memory>

#include "tests/gui/app/agreement/consul_site.h"
#include "tests/gui/app/agreement/window_views.h"

namespace swimscope::gui::test::agreement {

/// Observes a ConsulSite, and compares its leader across the views and with the truth.
class LeaderRun {
public:
    explicit LeaderRun(std::uint64_t seed) : m_site(m_app.cluster, seed) {
        m_app.open();
        // Painting would take most of the time.
        m_app.window->setUpdatesEnabled(false);
        m_app.window->resize(1280, 1000);
        m_app.bridge->recorder().setFolder(m_historyFolder.path());
        m_app.bridge->setSessionFactory(
            [this](const ConnectionSettings& settings) -> SimulatedCluster::SessionResult {
                auto session = m_app.cluster.startSession(settings);
                if (!session) {
                    return session;
                }
                return std::unique_ptr<session::Session>(
                    std::make_unique<TappedSession>(*std::move(session), m_feed));
            });
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = {m_site.addressOf(ConsulSite::kFollower)};
        if (const QString error = m_app.window->startSession(settings); !error.isEmpty()) {
            m_errors << error;
        }
        m_app.bridge->history().setRangeLength({});
        m_app.advance(20s + std::chrono::seconds(seed));
    }
    ~LeaderRun() { m_app.close(); }
    LeaderRun(const LeaderRun&) = delete;
    LeaderRun& operator=(const LeaderRun&) = delete;

    ConsulSite& site() { return m_site; }
    /// Returns the differences between the views, or an empty string.
    QString errors() const { return m_errors.join('\n'); }

    /// Lets time pass, and compares the views every few seconds. Returns the last leader that they
    /// have shown: a name, "none" or "unknown".
    QString observe(base::Duration duration) {
        constexpr base::Duration kStep = 3s;
        for (base::Duration elapsed{}; elapsed < duration; elapsed += kStep) {
            m_app.advance(kStep);
            compareViews();
        }
        return m_feed->cliLeaders().value("dc1");
    }
    /// Returns true if the lane has shown no leader at any time, however briefly.
    bool hasLeaderlessPeriod() const {
        return std::ranges::any_of(m_window.timelineLeaders(),
                                   &recording::LeaderInterval::isOutage);
    }
    /// Returns the end of the first leader's interval in the lane.
    base::WallTime findEndOfFirstLeader() const {
        return m_window.timelineLeaders().at(0).time.until;
    }
    base::WallTime now() const { return m_app.bridge->status().clock().liveTime(); }
    /// Returns every value that FeedViews::metricsQuorumAlerts() has had.
    const QStringList& quorumAlerts() const { return m_quorumAlerts; }

private:
    void expectEqual(const char* view, const QString& shown, const QString& expected) {
        if (shown != expected) {
            m_errors << toText(now()) + ' ' + view + ": " + shown + " versus " + expected;
        }
    }
    QString readLaneEnd() const {
        const std::vector<recording::LeaderInterval> lane = m_window.timelineLeaders();
        if (lane.empty() || lane.back().time.until < m_window.timelineEnd()) {
            return "unknown";
        }
        if (lane.back().leader.empty()) {
            return lane.back().isOutage ? "none" : "unknown";
        }
        return toText(lane.back().leader);
    }
    void compareViews() {
        const QString leader = m_feed->cliLeaders().value("dc1");
        const bool isName = leader != "none" && leader != "unknown";
        const Values roles = m_window.tableRaftRoles();
        expectEqual("table", roles.key("leader"), isName ? leader : "");
        expectEqual("Raft column", roles.isEmpty() ? "absent" : "present", "present");
        expectEqual("Timeline", readLaneEnd(), leader);
        expectEqual("metrics", m_feed->metricsLeaders().value("dc1", "absent"),
                    Values{{"none", "0"}, {"unknown", "absent"}}.value(leader, "1"));
        if (const QString named = m_window.headlineLeader(); !named.isEmpty()) {
            expectEqual("headline", named, leader);
        }
        for (const QString& incident : m_window.listIncidents()) {
            if (incident.contains("no reachable quorum") && !isName) {
                expectEqual("title", "unknown", leader);
            } else if (incident.contains("no quorum") && !isName) {
                expectEqual("title", "none", leader);
            }
        }
        expectEqual("report", QString::number(m_window.reportHasLeaderlessPeriod()),
                    QString::number(hasLeaderlessPeriod()));
        m_quorumAlerts << m_feed->metricsQuorumAlerts();
        m_quorumAlerts.removeDuplicates();
    }

    QTemporaryDir m_historyFolder;
    WindowFixture m_app{WindowFixture::Closed{}};
    WindowViews m_window{m_app};
    std::shared_ptr<FeedViews> m_feed = std::make_shared<FeedViews>();
    QStringList m_quorumAlerts;
    ConsulSite m_site;
    QStringList m_errors;
};

}  // namespace swimscope::gui::test::agreement
