#include "gui/lab/panels/decision_list.h"

#include <QClipboard>
#include <QEnterEvent>
#include <QGuiApplication>
#include <QLabel>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/panels/rule_glyph.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/lab_steps.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::DecisionList;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::labStep;
using swimscope::gui::test::labSteps;
namespace sim = swimscope::sim;

std::shared_ptr<sim::LabFrame> frameWithSteps(std::vector<sim::LabDecision> steps) {
    auto frame = labFrame(4);
    frame->decisions = labSteps(std::move(steps));
    return frame;
}

class DecisionListTest : public QObject {
    Q_OBJECT

    static QString headline(DecisionList& list) {
        return list.findChild<QLabel*>("decisionHeadline")->text();
    }

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale::c()); }

    void newestDecisionIsHeadline() {
        LabModel model;
        DecisionList list(model);
        model.setFrame(frameWithSteps({labStep(11000, 1, 2), labStep(11900, 1, 3)}));
        QCOMPARE(headline(list),
                 QStringLiteral("n-01 marked n-03 as left after a graceful leave."));
        QCOMPARE(list.findChild<QLabel*>("decisionStep0")->text(),
                 QStringLiteral("n-01 marked n-02 as left after a graceful leave."));
        QCOMPARE(list.findChild<QLabel*>("decisionTime0")->text(), QStringLiteral("11.000"));
        QCOMPARE(list.findChild<QLabel*>("decisionTime")->text(), QStringLiteral("11.900 s, n-01"));
    }

    void filtersBySelectedNode() {
        LabModel model;
        DecisionList list(model);
        model.setFrame(frameWithSteps({labStep(11000, 1, 2), labStep(11900, 1, 3)}));
        model.select({2});
        QCOMPARE(headline(list),
                 QStringLiteral("n-01 marked n-02 as left after a graceful leave."));
        model.select({4});
        QCOMPARE(headline(list), QStringLiteral("No recent decisions by n-01 about n-04."));
    }

    void copiesEntriesToClipboard() {
        LabModel model;
        DecisionList list(model);
        model.setFrame(frameWithSteps({labStep(11000, 1, 2), labStep(11900, 1, 3)}));
        list.findChild<QToolButton*>("decisionCopy")->click();
        QCOMPARE(QGuiApplication::clipboard()->text(),
                 QStringLiteral("11.900 s\tn-01 marked n-03 as left after a graceful leave.\n"
                                "11.000 s\tn-01 marked n-02 as left after a graceful leave."));
    }

    void hoverSuspendsUpdates() {
        LabModel model;
        DecisionList list(model);
        model.setFrame(frameWithSteps({labStep(11000, 1, 2)}));
        QEnterEvent enter({1, 1}, {1, 1}, {1, 1});
        QCoreApplication::sendEvent(&list, &enter);
        auto frame = frameWithSteps({labStep(11900, 1, 3)});
        frame->running = true;
        model.setFrame(frame);
        QCOMPARE(headline(list),
                 QStringLiteral("n-01 marked n-02 as left after a graceful leave."));
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(&list, &leave);
        QCOMPARE(headline(list),
                 QStringLiteral("n-01 marked n-03 as left after a graceful leave."));
    }

    void limitsRowCount() {
        LabModel model;
        DecisionList list(model);
        std::vector<sim::LabDecision> steps;
        for (int i = 0; i < 60; ++i) {
            steps.push_back(labStep(1000 * i, 1, 2));
        }
        model.setFrame(frameWithSteps(std::move(steps)));
        QCOMPARE(list.text().count(QLatin1Char('\n')), DecisionList::kRows);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(DecisionListTest)
#include "decision_list_test.moc"
