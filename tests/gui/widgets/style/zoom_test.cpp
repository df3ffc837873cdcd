#include "gui/widgets/style/zoom.h"

#include <QApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QStyleOptionButton>
#include <QTableView>

#include "gui/models/logs/console_model.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_kit.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class ZoomTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cleanup() {
        Zoom::instance().setPercent(100);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }

    void scalesAndRestoresFonts() {
        QWidget window;
        const QLabel* page = makeLabel(&window, QStringLiteral("page"), FontRole::Page);
        const QLabel plain(QStringLiteral("text"), &window);
        const double before = page->font().pointSizeF();
        const double body = plain.font().pointSizeF();
        QSignalSpy changed(&Zoom::instance(), &Zoom::changed);
        Zoom::instance().setPercent(150);
        QCOMPARE(changed.count(), 1);
        QVERIFY(qAbs(page->font().pointSizeF() - before * 1.5) < 0.01);
        QVERIFY2(qAbs(plain.font().pointSizeF() - body * 1.5) < 0.01,
                 qPrintable(QString::number(plain.font().pointSizeF())));
        QVERIFY(qAbs(fontForRole(FontRole::Page).pointSizeF() - before * 1.5) < 0.01);
        Zoom::instance().setPercent(100);
        QVERIFY(qAbs(page->font().pointSizeF() - before) < 0.01);
    }

    void scalesStyledWidgets() {
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        QWidget window;
        const QLineEdit field(&window);
        const QPushButton* button = makeButton(&window, QStringLiteral("button"), "primary");
        QLabel* page = makeLabel(&window, QStringLiteral("page"), FontRole::Page, "hint");
        const double pageBefore = page->font().pointSizeF();
        window.show();
        const double before = field.font().pointSizeF();
        Zoom::instance().setPercent(150);
        QVERIFY(qAbs(field.font().pointSizeF() - before * 1.5) < 0.01);
        QVERIFY(qAbs(button->font().pointSizeF() - before * 1.5) < 0.01);
        setStyleProperty(*page, "tone", QStringLiteral("error"));
        QVERIFY(qAbs(page->font().pointSizeF() - pageBefore * 1.5) < 0.01);
        ThemeNotifier::instance().apply(ThemeChoice::Dark);
        QVERIFY(qAbs(page->font().pointSizeF() - pageBefore * 1.5) < 0.01);
        Zoom::instance().setPercent(100);
        QVERIFY(qAbs(button->font().pointSizeF() - before) < 0.01);
        QVERIFY(qAbs(page->font().pointSizeF() - pageBefore) < 0.01);
    }

    void scalesRadioIndicators() {
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        QRadioButton button;
        for (const int percent : {100, 150, 200}) {
            Zoom::instance().setPercent(percent);
            for (const bool checked : {false, true}) {
                QStyleOptionButton option;
                option.initFrom(&button);
                option.state |= checked ? QStyle::State_On : QStyle::State_Off;
                QCOMPARE(button.style()->pixelMetric(QStyle::PM_ExclusiveIndicatorHeight, &option,
                                                     &button),
                         16 * percent / 100);
            }
        }
    }

    void scalesFixedHeightsAndTables() {
        QWidget strip;
        setScaledHeight(strip, 30);
        ConsoleModel model;
        QTableView table;
        setUpTable(table, QStringLiteral("table"));
        table.setModel(&model);
        table.setColumnWidth(0, 100);
        const int row = table.verticalHeader()->defaultSectionSize();
        Zoom::instance().setPercent(150);
        QCOMPARE(strip.height(), 45);
        QCOMPARE(table.verticalHeader()->defaultSectionSize(), row * 3 / 2);
        QCOMPARE(table.columnWidth(0), 150);
        QWidget later;
        setScaledHeight(later, 20);
        QCOMPARE(later.height(), 30);
    }

    void clampsPercent() {
        Zoom::instance().setPercent(1000);
        QCOMPARE(Zoom::instance().percent(), Zoom::kMaxPercent);
        Zoom::instance().setPercent(1);
        QCOMPARE(Zoom::instance().percent(), Zoom::kMinPercent);
    }
};

SWIMSCOPE_GUI_TEST(ZoomTest)
#include "zoom_test.moc"
