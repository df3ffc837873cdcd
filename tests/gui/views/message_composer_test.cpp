#include "gui/views/message_composer.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QToolButton>

#include "tests/gui/support/pictures.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::dialect::Application;
using swimscope::gui::test::nameless;

class MessageComposerTest : public QObject {
    Q_OBJECT

    std::unique_ptr<MessageComposer> m_composer;

    QPlainTextEdit& editor() { return *m_composer->findChild<QPlainTextEdit*>("payloadText"); }
    QPushButton& sendButton() { return *m_composer->findChild<QPushButton*>("sendButton"); }
    QString text(const char* name) { return m_composer->findChild<QLabel*>(name)->text(); }
    void choose(const char* segment) { m_composer->findChild<QToolButton*>(segment)->click(); }
    void toEveryone() { m_composer->findChild<QRadioButton*>("toEveryone")->click(); }
    static OutgoingMessage first(const QSignalSpy& sent) {
        return sent.at(0).at(0).value<OutgoingMessage>();
    }
    QWidget& fields() { return *m_composer->findChild<QWidget*>("userEventFields"); }
    QLineEdit& eventName() { return *m_composer->findChild<QLineEdit*>("eventName"); }
    void speakSerf() {
        PayloadLimits room;
        room.everyoneIsEvent = true;
        m_composer->setPayloadLimits(room, room);
    }
    void pressCtrlEnter() { QTest::keyClick(&editor(), Qt::Key_Return, Qt::ControlModifier); }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_composer = std::make_unique<MessageComposer>();
        m_composer->setNodes({"db-1", "web-1"});
        m_composer->setAllowed(true, {});
        m_composer->show();
    }

    void sendsByCtrlEnterInEveryField() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        speakSerf();
        toEveryone();
        editor().setPlainText("hello");
        eventName().setText(" deploy ");
        QTest::keyClick(&eventName(), Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(sent.count(), 1);
        QCOMPARE(first(sent).event, QStringLiteral("deploy"));
    }

    void sendsByCtrlEnter() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        editor().setPlainText("hello");
        m_composer->setTarget("web-1");
        pressCtrlEnter();
        QCOMPARE(sent.count(), 1);
        const auto message = first(sent);
        QCOMPARE(message.node, QStringLiteral("web-1"));
        QCOMPARE(message.payload, QByteArray("hello"));
        QVERIFY(message.reliable);
        QVERIFY(message.text);
        QVERIFY(!message.envelope);
    }

    void addsTheEnvelopeOnlyWhenChecked() {
        m_composer->setPayloadLimits({100, 100, 100}, {60, 60, 60});
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        editor().setPlainText(QString(100, 'x'));
        QCOMPARE(m_composer->problem(), QString());
        m_composer->findChild<QCheckBox*>("envelope")->click();
        QVERIFY(!m_composer->problem().isEmpty());
        editor().setPlainText(QString(60, 'x'));
        pressCtrlEnter();
        QVERIFY(first(sent).envelope);
    }

    void preservesWhitespace() {
        for (const QByteArray bytes : {" a\xc2\xa0z\n\t", "a\r\nz"}) {
            QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
            m_composer->setContent(bytes);
            pressCtrlEnter();
            QCOMPARE(first(sent).payload, bytes);
        }
    }

    void countsTheConsulEnvelopeAndRefusesEventsForNomad() {
        speakSerf();
        toEveryone();
        eventName().setText("deploy");
        editor().setPlainText(QString(440, 'x'));
        QCOMPARE(m_composer->problem(), QString());
        m_composer->setNodes({"agent"}, {{"agent", Application::Consul}});
        QVERIFY(text("eventHint").contains("Consul"));
        QVERIFY(!m_composer->problem().isEmpty());
        editor().setPlainText("v1");
        QCOMPARE(m_composer->problem(), QString());
        m_composer->setNodes({"agent"}, {{"agent", Application::Nomad}});
        QVERIFY(m_composer->problem().contains("ignore user events"));
    }

    void sendsToEveryoneByGossipOnly() {
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        editor().setPlainText("x");
        toEveryone();
        sendButton().click();
        QCOMPARE(first(sent).node, QString());
        QVERIFY(!first(sent).reliable);
        QVERIFY2(text("howHint").contains("does not forward"), qPrintable(text("howHint")));
        QVERIFY(!m_composer->findChild<QComboBox*>("targetNode")->isEnabled());
    }

    void judgesHex() {
        choose("format1");
        editor().setPlainText("01 2a FF");
        QCOMPARE(m_composer->problem(), QString());
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        pressCtrlEnter();
        QCOMPARE(first(sent).payload, QByteArray("\x01\x2a\xff"));
        QVERIFY(!first(sent).text);
        editor().setPlainText("01 2");
        QVERIFY(m_composer->problem().contains("hexadecimal"));
        QVERIFY(!sendButton().isEnabled());
        pressCtrlEnter();
        QCOMPARE(sent.count(), 1);
    }

    void readsHexInPairs() {
        QCOMPARE(*parseHex("00fF"), QByteArray("\0\xff", 2));
        QCOMPARE(*parseHex(""), QByteArray());
        QVERIFY(!parseHex("0g"));
        QVERIFY(!parseHex("0"));
    }

    void metersTheSizeAgainstOnePacket() {
        choose("how1");
        editor().setPlainText(QString(1300, 'x'));
        QCOMPARE(m_composer->problem(), QString());
        editor().setPlainText(QString(1301, 'x'));
        QVERIFY(!m_composer->problem().isEmpty());
        QVERIFY2(text("sizeMeter").contains("1,301 of 1,300 B"), qPrintable(text("sizeMeter")));
        QCOMPARE(m_composer->findChild<QLabel*>("sizeMeter")->property("tone").toString(),
                 QStringLiteral("error"));
        choose("how0");
        QCOMPARE(m_composer->problem(), QString());
        QVERIFY(text("sizeMeter").contains("too long for best effort"));
    }

    void sendsAUserEventToEveryoneInASerfCluster() {
        speakSerf();
        editor().setPlainText("v42");
        toEveryone();
        QVERIFY(!fields().isHidden());
        QVERIFY(m_composer->findChild<QWidget*>("howRow")->isHidden());
        QVERIFY2(m_composer->problem().contains("name"), qPrintable(m_composer->problem()));
        eventName().setText("deploy");
        QCOMPARE(m_composer->problem(), QString());
        m_composer->findChild<QCheckBox*>("coalesce")->click();
        QSignalSpy sent(m_composer.get(), &MessageComposer::sendRequested);
        pressCtrlEnter();
        QCOMPARE(sent.count(), 1);
        const auto message = first(sent);
        QCOMPARE(message.event, QStringLiteral("deploy"));
        QCOMPARE(message.payload, QByteArray("v42"));
        QVERIFY(message.coalesce);
        editor().clear();
        QCOMPARE(m_composer->problem(), QString());
    }

    void metersNameAndPayloadOfAUserEventTogether() {
        speakSerf();
        toEveryone();
        eventName().setText("deploy");
        editor().setPlainText(QString(512, 'x'));
        QVERIFY2(text("sizeMeter").contains(" of 512 B"), qPrintable(text("sizeMeter")));
        QVERIFY2(m_composer->problem().contains("Serf"), qPrintable(m_composer->problem()));
        editor().setPlainText(QString(400, 'x'));
        QCOMPARE(m_composer->problem(), QString());
        eventName().setText(QString(100, 'n'));
        QVERIFY2(m_composer->problem().contains("Serf"), qPrintable(m_composer->problem()));
    }

    void offersAUserEventWhereAMessageWouldBeThrownAway() {
        speakSerf();
        m_composer->setNodes({"agent", "ours"}, {{"agent", Application::Serf}});
        editor().setPlainText("hello");
        m_composer->setTarget("ours");
        QCOMPARE(m_composer->problem(), QString());
        m_composer->setTarget("agent");
        QVERIFY(!sendButton().isEnabled());
        QVERIFY2(text("payloadVerdict").contains("user event"), qPrintable(text("payloadVerdict")));
        auto* way = m_composer->findChild<QPushButton*>("unlockButton");
        QVERIFY(!way->isHidden());
        QSignalSpy unlocked(m_composer.get(), &MessageComposer::unlockRequested);
        way->click();
        QCOMPARE(unlocked.count(), 0);
        QVERIFY(!fields().isHidden());
        QVERIFY(way->isHidden());
        QCOMPARE(editor().toPlainText(), QStringLiteral("hello"));
    }

    void keepsHowOneNodeIsWrittenTo() {
        auto* reliable = m_composer->findChild<QAbstractButton*>("how0");
        QVERIFY(reliable && reliable->isChecked());
        m_composer->setTarget({});
        QVERIFY(!reliable->isChecked());
        m_composer->setTarget("db-1");
        QVERIFY(reliable->isChecked());
    }

    void sendsNothingToProgramsThatThrowItAway() {
        m_composer->setNodes({"alertmanager", "program"},
                             {{"alertmanager", Application::Alertmanager}});
        editor().setPlainText("hello");
        m_composer->setTarget("program");
        QCOMPARE(m_composer->problem(), QString());
        m_composer->setTarget("alertmanager");
        QVERIFY2(m_composer->problem().contains("Alertmanager discards"),
                 qPrintable(m_composer->problem()));
        QVERIFY(m_composer->findChild<QPushButton*>("unlockButton")->isHidden());
        m_composer->setTarget({});
        QVERIFY(!m_composer->problem().isEmpty());
        m_composer->setNodes({"program"});
        QCOMPARE(m_composer->problem(), QString());
    }

    void saysWhyItCannotSend() {
        editor().setPlainText("x");
        QVERIFY(sendButton().isEnabled());
        m_composer->setAllowed(false, "Sending is locked.");
        QVERIFY(!sendButton().isEnabled());
        QCOMPARE(sendButton().toolTip(), QStringLiteral("Sending is locked."));
        QCOMPARE(sendButton().accessibleDescription(), QStringLiteral("Sending is locked."));
        QCOMPARE(text("payloadVerdict"), QStringLiteral("Sending is locked."));
        auto* way = m_composer->findChild<QPushButton*>("unlockButton");
        QVERIFY(way->isHidden());
        m_composer->setAllowed(false, "Sending is locked.", "Connect…");
        QVERIFY(!way->isHidden());
        QCOMPARE(way->text(), QStringLiteral("Connect…"));
        QSignalSpy wanted(m_composer.get(), &MessageComposer::unlockRequested);
        way->click();
        QCOMPARE(wanted.count(), 1);
        m_composer->setAllowed(true, {});
        QVERIFY(way->isHidden());
        editor().clear();
        QVERIFY(m_composer->problem().contains("empty"));
        m_composer->setNodes({});
        QVERIFY(m_composer->problem().contains("no other node"));
    }

    void staysCalmWhenASessionOnlyReadsAgain() {
        const auto tone = [this](const char* label) {
            return m_composer->findChild<QLabel*>(label)->property("tone").toString();
        };
        editor().setPlainText("hello");
        toEveryone();
        m_composer->setAllowed(false, "This session only reads.", "Join…");
        m_composer->setPayloadLimits({0, 0, 0, false}, {0, 0, 0, false});
        QCOMPARE(editor().toPlainText(), QStringLiteral("hello"));
        QCOMPARE(text("sizeMeter"), QStringLiteral("5 B"));
        QCOMPARE(text("payloadVerdict"), QStringLiteral("This session only reads."));
        QCOMPARE(tone("sizeMeter"), QStringLiteral("secondary"));
        QCOMPARE(tone("payloadVerdict"), QStringLiteral("secondary"));
    }

    void keepsTheChosenNodeWhenOthersCome() {
        m_composer->setTarget("web-1");
        m_composer->setNodes({"a", "db-1", "web-1"});
        QCOMPARE(m_composer->findChild<QComboBox*>("targetNode")->currentText(),
                 QStringLiteral("web-1"));
        m_composer->setNodes({"a"});
        QCOMPARE(m_composer->findChild<QComboBox*>("targetNode")->currentText(),
                 QStringLiteral("a"));
    }

    void showsBytesThatAreNoTextAsHex() {
        m_composer->setContent(QByteArray("\x01\xff", 2));
        QCOMPARE(editor().toPlainText(), QStringLiteral("01 ff"));
        QVERIFY(m_composer->findChild<QToolButton*>("format1")->isChecked());
        m_composer->setContent("plain");
        QCOMPARE(editor().toPlainText(), QStringLiteral("plain"));
    }

    void hasNames() { QCOMPARE(nameless(*m_composer).join('\n'), QString()); }
};

SWIMSCOPE_GUI_TEST(MessageComposerTest)
#include "message_composer_test.moc"
