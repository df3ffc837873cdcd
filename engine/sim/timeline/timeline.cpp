#include "engine/sim/timeline/timeline.h"

#include <algorithm>
#include <cstdio>

#include "engine/sim/limits.h"

namespace swimscope::sim {

namespace {

bool isPastGoal(const RunPosition& position, const RunGoal& goal) {
    return position.at > goal.until || position.steps > goal.steps;
}

std::string makeBranchName(const char* prefix, const RecordedAction& action) {
    char at[32];
    std::snprintf(at, sizeof at, " at %.3f s",
                  base::toSeconds(action.position.at.time_since_epoch()));
    return prefix + formatAction(action.action) + at;
}

}  // namespace

Timeline::Timeline(std::shared_ptr<const Script> script, std::vector<RecordedAction> actions)
    : m_script(std::move(script)), m_run(std::make_unique<Execution>(m_script, actions)) {
    m_branches.push_back({1, kNoBranch, {}, "main", std::move(actions), {}, {}});
    m_branch = 1;
}

Timeline::~Timeline() = default;

void Timeline::setEventHandler(Execution::EventHandler handler) {
    m_eventHandler = std::move(handler);
    m_run->setEventHandler(m_eventHandler);
}

bool Timeline::advance(const RunGoal& goal, std::uint64_t budget) {
    const bool done = m_run->advance(goal, budget);
    updateBranch();
    return done;
}

void Timeline::updateBranch() {
    Branch& branch = at(m_branch);
    branch.end = std::max(branch.end, m_run->position());
    const auto& marks = m_run->log().marks();
    if (marks.size() > branch.marks.size()) {
        branch.marks.insert(branch.marks.end(),
                            marks.begin() + static_cast<std::ptrdiff_t>(branch.marks.size()),
                            marks.end());
    }
}

bool Timeline::canSeekWithoutReplay(BranchId branch, const RunGoal& goal) const {
    return branch == m_branch && !isPastGoal(m_run->position(), goal);
}

base::Status Timeline::seek(BranchId branch, const RunGoal& goal) {
    if (!hasBranch(branch)) {
        return base::Error{base::phrase("branch {0} does not exist", branch)};
    }
    cancelSeek();
    PendingSeek seek{branch, goal, nullptr, m_run->position()};
    if (canSeekWithoutReplay(branch, goal)) {
        m_run->setEventHandler({});
    } else {
        seek.run = std::make_unique<Execution>(m_script, at(branch).actions);
        seek.from = {};
    }
    m_seek = std::move(seek);
    return {};
}

bool Timeline::advanceSeek(std::uint64_t budget) {
    if (!m_seek) {
        return true;
    }
    Execution& run = m_seek->run ? *m_seek->run : *m_run;
    if (!run.advance(m_seek->goal, budget)) {
        return false;
    }
    if (m_seek->run) {
        m_run = std::move(m_seek->run);
        m_branch = m_seek->branch;
    }
    m_seek.reset();
    m_run->setEventHandler(m_eventHandler);
    updateBranch();
    return true;
}

double Timeline::seekProgress() const {
    if (!m_seek) {
        return 1;
    }
    const Execution& run = m_seek->run ? *m_seek->run : *m_run;
    const RunPosition from = m_seek->from;
    const RunPosition now = run.position();
    const RunGoal& goal = m_seek->goal;
    const auto fraction = [](double done, double all) {
        return all <= 0 ? 1.0 : std::clamp(done / all, 0.0, 1.0);
    };
    if (goal.until != base::Instant::max()) {
        return fraction(base::toSeconds(now.at - from.at), base::toSeconds(goal.until - from.at));
    }
    return fraction(static_cast<double>(now.steps - from.steps),
                    static_cast<double>(goal.steps - from.steps));
}

void Timeline::cancelSeek() {
    if (m_seek) {
        m_seek.reset();
        m_run->setEventHandler(m_eventHandler);
        updateBranch();
    }
}

BranchId Timeline::addBranch(std::string name, std::vector<RecordedAction> actions) {
    Branch branch;
    branch.id = static_cast<BranchId>(m_branches.size() + 1);
    branch.parent = m_branch;
    branch.fork = m_run->position();
    branch.end = branch.fork;
    branch.name = std::move(name);
    branch.actions = std::move(actions);
    m_branches.push_back(std::move(branch));
    return m_branches.back().id;
}

BranchId Timeline::findBranch(const std::vector<RecordedAction>& actions) const {
    const auto found =
        std::find_if(m_branches.begin(), m_branches.end(), [&actions](const Branch& branch) {
            return std::equal(branch.actions.begin(), branch.actions.end(), actions.begin(),
                              actions.end(), isSameAction);
        });
    return found == m_branches.end() ? kNoBranch : found->id;
}

base::Status Timeline::applyAction(const LabAction& action) {
    cancelSeek();
    Branch& current = at(m_branch);
    const bool futureKnown =
        m_run->position() < current.end || m_run->appliedCount() < current.actions.size();
    if (futureKnown && m_branches.size() >= kMaxBranches) {
        return base::Error{base::phrase("a lab supports at most {0} branches", kMaxBranches)};
    }
    if (auto status = m_run->applyAction(action); !status) {
        return status;
    }
    m_undone.clear();
    if (futureKnown) {
        m_branch = addBranch(makeBranchName("", m_run->actions().back()), m_run->actions());
    } else {
        current.actions = m_run->actions();
    }
    updateBranch();
    return {};
}

base::Status Timeline::undo() {
    cancelSeek();
    if (!canUndo()) {
        return base::Error{base::phrase("nothing to undo")};
    }
    const std::size_t last = m_run->appliedCount() - 1;
    const RecordedAction undone = m_run->actions()[last];
    const std::vector<RecordedAction> before(
        m_run->actions().begin(), m_run->actions().begin() + static_cast<std::ptrdiff_t>(last));
    BranchId without = findBranch(before);
    if (without == kNoBranch) {
        if (m_branches.size() >= kMaxBranches) {
            return base::Error{base::phrase("a lab supports at most {0} branches", kMaxBranches)};
        }
        without = addBranch(makeBranchName("without ", undone), before);
        at(without).fork = undone.position;
        at(without).end = undone.position;
    }
    m_undone.emplace_back(m_branch, undone.position);
    return seek(without, RunGoal::fromPosition(undone.position));
}

base::Status Timeline::redo() {
    cancelSeek();
    if (!canRedo()) {
        return base::Error{base::phrase("nothing to redo")};
    }
    const auto [branch, position] = m_undone.back();
    m_undone.pop_back();
    return seek(branch, RunGoal::fromPosition(position));
}

base::Status Timeline::rename(BranchId branch, std::string name) {
    if (!hasBranch(branch)) {
        return base::Error{base::phrase("branch {0} does not exist", branch)};
    }
    if (name.empty() || name.find('\n') != std::string::npos) {
        return base::Error{base::phrase("the branch name must be a single non-empty line")};
    }
    at(branch).name = std::move(name);
    return {};
}

}  // namespace swimscope::sim
