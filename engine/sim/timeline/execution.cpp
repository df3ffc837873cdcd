#include "engine/sim/timeline/execution.h"

#include <algorithm>
#include <utility>

#include "engine/sim/limits.h"

namespace swimscope::sim {

namespace {

/// Converts a user action to text and parses it again. Saved runs store actions as text, so
/// applying the parsed copy ensures that a run behaves the same after it is saved and loaded.
base::Result<LabAction> roundTripAction(const LabAction& action) {
    const std::string text = formatAction(action);
    if (text.find('\n') != std::string::npos) {
        return base::Error{base::phrase("the message text must be a single line")};
    }
    auto read = readAction(text);
    if (!read || formatAction(*read) != text) {
        return base::Error{
            base::phrase("cannot record the action \"{0}\": {1}", text,
                         read ? base::phrase("it cannot be represented exactly in script syntax")
                              : read.error().phrase())};
    }
    return read;
}

}  // namespace

Execution::Execution(std::shared_ptr<const Script> script, std::vector<RecordedAction> actions)
    : m_script(std::move(script)),
      m_actions(std::move(actions)),
      m_cluster(m_script->cluster),
      m_log(m_cluster),
      m_curve(m_cluster),
      m_player(m_cluster, *m_script) {}

Execution::~Execution() = default;

std::optional<base::Instant> Execution::nextEventTime() const {
    auto next = m_cluster.nextEventTime();
    if (m_appliedCount < m_actions.size() &&
        m_actions[m_appliedCount].position.steps == m_cluster.stepCount()) {
        const base::Instant at = m_actions[m_appliedCount].position.at;
        next = next ? std::min(*next, at) : at;
    }
    return next;
}

void Execution::setActions(const std::vector<RecordedAction>& actions) {
    m_actions.resize(m_appliedCount);
    for (std::size_t i = m_appliedCount; i < actions.size(); ++i) {
        m_actions.push_back(actions[i]);
    }
}

bool Execution::isActionDue(const RunGoal& goal) const {
    if (m_appliedCount == m_actions.size()) {
        return false;
    }
    const RunPosition& position = m_actions[m_appliedCount].position;
    const bool waits = goal.until == base::Instant::max() && m_cluster.stepCount() >= goal.steps;
    return position.steps <= m_cluster.stepCount() && position.at <= goal.until && !waits;
}

void Execution::replayAction() {
    const RecordedAction& next = m_actions[m_appliedCount++];
    const auto event = m_cluster.nextEventTime();
    if (next.position.at > m_cluster.now() && !(event && *event <= next.position.at)) {
        m_cluster.runUntil(next.position.at);
    }
    if (next.position != position()) {
        m_problems.push_back(
            base::phrase("cannot replay \"{0}\": its recorded position does not exist in this run",
                         formatAction(next.action)));
    } else if (const auto status = m_cluster.applyAction(next.action); !status) {
        m_problems.push_back(
            base::phrase("\"{0}\": {1}", formatAction(next.action), status.error().phrase()));
    } else {
        m_log.recordAction(next.action);
    }
}

/// Checks the script's final assertions when virtual time reaches the script's duration. The user
/// may keep the simulation running beyond that time.
void Execution::finishScript(const RunGoal& goal, const std::optional<base::Instant>& event) {
    const base::Instant end{m_script->duration};
    if (m_finished || goal.until < end || (event && *event <= end)) {
        return;
    }
    m_finished = true;
    if (m_cluster.now() <= end && goal.steps > m_cluster.stepCount()) {
        m_cluster.runUntil(end);
    }
    m_player.finish();
}

bool Execution::advance(const RunGoal& goal, std::uint64_t budget) {
    for (std::uint64_t done = 0;; ++done) {
        while (isActionDue(goal)) {
            if (m_actions[m_appliedCount].position.at > base::Instant{m_script->duration}) {
                finishScript(goal, m_cluster.nextEventTime());
            }
            replayAction();
        }
        const auto event = m_cluster.nextEventTime();
        finishScript(goal, event);
        const bool quiet = !event || *event > goal.until;
        if (m_cluster.stepCount() >= goal.steps || quiet) {
            if (quiet && goal.until != base::Instant::max()) {
                m_cluster.runUntil(goal.until);
                m_curve.update();
            }
            return true;
        }
        if (done >= budget) {
            return false;
        }
        m_cluster.step();
        m_curve.update();
    }
}

base::Status Execution::applyAction(const LabAction& action) {
    if (m_appliedCount >= kMaxLabActions) {
        return base::Error{base::phrase("a run supports at most {0} actions", kMaxLabActions)};
    }
    auto written = roundTripAction(action);
    if (!written) {
        return base::Error{written.error()};
    }
    if (auto status = m_cluster.applyAction(*written); !status) {
        return status;
    }
    m_actions.resize(m_appliedCount);
    m_actions.push_back({position(), *written});
    m_log.recordAction(*written);
    ++m_appliedCount;
    return {};
}

}  // namespace swimscope::sim
