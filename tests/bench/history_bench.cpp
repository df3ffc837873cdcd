// Size and speed of the history of a simulated Serf cluster in which a node crashes and restarts
// once per hour. The arguments are the number of nodes and the simulated minutes.
#include <algorithm>
#include <filesystem>
#include <random>

#include <benchmark/benchmark.h>
#include <malloc.h>

#include "engine/common/platform/process.h"
#include "tests/support/recorded_cluster.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

template <typename Work>
double measureMilliseconds(Work work) {
    const auto start = std::chrono::steady_clock::now();
    work();
    return base::toMilliseconds(std::chrono::steady_clock::now() - start);
}

double heapMegabytes() {
    const struct mallinfo2 heap = mallinfo2();
    return static_cast<double>(heap.uordblks + heap.hblkhd) / 1e6;
}

void RecordHistory(benchmark::State& state) {
    const auto folder = std::filesystem::temp_directory_path() /
                        ("swimscope-bench-" + std::to_string(std::random_device()()));
    const std::int64_t minutes = state.range(1);
    for ([[maybe_unused]] auto run : state) {
        test::RecordedCluster recorded(static_cast<std::size_t>(state.range(0)));
        recorded.connect({.folder = folder.string()});
        // The rates of evaluations and keyframes depend on the CPU time, as in a real session.
        recorded.hosts.back()->readCpuTime = platform::threadCpuTime;
        for (std::int64_t minute = 0; minute < minutes; ++minute) {
            if (minute % 60 == 12) {
                base::check(static_cast<bool>(recorded.cluster.apply(sim::Kill{3})));
            } else if (minute % 60 == 14) {
                base::check(static_cast<bool>(recorded.cluster.apply(sim::Restart{3})));
            }
            if (minute == minutes / 4) {
                state.counters["heap_quarter_MB"] = heapMegabytes();
            }
            recorded.run(1min);
        }
        state.counters["heap_end_MB"] = heapMegabytes();
        const std::string path = recorded.writer->state().location;

        std::unique_ptr<recording::StoreReader> store;
        state.counters["open_ms"] = measureMilliseconds([&] {
            store = recorded.openReader();
            const recording::TimeRange all = *store->readInfo()->extent;
            base::check(store->readOutline(all) &&
                        store->readSummary({all.until - 24h, all.until}));
        });
        // The slowest seek goes to the end of a segment.
        const std::vector<recording::SegmentInfo> segments = *store->listSegments();
        double slowest = 0;
        for (std::size_t i = 0; i < std::min<std::size_t>(segments.size(), 40); ++i) {
            slowest = std::max(
                slowest, measureMilliseconds([&] {
                    recording::Replayer replayer(*store);
                    base::check(static_cast<bool>(replayer.seek(segments[i].time.until - 1s)));
                }));
        }
        state.counters["slowest_seek_ms"] = slowest;

        store.reset();
        recorded.kill();
        state.counters["MB_per_day"] = static_cast<double>(std::filesystem::file_size(path)) / 1e6 *
                                       1440 / static_cast<double>(minutes);
    }
    std::filesystem::remove_all(folder);
}
BENCHMARK(RecordHistory)
    ->Args({50, 24 * 60})
    ->Args({200, 61})
    ->Args({1000, 61})
    ->Args({5, 7 * 24 * 60})
    ->Iterations(1)
    ->Unit(benchmark::kSecond);

}  // namespace
