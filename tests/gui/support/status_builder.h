#pragma once

#include <memory>
#include <string>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::gui::test {

/// Fluent builder for a cluster status, for example StatusBuilder().dead("db-3",
/// at).headline(...).build().
class StatusBuilder {
public:
    explicit StatusBuilder(std::size_t alive = 3) { m_status.counts.alive = alive; }

    StatusBuilder& finding(diagnosis::CauseCode cause, const std::string& subject,
                           diagnosis::Severity severity, base::Instant since = {}) {
        m_status.findings.push_back(makeFinding(cause, subject, severity, since));
        return *this;
    }
    /// Counts one node as dead and adds the matching finding.
    StatusBuilder& dead(const std::string& name, base::Instant since = {}) {
        ++m_status.counts.dead;
        return finding(diagnosis::CauseCode::Dead, name, diagnosis::Severity::Warning, since);
    }
    /// Like dead(), but also adds a node entry that has no known address.
    StatusBuilder& deadWithoutAddress(const std::string& name, base::Instant since = {}) {
        diagnosis::NodeEvaluation member;
        member.nodeVerdict.verdict = diagnosis::Verdict::Dead;
        member.since = since;
        m_status.members.append({wire::Identity::create({name}), std::move(member)});
        m_status.matrix.addMember(name);
        return dead(name, since);
    }
    StatusBuilder& onlyInHistory(const std::string& name) {
        diagnosis::NodeEvaluation member;
        member.nodeVerdict.verdict = diagnosis::Verdict::Dead;
        member.reapedSince = base::Instant{};
        m_status.members.append({wire::Identity::create({name}), std::move(member)});
        m_status.matrix.addMember(name);
        return dead(name);
    }
    /// Adds dead nodes that were reaped from every member list, and one finding that names them
    /// all.
    StatusBuilder& reaped(const std::vector<std::string>& names, base::Instant since = {}) {
        for (const std::string& name : names) {
            diagnosis::NodeEvaluation member;
            member.nodeVerdict.verdict = diagnosis::Verdict::Dead;
            member.since = since;
            member.reapedSince = since;
            member.observerCount = member.agreeingObserverCount = 1;
            m_status.members.append({wire::Identity::create({name}), std::move(member)});
            m_status.matrix.addMember(name);
        }
        dead(names.front(), since);
        m_status.findings.back().nodes = names;
        return *this;
    }
    /// Marks every node added so far as acknowledged by the user. Also acknowledges the last
    /// finding.
    StatusBuilder& acknowledged() {
        for (std::size_t row = 0; row < m_status.members.size(); ++row) {
            diagnosis::NodeEvaluation member = *m_status.members[row].evaluation();
            member.isAcknowledged = true;
            m_status.members.edit(row) = {m_status.members[row].identity(), std::move(member)};
        }
        m_status.findings.back().isAcknowledged = true;
        return *this;
    }
    /// Adds a node that is alive again. Connectivity failures recorded for it before `linksFrom`
    /// are considered stale.
    StatusBuilder& recovered(const std::string& name, base::Instant linksFrom) {
        diagnosis::NodeEvaluation member;
        member.nodeVerdict.verdict = diagnosis::Verdict::Alive;
        member.linkFailureCutoff = linksFrom;
        m_status.members.append({wire::Identity::create({name}), std::move(member)});
        m_status.matrix.addMember(name);
        return *this;
    }
    /// Adds the finding of dead() as resolved.
    StatusBuilder& resolved(const std::string& name, base::Instant since, base::Instant until,
                            diagnosis::Severity severity = diagnosis::Severity::Warning) {
        auto finding = makeFinding(diagnosis::CauseCode::Dead, name, severity, since);
        finding.state = diagnosis::FindingState::Resolved;
        finding.until = until;
        m_status.resolvedFindings.emplace_back(finding);
        return *this;
    }
    /// Returns an event for the last finding.
    diagnosis::FindingEvent event(
        diagnosis::FindingEvent::Kind kind = diagnosis::FindingEvent::Kind::Began) const {
        return {kind, m_status.findings.back()};
    }
    StatusBuilder& partitionGroups(std::vector<std::vector<std::string>> groups) {
        m_status.partitions = std::move(groups);
        return *this;
    }
    StatusBuilder& connectionLost(base::Instant since) {
        m_status.connectionLostSince = since;
        return *this;
    }
    StatusBuilder& healthy() {
        m_status.headline = {};
        m_status.headline.health = diagnosis::Health::Healthy;
        m_status.headline.text = base::phrase("all nodes alive, views consistent");
        return *this;
    }
    StatusBuilder& headline(diagnosis::Health health, base::Phrase text,
                            std::optional<base::Instant> since = {}) {
        m_status.headline.health = health;
        m_status.headline.text = std::move(text);
        m_status.headline.since = since;
        return *this;
    }
    StatusBuilder& headlineTarget(diagnosis::Headline::Page target,
                                  std::vector<std::string> nodes) {
        m_status.headline.page = target;
        m_status.headline.nodes = std::move(nodes);
        return *this;
    }

    diagnosis::ClusterStatusRef build() const {
        return std::make_shared<diagnosis::ClusterStatus>(m_status);
    }
    operator diagnosis::ClusterStatusRef() const { return build(); }

private:
    static diagnosis::Finding makeFinding(diagnosis::CauseCode cause, const std::string& subject,
                                          diagnosis::Severity severity, base::Instant since) {
        diagnosis::Finding finding;
        finding.id = "id-" + subject;
        finding.cause = cause;
        finding.severity = severity;
        finding.subject = subject;
        finding.text = base::phrase("node {0} is down", subject);
        finding.evidence = {base::phrase("no node reports {0} as alive", subject),
                            base::phrase("port is closed")};
        finding.advice = base::phrase("Restart {0}.", subject);
        finding.nodes = {subject};
        finding.since = since;
        return finding;
    }

    diagnosis::ClusterStatus m_status;
};

}  // namespace swimscope::gui::test
