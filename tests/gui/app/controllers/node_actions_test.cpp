#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>
#include <QToolTip>

#include "gui/pages/nodes/metadata_dialog.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class NodeActionsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_app;

    void select(const NodeName& node) {
        auto& table = m_app->find<NodeTableView>("nodeTable");
        table.setCurrentIndex(table.model()->index(m_app->bridge->nodes().findRow(node), 0));
    }
    QString label(const char* name) const { return m_app->find<QLabel>(name).text(); }
    QAbstractButton& button(const char* name) const { return m_app->find<QAbstractButton>(name); }
    QPlainTextEdit& editor(const char* name) const { return m_app->find<QPlainTextEdit>(name); }
    bool hasDialog() const { return m_app->window->findChild<MetadataDialog*>() != nullptr; }
    QString localTag(const char* key) const {
        const auto& tags = m_app->bridge->nodes().record("scope")->tags;
        return QString::fromStdString(tags.contains(key) ? tags.at(key) : "");
    }
    void openDialog() {
        QVERIFY(!hasDialog());
        select("scope");
        button("editMetadataButton").click();
        QVERIFY(hasDialog());
    }
    void apply(const QString& text) {
        editor("metadataText").setPlainText(text);
        button("metadataApply").click();
    }

private Q_SLOTS:
    void init() {
        m_app = std::make_unique<WindowFixture>();
        m_app->window->resize(1280, 720);
        QCOMPARE(m_app->joinDemo(), kDemoMembers);
    }
    void cleanup() { m_app.reset(); }

    void showsPingResultInDetails() {
        const NodeName peer = m_app->peer();
        select(peer);
        button("pingButton").click();
        m_app->advance();
        QVERIFY(label("pingResult").contains("Ack from " + peer.escaped() + " (RTT "));
        QVERIFY(m_app->bridge->demoCluster()->kill(peer.wireBytes()));
        button("pingButton").click();
        m_app->advance(std::chrono::seconds(10));
        QVERIFY(label("pingResult").contains("No response from " + peer.escaped()));
        select("scope");
        QCOMPARE(label("pingResult"), QString());
        QVERIFY(!button("pingButton").isVisible() && !button("messageButton").isVisible());
    }

    void showsPingResultInToolTipWithoutDetails() {
        select(m_app->peer());
        m_app->action("actionInspector").trigger();
        m_app->action("actionPing").trigger();
        m_app->advance();
        QVERIFY(QToolTip::text().contains("Ack from"));
    }

    void pingsAndFetchesInObserveMode() {
        const NodeName peer = m_app->peer();
        select(peer);
        m_app->find<QAbstractButton>("modeSwitch0").click();
        m_app->advance();
        QVERIFY(m_app->bridge->status().isObserving());
        QVERIFY(button("pingButton").isEnabled());
        QVERIFY(button("messageButton").isEnabled());
        button("pingButton").click();
        m_app->advance();
        QVERIFY(label("pingResult").contains("Ack from " + peer.escaped()));
        m_app->action("actionFetch").trigger();
        m_app->advance();
        QVERIFY(label("statusLocalNode").contains("returned"));
        m_app->action("actionTcpOnly").trigger();
        m_app->advance();
        select(peer);
        QVERIFY(button("pingButton").toolTip().contains("TCP only"));
    }

    void editsTheMetadata() {
        openDialog();
        apply("rack=r17 team=db");
        m_app->advance();
        QCOMPARE(localTag("team"), "db");
        openDialog();
        QCOMPARE(editor("metadataText").toPlainText(), "rack=r17 team=db");
        apply("");
        m_app->advance();
        QCOMPARE(localTag("team"), QString());
    }

    /// The simulated demo counts as an unknown program with "key=value" metadata.
    void sendsARiskyEditOnlyAfterItsConfirmation() {
        openDialog();
        apply("{\"port\":80}");
        m_app->advance();
        QVERIFY(label("metadataStatus").contains("may fail to parse"));
        QCOMPARE(localTag("port"), QString());
        QVERIFY(!button("metadataApply").isEnabled() && !button("metadataConfirm").isHidden());
        editor("metadataText").setPlainText("{\"port\":81}");
        QVERIFY(button("metadataConfirm").isHidden());
        button("metadataApply").click();
        m_app->advance();
        button("metadataConfirm").click();
        m_app->advance();
        QCOMPARE(localTag("port"), "81");
    }

    void rejectsInvalidInput() {
        openDialog();
        button("metadataFormat1").click();
        apply(QString(2 * 513, 'a'));
        QVERIFY(label("metadataVerdict").startsWith("Invalid size of 513 bytes"));
        apply("abc");
        QVERIFY(label("metadataVerdict").startsWith("Invalid hex at line 1"));
        QVERIFY(!button("metadataApply").isEnabled());
    }

    void showsErrorOfSession() {
        openDialog();
        // Serf reads metadata without a tag map as the role.
        apply("consul");
        m_app->advance();
        QVERIFY(label("metadataStatus").contains("as a server"));
        QVERIFY(button("metadataApply").isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(NodeActionsTest)
#include "node_actions_test.moc"
