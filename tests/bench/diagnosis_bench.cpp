// Analyzer benchmarks with 1,000 polled members, and with 50,000 members known only from the local
// member list.
#include <algorithm>
#include <memory>
#include <numeric>
#include <random>
#include <string>
#include <vector>

#include <benchmark/benchmark.h>

#include "engine/common/msgpack/writer.h"
#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_message.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/products/products.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

constexpr std::size_t kMembers = 1000;
constexpr std::size_t kMany = 50000;

std::string memberName(std::size_t number) {
    return "member-" + std::to_string(10000 + number);
}

base::Endpoint memberAddress(std::size_t number) {
    return {base::IpAddress::v4(10, 0, static_cast<std::uint8_t>(number >> 8),
                                static_cast<std::uint8_t>(number)),
            7946};
}

std::vector<wire::IdentityRef> makeIdentities(std::size_t members = kMembers) {
    std::vector<wire::IdentityRef> all;
    for (std::size_t i = 0; i < members; ++i) {
        all.push_back(
            wire::Identity::create({memberName(i), memberAddress(i), {}, {1, 5, 2, 2, 5, 4}}));
    }
    return all;
}

/// Builds a poll result with the member list of node `observer`. Every hundredth member has an
/// incarnation that depends on `turn`, so that consecutive polls differ.
poller::FetchSucceeded makeFetchEvent(const std::vector<wire::IdentityRef>& all,
                                      std::size_t observer, std::size_t turn,
                                      wire::NodeState changedState = wire::NodeState::Alive) {
    auto view = std::make_shared<poller::MemberView>();
    view->observer = memberName(observer);
    view->address = memberAddress(observer);
    view->requestedAt = view->receivedAt = base::Instant{} + std::chrono::seconds(turn + 1);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const bool changes = i % 100 == 7;
        view->rows.edit().push_back({all[i], static_cast<std::uint32_t>(changes ? turn + 1 : 1),
                                     changes ? changedState : wire::NodeState::Alive});
    }
    return {std::move(view)};
}

void fill(diagnosis::Analyzer& analyzer, const std::vector<wire::IdentityRef>& all,
          wire::NodeState changedState = wire::NodeState::Alive) {
    for (std::size_t observer = 0; observer < kMembers; ++observer) {
        analyzer.apply(base::Instant{} + 1s, makeFetchEvent(all, observer, 0, changedState));
    }
}

void HandleViewWithTenChanges(benchmark::State& state) {
    const auto all = makeIdentities();
    diagnosis::Analyzer analyzer{products::all()};
    fill(analyzer, all);
    const diagnosis::Input tables[] = {makeFetchEvent(all, 5, 1), makeFetchEvent(all, 5, 2)};
    std::size_t turn = 0;
    for (auto _ : state) {
        analyzer.apply(base::Instant{} + 5s, tables[++turn % 2]);
    }
}
BENCHMARK(HandleViewWithTenChanges)->Unit(benchmark::kMicrosecond);

void EvaluateAfterOneView(benchmark::State& state) {
    const auto all = makeIdentities();
    diagnosis::Analyzer analyzer{products::all()};
    fill(analyzer, all);
    const diagnosis::Input tables[] = {makeFetchEvent(all, 5, 1), makeFetchEvent(all, 5, 2)};
    std::size_t turn = 0;
    for (auto _ : state) {
        analyzer.apply(base::Instant{} + 5s, tables[++turn % 2]);
        benchmark::DoNotOptimize(analyzer.evaluate(base::Instant{} + 5s));
    }
}
BENCHMARK(EvaluateAfterOneView)->Unit(benchmark::kMillisecond);

/// Returns the identities of Consul agents, of which the first three are servers.
std::vector<wire::IdentityRef> makeConsulIdentities() {
    std::vector<wire::IdentityRef> all;
    for (std::size_t i = 0; i < kMembers; ++i) {
        const app_protocols::Tags tags{
            {"role", i < 3 ? "consul" : "node"},
            {"dc", "dc1"},
            {"build", "1.20.1:920cc7c6"},
            {"id", std::to_string(10000000 + i) + "-93d7-4e0a-8c44-6b1f0c52a7e3"}};
        all.push_back(wire::Identity::create({memberName(i),
                                              memberAddress(i),
                                              app_protocols::encodeTagMap(tags),
                                              {1, 5, 2, 2, 5, 4}}));
    }
    return all;
}

/// One second in a healthy Consul cluster that has been sampled for 30 minutes: four pings, an
/// indirect probe, a poll in every fifth second, and an evaluation.
void EvaluateHealthyConsul(benchmark::State& state) {
    const auto all = makeConsulIdentities();
    diagnosis::Analyzer analyzer{products::all()};
    base::Instant now{};
    std::size_t second = 0;
    std::mt19937 random(1);
    const auto advance = [&] {
        now += 1s;
        if (second % 5 == 0) {
            auto view = std::make_shared<poller::MemberView>(
                *makeFetchEvent(all, second / 5 % kMembers, 0).view);
            view->requestedAt = view->receivedAt = now;
            analyzer.apply(now, poller::FetchSucceeded{std::move(view)});
            analyzer.apply(
                now, poller::PollProgress{.done = true, .interval = 5s, .staleBefore = now - 2min});
        }
        for (std::size_t i = 0; i < 4; ++i) {
            const std::size_t node = (4 * second + i) % kMembers;
            analyzer.apply(now,
                           poller::PingCompleted{memberName(node), memberAddress(node), 1ms, {}});
        }
        poller::LinkProbed link;
        link.from = memberName(second % kMembers);
        link.to = memberName((second + 1 + random() % (kMembers - 1)) % kMembers);
        link.verdict = poller::LinkProbed::Verdict::Reachable;
        link.rtt = 1ms;
        analyzer.apply(now, link);
        ++second;
    };
    analyzer.apply(now, diagnosis::UdpProbingChanged{true});
    while (second < 1800) {
        advance();
    }
    analyzer.evaluate(now);
    for (auto _ : state) {
        advance();
        benchmark::DoNotOptimize(analyzer.evaluate(now));
    }
    const diagnosis::ClusterStatusRef status = analyzer.evaluate(now);
    if (status->counts.alive != kMembers || !status->findings.empty()) {
        state.SkipWithError("The cluster is not healthy");
    }
}
BENCHMARK(EvaluateHealthyConsul)->Unit(benchmark::kMillisecond);

/// Ten members are reported dead by all observers.
void EvaluateWithTenDead(benchmark::State& state) {
    const auto all = makeIdentities();
    diagnosis::Analyzer analyzer{products::all()};
    fill(analyzer, all, wire::NodeState::Dead);
    const diagnosis::Input tables[] = {makeFetchEvent(all, 5, 1, wire::NodeState::Dead),
                                       makeFetchEvent(all, 5, 2, wire::NodeState::Dead)};
    std::size_t turn = 0;
    for (auto _ : state) {
        analyzer.apply(base::Instant{} + 5s, tables[++turn % 2]);
        benchmark::DoNotOptimize(analyzer.evaluate(base::Instant{} + 5s));
    }
}
BENCHMARK(EvaluateWithTenDead)->Unit(benchmark::kMillisecond);

/// The cluster is partitioned into two halves.
void EvaluatePartition(benchmark::State& state) {
    const auto all = makeIdentities();
    diagnosis::Analyzer analyzer{products::all()};
    for (std::size_t observer = 0; observer < kMembers; ++observer) {
        const poller::FetchSucceeded whole = makeFetchEvent(all, observer, 0);
        auto view = std::make_shared<poller::MemberView>(*whole.view);
        for (std::size_t i = 0; i < kMembers; ++i) {
            if (i % 2 != observer % 2) {
                view->rows.edit()[i].state = wire::NodeState::Dead;
            }
        }
        analyzer.apply(base::Instant{} + 1s, poller::FetchSucceeded{std::move(view)});
    }
    base::Instant now = base::Instant{} + 5s;
    for (auto _ : state) {
        now += 2s;
        benchmark::DoNotOptimize(analyzer.evaluate(now));
    }
}
BENCHMARK(EvaluatePartition)->Unit(benchmark::kMillisecond);

/// One poll round of 1,000 Serf agents, with an evaluation after every 100 responses. As in Go,
/// each agent encodes its members in another order. The status times of left members differ too,
/// because every push/pull increments them.
void AnalyzeSerfRound(benchmark::State& state) {
    const auto all = makeIdentities();
    std::vector<std::size_t> order(kMembers + 10);
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::mt19937 random(1);
    std::vector<std::string> left;
    for (std::size_t i = kMembers; i < order.size(); ++i) {
        left.push_back(memberName(i));
    }
    std::vector<diagnosis::Input> round;
    for (std::size_t observer = 0; observer < kMembers; ++observer) {
        auto view = std::make_shared<poller::MemberView>(*makeFetchEvent(all, observer, 0).view);
        view->userState = {static_cast<std::uint8_t>(app_protocols::SerfType::PushPull)};
        msgpack::Writer writer(view->userState);
        std::shuffle(order.begin(), order.end(), random);
        const auto writeStatusTimes = [&] {
            writer.writeMapHeader(order.size());
            for (const std::size_t member : order) {
                writer.writeString(memberName(member));
                writer.writeUint(member < kMembers ? member : member + observer);
            }
        };
        const auto writeEvents = [&] {
            writer.writeArrayHeader(app_protocols::kSeenSlots);
            for (std::size_t slot = 0; slot < app_protocols::kSeenSlots; ++slot) {
                writer.writeNil();
            }
        };
        writer.writeFields(msgpack::Field{"Events", writeEvents},
                           msgpack::Field{"LeftMembers", left},
                           msgpack::Field{"StatusLTimes", writeStatusTimes});
        round.emplace_back(poller::FetchSucceeded{std::move(view)});
    }
    diagnosis::Analyzer analyzer{products::all()};
    const auto analyzeRound = [&] {
        for (std::size_t i = 0; i < round.size(); ++i) {
            analyzer.apply(base::Instant{} + 5s, round[i]);
            if (i % 100 == 99) {
                benchmark::DoNotOptimize(analyzer.evaluate(base::Instant{} + 5s));
            }
        }
    };
    analyzeRound();
    for (auto _ : state) {
        analyzeRound();
    }
}
BENCHMARK(AnalyzeSerfRound)->Unit(benchmark::kMillisecond);

/// Feeds the analyzer only the local node's member list, plus 200 failed fetches.
void populateAnalyzer(diagnosis::Analyzer& analyzer, const std::vector<wire::IdentityRef>& all) {
    analyzer.apply(base::Instant{}, diagnosis::LocalNodeStarted{memberName(0)});
    poller::PollProgress round;
    round.done = true;
    round.interval = 5s;
    analyzer.apply(base::Instant{}, makeFetchEvent({all.front()}, 0, 0));
    analyzer.apply(base::Instant{}, round);
    analyzer.evaluate(base::Instant{});
    analyzer.apply(base::Instant{} + 1s, makeFetchEvent(all, 0, 0));
    for (std::size_t i = 1; i <= 200; ++i) {
        analyzer.apply(base::Instant{} + 1s, poller::FetchFailed{memberAddress(i), memberName(i),
                                                                 base::verbatim("no response"),
                                                                 poller::FetchError::Refused});
    }
}

void EvaluateFiftyThousandNew(benchmark::State& state) {
    const auto all = makeIdentities(kMany);
    for (auto _ : state) {
        diagnosis::Analyzer analyzer{products::all()};
        populateAnalyzer(analyzer, all);
        benchmark::DoNotOptimize(analyzer.evaluate(base::Instant{} + 5s));
    }
}
BENCHMARK(EvaluateFiftyThousandNew)->Unit(benchmark::kMillisecond);

void EvaluateFiftyThousandAgain(benchmark::State& state) {
    const auto all = makeIdentities(kMany);
    diagnosis::Analyzer analyzer{products::all()};
    populateAnalyzer(analyzer, all);
    base::Instant now = base::Instant{} + 5s;
    for (auto _ : state) {
        now += 2s;
        benchmark::DoNotOptimize(analyzer.evaluate(now));
    }
}
BENCHMARK(EvaluateFiftyThousandAgain)->Unit(benchmark::kMillisecond);

/// Two hostile member lists in which `perAddress` members share each address. The second list has
/// other addresses for the same names. The time must grow about linearly with `members`.
void EvaluateHostileLists(benchmark::State& state) {
    const auto members = static_cast<std::size_t>(state.range(0));
    const auto perAddress = static_cast<std::size_t>(state.range(1));
    diagnosis::Analyzer analyzer{products::all()};
    for (std::size_t observer = 0; observer < 2; ++observer) {
        std::vector<wire::IdentityRef> all = makeIdentities(2);
        for (std::size_t i = 2; i < members; ++i) {
            base::Endpoint address = memberAddress(2 + i / perAddress);
            address.port = static_cast<std::uint16_t>(address.port + observer);
            all.push_back(wire::Identity::create({memberName(i), address, {}, {1, 5, 2, 2, 5, 4}}));
        }
        analyzer.apply(base::Instant{} + 1s, makeFetchEvent(all, observer, 0));
    }
    base::Instant now = base::Instant{} + 5s;
    for (auto _ : state) {
        now += 20s;
        benchmark::DoNotOptimize(analyzer.evaluate(now));
    }
}
BENCHMARK(EvaluateHostileLists)
    ->ArgNames({"members", "perAddress"})
    ->ArgsProduct({{2000, 8000}, {1, 2, kMany}})
    ->Iterations(3)
    ->Unit(benchmark::kMillisecond);

}  // namespace
