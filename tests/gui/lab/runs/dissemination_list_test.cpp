#include "gui/lab/runs/dissemination_list.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_disseminations.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace sim = swimscope::sim;
namespace test = swimscope::gui::test;
using swimscope::gui::DisseminationList;
using swimscope::gui::LabModel;

sim::TimelineMark makeMark(double at, sim::TimelineMarkKind kind, sim::HostId host,
                           sim::HostId observer = 0) {
    return {test::labSecond(at), static_cast<std::uint64_t>(at * 10), kind, host, observer};
}

std::shared_ptr<sim::LabFrame> frameWithMarks(const std::vector<sim::TimelineMark>& marks) {
    auto frame = test::labFrame(9);
    frame->marks = std::make_shared<const std::vector<sim::TimelineMark>>(marks);
    return frame;
}

QStringList rowTexts(DisseminationList& list) {
    QStringList rows;
    for (int row = 0; row < list.listModel().rowCount(); ++row) {
        rows << list.listModel().index(row).data().toString();
    }
    return rows;
}

class DisseminationListTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void listsOnlyUpdatesNewestFirst() {
        LabModel model;
        DisseminationList list(model);
        QAbstractItemModelTester tester(&list.listModel());
        std::vector<sim::TimelineMark> marks = {makeMark(1, sim::TimelineMarkKind::Killed, 3),
                                                makeMark(2, sim::TimelineMarkKind::Suspected, 3, 5),
                                                makeMark(3, sim::TimelineMarkKind::OtherFault, 4)};
        model.setFrame(frameWithMarks(marks));
        list.refresh();
        QCOMPARE(rowTexts(list), QStringList{"2.00 s  n-05 suspected n-03"});
        marks.push_back(makeMark(4, sim::TimelineMarkKind::Died, 3, 6));
        model.setFrame(frameWithMarks(marks));
        list.refresh();
        QCOMPARE(rowTexts(list),
                 (QStringList{"4.00 s  n-06 declared n-03 dead", "2.00 s  n-05 suspected n-03"}));
        model.setFrame(frameWithMarks({}));
        list.refresh();
        QCOMPARE(list.listModel().rowCount(), 0);
    }

    void listsUserAndScriptBroadcasts() {
        LabModel model;
        DisseminationList list(model);
        auto frame = frameWithMarks({makeMark(1, sim::TimelineMarkKind::OtherFault, 2),
                                     makeMark(3, sim::TimelineMarkKind::OtherFault, 4)});
        sim::LabBranch branch;
        branch.id = 1;
        branch.actions = {{{0, test::labSecond(3)}, *sim::readAction("broadcast n-0004 update 1")}};
        frame->branches = std::make_shared<const std::vector<sim::LabBranch>>(1, branch);
        sim::Script script;
        script.entries.push_back(
            {test::labSecond(1), 7,
             sim::Fault(sim::BroadcastText{2, swimscope::base::toBytes("hello")})});
        frame->script = std::make_shared<const sim::Script>(script);
        model.setFrame(frame);
        list.refresh();
        QCOMPARE(rowTexts(list), (QStringList{"3.00 s  Broadcast from n-04: update 1",
                                              "1.00 s  Broadcast from n-02: hello"}));
    }

    void selectionSyncsWithTrackedUpdate() {
        LabModel model;
        DisseminationList list(model);
        list.show();
        const std::vector<sim::TimelineMark> marks = {
            makeMark(2, sim::TimelineMarkKind::Suspected, 3, 5),
            makeMark(4, sim::TimelineMarkKind::Died, 3, 6)};
        model.setFrame(frameWithMarks(marks));
        list.refresh();
        QSignalSpy chosen(&list, &DisseminationList::updateSelected);
        list.setCurrentIndex(list.listModel().index(1));
        QCOMPARE(chosen.count(), 1);
        QCOMPARE(chosen[0][0].value<sim::TimelineMark>(), marks[0]);
        auto frame = frameWithMarks(marks);
        auto dissemination = test::labDissemination();
        dissemination->mark = marks[1];
        frame->dissemination = dissemination;
        model.setFrame(frame);
        list.refresh();
        QCOMPARE(list.currentIndex().row(), 0);
        QCOMPARE(chosen.count(), 1);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(DisseminationListTest)
#include "dissemination_list_test.moc"
