#include "gui/pages/console/saved_message_menu.h"

#include <QAbstractButton>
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

#include "engine/common/base/redactor.h"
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
    /// Each word of `nodes` is a letter for the name and a digit for the address.
    static RecipientScope makeScope(const QString& profile, const QString& route,
                                    const QString& nodes) {
        RecipientScope scope{profile, route};
        for (const QString& node : nodes.split(u' ', Qt::SkipEmptyParts)) {
            scope.nodes.push_back(
                {"<节点 %41>\xff" + node.left(1).toStdString(),
                 *swimscope::base::Endpoint::parse("10.0.0.1:700" + node.mid(1).toStdString())});
        }
        return scope;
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

    void keepsTheCallForTheTimeOfTheSend() {
        const QString text = R"(msgpack({"at": now("ms")}))";
        MessageComposer first;
        first.findChild<QPlainTextEdit*>("payloadText")->insertPlainText(text);
        saveDraft(first, "heartbeat");

        MessageComposer second;
        second.setNodes({"a"});
        findItem(second, "heartbeat")->trigger();
        QCOMPARE(second.findChild<QPlainTextEdit*>("payloadText")->toPlainText(), text);
        second.setTarget("a");
        QByteArray sent;
        connect(&second, &MessageComposer::sendRequested, this,
                [&sent](const OutgoingMessage& message) { sent = message.payload; });
        const qint64 before = QDateTime::currentMSecsSinceEpoch();
        second.findChild<QPushButton*>("sendButton")->click();
        QCOMPARE(sent.left(5).toHex(), "81a26174cf");
        QVERIFY(sent.mid(5).toHex().toLongLong(nullptr, 16) >= before);
    }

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
        later.findChild<QAbstractButton*>("expandEditorButton")->click();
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
        QTest::newRow("same cluster") << QStringList{"p", "r", "a1 b2 c3"} << "db-1";
        QTest::newRow("without a profile") << QStringList{"", "r", "a1 b2 c3"} << "db-1";
        QTest::newRow("one node replaced") << QStringList{"p", "r", "a1 b2 d4"} << "db-1";
        QTest::newRow("grown") << QStringList{"p", "r", "a1 b2 c3 d4 e5 f6 g7"} << "db-1";
        QTest::newRow("other names") << QStringList{"p", "r", "x1 y2 z3"} << "";
        QTest::newRow("other addresses") << QStringList{"p", "r", "a4 b5 c6"} << "";
        QTest::newRow("one node moved there") << QStringList{"p", "r", "a1 y5 z6"} << "";
        QTest::newRow("other profile") << QStringList{"q", "r", "a1 b2 c3"} << "";
        QTest::newRow("other route") << QStringList{"p", "s", "a1 b2 c3"} << "";
        QTest::newRow("no cluster") << QStringList{"p", "r", ""} << "";
    }
    void restoresRecipientsOnlyInTheirCluster() {
        QFETCH(QStringList, scope);
        QFETCH(QString, recipients);
        MessageComposer first;
        first.setScopeLookup([] { return makeScope("p", "r", "a1 b2 c3"); });
        first.setMessage({.nodes = {"db-1"}, .payload = "flush all"});
        saveDraft(first, "flush");

        MessageComposer later;
        later.setNodes({"db-1", "db-2"});
        later.setScopeLookup([&scope] { return makeScope(scope[0], scope[1], scope[2]); });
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

    void offersTheRecipientsOfAnUnknownCluster() {
        store().save({"wipe", {.payload = "FLUSHALL"}, {{RecipientEntry::Kind::Node, "db-2"}}});
        MessageComposer composer;
        composer.setNodes({"db-1", "db-2"});
        composer.setScopeLookup([] { return makeScope("", "", "a1"); });
        const QSignalSpy sent(&composer, &MessageComposer::sendRequested);
        auto& offer = *composer.findChild<QPushButton*>("useSavedRecipientsButton");
        findItem(composer, "wipe")->trigger();
        QVERIFY(!composer.validationError().isEmpty());
        QVERIFY(composer.findChild<QLabel*>("composerNote")->text().contains("(db-2)"));
        QVERIFY(offer.isVisibleTo(&composer));
        offer.click();
        QVERIFY(sent.isEmpty() && !offer.isVisibleTo(&composer));
        composer.findChild<QPushButton*>("sendButton")->click();
        QCOMPARE(sent.value(0).value(0).value<OutgoingMessage>().nodes, NodeNames{"db-2"});
    }

    void keepsAFileOfANewerVersion() {
        store().save({"a", {.payload = "1"}});
        QFile file(listFiles().first());
        const QByteArray text = R"({"version": 4, "name": "a", "delivery": "tcp", "base64": ""})";
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.close();
        QCOMPARE(store().list().damagedFiles, QStringList{file.fileName()});
        QVERIFY(store().save({"a", {.payload = "2"}}).contains("newer"));
        QCOMPARE(file.size(), text.size());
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
