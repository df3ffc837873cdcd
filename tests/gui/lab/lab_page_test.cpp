#include "gui/lab/lab_page.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/panels/node_panel.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LabPage;
using swimscope::gui::NodePanel;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

class LabPageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void tabsSelectView() {
        LabModel model;
        LabPage page(model);
        page.show();
        QTest::mouseClick(page.findChild<QToolButton*>("labTab2"), Qt::LeftButton);
        QCOMPARE(page.view(), LabPage::Compare);
    }

    void viewpointSelectorSyncsWithModel() {
        LabModel model;
        LabPage page(model);
        model.setFrame(labFrame(3));
        auto* viewpoint = page.findChild<QComboBox*>("labViewpoint");
        QCOMPARE(viewpoint->count(), 4);
        QCOMPARE(viewpoint->currentText(), QStringLiteral("n-01"));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        Q_EMIT viewpoint->activated(3);
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        QCOMPARE(std::get<sim::SetViewpoint>(command).host, sim::HostId(3));
        auto frame = labFrame(3);
        frame->viewpoint = sim::kNoHost;
        model.setFrame(frame);
        QCOMPARE(viewpoint->currentText(), QStringLiteral("All nodes"));
    }

    void narrowPageCollapsesSidePanel() {
        LabModel model;
        LabPage page(model);
        page.resize(1112, 600);
        page.show();
        auto* side = page.findChild<QWidget*>("labSide");
        auto* button = page.findChild<QToolButton*>("labSideButton");
        QTRY_VERIFY_WITH_TIMEOUT(side->isVisible() && !button->isVisible(), 60000);
        page.resize(856, 480);
        QTRY_VERIFY_WITH_TIMEOUT(!side->isVisible() && button->isVisible(), 60000);
        auto frame = labFrame(3);
        frame->inspection = std::make_shared<const sim::LabInspection>();
        model.setFrame(frame);
        QVERIFY(side->isVisible());
        QTest::mouseClick(button, Qt::LeftButton);
        QVERIFY(!side->isVisible());
    }

    void presentationModeHidesTools() {
        LabModel model;
        LabPage page(model);
        page.resize(1100, 700);
        page.show();
        model.setFrame(labFrame(3));
        auto* shape = page.findChild<QToolButton*>("mapShape0");
        auto* bar = page.findChild<QWidget*>("mapBar");
        page.setPresentationMode(true);
        QVERIFY(!shape->isVisible() && bar->isVisible());
        page.resize(1100, 320);
        QTRY_VERIFY_WITH_TIMEOUT(!bar->isVisible(), 60000);
        page.setPresentationMode(false);
        QVERIFY(shape->isVisible() && bar->isVisible());
    }

    void showsNoticeWhenLabEnds() {
        LabModel model;
        LabPage page(model);
        page.show();
        model.setFrame(labFrame(3));
        auto* over = page.findChild<QLabel*>("labFinished");
        QVERIFY(!over->isVisible());
        model.markEnded();
        QVERIFY(over->isVisible());
        QVERIFY(!page.findChild<QComboBox*>("labViewpoint")->isEnabled());
        QVERIFY(!page.findChild<QPushButton*>("labRun")->isEnabled());
        model.clear();
        QVERIFY(!over->isVisible());
    }

    void showsErrorForRejectedCommand() {
        LabModel model;
        LabPage page(model);
        page.show();
        model.reportError(QStringLiteral("n-02 is not running"));
        QCOMPARE(page.findChild<QLabel*>("labProblem")->text(),
                 QStringLiteral("n-02 is not running"));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabPageTest)
#include "lab_page_test.moc"
