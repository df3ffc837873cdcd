#include "gui/pages/console/saved_message_menu.h"

#include <QComboBox>
#include <QDir>
#include <QInputDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTimer>
#include <QtTest>

#include "engine/base/redactor.h"
#include "engine/products/products.h"
#include "gui/pages/console/message_composer.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::events::Delivery;

class SavedMessageMenuTest : public QObject {
    Q_OBJECT

    static SavedMessages store() { return SavedMessages(SavedMessages::defaultDirectory()); }
    static QStringList listFiles() {
        QStringList paths;
        for (const QFileInfo& file :
             QDir(SavedMessages::defaultDirectory()).entryInfoList(QDir::Files)) {
            paths << file.filePath();
        }
        return paths;
    }
    static QAction* findItem(MessageComposer& composer, const QString& text) {
        auto* menu = composer.findChild<SavedMessageMenu*>();
        Q_EMIT menu->aboutToShow();
        for (QAction* action : menu->actions()) {
            if (action->text() == text) {
                return action;
            }
        }
        return nullptr;
    }
    static void saveDraft(MessageComposer& composer, const QString& name) {
        QTimer::singleShot(0, &composer, [&composer, name] {
            auto* dialog = composer.findChild<QInputDialog*>();
            dialog->setTextValue(name);
            dialog->accept();
        });
        findItem(composer, "Save message…")->trigger();
    }

private Q_SLOTS:
    void init() { QDir(SavedMessages::defaultDirectory()).removeRecursively(); }

    void loadsInAnotherWindowWithoutSendingOrRecipients() {
        const QByteArray payload = R"({"Content":"U0VUIGNvbG9yIGJsdWUNCg=="})";
        MessageComposer first;
        MessageComposer second;
        first.setMessage({.nodes = {"db-1"}, .payload = payload});
        second.setMessage({.payload = "flush", .delivery = Delivery::Broadcast});
        QVERIFY(listFiles().isEmpty());
        saveDraft(first, "set/颜色");
        saveDraft(second, "flush");
        QCOMPARE(QFile::permissions(listFiles().value(0)) & (QFile::ReadGroup | QFile::ReadOther),
                 QFile::Permissions());

        MessageComposer later;
        later.setNodes({"db-1", "db-2"});
        const QSignalSpy sent(&later, &MessageComposer::sendRequested);
        auto& editor = *later.findChild<QPlainTextEdit*>("payloadText");
        findItem(later, "set/颜色")->trigger();
        QCOMPARE(editor.toPlainText(), "{\n  \"Content\": base64(\"SET color blue\\r\\n\")\n}");
        QTest::keyClick(&editor, Qt::Key_Return, Qt::ControlModifier);
        QVERIFY(sent.isEmpty());

        later.setTarget("db-2");
        QTest::keyClick(&editor, Qt::Key_Return);
        QVERIFY(sent.isEmpty());
        QTest::keyClick(&editor, Qt::Key_Return, Qt::ControlModifier);
        editor.setPlainText(editor.toPlainText().replace("blue", "red"));
        QVERIFY(later.findChild<QLabel*>("composerNote")
                    ->text()
                    .contains("had 16 bytes and now has 15"));
        QTest::keyClick(&editor, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(sent.count(), 2);
        const auto unedited = sent[0][0].value<OutgoingMessage>();
        const auto edited = sent[1][0].value<OutgoingMessage>();
        QCOMPARE(unedited.payload, payload);
        QCOMPARE(edited.payload, R"({"Content":"U0VUIGNvbG9yIHJlZA0K"})");
        QVERIFY(unedited.wasSeen && !edited.wasSeen);
        QVERIFY(findItem(later, "flush"));
    }

    void disablesAMessageWhoseDeliveryIsNotOffered() {
        QCOMPARE(store().save({"deploy",
                               {.payload = "v2",
                                .delivery = Delivery::UserEvent,
                                .name = "deploy",
                                .coalesce = true}}),
                 "");
        QCOMPARE(store().save({"flush", {.payload = "flush", .delivery = Delivery::Broadcast}}),
                 "");
        MessageComposer composer;
        QVERIFY(!findItem(composer, "deploy")->isEnabled() &&
                findItem(composer, "flush")->isEnabled());
        composer.setSendContext({&swimscope::products::all().find("serf")});
        QVERIFY(findItem(composer, "deploy")->isEnabled() &&
                !findItem(composer, "flush")->isEnabled());
        QVERIFY(store().list().messages.first().message.coalesce);
    }

    void refusesKeysAndMasks() {
        const swimscope::base::Bytes key = swimscope::base::toBytes("saved secret key");
        swimscope::base::registerKeys({&key, 1});
        const QByteArray nested =
            "[\"" + ("k=" + QByteArray("saved secret key").toHex()).toBase64() + "\"]";
        for (const QByteArray& payload :
             {QByteArray("saved secret key"), nested, "key=" + QByteArray(24, '*')}) {
            QVERIFY2(!store().save({"a", {.payload = payload}}).isEmpty(), payload);
        }
        QVERIFY(listFiles().isEmpty());
    }

    void renamesAndDeletes() {
        store().save({"a", {.payload = "1"}});
        store().save({"b", {.payload = "2"}});
        QVERIFY(!store().rename("a", "b").isEmpty());
        QVERIFY(!store().rename("a", "").isEmpty());
        QCOMPARE(store().rename("a", "c"), "");
        QCOMPARE(store().remove("b"), "");
        const QList<SavedMessage> messages = store().list().messages;
        QCOMPARE(messages.size(), 1);
        QCOMPARE(messages[0].name + messages[0].message.payload, "c1");
    }

    void reportsAndKeepsADamagedFile() {
        store().save({"a", {.payload = "1"}});
        QFile file(listFiles().first());
        QVERIFY(file.resize(10));
        QVERIFY(!store().save({"a", {.payload = "2"}}).isEmpty());
        QCOMPARE(store().save({"b", {.payload = "2"}}), "");
        QCOMPARE(file.size(), 10);
        QCOMPARE(store().list().damagedFiles, QStringList{file.fileName()});
        MessageComposer composer;
        QVERIFY(findItem(composer, "b"));
    }
};

SWIMSCOPE_GUI_TEST(SavedMessageMenuTest)
#include "saved_message_menu_test.moc"
