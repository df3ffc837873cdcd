#pragma once

#include <memory>
#include <string>
#include <utility>

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::gui::test {

/// A cluster's status as a story: StatusBuilder().dead("db-3", at).headline(...).build().
class StatusBuilder {
public:
    explicit StatusBuilder(std::size_t alive = 3) { m_status.counts.alive = alive; }

    StatusBuilder& finding(diagnosis::CauseCode cause, const std::string& subject,
                           diagnosis::Severity severity, base::Instant since = {}) {
        m_status.findings.push_back(made(cause, subject, severity, since));
        return *this;
    }
    /// One member dead, and the finding that says so.
    StatusBuilder& dead(const std::string& name, base::Instant since = {}) {
        ++m_status.counts.dead;
        return finding(diagnosis::CauseCode::Dead, name, diagnosis::Severity::Warning, since);
    }
    /// As dead(), and nobody knows where it was.
    StatusBuilder& lost(const std::string& name, base::Instant since = {}) {
        diagnosis::Assessment member;
        member.judgement.verdict = diagnosis::Verdict::Dead;
        member.since = since;
        m_status.members.append({wire::Identity::of({name}), std::move(member)});
        m_status.opinions.add(name);
        return dead(name, since);
    }
    /// Members that are dead and listed nowhere any more, and the finding that names them all.
    StatusBuilder& forgotten(const std::vector<std::string>& names, base::Instant since = {}) {
        for (const std::string& name : names) {
            diagnosis::Assessment member;
            member.judgement.verdict = diagnosis::Verdict::Dead;
            member.since = since;
            member.forgottenSince = since;
            m_status.members.append({wire::Identity::of({name}), std::move(member)});
            m_status.opinions.add(name);
        }
        dead(names.front(), since);
        m_status.findings.back().nodes = names;
        m_status.findings.back().nodes.push_back("a");
        return *this;
    }
    /// Acknowledges every node added so far, and makes them the culprits of the last finding.
    StatusBuilder& acknowledged() {
        for (std::size_t row = 0; row < m_status.members.size(); ++row) {
            diagnosis::Assessment member = *m_status.members[row].assessment();
            member.acknowledged = true;
            m_status.members.edit(row) = {m_status.members[row].identity(), std::move(member)};
        }
        m_status.findings.back().culprits = m_status.members.size();
        return *this;
    }
    /// It answers again, and links of it that failed until then say nothing of now.
    StatusBuilder& back(const std::string& name, base::Instant linksFrom) {
        diagnosis::Assessment member;
        member.judgement.verdict = diagnosis::Verdict::Alive;
        member.linksFrom = linksFrom;
        m_status.members.append({wire::Identity::of({name}), std::move(member)});
        m_status.opinions.add(name);
        return *this;
    }
    StatusBuilder& over(const std::string& name, base::Instant since, base::Instant until) {
        auto finding = made(diagnosis::CauseCode::Dead, name, diagnosis::Severity::Warning, since);
        finding.until = until;
        m_status.past.push_back(std::move(finding));
        return *this;
    }
    StatusBuilder& suspects(std::size_t count) {
        m_status.counts.suspect = count;
        return *this;
    }
    StatusBuilder& islands(std::vector<std::vector<std::string>> groups) {
        m_status.islands = std::move(groups);
        return *this;
    }
    StatusBuilder& blind(base::Instant since) {
        m_status.blindSince = since;
        return *this;
    }
    StatusBuilder& healthy() {
        m_status.headline = {};
        m_status.headline.healthy = true;
        m_status.headline.text = base::sentence("all members answer and agree");
        return *this;
    }
    StatusBuilder& headline(diagnosis::Severity severity, base::Sentence text,
                            std::optional<base::Instant> since = {}) {
        m_status.headline.healthy = false;
        m_status.headline.severity = severity;
        m_status.headline.text = std::move(text);
        m_status.headline.since = since;
        return *this;
    }
    StatusBuilder& place(diagnosis::Headline::Place place, std::vector<std::string> nodes) {
        m_status.headline.place = place;
        m_status.headline.nodes = std::move(nodes);
        return *this;
    }

    diagnosis::ClusterStatusRef build() const {
        return std::make_shared<diagnosis::ClusterStatus>(m_status);
    }
    operator diagnosis::ClusterStatusRef() const { return build(); }

private:
    static diagnosis::Finding made(diagnosis::CauseCode cause, const std::string& subject,
                                   diagnosis::Severity severity, base::Instant since) {
        diagnosis::Finding finding;
        finding.cause = cause;
        finding.severity = severity;
        finding.subject = subject;
        finding.text = base::sentence("the member {0} is gone", subject);
        finding.evidence = {base::sentence("nobody holds {0} alive", subject),
                            base::sentence("its port refuses")};
        finding.advice = base::sentence("Start {0} again.", subject);
        finding.nodes = {subject, "a"};
        finding.culprits = 1;
        finding.since = since;
        return finding;
    }

    diagnosis::ClusterStatus m_status;
};

}  // namespace swimscope::gui::test
