#include "gui/pages/connect/mode_selector.h"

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
        QCOMPARE(cards.mode(), AccessMode::ObserveTcp);
        QSignalSpy changed(&cards, &ModeSelector::modeChanged);
        QTest::mouseClick(cards.findChild<QFrame*>("contactCardTap"), Qt::LeftButton, {},
                          QPoint(20, 60));
        QCOMPARE(cards.mode(), AccessMode::Observe);
        cards.findChild<QRadioButton*>("contactJoin")->click();
        QCOMPARE(cards.mode(), AccessMode::Join);
        QCOMPARE(changed.count(), 2);
        QVERIFY(cards.findChild<QFrame*>("contactCardJoin")->property("chosen").toBool());
        cards.setMode(AccessMode::ObserveTcp);
        QVERIFY(!cards.findChild<QFrame*>("contactCardJoin")->property("chosen").toBool());
    }

    void showsFullTextInCrampedForm() {
        QWidget form;
        auto* column = new QVBoxLayout(&form);
        auto* cards = new ModeSelector(&form);
        column->addWidget(cards);
        form.resize(560, 60);
        form.show();
        for (const char* name : {"contactTextPeek", "contactTextTap", "contactTextJoin"}) {
            const auto* text = cards->findChild<QLabel*>(name);
            QTRY_VERIFY2(text->height() >= text->heightForWidth(text->width()), name);
        }
    }

    void describesVisibilityToCluster() {
        ModeSelector cards;
        for (const char* name : {"contactPeek", "contactTap", "contactJoin"}) {
            const auto* button = cards.findChild<QRadioButton*>(name);
            QVERIFY2(button->accessibleDescription().contains("They see:"), name);
        }
        QCOMPARE(findUnnamedWidgets(cards).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(ModeSelectorTest)
#include "mode_selector_test.moc"
