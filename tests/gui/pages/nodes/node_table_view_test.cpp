#include "gui/pages/nodes/node_table_view.h"

#include <QApplication>
#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTimer>
#include <algorithm>

#include "engine/node/app_protocols/tags.h"
#include "gui/models/nodes/node_table_model.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class NodeTableViewTest : public QObject {
    Q_OBJECT

    std::unique_ptr<NodeTableModel> m_model;
    std::unique_ptr<NodeTableView> m_view;

    void applyEvents(EventBuilder& builder) { m_model->apply(builder.take()); }
    static std::string consulTags() {
        const base::Bytes meta = swimscope::app_protocols::encodeTagMap(
            {{"role", "consul"}, {"dc", "dc1"}, {"build", "1.17.2:48f3e1e5"}, {"id", "a-b-c"}});
        return {meta.begin(), meta.end()};
    }
    /// Opens the column menu, calls `act` with it and closes it.
    void withColumnMenu(const std::function<void(QMenu&)>& act) {
        bool opened = false;
        QTimer::singleShot(0, m_view.get(), [&] {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            if (menu != nullptr) {
                opened = true;
                act(*menu);
                menu->close();
            }
        });
        m_view->showColumnMenu(QPoint(10, 10));
        QVERIFY(opened);
    }
    void triggerColumnAction(const QString& text) {
        withColumnMenu([&](QMenu& menu) { findAction(menu, text)->trigger(); });
    }
    QString titles() const {
        QCoreApplication::processEvents();
        QStringList shown;
        for (int position = 0; position < m_model->columnCount(); ++position) {
            const int column = m_view->horizontalHeader()->logicalIndex(position);
            if (!m_view->isColumnHidden(column)) {
                shown << m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
            }
        }
        return shown.join(' ');
    }
    /// Returns the texts that are at least partly in view. A cut text ends with "|".
    QStringList visibleTexts() const {
        const QRectF viewport = m_view->viewport()->rect();
        QStringList texts;
        for (const PaintedText& line : paintedTexts(*m_view->viewport())) {
            if (viewport.intersects(line.bounds)) {
                texts << (viewport.contains(line.bounds) ? line.text : line.text + '|');
            }
        }
        return texts;
    }
    /// Starts a new session with one node, and returns the text of its RTT.
    QString showMeasuredNode(EventBuilder& builder, const std::string& name) {
        m_model->reset({});
        applyEvents(builder.joined(name).probeAcked(name, 12.4));
        return m_model->index(0, NodeTableModel::Rtt).data().toString();
    }
    /// Starts a new session with four services.
    EventBuilder showServices() {
        m_model->reset({});
        EventBuilder builder;
        for (int i = 1; i <= 4; ++i) {
            const QString meta = R"({"app":"shop","http":%1,"zone":"eu-central-%2"})";
            builder.joined("payment-service-0" + std::to_string(i), 1,
                           meta.arg(1002 - i).arg(i % 2).toStdString());
        }
        applyEvents(builder);
        return builder;
    }

private Q_SLOTS:
    void init() {
        m_view.reset();
        m_model = std::make_unique<NodeTableModel>();
        m_view = std::make_unique<NodeTableView>();
        m_view->setNodeModel(m_model.get());
        EventBuilder builder;
        applyEvents(builder.joined("a").joined("b").joined("c"));
        m_view->resize(900, 300);
        m_view->show();
    }

    void shortensTagsBeforeNamesAndBeforeScrolling() {
        const std::string name = "payments-gateway-canary-01";
        EventBuilder builder;
        applyEvents(builder.joined(name, 1, std::string(200, 'x')));
        m_view->resize(1000, 300);
        const QModelIndex cell =
            m_model->index(m_model->findRow(NodeName(name)), NodeTableModel::Name);
        QTRY_VERIFY(m_view->columnWidth(NodeTableModel::Name) >=
                    m_view->sizeHintForIndex(cell).width());
        QTRY_COMPARE(m_view->horizontalHeader()->length(), m_view->viewport()->width());
    }

    void scrollsInsteadOfElidingShortValues() {
        m_view->resize(200, 300);
        QTRY_VERIFY(!m_view->horizontalHeader()->stretchLastSection());
        const QModelIndex cell = m_model->index(0, NodeTableModel::Rtt);
        QVERIFY(m_view->columnWidth(cell.column()) >= m_view->sizeHintForIndex(cell).width());
        QTRY_VERIFY(m_view->horizontalScrollBar()->maximum() > 0);
    }

    void showsTheRttBesideTheMap() {
        // The width of the table in the view "Both" of a window of 1280 pixels.
        m_view->resize(469, 300);
        for (const char* name : {"payment-service-04", "checkout-7d9f8b6c5-x2k4q-eu-central-1"}) {
            EventBuilder builder;
            const QString rtt = showMeasuredNode(builder, name);
            QVERIFY(rtt.startsWith("12.4"));
            QTRY_COMPARE(titles(), "State Name Address RTT");
            QTRY_COMPARE_LE(m_view->horizontalHeader()->length(), m_view->viewport()->width());
            QVERIFY(visibleTexts().contains(rtt));
            const int stateWidth = m_view->columnWidth(NodeTableModel::StateColumn);
            applyEvents(builder.suspected(name, "db-1"));
            QCoreApplication::processEvents();
            QVERIFY(visibleTexts().contains("suspect"));
            QCOMPARE(m_view->columnWidth(NodeTableModel::StateColumn), stateWidth);
        }
    }

    void showsANumberWholeOrNotAtAll() {
        EventBuilder builder;
        const QString rtt = showMeasuredNode(builder, "payment-service-04");
        const auto showsPartOfRtt = [&] {
            return std::ranges::any_of(visibleTexts(), [&](const QString& text) {
                return text.startsWith("12") && text != rtt;
            });
        };
        for (int width = 480; width > 300; width -= 5) {
            m_view->resize(width, 300);
            QCoreApplication::processEvents();
            QVERIFY2(!showsPartOfRtt(), qPrintable(visibleTexts().join(' ')));
        }
        QVERIFY(!visibleTexts().contains(rtt));
        QScrollBar& bar = *m_view->horizontalScrollBar();
        QTRY_VERIFY(bar.maximum() > 0);
        bar.setValue(bar.maximum());
        QVERIFY(visibleTexts().contains(rtt));

        m_view->resize(900, 300);
        const QVariantMap widths{{QString::number(NodeTableModel::Rtt), 55}};
        m_view->setColumnStates({{"widths", widths}});
        QCoreApplication::processEvents();
        QVERIFY2(!showsPartOfRtt(), qPrintable(visibleTexts().join(' ')));
    }

    void ordersMetadataColumnsOnce() {
        m_view->resize(1200, 300);
        QTRY_COMPARE(titles(), "State Name Address RTT Trend");
        EventBuilder builder = showServices();
        QTRY_COMPARE(titles(), "State Name Address RTT Trend zone http app");
        applyEvents(builder.updated("payment-service-01", "app=cart az=1"));
        QTRY_COMPARE(titles(), "State Name Address RTT Trend zone http app az");
        m_model->clearNodes();
        applyEvents(EventBuilder().joined("a", 1, "app=shop zone=a"));
        QTRY_COMPARE(titles(), "State Name Address RTT Trend zone app");
    }

    void dropsMetadataButNeverTheAddress() {
        showServices();
        m_view->resize(380, 300);
        QTRY_COMPARE(titles(), "State Name Address RTT");
        triggerColumnAction("http");
        QTRY_COMPARE(titles(), "State Name Address RTT http");
        m_view->resize(1200, 300);
        QTRY_COMPARE(titles(), "State Name Address RTT Trend zone http app");
    }

    void dropsAConstantColumnBeforeOneThatHasChanged() {
        m_model->reset({});
        EventBuilder builder;
        const std::string app = "app=" + std::string(27, 'w');
        for (const char* name : {"a", "b", "c", "d"}) {
            builder.joined(name, 1, app + " version=1.4.2");
        }
        applyEvents(builder);
        applyEvents(builder.updated("c", app + " version=1.5.0"));
        m_view->resize(1200, 300);
        QTRY_COMPARE(titles(), "State Name Address RTT Trend app version");
        m_view->resize(520, 300);
        QTRY_VERIFY(!titles().contains("app"));
        QVERIFY(titles().contains("version"));
    }

    void dropsConstantColumnsBeforeAnyOther() {
        m_model->reset({});
        EventBuilder builder;
        const std::string tags = "app=shop team=payments image=" + std::string(28, 'i');
        builder.joined("a", 1, tags).joined("b", 1, tags).joined("c", 1, tags + "2");
        applyEvents(builder);
        for (int width = 1200; width > 400; width -= 20) {
            m_view->resize(width, 300);
            QCoreApplication::processEvents();
            const QString shown = titles();
            if (shown.contains("app") || shown.contains("team")) {
                QVERIFY2(shown.contains("Trend image"), qPrintable(shown));
            }
        }
        QVERIFY(!titles().contains("app"));
    }

    void restoresChoicesInTheNextSession() {
        m_view->resize(1200, 300);
        showServices();
        const int http = m_model->columnCount() - 2;
        QTRY_VERIFY(titles().endsWith("http app"));
        triggerColumnAction("app");
        m_view->horizontalHeader()->moveSection(http, 2);
        m_view->sortByColumn(http, Qt::AscendingOrder);
        const QVariantMap states = m_view->columnStates();
        init();
        m_view->resize(1200, 300);
        m_view->setColumnStates(states);
        for (int session = 0; session < 2; ++session) {
            showServices();
            QTRY_COMPARE(titles(), "State Name http Address RTT Trend zone");
            QCOMPARE(rows(*m_model, {http}), QStringList({"998", "999", "1000", "1001"}));
        }
        triggerColumnAction("Reset columns");
        QTRY_COMPARE(titles(), "State Name Address RTT Trend zone http app");
    }

    void showsOnlyColumnsThatTheSourceCanFill() {
        applyEvents(EventBuilder().joined("a", 1, consulTags()));
        QTRY_COMPARE(titles(), "State Name Address RTT Trend Type Build DC");
        m_model->reset({.hasMeasurements = false});
        applyEvents(EventBuilder().joined("a", 1, "\x01\x02"));
        QTRY_COMPARE(titles(), "State Name Address Metadata");
        withColumnMenu(
            [](QMenu& menu) { QVERIFY(!findAction(menu, "RTT") && !findAction(menu, "Build")); });
    }

    void movesNodesThatDiedLongAgoBelowTheLiving() {
        EventBuilder builder;
        applyEvents(builder.joined("a").joined("b").joined("c").died("b"));
        m_model->tick(builder.now());
        QCOMPARE(m_model->findRow("b"), 0);
        m_model->tick(builder.after(6 * 60'000).now());
        QCOMPARE(m_model->findRow("b"), 2);
        applyEvents(builder.died("c"));
        QCOMPARE(rows(*m_model, {NodeTableModel::Name}), QStringList({"c", "a", "b"}));
    }

    void tabKeySelectsNothing() {
        QSignalSpy selected(m_view.get(), &NodeTableView::nodeSelected);
        QFocusEvent focus(QEvent::FocusIn, Qt::TabFocusReason);
        QApplication::sendEvent(m_view.get(), &focus);
        QVERIFY(selected.isEmpty() && !m_view->selectedNode());
        QTest::keyClick(m_view.get(), Qt::Key_Down);
        QCOMPARE(selected.size(), 1);
        QCOMPARE(m_view->selectedNode(), NodeName("a"));
        m_view->selectNode(std::nullopt);
        QVERIFY(!m_view->selectedNode() && !m_view->selectionModel()->hasSelection());
    }

    void keepsUserColumnWidth() {
        constexpr int kAddress = NodeTableModel::Address;
        const QHeaderView& header = *m_view->horizontalHeader();
        QTRY_VERIFY(!header.stretchLastSection());
        const auto edge = [&] {
            const int right =
                header.sectionViewportPosition(kAddress) + header.sectionSize(kAddress);
            return header.viewport()->mapTo(m_view.get(), QPoint(right - 1, header.height() / 2));
        };
        // Send the events through the window, like real mouse input.
        QWindow* window = m_view->windowHandle();
        const QPoint from = edge();
        const int given = m_view->columnWidth(kAddress);
        QTest::mousePress(window, Qt::LeftButton, {}, from);
        QTest::mouseMove(window, from + QPoint(30, 0));
        QTest::mouseMove(window, from + QPoint(60, 0));
        QTest::mouseRelease(window, Qt::LeftButton, {}, from + QPoint(60, 0));
        const int resized = m_view->columnWidth(kAddress);
        QCOMPARE(resized, given + 60);
        m_view->resize(1400, 300);
        QTRY_COMPARE(header.length(), m_view->viewport()->width());
        QCOMPARE(m_view->columnWidth(kAddress), resized);

        NodeTableView next;
        next.setNodeModel(m_model.get());
        next.setColumnStates(m_view->columnStates());
        next.resize(1400, 300);
        next.show();
        QTRY_COMPARE(next.horizontalHeader()->length(), next.viewport()->width());
        QCOMPARE(next.columnWidth(kAddress), resized);
        next.setColumnHidden(kAddress, true);
        next.resize(1300, 300);
        next.setColumnHidden(kAddress, false);
        next.resize(1400, 300);
        QCOMPARE(next.columnWidth(kAddress), resized);
    }

    void clearsSelectionWhenRowIsRemoved() {
        m_view->selectNode("b");
        QSignalSpy selected(m_view.get(), &NodeTableView::nodeSelected);
        m_model->setFilter("name:a | name:c");
        QCOMPARE(m_model->rowCount(), 2);
        QVERIFY(m_view->selectionModel()->selectedRows().isEmpty());
        QCOMPARE(selected.size(), 0);
    }

    void selectionFollowsNode() {
        QSignalSpy selected(m_view.get(), &NodeTableView::nodeSelected);
        m_view->setCurrentIndex(m_model->index(m_model->findRow("c"), 0));
        QCOMPARE(selected.count(), 1);
        QCOMPARE(m_view->selectedNode(), NodeName("c"));
        EventBuilder builder;
        applyEvents(builder.suspected("c", "a"));
        QCOMPARE(m_model->findRow("c"), 0);
        QCOMPARE(m_view->selectedNode(), NodeName("c"));
        QCOMPARE(m_view->selectionModel()->selectedRows().at(0).row(), 0);
        QCOMPARE(selected.count(), 1);
    }

    void opensDetailsByEnter() {
        QSignalSpy details(m_view.get(), &NodeTableView::detailsRequested);
        m_view->selectNode("a");
        QTest::keyClick(m_view.get(), Qt::Key_Return);
        QCOMPARE(details.count(), 1);
        QCOMPARE(details.at(0).at(0).value<std::optional<NodeName>>(), NodeName("a"));
    }

    void arrowKeysMoveSelection() {
        m_view->selectNode("a");
        QTest::keyClick(m_view.get(), Qt::Key_Down);
        QCOMPARE(m_view->selectedNode(), NodeName("b"));
    }

    void sortsByAClickedHeader() {
        m_view->sortByColumn(NodeTableModel::Name, Qt::DescendingOrder);
        QCOMPARE(m_model->findRow("c"), 0);
    }

    void hasAccessibleNames() {
        QVERIFY(!m_view->accessibleName().isEmpty());
        QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(NodeTableViewTest)
#include "node_table_view_test.moc"
