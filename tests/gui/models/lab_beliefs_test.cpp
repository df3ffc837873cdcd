#include "gui/models/lab_beliefs.h"

#include <QElapsedTimer>
#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::BeliefDigest;
using swimscope::gui::LabBeliefs;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;
namespace watch = swimscope::watch;

using Beliefs = std::vector<sim::LabBelief>;

std::shared_ptr<const BeliefDigest> digestOf(LabBeliefs& lab, const sim::LabFrame& frame) {
    return lab.digest(frame, std::chrono::system_clock::now());
}

/// The first `split` nodes hold the others dead, and the other way round.
std::shared_ptr<sim::LabFrame> splitLab(int nodes, int split) {
    auto frame = labFrame(nodes);
    Beliefs beliefs;
    for (int observer = 1; observer <= nodes; ++observer) {
        for (int subject = 1; subject <= nodes; ++subject) {
            if ((observer <= split) != (subject <= split)) {
                beliefs.push_back({static_cast<sim::HostId>(observer),
                                   static_cast<sim::HostId>(subject), swim::State::Dead});
            }
        }
    }
    for (auto& node : frame->nodes) {
        node.against[static_cast<std::size_t>(swim::State::Dead)] = 1;
    }
    frame->beliefs = std::make_shared<const Beliefs>(std::move(beliefs));
    return frame;
}

class LabBeliefsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyNodeThatRunsObservesAll() {
        auto frame = labFrame(5);
        frame->nodes[4].truth = sim::LabTruth::Killed;
        frame->nodes[3].truth = sim::LabTruth::NotStarted;
        frame->beliefs = std::make_shared<const Beliefs>(
            Beliefs{{2, 5, swim::State::Suspect}, {1, 5, swim::State::Dead}});
        LabBeliefs lab;
        const auto digest = digestOf(lab, *frame);
        QCOMPARE(digest->status->opinions.observers().size(), std::size_t{3});
        QCOMPARE(digest->status->opinions.members().size(), std::size_t{4});
        const auto dead = *digest->status->opinions.findMember("n-05");
        const auto by = [&](const char* name) {
            const auto& opinions = digest->status->opinions;
            return opinions.opinion(dead, *opinions.findObserver(name)).belief;
        };
        QVERIFY(by("n-01") == watch::Belief::Dead);
        QVERIFY(by("n-02") == watch::Belief::Suspect);
        QVERIFY(by("n-03") == watch::Belief::Alive);
        QCOMPARE(digest->nodes, std::size_t{5});
        QVERIFY(!digest->part);
    }

    void aGuestObservesOnceItsTableWasRead() {
        auto frame = labFrame(3);
        frame->now = base::Instant(std::chrono::seconds(10));
        frame->nodes[2].outside = true;
        frame->guests = std::make_shared<const sim::LabGuests>();
        LabBeliefs lab;
        QCOMPARE(digestOf(lab, *frame)->status->opinions.observers().size(), std::size_t{2});
        sim::LabGuests guests;
        guests.read = {{3, base::Instant(std::chrono::seconds(8))}};
        guests.beliefs = {{3, 1, swim::State::Dead}};
        frame->guests = std::make_shared<const sim::LabGuests>(guests);
        const auto digest = digestOf(lab, *frame);
        const auto& opinions = digest->status->opinions;
        QCOMPARE(opinions.observers().size(), std::size_t{3});
        const auto guest = *opinions.findObserver("n-03");
        QVERIFY(opinions.view(guest)->answeredAt == base::Instant(std::chrono::seconds(8)));
        QVERIFY(opinions.view(*opinions.findObserver("n-01"))->answeredAt == frame->now);
        QVERIFY(opinions.opinion(*opinions.findMember("n-01"), guest).belief ==
                watch::Belief::Dead);
        QVERIFY(opinions.opinion(*opinions.findMember("n-02"), guest).belief ==
                watch::Belief::Alive);
    }

    void aSplitClusterHasTwoIslands() {
        LabBeliefs lab;
        const auto digest = digestOf(lab, *splitLab(12, 5));
        QCOMPARE(digest->islands.size(), std::size_t{2});
        QCOMPARE(digest->islands[0].columns + digest->islands[1].columns, 12);
        QCOMPARE(std::min(digest->islands[0].columns, digest->islands[1].columns), 5);
    }

    void anObserverThatIsGoneHasNoColumn() {
        LabBeliefs lab;
        auto frame = labFrame(4);
        QCOMPARE(digestOf(lab, *frame)->status->opinions.observers().size(), std::size_t{4});
        auto later = labFrame(4);
        later->nodes[1].truth = sim::LabTruth::Killed;
        QCOMPARE(digestOf(lab, *later)->status->opinions.observers().size(), std::size_t{3});
    }

    void whoeverHasForgottenANodeDoesNotListIt() {
        auto frame = labFrame(4);
        frame->beliefs = std::make_shared<const Beliefs>(Beliefs{{1, 2, std::nullopt}});
        frame->nodes[1].common = {swimscope::diagnosis::Verdict::Alive, /*disputed=*/true};
        LabBeliefs lab;
        const auto digest = digestOf(lab, *frame);
        const auto& opinions = digest->status->opinions;
        const auto row = *opinions.findMember("n-02");
        QVERIFY(!opinions.opinion(row, *opinions.findObserver("n-01")).listed);
        QVERIFY(opinions.opinion(row, *opinions.findObserver("n-03")).listed);
        QVERIFY(digest->status->members[row].judgement().disputed);
    }

    void ofVeryManyOnlyTheDoubtIsShown() {
        auto frame = labFrame(3000);
        frame->beliefs = std::make_shared<const Beliefs>(
            Beliefs{{2900, 17, swim::State::Suspect}, {2, 18, swim::State::Dead}});
        LabBeliefs lab;
        const auto digest = digestOf(lab, *frame);
        QVERIFY(digest->part);
        QCOMPARE(digest->status->opinions.members().size(), std::size_t{2});
        QCOMPARE(digest->status->opinions.observers().size(), LabBeliefs::kMost);
        QVERIFY(digest->status->opinions.findObserver("n-2900").has_value());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabBeliefsTest)
#include "lab_beliefs_test.moc"
