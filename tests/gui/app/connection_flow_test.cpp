#include "gui/app/connection_flow.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <functional>
#include <vector>

#include "gui/views/connection_dialog.h"
#include "gui/views/failure_strip.h"
#include "gui/views/verdict_panel.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/pictures.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace swim = swimscope::swim;

class ConnectionFlowTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_it;
    std::unique_ptr<SessionBridge> m_somebody;

    static QString key() { return QString::fromLatin1(QByteArray(32, 'k').toBase64()); }

    /// A member of the kind that anybody runs, at `address`.
    void listen(const QString& address, const QVector<QByteArray>& keys = {}) {
        m_somebody = std::make_unique<SessionBridge>();
        ConnectionSettings theirs;
        theirs.name = "somebody";
        theirs.bind = address;
        theirs.timing = "local";
        theirs.keys = keys;
        QCOMPARE(m_somebody->start(theirs), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!m_somebody->status().address().isEmpty(), kCeiling);
    }

    /// Opens the dialog by `open` and acts in it; it has to be gone afterwards.
    void inTheDialog(std::function<void(ConnectionDialog&)> act,
                     const char* open = "actionConnect") {
        bool acted = false;
        QTimer::singleShot(0, this, [&acted, act = std::move(act)] {
            auto* dialog = qobject_cast<ConnectionDialog*>(QApplication::activeModalWidget());
            if (dialog != nullptr) {
                acted = true;
                act(*dialog);
                if (dialog->isVisible()) {
                    dialog->reject();
                }
            }
        });
        auto* button = m_it->window->findChild<QAbstractButton*>(QLatin1String(open));
        button != nullptr ? button->click() : m_it->action(open).trigger();
        QVERIFY(acted);
    }

    static void type(ConnectionDialog& dialog, const char* field, const QString& text) {
        auto* edit = dialog.findChild<QLineEdit*>(QLatin1String(field));
        edit->clear();
        QTest::keyClicks(edit, text);
    }
    static void press(QWidget& parent, const char* button) {
        parent.findChild<QAbstractButton*>(QLatin1String(button))->click();
    }
    /// Acts in the next window of this name that waits for an answer, whenever it comes.
    void whenAsked(const char* name, std::function<void(QWidget&)> act) {
        auto* looking = new QTimer(this);
        connect(looking, &QTimer::timeout, this, [looking, name, act = std::move(act)] {
            QWidget* asking = QApplication::activeModalWidget();
            if (asking != nullptr && asking->objectName() == QLatin1String(name)) {
                looking->stop();
                looking->deleteLater();
                act(*asking);
            }
        });
        looking->start(0);
    }
    QString shown(const char* label) { return m_it->find<QLabel>(label).text(); }
    FailureStrip& strip() { return m_it->find<FailureStrip>("failureStrip"); }
    QString stripSentence() { return strip().findChild<QLabel*>("verdictSentence")->text(); }

private Q_SLOTS:
    void init() { m_it = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_it.reset();
        m_somebody.reset();
    }

    void asksBeforeJoiningWithTheConsulClientRole() {
        QString detail;
        whenAsked("connectionDialog", [&](QWidget& widget) {
            auto& dialog = static_cast<ConnectionDialog&>(widget);
            ClusterProfile cluster;
            cluster.settings.contact = ContactLevel::Join;
            cluster.settings.seeds = {closedAddress(11)};
            cluster.settings.tags = {{"role", "node"}};
            dialog.edit(cluster);
            whenAsked("confirmDialog", [&](QWidget& question) {
                detail = question.findChild<QLabel*>("confirmDetail")->text();
                whenAsked("connectionDialog", [](QWidget& again) { again.close(); });
                press(question, "confirmCancel");
            });
            press(dialog, "connectButton");
        });
        m_it->action("actionConnect").trigger();
        QVERIFY2(detail.contains("serfHealth"), qPrintable(detail));
        QVERIFY(!m_it->bridge->isRunning());
    }

    void fromANewProfileToAClusterThatAnswers() {
        const QString address = closedAddress(11);
        inTheDialog([&](ConnectionDialog& dialog) {
            type(dialog, "titleEdit", "prod-eu");
            type(dialog, "seedsEdit", address);
            type(dialog, "keysEdit", key());
            dialog.findChild<QAbstractButton*>("productionBox")->click();
            press(dialog, "saveButton");
        });
        QTRY_COMPARE_WITH_TIMEOUT(m_it->keyring.entries.size(), 1, kCeiling);
        QVERIFY(m_it->window->close());
        m_it->close();

        m_it->open();
        auto& recent = m_it->find<QListWidget>("recentList");
        QCOMPARE(recent.count(), 1);
        inTheDialog([&](ConnectionDialog& dialog) {
            dialog.findChild<QListWidget*>("profileList")->setCurrentRow(1);
            auto* keys = dialog.findChild<QLineEdit*>("keysEdit");
            QTRY_COMPARE_WITH_TIMEOUT(keys->text(), key(), kCeiling);
            press(dialog, "testButton");
            auto* sentence = dialog.findChild<QLabel*>("verdictSentence");
            QTRY_COMPARE_WITH_TIMEOUT(
                sentence->text(), QStringLiteral("Nothing listens at %1.").arg(address), kCeiling);
            QVERIFY(!dialog.findChild<QLabel*>("verdictEvidence")->text().isEmpty());
            QVERIFY(dialog.findChild<VerdictPanel*>()->isVisible());
        });

        QTest::mouseClick(recent.viewport(), Qt::LeftButton, {},
                          recent.visualItemRect(recent.item(0)).center());
        QTRY_VERIFY_WITH_TIMEOUT(strip().isVisible(), kCeiling);
        QVERIFY2(stripSentence().contains(address), qPrintable(stripSentence()));
        QCOMPARE(m_it->window->windowTitle(), QStringLiteral("prod-eu (production) - Swimscope"));
        QVERIFY(m_it->find<QLabel>("stripProduction").isVisible());
        QCOMPARE(nameless(*m_it->window).join('\n'), QString());

        listen(address, {QByteArray(32, 'k')});
        press(strip(), "retryButton");
        QTRY_VERIFY_WITH_TIMEOUT(m_it->bridge->status().observers() > 0, kCeiling);
        QTRY_VERIFY_WITH_TIMEOUT(!strip().isVisible(), kCeiling);
        QCOMPARE(m_it->alive(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(m_somebody->nodes().nodeNames().size(), 1, kCeiling);
    }

    void aMemberThatIsNotLetInIsExaminedToo() {
        ConnectionSettings settings;
        settings.contact = ContactLevel::Join;
        settings.name = "scope";
        settings.bind = anyPort(12);
        settings.timing = "local";
        settings.seeds = QStringList{closedAddress(13)};
        QCOMPARE(m_it->window->startSession(settings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(strip().isVisible(), kCeiling);
        QVERIFY2(stripSentence().contains("Nothing listens"), qPrintable(stripSentence()));
        listen(closedAddress(13));
        press(strip(), "retryButton");
        QTRY_COMPARE_WITH_TIMEOUT(m_it->alive(), 2, kCeiling);
        QTRY_VERIFY_WITH_TIMEOUT(!strip().isVisible(), kCeiling);
    }

    void diagnosesAgainOnARequest() {
        ConnectionSettings settings;
        settings.contact = ContactLevel::Peek;
        settings.seeds = QStringList{closedAddress(14)};
        QCOMPARE(m_it->window->startSession(settings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(strip().isVisible(), kCeiling);
        auto& button = *strip().findChild<QPushButton*>("diagnoseButton");
        button.click();
        QVERIFY(!button.isEnabled());
        QTRY_VERIFY_WITH_TIMEOUT(button.isEnabled(), kCeiling);
        QVERIFY(strip().isVisible());
    }

    void connectingAgainBeginsWithANewConnection() {
        inTheDialog([](ConnectionDialog& dialog) {
            type(dialog, "titleEdit", "lab");
            type(dialog, "seedsEdit", closedAddress(15));
            type(dialog, "keysEdit", key());
            press(dialog, "saveButton");
            dialog.accept();
        });
        QVERIFY(m_it->bridge->isRunning());
        QCOMPARE(m_it->window->windowTitle(), QStringLiteral("lab - Swimscope"));
        inTheDialog([](ConnectionDialog& dialog) {
            const ClusterProfile fresh = dialog.profile();
            QCOMPARE(fresh.id + fresh.name + fresh.settings.seeds.join(','), QString());
            QVERIFY(fresh.settings.keys.isEmpty());
        });
        // To change the one that runs is another button.
        inTheDialog(
            [](ConnectionDialog& dialog) {
                QCOMPARE(dialog.profile().name, QStringLiteral("lab"));
                QCOMPARE(dialog.profile().settings.keys.size(), 1);
            },
            "clusterButton");
    }

    void startsAProfileWithKeysFromOutside() {
        listen(closedAddress(16), {QByteArray(32, 'k')});
        ClusterProfile profile;
        profile.name = "lab";
        profile.settings.contact = ContactLevel::Peek;
        profile.settings.seeds = QStringList{closedAddress(16)};
        QCOMPARE(m_it->profiles->save(profile), QString());
        m_it->window->startProfile(profile.id, {QByteArray(32, 'k')});
        QTRY_VERIFY_WITH_TIMEOUT(m_it->bridge->status().observers() > 0, kCeiling);
        QVERIFY(m_it->keyring.entries.isEmpty());
    }

    void aKeyThatCouldNotBeKeptIsAskedForWhereverOneComesFrom() {
        const QString address = closedAddress(17);
        listen(address, {QByteArray(32, 'k')});
        m_it->keyring.trouble = SecretService::Fate::NoService;
        inTheDialog([&](ConnectionDialog& dialog) {
            type(dialog, "titleEdit", "lab");
            type(dialog, "seedsEdit", address);
            type(dialog, "keysEdit", key());
            press(dialog, "saveButton");
        });
        ConnectionSettings unsaved;
        unsaved.contact = ContactLevel::Peek;
        unsaved.seeds = QStringList{address};
        unsaved.keys = {QByteArray(32, 'k')};
        QCOMPARE(m_it->window->startSession(unsaved), QString());
        QTRY_VERIFY_WITH_TIMEOUT(m_it->window->close(), kCeiling);
        m_it->close();
        m_it->open();

        const QString saved = m_it->profiles->profiles().first().id;
        const auto openRecent = [this](int row) {
            auto& recent = m_it->find<QListWidget>("recentList");
            Q_EMIT recent.itemActivated(recent.item(row));
        };
        const auto fromTheMenu = [this] {
            auto& menu = m_it->find<QMenu>("savedMenu");
            Q_EMIT menu.aboutToShow();
            menu.actions().first()->trigger();
        };
        QCOMPARE(m_it->find<QListWidget>("recentList").count(), 2);
        const std::vector<std::function<void()>> ways{
            [&] { openRecent(0); }, [&] { openRecent(1); }, fromTheMenu,
            [&] { m_it->window->startProfile(saved, {}); }};
        for (const auto& go : ways) {
            QString hint;
            QString why;
            QString focused;
            whenAsked("connectionDialog", [&](QWidget& dialog) {
                hint = dialog.findChild<QLabel*>("keysHint")->text();
                why = dialog.findChild<QLabel*>("connectionFailure")->text();
                focused = dialog.focusWidget()->objectName();
                static_cast<ConnectionDialog&>(dialog).reject();
            });
            go();
            QTRY_VERIFY2_WITH_TIMEOUT(hint.contains("type it again"), qPrintable(hint), kCeiling);
            QCOMPARE(focused, QStringLiteral("keysEdit"));
            // The name can be changed while that stands there.
            QCOMPARE(why, QStringLiteral("The key of this connection is missing"));
            QVERIFY(!m_it->bridge->isRunning());
        }

        // Without it one goes on by choice only.
        whenAsked("connectionDialog", [this](QWidget& dialog) {
            whenAsked("confirmDialog", [this](QWidget& question) {
                whenAsked("connectionDialog", [](QWidget& again) {
                    type(static_cast<ConnectionDialog&>(again), "keysEdit", key());
                    press(again, "connectButton");
                });
                press(question, "confirmCancel");
            });
            press(dialog, "connectButton");
        });
        fromTheMenu();
        QTRY_VERIFY_WITH_TIMEOUT(m_it->bridge->status().observers() > 0, kCeiling);
    }
};

SWIMSCOPE_GUI_TEST(ConnectionFlowTest)
#include "connection_flow_test.moc"
