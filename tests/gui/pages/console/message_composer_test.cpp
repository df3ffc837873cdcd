#include "gui/pages/console/message_composer.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryFile>
#include <QToolButton>

#include "engine/products/products.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/console/payload_editor.h"
#include "gui/pages/console/recipient_field.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/node_record_builder.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::events::Delivery;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::makeNodeRecord;

class MessageComposerTest : public QObject {
    Q_OBJECT

    static const swimscope::diagnosis::Product* findProduct(std::string_view id) {
        return &swimscope::products::all().find(id);
    }

    std::unique_ptr<MessageComposer> m_composer;

    QPlainTextEdit& editor() { return *m_composer->findChild<QPlainTextEdit*>("payloadText"); }
    QPushButton& sendButton() { return *m_composer->findChild<QPushButton*>("sendButton"); }
    QString text(const char* name) { return m_composer->findChild<QLabel*>(name)->text(); }
    void clickSegment(const char* segment) {
        m_composer->findChild<QToolButton*>(segment)->click();
    }
    QComboBox& delivery() { return *m_composer->findChild<QComboBox*>("delivery"); }
    void selectBroadcast() { delivery().setCurrentText("Broadcast (gossip)"); }
    QLineEdit& recipients() { return *m_composer->findChild<QLineEdit*>("recipientText"); }
    static OutgoingMessage first(const QSignalSpy& sent) {
        return sent.at(0).at(0).value<OutgoingMessage>();
    }
    QWidget& fields() { return *m_composer->findChild<QWidget*>("serfFields"); }
    QLineEdit& eventName() { return *m_composer->findChild<QLineEdit*>("eventName"); }
    /// Detects Serf before the recipient is entered, so that the composer selects a user event.
    void useSerfLimits() {
        m_composer->clearRecipients();
        m_composer->setSendContext({findProduct("serf")});
        m_composer->findChild<RecipientField*>()->setRecipients({"db-1"});
    }
    /// Returns the enabled delivery methods, with the selected one in brackets.
    QStringList offeredKinds() {
        QStringList kinds;
        for (int i = 0; i < delivery().count(); ++i) {
            if (!delivery().model()->index(i, 0).flags().testFlag(Qt::ItemIsEnabled)) {
                continue;
            }
            kinds << QString(i == delivery().currentIndex() ? "[%1]" : "%1")
                         .arg(delivery().itemText(i));
        }
        return kinds;
    }
    void lock(const QString& reason, SendLock::Remedy remedy = {}) {
        m_composer->setLocks(SendLock{reason, remedy}, SendLock{reason, remedy});
    }
    /// Lists db-1 (alive), db-2 (dead) and db-3 (left).
    void useNodesInEachState() {
        const auto nodes = std::make_shared<NodeTableModel>();
        swimscope::gui::test::EventBuilder builder;
        builder.joined("db-1").joined("db-2").joined("db-3");
        nodes->apply(builder.died("db-2").left("db-3").take());
        m_composer->setNodeMatcher([nodes](const NodeFilter& filter, const NodeName& name) {
            return filter.matches(*nodes->record(name), {});
        });
        m_composer->setStateLookup(
            [nodes](const NodeName& name) { return nodes->record(name)->state(); });
        m_composer->setUnavailableNodes({"db-3"});
        m_composer->setNodes({"db-1", "db-2"});
        m_composer->clearRecipients();
    }
    void clickExpand() { m_composer->findChild<QPushButton*>("expandEditorButton")->click(); }
    void pressCtrlEnter() { QTest::keyClick(&editor(), Qt::Key_Return, Qt::ControlModifier); }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_composer = std::make_unique<MessageComposer>();
        m_composer->setNodes({"db-1", "web-1"});
        m_composer->setLocks({}, {});
        m_composer->setTarget("db-1");
        m_composer->resize(939, 50);
        m_composer->show();
    }

    void growsOnlyForSeveralLines() {
        m_composer->resize(1000, 200);
        QTRY_VERIFY(m_composer->sizeHint().height() < 2 * sendButton().height());
        const int height = m_composer->sizeHint().height();
        QTest::keyClicks(&editor(), "hello");
        QCoreApplication::processEvents();
        QCOMPARE(m_composer->sizeHint().height(), height);
        pressCtrlEnter();
        QTRY_COMPARE(m_composer->sizeHint().height(), height);
        editor().setPlainText("a\nb\nc");
        QTRY_VERIFY(m_composer->sizeHint().height() > height);
    }

    void enterSendsAndClearsAndUpRecalls() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        const auto press = [this](Qt::Key key) {
            QTest::keyClick(&editor(), key);
            return editor().toPlainText();
        };
        QTest::keyClicks(&editor(), "a");
        QTest::keyClick(&editor(), Qt::Key_Return, Qt::ShiftModifier);
        QTest::keyClicks(&editor(), "b");
        QCOMPARE(press(Qt::Key_Return), "");
        QCOMPARE(press(Qt::Key_Return), "");
        QCOMPARE(sent.count(), 1);
        QCOMPARE(first(sent).payload, "a\nb");
        QTest::keyClicks(&editor(), "c");
        QCOMPARE(press(Qt::Key_Up), "c");
        QCOMPARE(press(Qt::Key_Enter), "");
        QCOMPARE(press(Qt::Key_Up), "c");
        QCOMPARE(press(Qt::Key_Up), "a\nb");
        QCOMPARE(press(Qt::Key_Down), "c");
        lock("Locked");
        QCOMPARE(press(Qt::Key_Return), "c");
        QCOMPARE(sent.count(), 2);
        QCOMPARE(press(Qt::Key_Down), "");
    }

    void onlyExpandingChangesTheSendKey() {
        const QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        const auto enterSends = [&] {
            const qsizetype before = sent.count();
            editor().setPlainText("1");
            QTest::keyClick(&editor(), Qt::Key_Return);
            return sent.count() > before;
        };
        m_composer->findChild<QPushButton*>("payloadOptionsButton")->click();
        QVERIFY(enterSends());
        m_composer->findChild<RecipientField*>()->setRecipients({});
        QVERIFY(enterSends());
        m_composer->editMessage({{"db-1"}, R"({"k":1})"});
        QCOMPARE(editor().blockCount(), 1);
        QVERIFY(enterSends());

        clickExpand();
        m_composer->hideOptions();
        QVERIFY(!enterSends());
        pressCtrlEnter();
        QCOMPARE(sent.count(), 4);
        clickExpand();
        QVERIFY(enterSends());
    }

    void enterAcceptsTheOnlySuggestion_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("accepted");
        QTest::newRow("one suggestion") << "WEB" << "web-1";
        QTest::newRow("two suggestions") << "-1" << "";
        QTest::newRow("a node that has left") << "db-1" << "";
    }

    void enterAcceptsTheOnlySuggestion() {
        QFETCH(QString, typed);
        QFETCH(QString, accepted);
        m_composer->setUnavailableNodes({"db-1"});
        m_composer->setNodes({"db-10", "web-1"});
        m_composer->clearRecipients();
        QTest::keyClicks(&recipients(), typed);
        QTest::keyClick(recipients().completer()->popup(), Qt::Key_Return);
        QCoreApplication::processEvents();
        QCOMPARE(recipients().accessibleDescription(), accepted);
    }

    void replacesOnlyAnEmptyDraftWithTheLock() {
        m_composer->activateWindow();
        m_composer->setFocus();
        QTRY_VERIFY(editor().hasFocus());
        lock("Join first.", SendLock::Remedy::Join);
        QVERIFY(!editor().isVisible());
        QCOMPARE(text("composerLock"), "Join first.");
        m_composer->setLocks({}, {});
        QVERIFY(editor().hasFocus());
        editor().setPlainText("draft");
        lock("Join first.");
        QVERIFY(editor().isVisible());
        QVERIFY(m_composer->findChild<QLabel*>("composerNote")->isVisible());
    }

    void indicatesHiddenOptions() {
        m_composer->setMessage({{"db-1"}, "\x01\x91\x01"});
        QCOMPARE(m_composer->findChild<QPushButton*>("payloadOptionsButton")->text(),
                 "msgpack with options");
    }

    void focusesTheFirstRequiredField() {
        m_composer->activateWindow();
        m_composer->setFocus();
        QTRY_VERIFY(editor().hasFocus());
        QVERIFY(m_composer->findChild<PayloadEditor*>()->property("focused").toBool());
        useSerfLimits();
        m_composer->setFocus();
        QVERIFY(eventName().hasFocus());
        QTest::keyClicks(&eventName(), "deploy");
        QVERIFY(eventName().hasFocus());
        QTest::keyClick(&eventName(), Qt::Key_Return);
        QVERIFY(editor().hasFocus());
        QCOMPARE(eventName().text(), "deploy");
    }

    void offersANonMemberToJoinForABroadcast() {
        QSignalSpy joins(m_composer.get(), &MessageComposer::unlockRequested);
        m_composer->setLocks({}, SendLock{"Join first.", SendLock::Remedy::Join});
        editor().setPlainText("hello");
        QVERIFY(sendButton().isEnabled());
        selectBroadcast();
        QVERIFY(!sendButton().isEnabled());
        m_composer->findChild<QPushButton*>("unlockButton")->click();
        QCOMPARE(joins.count(), 1);
    }

    void offersANonMemberBestEffortToAllNodes() {
        const QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        auto* offer = m_composer->findChild<QPushButton*>("useBestEffortButton");
        const SendLock join{"Join first.", SendLock::Remedy::Join};
        m_composer->setNodes({"a", "b"},
                             {{"a", {findProduct("plain")}}, {"b", {findProduct("plain")}}});
        editor().setPlainText("hello");
        selectBroadcast();
        QVERIFY(!offer->isVisible());
        m_composer->setLocks({}, join);
        QVERIFY(offer->isVisible());
        offer->click();
        QVERIFY(sent.isEmpty() && !offer->isVisible());
        sendButton().click();
        QVERIFY(first(sent).delivery == Delivery::BestEffort);
        QCOMPARE(first(sent).nodes, (NodeNames{"a", "b"}));

        m_composer->setNodes({"a"}, {{"a", {findProduct("serf")}}});
        editor().setPlainText("hello");
        selectBroadcast();
        QVERIFY(!offer->isVisible());
    }

    void sendsByCtrlEnterInEveryField() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        useSerfLimits();
        editor().setPlainText("hello");
        eventName().setText(" deploy ");
        QTest::keyClick(&eventName(), Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(sent.count(), 1);
        QCOMPARE(first(sent).name, QStringLiteral("deploy"));
    }

    void sendsByCtrlEnter() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        editor().setPlainText("hello");
        m_composer->setTarget("web-1");
        pressCtrlEnter();
        QCOMPARE(sent.count(), 1);
        const auto message = first(sent);
        QCOMPARE(message.nodes, NodeNames{"web-1"});
        QCOMPARE(message.payload, QByteArray("hello"));
        QCOMPARE(message.delivery, Delivery::Reliable);
        QVERIFY(!message.envelope);
    }

    void countsTheEnvelopeTowardTheLimit() {
        m_composer->findChild<QPushButton*>("payloadOptionsButton")->click();
        QVERIFY(m_composer->findChild<QCheckBox*>("envelope")->isHidden());
        m_composer->setNodes({"db-1"}, {{"db-1", {findProduct("plain"), /*isSwimscope=*/true}}});
        QVERIFY(m_composer->findChild<QCheckBox*>("envelope")->isVisible());
        m_composer->setSendContext(
            {.limits = {.raw = {.reliable = 100}, .envelope = {.reliable = 60}}});
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        editor().setPlainText(QString(100, 'x'));
        m_composer->findChild<QCheckBox*>("envelope")->click();
        QCOMPARE(m_composer->validationError(), QString());
        m_composer->findChild<QCheckBox*>("envelope")->click();
        QVERIFY(!m_composer->validationError().isEmpty());
        editor().setPlainText(QString(60, 'x'));
        pressCtrlEnter();
        QVERIFY(first(sent).envelope);
    }

    void usesTheEnvelopeOnlyAmongSwimscopeNodes() {
        const swimscope::diagnosis::Recipient swimscopeNode{findProduct("plain"), true};
        const auto sendsEnvelope = [this] {
            QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
            editor().setPlainText("hello");
            pressCtrlEnter();
            return first(sent).envelope;
        };
        m_composer->setNodes({"db-1"}, {{"db-1", swimscopeNode}});
        QVERIFY(sendsEnvelope());
        m_composer->setNodes({"db-1", "go"},
                             {{"db-1", swimscopeNode}, {"go", {findProduct("plain")}}});
        m_composer->editMessage({.nodes = {"db-1"}, .envelope = true});
        m_composer->setTarget("go");
        QVERIFY(!sendsEnvelope());
        m_composer->setNodes({"db-1"}, {{"db-1", swimscopeNode}});
        selectBroadcast();
        QVERIFY(sendsEnvelope());
        m_composer->setNodes({"db-1", "go"},
                             {{"db-1", swimscopeNode}, {"go", {findProduct("plain")}}});
        QVERIFY(!sendsEnvelope());
        m_composer->setNodes({"db-1"}, {{"db-1", swimscopeNode}});
        m_composer->findChild<QCheckBox*>("envelope")->click();
        QVERIFY(!sendsEnvelope());
    }

    void editsAStructuredMessageOnSeveralLines() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        const QByteArray withStr8("\x01\x81\xa1k\xd9\x01z");
        m_composer->editMessage({{"db-1"}, withStr8});
        clickExpand();
        QCOMPARE(editor().toPlainText(), "{\n  \"k\": \"z\"\n}");
        QVERIFY(text("composerNote").contains("guess"));
        pressCtrlEnter();
        QCOMPARE(first(sent).payload, withStr8);
        m_composer->editMessage({{"db-1"}, withStr8});
        QTest::keyClick(&editor(), Qt::Key_Return);
        QCOMPARE(sent.count(), 1);
        QCOMPARE(editor().blockCount(), 4);
    }

    void undoRestoresTheDraftThatAMessageReplaced() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        m_composer->setTarget("db-1");
        QTest::keyClicks(&editor(), "flush all");
        m_composer->editMessage({.payload = R"({"k":1})", .delivery = Delivery::Broadcast});
        editor().undo();
        editor().redo();
        QCOMPARE(m_composer->findChild<QComboBox*>("delivery")->currentText(),
                 QStringLiteral("Broadcast (gossip)"));
        QTest::keyClick(&editor(), Qt::Key_Z, Qt::ControlModifier);
        pressCtrlEnter();
        QCOMPARE(first(sent).payload, QByteArray("flush all"));
        QCOMPARE(first(sent).delivery, Delivery::Reliable);
        QCOMPARE(first(sent).nodes, NodeNames{"db-1"});
    }

    void preservesWhitespace() {
        for (const QByteArray bytes : {" a\xc2\xa0z\n\t", "a\r\nz"}) {
            QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
            m_composer->setMessage({{"db-1"}, bytes});
            pressCtrlEnter();
            QCOMPARE(first(sent).payload, bytes);
        }
    }

    void countsTheConsulEnvelopeAndRefusesEventsForNomad() {
        useSerfLimits();
        eventName().setText("deploy");
        editor().setPlainText(QString(952, 'x'));
        QCOMPARE(m_composer->validationError(), QString());
        m_composer->setNodes({"agent"}, {{"agent", {findProduct("consul")}}});

        QVERIFY(!m_composer->validationError().isEmpty());
        editor().setPlainText("v1");
        QVERIFY(text("composerNote").contains("Consul"));
        QCOMPARE(m_composer->validationError(), QString());
        m_composer->setNodes(
            {"agent"}, {{"agent", {.product = findProduct("nomad"), .isInServerPool = true}}});
        QCOMPARE(offeredKinds(), QStringList{"Query"});
    }

    void broadcastsByGossipOnly() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        editor().setPlainText("x");
        selectBroadcast();
        sendButton().click();
        QCOMPARE(first(sent).nodes, NodeNames());
        QCOMPARE(first(sent).delivery, Delivery::Broadcast);
        QVERIFY(text("composerNote").contains("only if the program relays it"));
        QVERIFY(!recipients().isVisible());
    }

    void validatesHex() {
        clickSegment("payloadFormat1");
        editor().setPlainText("01 2a FF");
        QCOMPARE(m_composer->validationError(), QString());
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        pressCtrlEnter();
        QCOMPARE(first(sent).payload, QByteArray("\x01\x2a\xff"));
        editor().setPlainText("01 2");
        QVERIFY(m_composer->validationError().contains("Invalid hex at line 1, column 4"));
        QVERIFY(!sendButton().isEnabled());
        pressCtrlEnter();
        QCOMPARE(sent.count(), 1);
    }

    void checksSizeAgainstPacketLimit() {
        delivery().setCurrentText("Best effort (UDP)");
        m_composer->setSendContext(
            {.limits = {.raw = {.bestEffort = 1300, .datagram = 2000, .reliable = 9000},
                        .envelope = {}}});
        editor().setPlainText(QString(1300, 'x'));
        QCOMPARE(m_composer->validationError(), QString());
        editor().setPlainText(QString(1301, 'x'));
        QCOMPARE(m_composer->validationError(), QString());
        QVERIFY(text("composerNote").contains("fragmented"));
        QVERIFY2(text("sizeMeter").contains("1,301 of 1,300 B"), qPrintable(text("sizeMeter")));
        editor().setPlainText(QString(2001, 'x'));
        QVERIFY(m_composer->validationError().contains("too large"));
        QCOMPARE(m_composer->findChild<QLabel*>("sizeMeter")->property("tone").toString(),
                 QStringLiteral("error"));
        delivery().setCurrentText("Reliable (TCP)");
        QCOMPARE(m_composer->validationError(), QString());
        QVERIFY(text("sizeMeter").endsWith(" B"));
    }

    void broadcastsUserEventInSerfCluster() {
        useSerfLimits();
        editor().setPlainText("v42");
        QVERIFY(!fields().isHidden());
        QVERIFY2(m_composer->validationError().contains("name"),
                 qPrintable(m_composer->validationError()));
        eventName().setText("deploy");
        QCOMPARE(m_composer->validationError(), QString());
        m_composer->findChild<QCheckBox*>("coalesce")->click();
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        pressCtrlEnter();
        QCOMPARE(sent.count(), 1);
        const auto message = first(sent);
        QCOMPARE(message.name, QStringLiteral("deploy"));
        QCOMPARE(message.payload, QByteArray("v42"));
        QVERIFY(message.coalesce);
        QTest::keyClick(&editor(), Qt::Key_Return);
        QCOMPARE(sent.count(), 1);
        QTest::keyClick(&editor(), Qt::Key_Up);
        QCOMPARE(eventName().text(), "deploy");
        QCOMPARE(editor().toPlainText(), "v42");
        editor().clear();
        QCOMPARE(m_composer->validationError(), QString());
    }

    void userEventSizeIncludesName() {
        useSerfLimits();
        eventName().setText("deploy");
        editor().setPlainText(QString(1024, 'x'));
        QVERIFY2(text("sizeMeter").contains(" of 1,024 B"), qPrintable(text("sizeMeter")));
        QVERIFY2(m_composer->validationError().contains("Serf"),
                 qPrintable(m_composer->validationError()));
        editor().setPlainText(QString(912, 'x'));
        QCOMPARE(m_composer->validationError(), QString());
        eventName().setText(QString(100, 'n'));
        QVERIFY2(m_composer->validationError().contains("Serf"),
                 qPrintable(m_composer->validationError()));
    }

    void offersOnlyWhatSerfPeersAccept() {
        useSerfLimits();
        m_composer->setNodes({"agent"}, {{"agent", {findProduct("serf")}}});
        QCOMPARE(offeredKinds(), (QStringList{"[User event]", "Query"}));
        m_composer->setTarget("agent");
        QCOMPARE(offeredKinds(), (QStringList{"User event", "[Query]"}));
        m_composer->setNodes({"agent", "scope"},
                             {{"agent", {findProduct("serf")}},
                              {"scope", {findProduct("serf"), /*isSwimscope=*/true}}});
        QCOMPARE(offeredKinds().size(), 4);
    }

    void clickOnPayloadClosesCompletionsAndMovesFocus() {
        m_composer->resize(900, 300);
        recipients().setFocus();
        QTest::keyClicks(&recipients(), "web-1");
        QWidget* popup = recipients().completer()->popup();
        QVERIFY(popup->isVisible());
        const QPoint target = editor().mapToGlobal(editor().rect().bottomRight() - QPoint(30, 5));
        QTest::mousePress(popup, Qt::LeftButton, {}, popup->mapFromGlobal(target));
        QVERIFY(!popup->isVisible());
        QCOMPARE(m_composer->focusWidget(), &editor());
    }

    void ctrlEnterSendsWhileCompletionsAreOpen() {
        editor().setPlainText("x");
        recipients().setFocus();
        QTest::keyClicks(&recipients(), "all");
        QWidget* popup = recipients().completer()->popup();
        QVERIFY(popup->isVisible());
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        QTest::keyClick(popup, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(sent.size(), 1);
        QVERIFY(!popup->isVisible());
    }

    void onlyTheLeftButtonOpensCompletions() {
        QTest::mouseClick(&recipients(), Qt::BackButton);
        QVERIFY(!recipients().completer()->popup()->isVisible());
        QTest::mouseClick(&recipients(), Qt::LeftButton);
        QVERIFY(recipients().completer()->popup()->isVisible());
    }

    void targetEndsBroadcast() {
        selectBroadcast();
        m_composer->setTarget("db-1");
        QCOMPARE(delivery().currentText(), "Reliable (TCP)");
    }

    void combinesNamesAndFilters() {
        m_composer->setNodes({"db-1", "db-10", "web-1", "web-2"});
        m_composer->setNodeMatcher([](const NodeFilter& filter, const NodeName& name) {
            NodeRecord record = makeNodeRecord();
            record.tags = {{"role", name.escaped().section('-', 0, 0).toStdString()}};
            return filter.matches(record, {});
        });
        editor().setPlainText("x");
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        recipients().setText("web");
        QCOMPARE(m_composer->validationError(), "Unknown node: web");
        recipients().setText("tag.role:cache");
        QVERIFY(m_composer->validationError().contains("No node matches"));
        recipients().setText("tag.role:web");
        pressCtrlEnter();
        QCOMPARE(first(sent).nodes, (NodeNames{"db-1", "web-1", "web-2"}));
        recipients().clear();
        QTest::keyClick(&recipients(), Qt::Key_Backspace);
        QCOMPARE(m_composer->validationError(), "Enter a recipient.");
    }

    void acceptsANameWithoutItsDomainUnlessItIsAmbiguous() {
        auto& field = *m_composer->findChild<RecipientField*>();
        m_composer->setNodes({"api-1.eu.internal", "db-1.eu.internal", "db-1.us.internal"});
        field.clear();
        recipients().setText("api-1");
        QCOMPARE(field.recipients().nodes, (NodeNames{"api-1.eu.internal"}));
        recipients().setText("db-1");
        QCOMPARE(field.recipients().error, "Unknown node: db-1");
    }

    void resolvesTagKeysAndExplainsRefusedRecipients() {
        NodeTableModel nodes;
        swimscope::gui::test::EventBuilder builder;
        builder.joined("db-1", 1, "raft_vsn=3 name=db").joined("web-1", 1, "raft_vsn=2");
        nodes.apply(builder.joined("old").left("old").take());
        RecipientField field;
        field.setKnownNodes({"db-1", "web-1"});
        field.setMatcher([&nodes](const NodeFilter& filter, const NodeName& name) {
            return filter.matches(*nodes.record(name), {});
        });
        field.setStateLookup(
            [&nodes](const NodeName& name) { return nodes.record(name)->state(); });
        field.setTagLookup([&nodes](const QString& key) { return nodes.store().hasTag(key); });
        const auto enter = [&field](const char* text) {
            field.findChild<QLineEdit*>()->setText(text);
            return field.recipients();
        };
        QCOMPARE(enter("raft_vsn=3").nodes, NodeNames{"db-1"});
        QVERIFY(enter("!raft_vsm=3").error.startsWith("Unknown field"));
        QVERIFY(enter("name=db").error.contains("tag.name"));
        QCOMPARE(enter("name:web-1").nodes, NodeNames{"web-1"});
        QCOMPARE(enter("old").error, "Cannot send to old: the node has left");
    }

    void mentionsMatchingNodesThatAreDeadOrHaveLeft() {
        useNodesInEachState();
        const auto* note = m_composer->findChild<QLabel*>("composerNote");
        editor().setPlainText("x");
        recipients().setText("name~db");
        QVERIFY(note->isVisible() && sendButton().isEnabled());
        QVERIFY2(
            note->text().contains(QRegularExpression(R"(1 dead.*\(db-2\).*skips 1.*\(db-3\))")),
            qPrintable(note->text()));
        recipients().setText("name:db-1");
        QVERIFY(!note->isVisible());
        recipients().setText("name:db-3");
        QCOMPARE(note->text(), "Every node that matches name:db-3 is dead or has left.");
    }

    void completionsShowTheState() {
        useNodesInEachState();
        QTest::mouseClick(&recipients(), Qt::LeftButton);
        QStringList texts;
        for (const auto& line :
             swimscope::gui::test::paintedTexts(*recipients().completer()->popup()->viewport())) {
            texts << line.text;
        }
        QCOMPARE(texts, (QStringList{"all", "alive", "db-1", "dead", "db-2"}));
    }

    void explainsWhySerfHasNoReliableMessage() {
        useSerfLimits();
        m_composer->setNodes({"agent"}, {{"agent", {findProduct("serf")}}});
        const int row = delivery().findText("Reliable (TCP)");
        QVERIFY(delivery().itemData(row, Qt::ToolTipRole).toString().contains("Serf message"));
        m_composer->setMessage({{"agent"}, "x", Delivery::Reliable});
        QCOMPARE(offeredKinds(), (QStringList{"User event", "Query"}));
        QCOMPARE(delivery().currentText(), "Reliable (TCP)");
        QVERIFY(!sendButton().isEnabled());
    }

    void productDetectionKeepsTheMethodOfADraft() {
        m_composer->setSendContext({findProduct("serf")});
        m_composer->setNodes({"db-1"}, {{"db-1", {findProduct("serf")}}});
        QCOMPARE(delivery().currentText(), "Reliable (TCP)");

        m_composer->setMessage({{"db-1"}, "x", Delivery::Query, "restart"});
        m_composer->setSendContext({});
        QCOMPARE(delivery().currentText(), "Query");
        QVERIFY(!sendButton().isEnabled());
    }

    void undoRestoresAMethodThatIsNoLongerOffered() {
        editor().setPlainText("direct");
        m_composer->setSendContext({findProduct("serf")});
        m_composer->setNodes({"db-1"}, {{"db-1", {findProduct("serf")}}});
        m_composer->setMessage({{}, "x", Delivery::UserEvent, "deploy"});
        QTest::keySequence(&editor(), QKeySequence::Undo);
        QCOMPARE(editor().toPlainText(), "direct");
        QCOMPARE(delivery().currentText(), "Reliable (TCP)");
    }

    void loadsWithoutRecipientsIfTheFormCannotNameThem() {
        m_composer->editMessage({.payload = "from an unknown sender"});
        QCOMPARE(m_composer->validationError(), "Enter a recipient.");
        useSerfLimits();
        m_composer->setMessage(
            {.delivery = Delivery::Query, .name = "restart", .tags = {{"rack", "r12"}}});
        QCOMPARE(m_composer->validationError(), "Enter a recipient.");
    }

    void allOmitsDeadNodes() {
        NodeTableModel nodes;
        swimscope::gui::test::EventBuilder builder;
        nodes.apply(builder.joined("db-1").joined("web-1").died("web-1").take());
        m_composer->setStateLookup(
            [&nodes](const NodeName& name) { return nodes.record(name)->state(); });
        m_composer->setMessage({{}, "x"});
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        pressCtrlEnter();
        QCOMPARE(first(sent).nodes, NodeNames{"db-1"});
        m_composer->setNodes({"web-1"});
        QCOMPARE(m_composer->validationError(), "There are no other nodes to send to.");
        m_composer->setTarget("web-1");
        editor().setPlainText("again");
        QCOMPARE(m_composer->validationError(), QString());
        m_composer.reset();
    }

    void limitsTheNumberOfRecipients() {
        NodeNames names;
        for (int i = 0; i <= MessageDraft::kMaxRecipients; ++i) {
            names << NodeName(std::to_string(i));
        }
        m_composer->setNodes(names);
        m_composer->setMessage({{}, "x"});
        QVERIFY(m_composer->validationError().contains("Too many recipients"));
    }

    void sendsQueries() {
        useSerfLimits();
        delivery().setCurrentText("Query");
        recipients().setText("all");
        eventName().setText("_serf_list-keys");
        QVERIFY(m_composer->validationError().contains("reserved"));
        eventName().setText("load");
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        pressCtrlEnter();
        QCOMPARE(first(sent).delivery, Delivery::Query);
        QCOMPARE(first(sent).nodes, NodeNames());
    }

    void sendsFileAndKeepsTypedText() {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write(QByteArray("\0\xff", 2));
        file.close();
        editor().setPlainText("typed");
        auto& payload = *m_composer->findChild<PayloadEditor*>();
        payload.loadFile(file.fileName());
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        sendButton().click();
        QCOMPARE(first(sent).payload, QByteArray("\0\xff", 2));
        payload.loadFile("/dev/zero");
        QVERIFY(m_composer->validationError().contains("not a regular file"));
        payload.findChild<QPushButton*>("payloadRemoveFile")->click();
        QCOMPARE(*payload.payload(), QByteArray("typed"));
    }

    void emptyEditorDoesNotSendItsTypeByte() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        m_composer->setTarget("db-1");
        m_composer->findChild<QLineEdit*>("payloadTypeByte")->setText("7");
        for (const char* text : {"reload", "flush"}) {
            sent.clear();
            editor().setPlainText(text);
            QTest::keyClick(&editor(), Qt::Key_Return);
            QTest::keyClick(&editor(), Qt::Key_Return);
            pressCtrlEnter();
            sendButton().click();
            QCOMPARE(sent.size(), 1);
            QCOMPARE(first(sent).payload, QByteArray("\7") + text);
        }
    }

    void blocksMessagesThatWouldBeDiscarded() {
        m_composer->setNodes({"alertmanager", "program"},
                             {{"alertmanager", {findProduct("alertmanager")}}});
        editor().setPlainText("hello");
        m_composer->setTarget("program");
        QCOMPARE(m_composer->validationError(), QString());
        m_composer->setTarget("alertmanager");
        QVERIFY2(m_composer->validationError().contains("Alertmanager is read-only"),
                 qPrintable(m_composer->validationError()));
        QVERIFY(m_composer->findChild<QPushButton*>("unlockButton")->isHidden());
        selectBroadcast();
        QVERIFY(!m_composer->validationError().isEmpty());
        m_composer->setNodes({"program"});
        QCOMPARE(m_composer->validationError(), QString());
    }

    void offersNoFormForAReadOnlyProduct() {
        editor().setPlainText("x");
        const SendLock lock{.reason = "Read-only", .isPermanent = true};
        m_composer->setLocks(lock, lock);
        QVERIFY(!editor().isVisibleTo(m_composer.get()) && sendButton().isHidden());
        QCOMPARE(text("composerLock"), "Read-only");
    }

    void explainsWhySendingIsDisabled() {
        editor().setPlainText("x");
        QVERIFY(sendButton().isEnabled());
        lock("Sending is locked.");
        QVERIFY(!sendButton().isEnabled());
        QCOMPARE(sendButton().toolTip(), QStringLiteral("Sending is locked."));
        QCOMPARE(sendButton().accessibleDescription(), QStringLiteral("Sending is locked."));
        QCOMPARE(text("composerNote"), QStringLiteral("Sending is locked."));
        auto* unlockButton = m_composer->findChild<QPushButton*>("unlockButton");
        QVERIFY(unlockButton->isHidden());
        lock("Sending is locked.", SendLock::Remedy::Connect);
        QVERIFY(!unlockButton->isHidden());
        QCOMPARE(unlockButton->text(), QStringLiteral("Connect…"));
        QSignalSpy requested(m_composer.get(), &MessageComposer::unlockRequested);
        unlockButton->click();
        QCOMPARE(requested.count(), 1);
        m_composer->setLocks({}, {});
        QVERIFY(unlockButton->isHidden());
        editor().clear();
        QVERIFY(m_composer->validationError().contains("empty"));
        m_composer->setNodes({});
        QVERIFY(m_composer->validationError().contains("no other node"));
    }

    void showsNoErrorInObserveMode() {
        const auto tone = [this](const char* label) {
            return m_composer->findChild<QLabel*>(label)->property("tone").toString();
        };
        editor().setPlainText("hello");
        selectBroadcast();
        lock("Observe mode is read-only.", SendLock::Remedy::Join);
        QCOMPARE(editor().toPlainText(), QStringLiteral("hello"));
        QCOMPARE(text("sizeMeter"), QStringLiteral("5 B"));
        QCOMPARE(text("composerNote"), QStringLiteral("Observe mode is read-only."));
        QCOMPARE(tone("sizeMeter"), QStringLiteral("secondary"));
        QCOMPARE(tone("composerNote"), QStringLiteral("secondary"));
    }

    void keepsRecipientWhenNodesChange() {
        m_composer->setTarget("web-1");
        m_composer->setNodes({"a", "db-1", "web-1"});
        QCOMPARE(recipients().accessibleDescription(), "web-1");
        m_composer->setNodes({"a"});
        QCOMPARE(m_composer->validationError(), "Unknown node: web-1");
    }

    void showsBinaryPayloadAsHex() {
        m_composer->setMessage({{"db-1"}, QByteArray("\x01\xff", 2)});
        QCOMPARE(editor().toPlainText(), QStringLiteral("01 ff"));
        QVERIFY(m_composer->findChild<QToolButton*>("payloadFormat1")->isChecked());
        m_composer->setMessage({{"db-1"}, "plain"});
        QCOMPARE(editor().toPlainText(), QStringLiteral("plain"));
    }

    void hasAccessibleNames() { QCOMPARE(findUnnamedWidgets(*m_composer).join('\n'), QString()); }
};

SWIMSCOPE_GUI_TEST(MessageComposerTest)
#include "message_composer_test.moc"
