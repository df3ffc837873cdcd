#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <benchmark/benchmark.h>

#include "gui/models/nodes/node_table_model.h"

namespace {

using namespace swimscope;

std::string nodeName(std::size_t i) {
    const std::string digits = std::to_string(i);
    return "node-" + std::string(5 - std::min<std::size_t>(5, digits.size()), '0') + digits;
}

/// Generates member view events for a cluster. Identities are shared between views, as in the
/// poller.
class Cluster {
public:
    explicit Cluster(std::size_t members) {
        for (std::size_t i = 0; i < members; ++i) {
            auto record = wire::Identity::create(
                nodeName(i),
                {base::IpAddress::v4(10, 0, static_cast<std::uint8_t>(i / 250),
                                     static_cast<std::uint8_t>(i % 250 + 1)),
                 7946},
                base::toBytes(std::string_view("role=web")), {});
            m_records.push_back(std::move(record));
        }
    }
    using StateFunction = std::function<wire::NodeState(std::size_t member)>;
    std::vector<events::FeedRecord> makeViewEvents(std::size_t observer,
                                                   const StateFunction& stateFor) {
        auto view = std::make_shared<poller::MemberView>();
        view->observer = m_records[observer]->name();
        view->address = m_records[observer]->address();
        for (std::size_t i = 0; i < m_records.size(); ++i) {
            view->rows.edit().push_back({m_records[i], 1, stateFor(i)});
        }
        m_now += std::chrono::milliseconds(5);
        view->requestedAt = view->receivedAt = m_now;
        events::FeedRecord record;
        record.instant = m_now;
        record.wallTime = base::WallTime(m_now.time_since_epoch());
        record.value = events::Measurement(events::PolledList{std::move(view)});
        return {std::move(record)};
    }

private:
    std::vector<wire::IdentityRef> m_records;
    base::Instant m_now{};
};

double quantile(std::vector<double>& milliseconds, double share) {
    std::sort(milliseconds.begin(), milliseconds.end());
    return milliseconds[static_cast<std::size_t>(share *
                                                 static_cast<double>(milliseconds.size() - 1))];
}

/// Measures applying member views to the node table. The arguments are the number of rows per view,
/// the number of observers, and the number of suspect members per thousand. Each view marks
/// different members as suspect, so every view changes the table.
void applyViews(benchmark::State& state) {
    const auto members = static_cast<std::size_t>(state.range(0));
    const auto observers = static_cast<std::size_t>(state.range(1));
    const auto changing = static_cast<std::size_t>(state.range(2));
    Cluster cluster(members);
    gui::NodeTableModel model;
    std::vector<double> first;
    std::vector<double> later;
    std::size_t turn = 0;
    const auto feed = [&](std::size_t observer, std::vector<double>& into) {
        const std::size_t shift = turn++ * 7;
        const auto records = cluster.makeViewEvents(observer, [&](std::size_t i) {
            return (i + shift) % 1009 < changing ? wire::NodeState::Suspect
                                                 : wire::NodeState::Alive;
        });
        const auto begin = std::chrono::steady_clock::now();
        model.apply(records);
        into.push_back(
            std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin)
                .count());
        return into.back() / 1000;
    };
    for (std::size_t observer = 0; observer < observers; ++observer) {
        feed(observer, first);
    }
    std::size_t observer = 0;
    for (auto unused : state) {
        state.SetIterationTime(feed(observer++ % observers, later));
        benchmark::DoNotOptimize(unused);
    }
    state.counters["first_p95_ms"] = quantile(first, 0.95);
    state.counters["first_max_ms"] = quantile(first, 1);
    state.counters["p95_ms"] = quantile(later, 0.95);
    state.counters["max_ms"] = quantile(later, 1);
}
BENCHMARK(applyViews)
    ->ArgNames({"members", "observers", "permille"})
    ->Args({5000, 100, 0})
    ->Args({5000, 100, 10})
    ->Args({5000, 100, 500})
    ->Args({5000, 1000, 10})
    ->Iterations(100)
    ->UseManualTime()
    ->Unit(benchmark::kMillisecond);

/// Measures one periodic tick, which updates the age columns and re-sorts the table if needed.
void ticks(benchmark::State& state) {
    Cluster cluster(static_cast<std::size_t>(state.range(0)));
    gui::NodeTableModel model;
    for (std::size_t observer = 0; observer < 100; ++observer) {
        model.apply(
            cluster.makeViewEvents(observer, [](std::size_t) { return wire::NodeState::Alive; }));
    }
    model.sort(gui::NodeTableModel::LastSeen, Qt::AscendingOrder);
    if (state.range(1) != 0) {
        model.setFilter(QStringLiteral("lastseen>10s | agree:all"));
    }
    swimscope::base::WallTime now{};
    for (auto unused : state) {
        now += std::chrono::seconds(1);
        model.tick(now);
        benchmark::DoNotOptimize(unused);
    }
}
BENCHMARK(ticks)
    ->ArgNames({"members", "filter"})
    ->Args({5000, 0})
    ->Args({5000, 1})
    ->Unit(benchmark::kMillisecond);

}  // namespace
