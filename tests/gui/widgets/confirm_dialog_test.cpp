#include "gui/widgets/confirm_dialog.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class ConfirmDialogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void enterCancelsByDefault() {
        ConfirmDialog dialog({"Delete", "Delete it?", "This cannot be undone.", "Delete", {}});
        dialog.show();
        QTest::keyClick(&dialog, Qt::Key_Return);
        QCOMPARE(dialog.result(), int(QDialog::Rejected));
        dialog.show();
        dialog.findChild<QPushButton*>("confirmDo")->click();
        QCOMPARE(dialog.result(), int(QDialog::Accepted));
        QCOMPARE(findUnnamedWidgets(dialog).join('\n'), QString());
    }

    void enterPressesTheFocusedButton() {
        ConfirmDialog dialog({"Delete", "Delete it?", "This cannot be undone.", "Delete", {}});
        dialog.show();
        QTest::keyClick(dialog.findChild<QPushButton*>("confirmDo"), Qt::Key_Return);
        QCOMPARE(dialog.result(), int(QDialog::Accepted));
    }

    void showsErrorAsPlainTextWithOneButton() {
        QWidget parent;
        QTimer::singleShot(0, &parent, [] {
            QWidget& dialog = *QApplication::activeModalWidget();
            const bool canConfirm = dialog.findChild<QPushButton*>("confirmDo")->isVisible();
            QTest::keyClick(&dialog, Qt::Key_Return);
            QVERIFY(!canConfirm);
            QCOMPARE(dialog.findChild<QPushButton*>("confirmCancel")->text(), "Close");
            QCOMPARE(dialog.findChild<QLabel*>("confirmDetail")->textFormat(), Qt::PlainText);
        });
        ConfirmDialog::showError(parent, "Cannot open recording", "<b>damaged</b>");
    }

    void requiresTypedName() {
        ConfirmDialog dialog({"Send", "Send it?", {}, "Send", "prod-eu"});
        auto* button = dialog.findChild<QPushButton*>("confirmDo");
        QVERIFY(!button->isEnabled());
        QVERIFY(button->toolTip().contains("“prod-eu”"));
        dialog.findChild<QLineEdit*>("confirmTyped")->setText("prod");
        QVERIFY(!button->isEnabled());
        QVERIFY(!button->isDefault());
        dialog.findChild<QLineEdit*>("confirmTyped")->setText("prod-eu");
        QVERIFY(button->isEnabled());
        QVERIFY(button->isDefault());
        QCOMPARE(findUnnamedWidgets(dialog).join('\n'), QString());
    }

    void rejectsEveryOtherName_data() {
        QTest::addColumn<QString>("typed");
        QTest::newRow("empty") << "";
        QTest::newRow("prefix") << "prod";
        QTest::newRow("suffix") << "eu";
        QTest::newRow("longer end") << "prod-eu-2";
        QTest::newRow("longer start") << "preprod-eu";
        QTest::newRow("case") << "Prod-EU";
        QTest::newRow("same length") << "prod-us";
    }
    void rejectsEveryOtherName() {
        QFETCH(QString, typed);
        ConfirmDialog dialog({"Send", "Send it?", {}, "Send", "prod-eu"});
        dialog.show();
        auto* input = dialog.findChild<QLineEdit*>("confirmTyped");
        input->setText("prod-eu");
        input->setText(typed);
        QVERIFY(!dialog.findChild<QPushButton*>("confirmDo")->isEnabled());
        QTest::keyClick(input, Qt::Key_Return);
        QCOMPARE(dialog.result(), int(QDialog::Rejected));
    }
};

SWIMSCOPE_GUI_TEST(ConfirmDialogTest)
#include "confirm_dialog_test.moc"
