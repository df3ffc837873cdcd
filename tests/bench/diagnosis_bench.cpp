// What the record of a cluster costs: of a thousand members, each of them asked, and of fifty
// thousand, whom our own node alone knows.
#include <memory>
#include <string>
#include <vector>

#include <benchmark/benchmark.h>

#include "engine/diagnosis/cluster_record.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

constexpr std::size_t kMembers = 1000;
constexpr std::size_t kMany = 50000;

std::string nameOf(std::size_t number) {
    return "member-" + std::to_string(10000 + number);
}

base::Endpoint placeOf(std::size_t number) {
    return {base::IpAddress::v4(10, 0, static_cast<std::uint8_t>(number >> 8),
                                static_cast<std::uint8_t>(number)),
            7946};
}

std::vector<wire::IdentityRef> records(std::size_t members = kMembers) {
    std::vector<wire::IdentityRef> all;
    for (std::size_t i = 0; i < members; ++i) {
        all.push_back(wire::Identity::of({nameOf(i), placeOf(i), {}, {1, 5, 2, 2, 5, 4}}));
    }
    return all;
}

/// `observer`'s table; of every hundredth member it says something else at each `turn`.
watch::Answered tableOf(const std::vector<wire::IdentityRef>& all, std::size_t observer,
                        std::size_t turn, watch::Belief odd = watch::Belief::Alive) {
    auto view = std::make_shared<watch::View>();
    view->observer = nameOf(observer);
    view->asked = placeOf(observer);
    view->askedAt = view->answeredAt = base::Instant{} + std::chrono::seconds(turn + 1);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const bool changes = i % 100 == 7;
        view->rows.edit().push_back({all[i], static_cast<std::uint32_t>(changes ? turn + 1 : 1),
                                     changes ? odd : watch::Belief::Alive});
    }
    return {std::move(view)};
}

void fill(diagnosis::ClusterRecord& record, const std::vector<wire::IdentityRef>& all,
          watch::Belief odd = watch::Belief::Alive) {
    for (std::size_t observer = 0; observer < kMembers; ++observer) {
        record.hear(base::Instant{} + 1s, tableOf(all, observer, 0, odd));
    }
}

void HearAnAnswerWithTenChanges(benchmark::State& state) {
    const auto all = records();
    diagnosis::ClusterRecord record;
    fill(record, all);
    const watch::Event tables[] = {tableOf(all, 5, 1), tableOf(all, 5, 2)};
    std::size_t turn = 0;
    for (auto _ : state) {
        record.hear(base::Instant{} + 5s, tables[++turn % 2]);
    }
}
BENCHMARK(HearAnAnswerWithTenChanges)->Unit(benchmark::kMicrosecond);

void ConcludeAfterAnAnswer(benchmark::State& state) {
    const auto all = records();
    diagnosis::ClusterRecord record;
    fill(record, all);
    const watch::Event tables[] = {tableOf(all, 5, 1), tableOf(all, 5, 2)};
    std::size_t turn = 0;
    for (auto _ : state) {
        record.hear(base::Instant{} + 5s, tables[++turn % 2]);
        benchmark::DoNotOptimize(record.conclude(base::Instant{} + 5s));
    }
}
BENCHMARK(ConcludeAfterAnAnswer)->Unit(benchmark::kMillisecond);

/// Ten members that all the others hold dead.
void ConcludeWithTenDead(benchmark::State& state) {
    const auto all = records();
    diagnosis::ClusterRecord record;
    fill(record, all, watch::Belief::Dead);
    const watch::Event tables[] = {tableOf(all, 5, 1, watch::Belief::Dead),
                                   tableOf(all, 5, 2, watch::Belief::Dead)};
    std::size_t turn = 0;
    for (auto _ : state) {
        record.hear(base::Instant{} + 5s, tables[++turn % 2]);
        benchmark::DoNotOptimize(record.conclude(base::Instant{} + 5s));
    }
}
BENCHMARK(ConcludeWithTenDead)->Unit(benchmark::kMillisecond);

/// Two halves that have lost each other.
void ConcludeASplit(benchmark::State& state) {
    const auto all = records();
    diagnosis::ClusterRecord record;
    for (std::size_t observer = 0; observer < kMembers; ++observer) {
        const watch::Answered whole = tableOf(all, observer, 0);
        auto view = std::make_shared<watch::View>(*whole.view);
        for (std::size_t i = 0; i < kMembers; ++i) {
            if (i % 2 != observer % 2) {
                view->rows.edit()[i].belief = watch::Belief::Dead;
            }
        }
        record.hear(base::Instant{} + 1s, watch::Answered{std::move(view)});
    }
    base::Instant now = base::Instant{} + 5s;
    for (auto _ : state) {
        now += 2s;
        benchmark::DoNotOptimize(record.conclude(now));
    }
}
BENCHMARK(ConcludeASplit)->Unit(benchmark::kMillisecond);

/// Our own node's table is all that there is, and two hundred do not answer.
void joinMany(diagnosis::ClusterRecord& record, const std::vector<wire::IdentityRef>& all) {
    record.joinedAs(nameOf(0));
    watch::SweepProgress round;
    round.done = true;
    round.every = 5s;
    record.hear(base::Instant{}, tableOf({all.front()}, 0, 0));
    record.hear(base::Instant{}, round);
    record.conclude(base::Instant{});
    record.hear(base::Instant{} + 1s, tableOf(all, 0, 0));
    for (std::size_t i = 1; i <= 200; ++i) {
        record.hear(base::Instant{} + 1s,
                    watch::Unanswered{placeOf(i), nameOf(i), base::verbatim("no answer"),
                                      watch::NoAnswer::Refused});
    }
}

void ConcludeFiftyThousandNew(benchmark::State& state) {
    const auto all = records(kMany);
    for (auto _ : state) {
        diagnosis::ClusterRecord record;
        joinMany(record, all);
        benchmark::DoNotOptimize(record.conclude(base::Instant{} + 5s));
    }
}
BENCHMARK(ConcludeFiftyThousandNew)->Unit(benchmark::kMillisecond);

void ConcludeFiftyThousandAgain(benchmark::State& state) {
    const auto all = records(kMany);
    diagnosis::ClusterRecord record;
    joinMany(record, all);
    base::Instant now = base::Instant{} + 5s;
    for (auto _ : state) {
        now += 2s;
        benchmark::DoNotOptimize(record.conclude(now));
    }
}
BENCHMARK(ConcludeFiftyThousandAgain)->Unit(benchmark::kMillisecond);

}  // namespace
