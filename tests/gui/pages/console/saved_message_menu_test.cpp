#include "gui/pages/console/saved_message_menu.h"

#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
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
            if (action->text().section(u'\t', 0, 0) == text) {
                return action;
            }
        }
        return nullptr;
    }
    static void saveDraft(MessageComposer& composer, const QString& name) {
        QTimer::singleShot(0, &composer, [&composer, name] {
            auto* field = composer.findChild<QLineEdit*>("messageName");
            field->setText(name);
            QTest::keyClick(field, Qt::Key_Return);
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

    void restoresRecipientsOnlyInTheirCluster_data() {
        QTest::addColumn<QStringList>("scope");
        QTest::addColumn<QString>("recipients");
        QTest::newRow("same profile") << QStringList{"p", "moved", "serf"} << "db-1";
        QTest::newRow("same address") << QStringList{"", "a", "consul"} << "db-1";
        QTest::newRow("other profile") << QStringList{"q", "a", "consul"} << "";
        QTest::newRow("other address") << QStringList{"", "b", "consul"} << "";
        QTest::newRow("other product") << QStringList{"", "a", "serf"} << "";
        QTest::newRow("no cluster") << QStringList{"", "", ""} << "";
    }
    void restoresRecipientsOnlyInTheirCluster() {
        QFETCH(QStringList, scope);
        QFETCH(QString, recipients);
        MessageComposer first;
        first.setRecipientScope({"p", "a", "consul"});
        first.setMessage({.nodes = {"db-1"}, .payload = "flush all"});
        saveDraft(first, "flush");

        MessageComposer later;
        later.setNodes({"db-1", "db-2"});
        later.setRecipientScope({scope[0], scope[1], scope[2]});
        later.setMessage({.nodes = {"db-2"}, .payload = "draft"});
        const QSignalSpy sent(&later, &MessageComposer::sendRequested);
        const auto& field = *later.findChild<QLineEdit*>("recipientText");
        auto& editor = *later.findChild<QPlainTextEdit*>("payloadText");
        QAction* item = findItem(later, "flush");
        QVERIFY2(item->text().contains("Reliable (TCP)") && item->text().contains("flush all"),
                 qPrintable(item->text()));
        item->trigger();
        QCOMPARE(field.accessibleDescription(), recipients);
        editor.undo();
        QCOMPARE(editor.toPlainText() + " to " + field.accessibleDescription(), "draft to db-2");
        editor.redo();
        QCOMPARE(field.accessibleDescription(), recipients);
        QVERIFY(sent.isEmpty());
    }

    void loadsAFileOfVersion070() {
        store().save({"a", {.payload = "1"}});
        QFile file(listFiles().first());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"name": "a", "delivery": "tcp", "base64": "Mg=="})");
        file.close();
        const SavedMessage saved = store().list().messages.value(0);
        QCOMPARE(saved.message.payload, "2");
        QVERIFY(saved.recipients.isEmpty());
    }

    void renamingKeepsASymbolicLink() {
        const QTemporaryDir folder;
        const QString target = folder.filePath("shared.json");
        store().save({"a", {.payload = "1"}, {{RecipientEntry::Kind::Filter, "tag.role:db"}}});
        const QString link = listFiles().first();
        QVERIFY(QFile::rename(link, target) && QFile::link(target, link));
        QVERIFY(!store().rename("a", "").isEmpty());
        QCOMPARE(listFiles(), QStringList{link});
        QCOMPARE(store().rename("a", "b"), "");
        QCOMPARE(listFiles().size(), 1);
        QCOMPARE(QFileInfo(listFiles().first()).symLinkTarget(), target);
        const SavedMessage saved = store().list().messages.value(0);
        QCOMPARE(saved.name, "b");
        QVERIFY(saved.recipients.value(0) ==
                (RecipientEntry{RecipientEntry::Kind::Filter, "tag.role:db"}));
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
