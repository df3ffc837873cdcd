#include "engine/session/lab/simulated_run.h"

#include <algorithm>
#include <utility>

#include "engine/session/lab/time_command_handler.h"
#include "engine/session/limits.h"

namespace swimscope::session {

SimulatedRun::SimulatedRun(net::Loop& loop, const CheckedLab& settings, LabAudience& audience)
    : m_loop(loop), m_settings(settings), m_audience(audience) {}

SimulatedRun::~SimulatedRun() = default;

base::Status SimulatedRun::bind() {
    m_start = std::chrono::system_clock::now();
    return {};
}

void SimulatedRun::make() {
    m_timeline = std::make_unique<sim::Timeline>(m_settings.script, m_settings.run.interventions);
    // One without a name of its own stays what it is called.
    static_cast<void>(m_timeline->rename(1, m_settings.run.name));
    m_timeline->setHeard([this](const observe::Report& report) {
        const auto* event = std::get_if<swim::Event>(&report.event);
        // What nodes were told by interventions is nobody's command.
        if (event != nullptr && !std::holds_alternative<swim::Outcome>(*event)) {
            m_audience.heard(report.observer, report.event);
        }
    });
}

void SimulatedRun::begin() {
    if (m_settings.given.savedRun.empty()) {
        return setRunning(m_settings.given.running);
    }
    seekTo(0, 1, sim::Goal::at(m_settings.run.end), {});
    if (m_task) {
        m_task->hash = m_settings.run.hash;
    }
}

std::chrono::system_clock::time_point SimulatedRun::date() const {
    return m_start + std::chrono::duration_cast<std::chrono::system_clock::duration>(
                         now().time_since_epoch());
}

base::Status SimulatedRun::intervene(const sim::Intervention& intervention) {
    abandon();
    base::Status status = m_timeline->intervene(intervention);
    branchesChanged();
    return status;
}

void SimulatedRun::control(swim::CommandId id, const LabCommand& command) {
    std::visit(TimeCommandHandler(*this, id), command);
}

bool SimulatedRun::takes(const Command& command) const {
    return std::holds_alternative<Join>(command);
}

void SimulatedRun::ask(swim::CommandId id, sim::HostId host, const Command& command) {
    sim::JoinHosts join{host, {}};
    for (const std::string& seed : std::get<Join>(command).seeds) {
        join.through.push_back(world().truth().find(seed));
        if (join.through.back() == sim::kNoHost) {
            return m_audience.answer(id, false, base::sentence("there is no node named {0}", seed));
        }
    }
    const sim::Fault fault(std::move(join));
    m_audience.answer(id, intervene(fault), base::verbatim(sim::interventionText(fault)));
}

bool SimulatedRun::isChanging() const {
    return m_task || m_running || m_background.busy() || m_background.stale();
}

bool SimulatedRun::isBusy() const {
    const base::Instant due = m_pacer.due(m_loop.now());
    const auto next = m_timeline->run().next();
    return m_task || m_background.busy() || (m_running && due > now() && next && *next <= due);
}

void SimulatedRun::work() {
    if (m_task || m_running) {
        goOn();
    }
    m_background.work(*m_timeline, m_loop);
    measure();
}

/// Along the branch, or after what is sought, for a slice.
void SimulatedRun::goOn() {
    const base::Instant begin = m_loop.now();
    const sim::Goal goal = m_task ? m_task->goal : sim::Goal{m_pacer.due(begin)};
    bool done = false;
    do {
        done = m_task && m_task->seeks ? m_timeline->work(kLabBudget)
                                       : m_timeline->advance(goal, kLabBudget);
    } while (!done && m_loop.now() - begin < kLabSlice);
    if (!m_task) {
        m_pacer.reached(m_loop.now(), now());
    } else if (done) {
        taskDone();
    }
}

void SimulatedRun::taskDone() {
    const Task task = *std::exchange(m_task, std::nullopt);
    if (task.seeks) {
        arrived(task);
    } else {
        m_audience.catchUp();
    }
    const std::uint64_t hash = m_timeline->run().cluster().traceHash();
    if (task.hash && *task.hash != hash) {
        m_audience.report(
            observe::Notice{observe::Notice::Severity::Error,
                            base::sentence("the saved run does not come out as it did: its "
                                           "trace hash was {0} and is {1}",
                                           sim::hashText(*task.hash), sim::hashText(hash))});
    } else if (task.hash) {
        m_audience.report(
            observe::Notice{observe::Notice::Severity::Info,
                            base::sentence("the saved run came out as it did, trace hash {0}",
                                           sim::hashText(hash))});
    }
    if (task.id != 0) {
        m_audience.answer(task.id, true, task.done);
    }
}

void SimulatedRun::abandon() {
    if (!m_task) {
        return;
    }
    const Task task = *std::exchange(m_task, std::nullopt);
    m_timeline->cancel();
    if (task.seeks) {
        arrived(task);
    }
    if (task.id != 0) {
        m_audience.answer(task.id, false, base::sentence("given up on the way"));
    }
}

/// At the end of a search, or where it was given up.
void SimulatedRun::arrived(const Task& task) {
    branchesChanged();
    const auto& came = m_timeline->branches()[task.from - 1].interventions;
    const base::Instant parting = sim::partingOf(came, m_timeline->branch().interventions);
    m_audience.jumped(std::min(parting, now() + std::chrono::nanoseconds(1)));
}

void SimulatedRun::seekTo(swim::CommandId id, sim::BranchId branch, const sim::Goal& goal,
                          base::Words done) {
    abandon();
    setRunning(false);
    const sim::BranchId wanted = branch == sim::kNoBranch ? m_timeline->branch().id : branch;
    sought(id, m_timeline->seek(wanted, goal), goal, std::move(done));
}

void SimulatedRun::sought(swim::CommandId id, const base::Status& status, const sim::Goal& goal,
                          base::Words done) {
    if (!status) {
        return m_audience.answer(id, false, status.error());
    }
    m_task = Task{id, goal, /*seeks=*/true, std::move(done), m_timeline->branch().id, std::nullopt};
    branchesChanged();
}

void SimulatedRun::setRunning(bool running) {
    m_running = running;
    m_measured = {m_loop.now(), now(), std::nullopt};
    m_pacer.anchor(m_measured.wall, m_measured.at);
}

void SimulatedRun::measure() {
    constexpr base::Duration kWindow = std::chrono::milliseconds(500);
    const base::Instant wall = m_loop.now();
    if (!m_running || wall - m_measured.wall < kWindow) {
        return;
    }
    const double made =
        base::toSeconds(now() - m_measured.at) / base::toSeconds(wall - m_measured.wall);
    constexpr double kNearEnough = 0.9;
    m_measured = {wall, now(),
                  made < m_pacer.speed() * kNearEnough ? std::optional(made) : std::nullopt};
}

void SimulatedRun::branchesChanged() {
    m_marks = nullptr;
    m_branches = nullptr;
}

void SimulatedRun::show(LabFrame& frame) {
    const sim::Execution& run = m_timeline->run();
    const sim::Branch& branch = m_timeline->branch();
    frame.running = m_running;
    frame.speed = m_pacer.speed();
    frame.reached = m_measured.reached;
    if (m_task && m_task->seeks) {
        frame.seeking = m_timeline->progress();
    }
    frame.hash = run.cluster().traceHash();
    frame.branch = branch.id;
    frame.canUndo = m_timeline->canUndo();
    frame.canRedo = m_timeline->canRedo();
    frame.end = std::max(branch.end.at, now());
    frame.recent = run.notes().recent().all();
    frame.lost = run.notes().recentlyLost().all();
    frame.taskDone = run.player().taskDone();
    frame.problems = run.player().failures();
    frame.problems.insert(frame.problems.end(), run.problems().begin(), run.problems().end());
    if (frame.problems.size() > kMaxShownProblems) {
        frame.problems.resize(kMaxShownProblems);
    }
    if (m_marks == nullptr || m_marks->size() != branch.marks.size()) {
        m_marks = std::make_shared<const std::vector<sim::Mark>>(branch.marks);
    }
    if (m_branches == nullptr) {
        auto branches = std::make_shared<std::vector<LabBranch>>();
        for (const sim::Branch& one : m_timeline->branches()) {
            branches->push_back(
                {one.id, one.parent, one.fork.at, one.end.at, one.name, one.interventions});
        }
        m_branches = std::move(branches);
    }
    frame.marks = m_marks;
    frame.branches = m_branches;
    m_background.show(*m_timeline, m_loop.now(), frame);
}

}  // namespace swimscope::session
