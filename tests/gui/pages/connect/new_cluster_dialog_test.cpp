#include "gui/pages/connect/new_cluster_dialog.h"

#include <QLabel>
#include <QLineEdit>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class NewClusterDialogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void staysOpenUntilTheNodeHasStarted() {
        ConnectionSettings started;
        const auto start = [&started](const ConnectionSettings& settings) {
            started = settings;
            return QString(settings.bind == ":7946" ? "In use" : "");
        };
        NewClusterDialog dialog(start, nullptr);
        dialog.show();
        auto* port = dialog.findChild<QLineEdit*>("newClusterPort");
        const auto* error = dialog.findChild<QLabel*>("newClusterError");
        QTest::keyClick(port, Qt::Key_Return);
        QCOMPARE(error->text(), "In use");
        for (const char* text : {"", "0", "65536", "-1", "x"}) {
            port->setText(text);
            QTest::keyClick(port, Qt::Key_Return);
            QVERIFY2(error->isVisible() && error->text().startsWith("Invalid port"), text);
        }
        dialog.findChild<QLineEdit*>("newClusterName")->setText("first ");
        port->setText("8000");
        QTest::keyClick(port, Qt::Key_Return);
        QVERIFY(!dialog.isVisible());
        QCOMPARE(started.name, "first");
        QCOMPARE(started.bind, ":8000");
        QVERIFY(started.mode == AccessMode::Join && started.seeds.empty());
    }

    void startsWithTheDisplayedNameAndTheTypedMetadata() {
        ConnectionSettings started;
        const auto start = [&started](const ConnectionSettings& settings) {
            started = settings;
            return QString();
        };
        NewClusterDialog dialog(start, nullptr);
        dialog.show();
        auto* meta = dialog.findChild<QLineEdit*>("newClusterMeta");
        dialog.findChild<QLineEdit*>("newClusterPort")->setText("8000");
        meta->setText(R"({"seat": 12})");
        QTest::keyClick(meta, Qt::Key_Return);
        const QString name = dialog.findChild<QLineEdit*>("newClusterName")->placeholderText();
        QVERIFY2(name.endsWith("-8000"), qPrintable(name));
        QCOMPARE(started.name, name.toStdString());
        QCOMPARE(started.meta, swimscope::base::toBytes(R"({"seat": 12})"));
    }

    void showsWhereTheNodeWillListen() {
        const NewClusterDialog dialog([](const ConnectionSettings&) { return QString(); }, nullptr);
        const auto* addresses = dialog.findChild<QLabel*>("newClusterAddresses");
        QVERIFY2(addresses->text().contains(":7946 ("), qPrintable(addresses->text()));
        dialog.findChild<QLineEdit*>("newClusterPort")->setText("8000");
        QVERIFY(addresses->text().contains(":8000 (") && !addresses->text().contains(":7946"));
    }
};

SWIMSCOPE_GUI_TEST(NewClusterDialogTest)
#include "new_cluster_dialog_test.moc"
