#include <QApplication>
#include <QClipboard>
#include <QMimeData>
#include <QPlainTextEdit>

#include "gui/pages/frame/session_pages.h"
#include "gui/pages/nodes/metadata_dialog.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/widgets/charts/time_slider.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/matrix_view.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Sequences of actions that involve several features.
class FeatureInteractionTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    MainWindow& window() { return *m_fixture->window; }
    SessionPages& pages() { return m_fixture->find<SessionPages>("sessionPages"); }
    static QStringList listSelectedNodes(const NodeTableView& table) {
        QStringList names;
        for (const QModelIndex& row : table.selectionModel()->selectedRows()) {
            names << row.data(NodeTableModel::NodeNameRole).value<NodeName>().escaped();
        }
        names.sort();
        return names;
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_fixture.reset();
        Zoom::instance().setPercent(100);
    }

    void pastesAnEmptyClipboardIntoEveryEditor() {
        new MetadataDialog({}, /*isSerf=*/false, &window());
        QList<QPlainTextEdit*> editors = window().findChildren<QPlainTextEdit*>();
        editors.removeIf([](const QPlainTextEdit* editor) { return editor->isReadOnly(); });
        QVERIFY(editors.size() >= 2);
        for (QPlainTextEdit* editor : editors) {
            editor->clear();
            QApplication::clipboard()->setMimeData(new QMimeData);
            editor->paste();
            QApplication::clipboard()->setText("text");
            editor->paste();
            QCOMPARE(editor->toPlainText(), QString("text"));
        }
    }

    void offersTheSelectedNodeToAnEmptyComposer() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        const auto selectAndListRecipients = [this](const std::optional<NodeName>& node) {
            window().selectNode(node);
            return m_fixture->find<QWidget>("recipientText").accessibleDescription();
        };
        QCOMPARE(selectAndListRecipients("db-1"), "db-1");
        QCOMPARE(selectAndListRecipients(m_fixture->bridge->status().nodeName()), "");
        QCOMPARE(selectAndListRecipients("web-1"), "web-1");
        m_fixture->find<QPlainTextEdit>("payloadText").setPlainText("hello");
        QCOMPARE(selectAndListRecipients("db-1"), "web-1");
        m_fixture->find<QAbstractButton>("sendButton").click();
        m_fixture->advance();
        QCOMPARE(selectAndListRecipients("db-1"), "web-1");
    }

    void framesTheInspectorOnlyForTheKeyboard() {
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        window().resize(1280, 800);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        window().selectNode(m_fixture->peer());
        window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window(), kTimeoutMs));
        auto& pane = m_fixture->find<QWidget>("nodeDetailsScroll");
        const auto hasFrame = [&pane] {
            return pane.grab().toImage().pixelColor(0, pane.height() / 2) == theme().focus;
        };
        for (int round = 0; round < 2; ++round) {
            m_fixture->find<QWidget>("nodeTable").setFocus();
            QTest::mouseClick(window().windowHandle(), Qt::LeftButton, {},
                              pane.mapTo(&window(), QPoint(4, 4)));
            QVERIFY(pane.hasFocus() && !hasFrame());
            QTest::keyClick(&pane, Qt::Key_Tab);
            QTest::keyClick(window().focusWidget(), Qt::Key_Backtab);
            QVERIFY(pane.hasFocus() && hasFrame());
        }
    }

    void detailsLeaveRoomForTheMetadataAndTheTimeBar() {
        window().resize(1280, 800);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        table.selectRow(m_fixture->bridge->nodes().findRow(m_fixture->peer()));
        m_fixture->advance();
        QVERIFY(m_fixture->find<QWidget>("rttChart").isVisible());
        QVERIFY(m_fixture->find<QLabel>("nodeSummary").text().endsWith("nodes agree"));
        QVERIFY(!m_fixture->find<QWidget>("reportedBy").isVisible());
        QTRY_VERIFY(!m_fixture->find<QWidget>("metaGrid").visibleRegion().isEmpty());
        window().resize(1024, 600);
        QTRY_COMPARE(window().width(), 1024);
        QVERIFY2(m_fixture->find<QWidget>("historyBar").isHidden(), "The pages are live");
        m_fixture->bridge->history().seek(swimscope::base::WallTime::max());
        QTRY_VERIFY(m_fixture->find<QWidget>("historySlider").width() >= 220);
    }

    void showsTheSliderHandleAtEveryZoom() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        QVERIFY(m_fixture->bridge->history().isAvailable());
        auto& slider = m_fixture->find<TimeSlider>("historySlider");
        const auto measureHandle = [&slider] {
            return countPixels(grabImage(slider), theme().accent);
        };
        const int normal = measureHandle();
        QVERIFY(normal > 0);
        Zoom::instance().setPercent(90);
        QVERIFY(scaled(1) > 0);
        QVERIFY(measureHandle() > normal / 2);
    }

    void keepsSeveralSelectedNodesWhenTheOrderChanges() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        table.sortByColumn(NodeTableModel::Name, Qt::AscendingOrder);
        const auto click = [&table](int row, Qt::KeyboardModifier modifier) {
            const QRect cell = table.visualRect(table.model()->index(row, NodeTableModel::Name));
            QTest::mouseClick(table.viewport(), Qt::LeftButton, modifier, cell.center());
        };
        click(0, Qt::NoModifier);
        click(2, Qt::ShiftModifier);
        click(3, Qt::ControlModifier);
        QCOMPARE(listSelectedNodes(table).size(), 4);
        click(1, Qt::ControlModifier);
        const QStringList selected = listSelectedNodes(table);
        QCOMPARE(selected.size(), 3);
        table.sortByColumn(NodeTableModel::Name, Qt::DescendingOrder);
        QCOMPARE(listSelectedNodes(table), selected);
    }

    void keepsAFilteredOutNodeWhenTheTableGetsTheFocus() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        window().selectNode("api-1");
        m_fixture->action("actionFind").trigger();
        QTest::keyClicks(window().focusWidget(), "cache");
        m_fixture->cluster.drain();
        QCOMPARE(table.model()->rowCount(), 1);
        QFocusEvent menuClosed(QEvent::FocusIn, Qt::PopupFocusReason);
        QCoreApplication::sendEvent(&table, &menuClosed);
        QCOMPARE(m_fixture->find<QLabel>("nodeName").text(), QString("api-1"));
    }

    void dropsTheSelectedCellOfAHiddenMatrix() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        window().showTab(Tab::Compare);
        pages().compare().setView(ComparePage::View::Links);
        m_fixture->bridge->submit(swimscope::session::ConnectivityCommand{});
        auto& matrix = pages().compare().matrix();
        m_fixture->advance();
        QVERIFY(matrix.rows() >= 2);
        pages().compare().selectPair(matrix.columnName(1), matrix.rowName(0));
        QCOMPARE(matrix.selectedColumn(), 1);
        window().showTab(Tab::Cluster);
        QCOMPARE(m_fixture->startDemo(), QString());
        m_fixture->advance();
        QCOMPARE(matrix.selectedColumn(), -1);
    }

    void drawsNoIconInAnEmptyArea() {
        QTest::failOnWarning(QRegularExpression("QPainter"));
        QVERIFY(icon("lab").pixmap(QSize(20, 0)).isNull());
    }
};

SWIMSCOPE_GUI_TEST(FeatureInteractionTest)
#include "feature_interaction_test.moc"
