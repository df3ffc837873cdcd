#include "gui/pages/connect/mode_selector.h"

#include <QCheckBox>
#include <QFrame>
#include <QLabel>
#include <QRadioButton>
#include <QSignalSpy>
#include <QVBoxLayout>

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class ModeSelectorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void defaultsToObserveAndSelectsOnCardClick() {
        ModeSelector cards;
        cards.resize(600, 120);
        cards.show();
        QCOMPARE(cards.mode(), AccessMode::Observe);
        QSignalSpy changed(&cards, &ModeSelector::modeChanged);
        QTest::mouseClick(cards.findChild<QFrame*>("modeCardJoin"), Qt::LeftButton, {},
                          QPoint(20, 60));
        QCOMPARE(cards.mode(), AccessMode::Join);
        QVERIFY(cards.findChild<QFrame*>("modeCardJoin")->property("chosen").toBool());
        cards.findChild<QRadioButton*>("modeObserve")->click();
        QCOMPARE(cards.mode(), AccessMode::Observe);
        QCOMPARE(changed.count(), 2);
        QVERIFY(!cards.findChild<QFrame*>("modeCardJoin")->property("chosen").toBool());
    }

    void ignoresRightClickAndReleaseOutsideCard() {
        ModeSelector cards;
        cards.resize(600, 120);
        cards.show();
        auto* join = cards.findChild<QFrame*>("modeCardJoin");
        QTest::mouseClick(join, Qt::RightButton, {}, QPoint(20, 60));
        QCOMPARE(cards.mode(), AccessMode::Observe);
        QTest::mousePress(join, Qt::LeftButton, {}, QPoint(20, 60));
        QTest::mouseRelease(join, Qt::LeftButton, {}, QPoint(-20, 60));
        QCOMPARE(cards.mode(), AccessMode::Observe);
    }

    void tcpOnlyAppliesOnlyToObserve() {
        ModeSelector cards;
        auto* tcpOnly = cards.findChild<QCheckBox*>("tcpOnly");
        QSignalSpy changed(&cards, &ModeSelector::modeChanged);
        tcpOnly->click();
        QCOMPARE(cards.mode(), AccessMode::ObserveTcp);
        QCOMPARE(changed.count(), 1);
        cards.findChild<QRadioButton*>("modeJoin")->click();
        QCOMPARE(cards.mode(), AccessMode::Join);
        QVERIFY(!tcpOnly->isEnabled());
        for (const auto mode : {AccessMode::ObserveTcp, AccessMode::Observe, AccessMode::Join}) {
            cards.setMode(mode);
            QCOMPARE(cards.mode(), mode);
        }
    }

    void showsFullTextInCrampedForm() {
        QWidget form;
        auto* column = new QVBoxLayout(&form);
        auto* cards = new ModeSelector(&form);
        column->addWidget(cards);
        form.resize(560, 60);
        form.show();
        for (const char* name : {"modeTextObserve", "modeTextJoin"}) {
            const auto* text = cards->findChild<QLabel*>(name);
            QTRY_VERIFY2(text->height() >= text->heightForWidth(text->width()), name);
        }
    }

    void describesVisibilityToCluster() {
        ModeSelector cards;
        for (const char* name : {"modeObserve", "modeJoin"}) {
            const auto* button = cards.findChild<QRadioButton*>(name);
            QVERIFY2(button->accessibleDescription().contains("member list"), name);
        }
        QCOMPARE(findUnnamedWidgets(cards).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(ModeSelectorTest)
#include "mode_selector_test.moc"
