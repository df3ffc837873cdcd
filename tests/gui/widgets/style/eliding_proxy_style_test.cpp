#include "gui/widgets/style/eliding_proxy_style.h"

#include <QAbstractItemDelegate>
#include <QApplication>
#include <QComboBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QTableWidget>
#include <QToolButton>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ElidingProxyStyleTest : public QObject {
    Q_OBJECT

    const QString m_text = QStringLiteral("state reported by all other nodes");

    template <typename Widget>
    void verifyElidedWithTooltip() {
        Widget widget;
        widget.setText(m_text);
        widget.setFixedWidth(100);
        widget.show();
        const QString elided = paintedTexts(widget).value(0).text;
        QVERIFY2(elided.endsWith(QChar(0x2026)), qPrintable(elided));
        QCOMPARE(tooltipAt(widget, widget.rect().center()), m_text);
        widget.setToolTip(QStringLiteral("custom tooltip"));
        QVERIFY(tooltipAt(widget, widget.rect().center()).contains(m_text));
        widget.setToolTip({});
        widget.setFixedWidth(600);
        QCOMPARE(paintedTexts(widget).value(0).text, m_text);
        QCOMPARE(tooltipAt(widget, widget.rect().center()), QString());
    }

private Q_SLOTS:
    void initTestCase() { ElidingProxyStyle::install(QStringLiteral("Fusion")); }

    void elidesLabel() { verifyElidedWithTooltip<QLabel>(); }
    void elidesButton() { verifyElidedWithTooltip<QPushButton>(); }

    void fileDialogHasNoStockIconsOnItsButtons() {
        QFileDialog dialog;
        dialog.setOption(QFileDialog::DontUseNativeDialog);
        const auto buttons = dialog.findChildren<QPushButton*>();
        const auto tools = dialog.findChildren<QToolButton*>();
        QVERIFY(!buttons.isEmpty() && !tools.isEmpty());
        for (const QPushButton* button : buttons) {
            QVERIFY2(button->icon().isNull(), qPrintable(button->text()));
        }
        for (const QToolButton* tool : tools) {
            const QImage image = tool->icon().pixmap(48).toImage();
            QSet<QRgb> opaqueColors;
            for (int y = 0; y < image.height(); ++y) {
                for (int x = 0; x < image.width(); ++x) {
                    if (qAlpha(image.pixel(x, y)) == 255) {
                        opaqueColors << image.pixel(x, y);
                    }
                }
            }
            QVERIFY2(opaqueColors == QSet{theme().text.rgb()}, qPrintable(tool->objectName()));
        }
    }

    void namesKeepBothEnds() {
        const QString name = QStringLiteral("eu-central-payments-and-orders-0123");
        QLabel label(name);
        label.setFixedWidth(120);
        label.show();
        QTableWidget table(1, 1);
        table.setStyleSheet(styleSheet(Theme::light()));
        table.setItem(0, 0, new QTableWidgetItem(name));
        table.setColumnWidth(0, 120);
        table.show();
        for (QWidget* widget : QList<QWidget*>{&label, table.viewport()}) {
            const QString elided = paintedTexts(*widget).value(0).text;
            QVERIFY2(elided.startsWith("eu") && elided.endsWith("23"), qPrintable(elided));
        }
    }

    void comboBoxPopupIsStyledAndFitsItsItems() {
        qApp->setStyleSheet(styleSheet(Theme::light()));
        QComboBox choice;
        choice.addItem(m_text);
        choice.setFixedWidth(80);
        choice.show();
        const QPointer delegate = choice.itemDelegate();
        choice.style()->polish(&choice);
        QVERIFY(choice.itemDelegate() == delegate);
        qApp->setStyleSheet({});
        qApp->setStyleSheet(styleSheet(Theme::dark()));
        choice.showPopup();
        QVERIFY(choice.view()->sizeHintForRow(0) >= 24);
        QVERIFY(choice.view()->window()->width() > choice.fontMetrics().horizontalAdvance(m_text));
        qApp->setStyleSheet({});
    }

    void tooltipsShowFullCellAndHeaderText() {
        QTableWidget table(1, 1);
        table.setItem(0, 0, new QTableWidgetItem(m_text));
        table.setHorizontalHeaderLabels({m_text});
        table.setColumnWidth(0, 60);
        table.show();
        const QPoint inside(20, 8);
        QCOMPARE(tooltipAt(*table.viewport(), inside), m_text);
        QCOMPARE(tooltipAt(*table.horizontalHeader()->viewport(), inside), m_text);
        QCOMPARE(findTruncatedText(table), QStringList());
    }

    void tooltipOfATruncatedCellShowsMarkupAsText_data() {
        QTest::addColumn<QString>("cellTip");
        QTest::newRow("no tooltip of its own") << QString();
        QTest::newRow("plain tooltip") << QStringLiteral("alive");
        QTest::newRow("tooltip with markup") << QStringLiteral("<i>rack</i>=r1");
    }

    /// A peer chooses its name, so the name must not format the tooltip or load an image.
    void tooltipOfATruncatedCellShowsMarkupAsText() {
        QFETCH(QString, cellTip);
        const QString name = QStringLiteral("<b>db-1</b>&amp;<img src=x>");
        QTableWidget table(1, 1);
        table.setItem(0, 0, new QTableWidgetItem(name));
        table.item(0, 0)->setToolTip(TextFormat::toolTip(cellTip));
        table.setColumnWidth(0, 60);
        table.show();
        const QStringList lines = tooltipAt(*table.viewport(), {20, 8}).split('\n');
        QCOMPARE(lines, cellTip.isEmpty() ? QStringList{name} : QStringList({name, cellTip}));
    }
};

SWIMSCOPE_GUI_TEST(ElidingProxyStyleTest)
#include "eliding_proxy_style_test.moc"
