#include "gui/widgets/widget_kit.h"

#include <QFrame>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

#include "gui/widgets/box_layout.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class WidgetKitTest : public QObject {
    Q_OBJECT

    QWidget m_parent;

private Q_SLOTS:
    void buildsLayoutFromItems() {
        QWidget parent;
        auto* label = makeWidget<QLabel>(&parent, "label");
        QVBoxLayout* nested = makeColumnLayout(nullptr);
        const QHBoxLayout* row =
            makeRowLayout(&parent, {{label, 2, Qt::AlignTop}, Spacing{7}, nested, Stretch{}},
                          {.margins = {1, 2, 3, 4}, .spacing = 5});
        QCOMPARE(row->contentsMargins(), QMargins(1, 2, 3, 4));
        QCOMPARE(row->spacing(), 5);
        QCOMPARE(row->itemAt(0)->widget(), parent.findChild<QWidget*>("label"));
        QCOMPARE(row->itemAt(0)->alignment(), Qt::AlignTop);
        QCOMPARE(row->stretch(0), 2);
        QCOMPARE(row->itemAt(1)->sizeHint().width(), 7);
        QCOMPARE(row->itemAt(2)->layout(), nested);
        QCOMPARE(row->stretch(3), 1);
    }

    void labelsUsePlainText() {
        QLabel* label = makeLabel(&m_parent, "label", FontRole::Small, "hint");
        QCOMPARE(label->textFormat(), Qt::PlainText);
        QCOMPARE(label->property("tone").toString(), QStringLiteral("hint"));
        QCOMPARE(label->font(), fontForRole(FontRole::Small));
    }

    void buttonsAreNotAutoDefault() {
        QPushButton* button = makeButton(&m_parent, "go", "primary", "send");
        QVERIFY(!button->autoDefault());
        QVERIFY(!button->icon().isNull());
        QCOMPARE(button->property("kind").toString(), QStringLiteral("primary"));
    }

    void letsTheKeyboardReachIconButtons() {
        QCOMPARE(makeIconButton(&m_parent, "close", "close")->focusPolicy(), Qt::TabFocus);
    }

    void segmentsAreExclusive() {
        const QList<QToolButton*> segments = makeSegmentButtons(&m_parent, "how", 3);
        QCOMPARE(segments.size(), 3);
        QVERIFY(segments[0]->isChecked());
        segments[2]->click();
        QVERIFY(segments[2]->isChecked());
        QVERIFY(!segments[0]->isChecked());
        QCOMPARE(segments[1]->property("segment").toString(), QStringLiteral("middle"));
        QCOMPARE(segments[2]->property("segment").toString(), QStringLiteral("last"));
    }

    void setsStyleProperty() {
        QFrame* panel = makePanel(&m_parent, "panel", "bar");
        QCOMPARE(panel->property("panel").toString(), QStringLiteral("bar"));
        setStyleProperty(*panel, "panel", "chrome");
        QCOMPARE(panel->property("panel").toString(), QStringLiteral("chrome"));
        QCOMPARE(makeHairline(&m_parent)->height(), 1);
    }

    void tabOrderFollowsLayout() {
        QWidget page;
        QPushButton* last = makeButton(&page, "last");
        QWidget* bar = makePanel(&page, "bar", "bar");
        auto* grid = new QGridLayout(bar);
        grid->addWidget(makeButton(bar, "below"), 1, 0);
        grid->addWidget(makeButton(bar, "right"), 0, 1);
        grid->addWidget(makeButton(bar, "left"), 0, 0);
        auto* column = makeColumnLayout(&page);
        column->addWidget(bar);
        column->addWidget(last);
        setTabOrderFromLayout(page);
        QStringList names;
        QWidget* stop = page.findChild<QWidget*>("left");
        for (int i = 0; i < 4; ++i) {
            names << stop->objectName();
            do {
                stop = stop->nextInFocusChain();
            } while (stop->focusPolicy() == Qt::NoFocus);
        }
        QCOMPARE(names.join(' '), QStringLiteral("left right below last"));
    }
};

SWIMSCOPE_GUI_TEST(WidgetKitTest)
#include "widget_kit_test.moc"
