#include "gui/lab/timeline/branch_list.h"

#include <QSignalSpy>
#include <QTreeWidget>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::BranchList;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::seconds;

sim::RecordedAction makeAction(int second, const char* line) {
    return {{0, base::Instant(seconds(second))}, *sim::readAction(line)};
}

/// Builds a frame with the root branch and a child that forks at 12 s and kills n-0003.
std::shared_ptr<sim::LabFrame> forkedFrame(sim::BranchId current) {
    auto frame = labFrame(3);
    sim::LabBranch first{
        1, sim::kNoBranch, {}, base::Instant(seconds(60)), "main", {makeAction(3, "kill n-0001")}};
    sim::LabBranch second{2,
                          1,
                          base::Instant(seconds(12)),
                          base::Instant(seconds(20)),
                          "branch 2",
                          {makeAction(3, "kill n-0001"), makeAction(12, "kill n-0003")}};
    frame->branches = std::make_shared<const std::vector<sim::LabBranch>>(
        std::vector<sim::LabBranch>{first, second});
    frame->branch = current;
    return frame;
}

class BranchListTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void nestsBranchesUnderParents() {
        LabModel model;
        BranchList list(model);
        model.setFrame(forkedFrame(2));
        QWidget owner;
        owner.show();
        list.popUp(owner);
        auto* tree = list.findChild<QTreeWidget*>("branchTree");
        QCOMPARE(tree->topLevelItemCount(), 1);
        const QTreeWidgetItem* child = tree->topLevelItem(0)->child(0);
        QCOMPARE(child->text(0), QStringLiteral("branch 2"));
        QCOMPARE(child->text(3), QStringLiteral("n-03 killed"));
        QVERIFY(child->font(0).bold());
        QVERIFY(!tree->topLevelItem(0)->font(0).bold());
    }

    void clickSwitchesAndEditRenames() {
        LabModel model;
        BranchList list(model);
        model.setFrame(forkedFrame(2));
        QWidget owner;
        owner.show();
        list.popUp(owner);
        auto* tree = list.findChild<QTreeWidget*>("branchTree");
        QSignalSpy requested(&model, &LabModel::commandRequested);
        Q_EMIT tree->itemClicked(tree->topLevelItem(0)->child(0), 0);
        QCOMPARE(requested.size(), 0);
        Q_EMIT tree->itemClicked(tree->topLevelItem(0), 0);
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        QCOMPARE(std::get<sim::SwitchBranch>(command).branch, sim::BranchId(1));
        tree->topLevelItem(0)->child(0)->setText(0, QStringLiteral("what if"));
        const auto rename =
            std::get<sim::RenameBranch>(requested.at(1).at(0).value<sim::LabCommand>());
        QCOMPARE(rename.branch, sim::BranchId(2));
        QCOMPARE(rename.name, std::string("what if"));
    }

    void highlightsCurrentBranch() {
        LabModel model;
        BranchList list(model);
        model.setFrame(forkedFrame(2));
        QWidget owner;
        owner.show();
        list.popUp(owner);
        model.setFrame(forkedFrame(1));
        auto* tree = list.findChild<QTreeWidget*>("branchTree");
        QVERIFY(tree->topLevelItem(0)->font(0).bold());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(BranchListTest)
#include "branch_list_test.moc"
