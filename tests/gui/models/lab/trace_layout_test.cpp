#include "gui/models/lab/trace_layout.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using namespace swimscope::gui;
using swimscope::gui::test::instantFromSeconds;
using swimscope::gui::test::suspicionAndRefutation;
namespace sim = swimscope::sim;

std::vector<sim::HostId> laneHosts(const TraceLayout& layout) {
    std::vector<sim::HostId> hosts;
    for (const TraceLane& lane : layout.lanes) {
        hosts.push_back(lane.host);
    }
    return hosts;
}

class TraceLayoutTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void ordersSuspecterHelpersThenSubject() {
        const TraceLayout layout = layoutTrace(*suspicionAndRefutation(), LaneFilter::Participants);
        QCOMPARE(layout.hosts, 6);
        QCOMPARE(laneHosts(layout), (std::vector<sim::HostId>{2, 4, 3, 1}));
        QCOMPARE(layout.subjectLane, 2);
        QVERIFY(!layout.quiet);
    }

    void showsAllLanesOnRequest() {
        const TraceLayout layout = layoutTrace(*suspicionAndRefutation(), LaneFilter::All);
        QCOMPARE(laneHosts(layout), (std::vector<sim::HostId>{2, 4, 3, 1, 5, 6}));
    }

    void buildsStateSpansUpToTraceEnd() {
        const TraceLayout layout = layoutTrace(*suspicionAndRefutation(), LaneFilter::Participants);
        const auto& spans = layout.lanes.front().reportedStates;
        QCOMPARE(spans.size(), std::size_t{3});
        QVERIFY(spans[1].state == swimscope::swim::State::Suspect);
        QCOMPARE(spans[1].from, instantFromSeconds(2));
        QCOMPARE(spans[1].to, instantFromSeconds(3));
        QCOMPARE(spans[2].to, instantFromSeconds(4));
    }

    void classifiesArrows() {
        const auto trace = suspicionAndRefutation();
        const TraceLayout layout = layoutTrace(*trace, LaneFilter::All);
        QCOMPARE(layout.arrows.size(), trace->messages.size());
        QCOMPARE(layout.arrows.front().role, ArrowRole::Unrelated);
        const auto count = [&layout](ArrowRole role) {
            return std::count_if(layout.arrows.begin(), layout.arrows.end(),
                                 [role](const TraceArrow& arrow) { return arrow.role == role; });
        };
        QCOMPARE(count(ArrowRole::Probe), 2);
        QCOMPARE(count(ArrowRole::Suspicion), 1);
        QCOMPARE(count(ArrowRole::Alive), 1);
        // A lost message ends at its expected arrival time.
        const auto lost = std::find_if(
            layout.arrows.begin(), layout.arrows.end(),
            [&trace](const TraceArrow& arrow) { return trace->messages[arrow.message].lost; });
        QVERIFY(lost != layout.arrows.end());
        QVERIFY(lost->end > lost->sent);
    }

    void onlyFirstDeliveryIsPrimary() {
        auto trace = *suspicionAndRefutation();
        const auto original =
            std::find_if(trace.messages.begin(), trace.messages.end(), [](const auto& message) {
                return message.update && message.update->state == swimscope::swim::State::Suspect;
            });
        sim::TraceMessage again = *original;
        *again.arrival += std::chrono::milliseconds(1);
        trace.messages.push_back(again);
        // Add a gossip message that is sent to the traced node but carries no update about that
        // node. It must not be drawn as a primary arrow.
        again.update.reset();
        again.aboutSubject = true;
        again.kind = sim::MessageKind::Gossip;
        trace.messages.push_back(again);
        const TraceLayout layout = layoutTrace(trace, LaneFilter::All);
        const auto leading =
            std::count_if(layout.arrows.begin(), layout.arrows.end(), [](const TraceArrow& arrow) {
                return arrow.role == ArrowRole::Suspicion && arrow.isPrimary;
            });
        QCOMPARE(leading, 1);
        QVERIFY(std::none_of(layout.arrows.begin(), layout.arrows.end(), [&](const auto& arrow) {
            return arrow.isPrimary && arrow.role == ArrowRole::Probe &&
                   trace.messages[arrow.message].kind == sim::MessageKind::Gossip;
        }));
        QVERIFY(layout.arrows.back().isPrimary);
    }

    void annotatesKeyEvents() {
        const TraceLayout layout = layoutTrace(*suspicionAndRefutation(), LaneFilter::Participants);
        std::vector<TraceAnnotation::Kind> kinds;
        for (const TraceAnnotation& note : layout.annotations) {
            kinds.push_back(note.kind);
        }
        using Kind = TraceAnnotation::Kind;
        QCOMPARE(kinds, (std::vector<Kind>{Kind::ActualState, Kind::LostProbe, Kind::Suspects,
                                           Kind::Refutes}));
        QCOMPARE(layout.annotations[1].number, 88u);
        QCOMPARE(layout.annotations[2].lane, 0);
        QCOMPARE(layout.annotations[3].number, 2u);
        QCOMPARE(layout.annotations[3].lane, 2);
    }

    void countsSuspicions() {
        const TraceLayout layout = layoutTrace(*suspicionAndRefutation(), LaneFilter::Participants);
        QCOMPARE(layout.suspicionCounts,
                 (std::vector<SuspicionCount>{{instantFromSeconds(0), 0, 0},
                                              {instantFromSeconds(2), 1, 0},
                                              {instantFromSeconds(2.5), 2, 0},
                                              {instantFromSeconds(3), 1, 0},
                                              {instantFromSeconds(3.5), 0, 0}}));
    }

    void omitsUnrelatedArrowsAtLimit() {
        auto trace = *suspicionAndRefutation();
        const sim::TraceMessage other = trace.messages[2];
        trace.messages.insert(trace.messages.end(), 5000, other);
        const TraceLayout layout = layoutTrace(trace, LaneFilter::All);
        QCOMPARE(layout.arrows.size(), std::size_t{4});
        QCOMPARE(layout.omittedArrows, std::size_t{5001});
    }

    void findsFailedProbe() {
        const TraceLayout layout = layoutTrace(*suspicionAndRefutation(), LaneFilter::Participants);
        QVERIFY(layout.probe.has_value());
        QCOMPARE(layout.probe->prober, sim::HostId{2});
        QCOMPARE(layout.probe->from, instantFromSeconds(1));
        QCOMPARE(layout.probe->to, instantFromSeconds(2));
    }

    void quietWindowShowsFallbackLanes() {
        auto trace = *suspicionAndRefutation();
        trace.messages.clear();
        trace.stateChanges.resize(6);
        const TraceLayout layout = layoutTrace(trace, LaneFilter::Participants);
        QVERIFY(layout.quiet);
        QCOMPARE(layout.lanes.size(), std::size_t{6});
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TraceLayoutTest)
#include "trace_layout_test.moc"
