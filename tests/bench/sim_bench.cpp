#include <memory>

#include <benchmark/benchmark.h>
#include <malloc.h>

#include "engine/common/base/random.h"
#include "engine/simulator/lab/run/run.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/studies/chaos_runner.h"
#include "tests/studies/checks/invariant_listener.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

std::size_t heapBytes() {
    const auto info = mallinfo2();
    return info.uordblks + info.hblkhd;
}

/// Measures scheduling and removing one event. The benchmark argument is the queue length.
void scheduleAndPop(benchmark::State& state) {
    sim::Scheduler scheduler;
    base::Random random(1);
    const auto soon = [&random] {
        return base::Duration(static_cast<std::int64_t>(random.nextBelow(1'000'000'000)));
    };
    for (std::int64_t i = 0; i < state.range(0); ++i) {
        scheduler.schedule(base::Instant(soon()), sim::ScheduledEventKind::Deadline, 1);
    }
    for (auto unused : state) {
        const sim::ScheduledEvent entry = scheduler.takeFirst();
        scheduler.schedule(entry.at + soon(), sim::ScheduledEventKind::Deadline, 1);
        benchmark::DoNotOptimize(unused);
    }
}
BENCHMARK(scheduleAndPop)->Arg(1'000)->Arg(10'000)->Arg(100'000);

/// Simulates 60 seconds of an idle, converged cluster.
void idle(benchmark::State& state) {
    std::uint64_t steps = 0;
    std::size_t bytes = 0;
    const auto nodes = static_cast<std::size_t>(state.range(0));
    for (auto unused : state) {
        const std::size_t before = heapBytes();
        sim::ClusterOptions options;
        options.nodes = nodes;
        options.converged = true;
        sim::Cluster cluster(options);
        cluster.runFor(60s);
        steps += cluster.stepCount();
        bytes = heapBytes() - before;
        benchmark::DoNotOptimize(unused);
    }
    state.counters["events/s"] =
        benchmark::Counter(static_cast<double>(steps), benchmark::Counter::kIsRate);
    state.counters["bytes/entry"] =
        static_cast<double>(bytes) / static_cast<double>(nodes) / static_cast<double>(nodes);
}
BENCHMARK(idle)->Arg(1'000)->Arg(10'000)->Unit(benchmark::kSecond)->Iterations(1);

/// Replays five minutes of the largest lab with one failure, as dragging the time slider back does.
void rewind(benchmark::State& state) {
    lab::Lesson lesson;
    lesson.script.cluster.nodes = 100;
    lesson.script.cluster.converged = true;
    for (auto unused : state) {
        lab::Run run(lesson, sim::Protocol::Lifeguard, {{base::Instant{60s}, sim::Kill{7}}});
        run.advance(base::Instant{300s});
        state.counters["events"] = static_cast<double>(run.cluster().stepCount());
        benchmark::DoNotOptimize(unused);
    }
}
BENCHMARK(rewind)->Unit(benchmark::kMillisecond);

/// Measures the time from a cold start to full convergence.
void coldJoin(benchmark::State& state) {
    std::uint64_t steps = 0;
    std::size_t bytes = 0;
    double convergenceSeconds = 0;
    const auto nodes = static_cast<std::size_t>(state.range(0));
    for (auto unused : state) {
        const std::size_t before = heapBytes();
        sim::ClusterOptions options;
        options.nodes = nodes;
        sim::Cluster cluster(options);
        const auto agreed = [&] {
            return cluster.convergence().isConverged() &&
                   cluster.convergence().participantCount() == nodes;
        };
        if (!cluster.runUntil(agreed, 1h)) {
            state.SkipWithError("no convergence within an hour");
        }
        steps += cluster.stepCount();
        convergenceSeconds = base::toSeconds(cluster.now().time_since_epoch());
        bytes = heapBytes() - before;
        benchmark::DoNotOptimize(unused);
    }
    state.counters["events/s"] =
        benchmark::Counter(static_cast<double>(steps), benchmark::Counter::kIsRate);
    state.counters["virtual s"] = convergenceSeconds;
    state.counters["bytes/entry"] =
        static_cast<double>(bytes) / static_cast<double>(nodes) / static_cast<double>(nodes);
}
BENCHMARK(coldJoin)->Arg(100)->Arg(300)->Arg(1'000)->Unit(benchmark::kSecond)->Iterations(1);

/// Measures the overhead of checking the nine invariants during a busy run.
void invariantChecks(benchmark::State& state) {
    for (auto unused : state) {
        sim::ClusterOptions options;
        options.nodes = 100;
        sim::Cluster cluster(options);
        const auto invariants =
            state.range(0) == 1 ? std::make_unique<sim::InvariantListener>(cluster) : nullptr;
        cluster.runFor(30s);
        benchmark::DoNotOptimize(unused);
    }
}
BENCHMARK(invariantChecks)->Arg(0)->Arg(1)->Unit(benchmark::kMillisecond);

void chaosSeed(benchmark::State& state) {
    std::uint64_t seed = 0;
    for (auto unused : state) {
        benchmark::DoNotOptimize(sim::ChaosRunner(++seed).run().hash);
        benchmark::DoNotOptimize(unused);
    }
}
BENCHMARK(chaosSeed)->Unit(benchmark::kMillisecond);

}  // namespace
