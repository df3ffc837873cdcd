#include "gui/widgets/button_key_filter.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QDialog>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QVBoxLayout>
#include <QtTest>

#include "gui/pages/connect/mode_selector.h"
#include "gui/widgets/widget_kit.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class ButtonKeyFilterTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ButtonKeyFilter> m_keys;

    static void open(QWidget& window) {
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window, swimscope::gui::test::kTimeoutMs));
    }
    static void press(Qt::Key key) { QTest::keyClick(QApplication::focusWidget(), key); }
    static QString focused() { return QApplication::focusWidget()->objectName(); }

private Q_SLOTS:
    void init() { m_keys = std::make_unique<ButtonKeyFilter>(); }
    void cleanup() { m_keys.reset(); }

    void enterClicksFocusedButton() {
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        auto* tool = new QToolButton(&window);
        const QList<QAbstractButton*> buttons{makeButton(&window, "push"), tool,
                                              makeIconButton(&window, "icon", "close")};
        for (QAbstractButton* button : buttons) {
            column->addWidget(button);
        }
        open(window);
        for (QAbstractButton* button : buttons) {
            QSignalSpy clicked(button, &QAbstractButton::clicked);
            button->setFocus();
            press(Qt::Key_Return);
            press(Qt::Key_Enter);
            press(Qt::Key_Space);
            QCOMPARE(clicked.count(), 3);
        }
    }

    void preservesDialogDefaultButton() {
        QDialog dialog;
        auto* column = new QVBoxLayout(&dialog);
        auto* box = new QCheckBox(&dialog);
        auto* push = makeButton(&dialog, "push");
        auto* fallback = makeButton(&dialog, "default");
        auto* icon = makeIconButton(&dialog, "icon", "close");
        const QList<QToolButton*> segments = makeSegmentButtons(&dialog, "segment", 2);
        for (QWidget* widget : QList<QWidget*>{box, push, fallback, icon, segments[0]}) {
            column->addWidget(widget);
        }
        fallback->setDefault(true);
        open(dialog);
        QSignalSpy accepted(fallback, &QAbstractButton::clicked);
        for (QWidget* widget : QList<QWidget*>{box, segments[0]}) {
            widget->setFocus();
            press(Qt::Key_Return);
        }
        QCOMPARE(accepted.count(), 2);
        for (QAbstractButton* button : QList<QAbstractButton*>{push, icon}) {
            QSignalSpy clicked(button, &QAbstractButton::clicked);
            button->setFocus();
            press(Qt::Key_Return);
            QCOMPARE(clicked.count(), 1);
        }
        QCOMPARE(accepted.count(), 2);
    }

    void arrowKeysSelectMode() {
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        auto* before = makeButton(&window, "before");
        auto* cards = new ModeSelector(&window);
        auto* after = makeButton(&window, "after");
        for (QWidget* widget : QList<QWidget*>{before, cards, after}) {
            column->addWidget(widget);
        }
        cards->setMode(AccessMode::Observe);
        open(window);
        before->setFocus();
        press(Qt::Key_Tab);
        QCOMPARE(focused(), QStringLiteral("modeObserve"));
        press(Qt::Key_Right);
        QCOMPARE(focused(), QStringLiteral("modeJoin"));
        QCOMPARE(cards->mode(), AccessMode::Join);
        press(Qt::Key_Left);
        QCOMPARE(cards->mode(), AccessMode::Observe);
        // If the selection is changed programmatically, Shift+Tab must return to the newly selected
        // card.
        cards->setMode(AccessMode::Join);
        press(Qt::Key_Tab);
        QCOMPARE(focused(), QStringLiteral("after"));
        QTest::keyClick(after, Qt::Key_Backtab, Qt::ShiftModifier);
        QCOMPARE(focused(), QStringLiteral("modeJoin"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backtab, Qt::ShiftModifier);
        QCOMPARE(focused(), QStringLiteral("before"));
    }
};

SWIMSCOPE_GUI_TEST(ButtonKeyFilterTest)
#include "button_key_filter_test.moc"
