#include "gui/pages/nodes/node_table_view.h"

#include <QApplication>
#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTimer>

#include "engine/app_protocols/tags.h"
#include "gui/models/nodes/node_table_model.h"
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

    void showsTagKeysBesideANodeWithManyTags() {
        EventBuilder builder;
        applyEvents(builder.joined("d", 1, "{\"role\":\"drained\",\"rev\":1}")
                        .joined("e", 1,
                                "datacenter=northamerica environment=production "
                                "application=storefront team=payments"));
        QTRY_VERIFY(!m_view->horizontalHeader()->stretchLastSection());
        QString shown;
        for (const PaintedText& line : paintedTexts(*m_view->viewport())) {
            shown += line.text;
        }
        QVERIFY2(shown.remove(' ').contains("rev1roledrained"), qPrintable(shown));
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

    void dropsOptionalColumnsOnlyWhileNarrow() {
        m_view->resize(380, 300);
        QTRY_VERIFY(m_view->isColumnHidden(NodeTableModel::Address));
        QVERIFY(!m_view->isColumnHidden(NodeTableModel::Tags));
        m_view->setColumnStates(m_view->columnStates());
        QTRY_VERIFY(m_view->isColumnHidden(NodeTableModel::Address));
        withColumnMenu([](QMenu& menu) { menu.actions().at(NodeTableModel::Loss)->trigger(); });
        QCoreApplication::processEvents();
        QVERIFY(!m_view->isColumnHidden(NodeTableModel::Loss));
        m_view->resize(900, 300);
        QTRY_VERIFY(!m_view->isColumnHidden(NodeTableModel::Address));
    }

    void keepsTheAddressWhenANodeBecomesSuspect() {
        EventBuilder builder;
        applyEvents(builder.joined("d", 1, std::string(40, 'x')));
        m_view->resize(380, 300);
        QTRY_VERIFY(m_view->isColumnHidden(NodeTableModel::Address));
        for (int width = 380; width < 900 && m_view->isColumnHidden(NodeTableModel::Address);
             ++width) {
            m_view->resize(width, 300);
            QCoreApplication::processEvents();
        }
        const int stateWidth = m_view->columnWidth(NodeTableModel::StateColumn);
        applyEvents(builder.suspected("d", "a", 5000));
        QTRY_VERIFY(m_view->columnWidth(NodeTableModel::StateColumn) > stateWidth);
        QVERIFY(!m_view->isColumnHidden(NodeTableModel::Address));
        QTRY_COMPARE(m_view->horizontalScrollBar()->maximum(), 0);
    }

    void keepsUserColumnWidth() {
        constexpr int kSuspectedBy = NodeTableModel::SuspectedBy;
        const QHeaderView& header = *m_view->horizontalHeader();
        QTRY_VERIFY(!header.stretchLastSection());
        const auto edge = [&] {
            const int right =
                header.sectionViewportPosition(kSuspectedBy) + header.sectionSize(kSuspectedBy);
            return header.viewport()->mapTo(m_view.get(), QPoint(right - 1, header.height() / 2));
        };
        // Send the events through the window, like real mouse input.
        QWindow* window = m_view->windowHandle();
        const QPoint from = edge();
        const int given = m_view->columnWidth(kSuspectedBy);
        QTest::mousePress(window, Qt::LeftButton, {}, from);
        QTest::mouseMove(window, from + QPoint(30, 0));
        QTest::mouseMove(window, from + QPoint(60, 0));
        QTest::mouseRelease(window, Qt::LeftButton, {}, from + QPoint(60, 0));
        const int resized = m_view->columnWidth(kSuspectedBy);
        QCOMPARE(resized, given + 60);
        m_view->resize(1400, 300);
        QTRY_COMPARE(header.length(), m_view->viewport()->width());
        QCOMPARE(m_view->columnWidth(kSuspectedBy), resized);

        NodeTableView next;
        next.setNodeModel(m_model.get());
        next.setColumnStates(m_view->columnStates());
        next.resize(1400, 300);
        next.show();
        QTRY_COMPARE(next.horizontalHeader()->length(), next.viewport()->width());
        QCOMPARE(next.columnWidth(kSuspectedBy), resized);
        next.setColumnHidden(kSuspectedBy, true);
        next.resize(1300, 300);
        next.setColumnHidden(kSuspectedBy, false);
        next.resize(1400, 300);
        QCOMPARE(next.columnWidth(kSuspectedBy), resized);
    }

    void savesAndRestoresColumns() {
        m_view->setColumnHidden(NodeTableModel::Tags, true);
        const QVariantMap states = m_view->columnStates();
        NodeTableView other;
        other.setNodeModel(m_model.get());
        other.setColumnStates(states);
        QVERIFY(other.isColumnHidden(NodeTableModel::Tags));
    }

    void showsConsulColumnsUnlessHidden() {
        using Model = NodeTableModel;
        const auto show = [&](const std::string& meta) {
            EventBuilder builder;
            m_model->reset({});
            applyEvents(addPollRound(
                builder,
                {MemberViewBuilder("a").add("a", swimscope::wire::NodeState::Alive, 1, meta)}));
        };
        show({});
        QVERIFY(m_view->isColumnHidden(Model::Type) && !m_view->isColumnHidden(Model::Tags));
        show(consulTags());
        QVERIFY(!m_view->isColumnHidden(Model::Type) && !m_view->isColumnHidden(Model::Build));
        QVERIFY(m_view->isColumnHidden(Model::Segment) && m_view->isColumnHidden(Model::Tags));
        m_view->setColumnHidden(Model::Build, true);
        show({});
        QVERIFY(m_view->isColumnHidden(Model::Type) && !m_view->isColumnHidden(Model::Tags));
        show(consulTags());
        QVERIFY(!m_view->isColumnHidden(Model::Type) && m_view->isColumnHidden(Model::Build));
    }

    void clearsSelectionWhenRowIsRemoved() {
        m_view->selectNode("b");
        QSignalSpy selected(m_view.get(), &NodeTableView::nodeSelected);
        m_model->setFilter("name:a | name:c");
        QCOMPARE(m_model->rowCount(), 2);
        QVERIFY(m_view->selectionModel()->selectedRows().isEmpty());
        QCOMPARE(selected.size(), 0);
    }

    void togglesColumnsAndKeepsOne() {
        withColumnMenu([](QMenu& menu) {
            QCOMPARE(menu.actions().size(), qsizetype(NodeTableModel::ColumnCount));
            menu.actions().at(NodeTableModel::Address)->trigger();
        });
        QVERIFY(m_view->isColumnHidden(NodeTableModel::Address));
        withColumnMenu([](QMenu& menu) { menu.actions().at(NodeTableModel::Address)->trigger(); });
        QVERIFY(!m_view->isColumnHidden(NodeTableModel::Address));
        for (int column = 1; column < NodeTableModel::ColumnCount; ++column) {
            m_view->setColumnHidden(column, true);
        }
        withColumnMenu([](QMenu& menu) {
            QVERIFY(!menu.actions().at(0)->isEnabled());
            QVERIFY(menu.actions().at(1)->isEnabled());
        });
    }

    void addsSortsAndRestoresColumnOfMetadataField() {
        const int kPort = NodeTableModel::ColumnCount;
        EventBuilder builder;
        applyEvents(builder.joined("a", 1, "{\"http\":{\"port\":443}}")
                        .joined("b", 1, "{\"http\":{\"port\":80}}"));
        const auto togglePort = [](QMenu& menu) {
            QAction* action = menu.findChild<QMenu*>("tagColumnMenu")->actions().at(0);
            QCOMPARE(action->text(), "http.port");
            action->trigger();
        };
        withColumnMenu(togglePort);
        QCOMPARE(m_model->headerData(kPort, Qt::Horizontal, Qt::DisplayRole), "http.port");
        m_model->setFilter("tag.http.port:80 | tag.http.port:443");
        m_view->sortByColumn(kPort, Qt::AscendingOrder);
        QCOMPARE(rows(*m_model, {NodeTableModel::Name, kPort}), QStringList({"b 80", "a 443"}));

        const QVariantMap states = m_view->columnStates();
        withColumnMenu(togglePort);
        QCOMPARE(m_model->columnCount(), kPort);
        QCOMPARE(m_view->horizontalHeader()->sortIndicatorSection(), NodeTableModel::StateColumn);
        m_view->setColumnStates(states);
        QCOMPARE(rows(*m_model, {NodeTableModel::Name, kPort}), QStringList({"b 80", "a 443"}));
    }

    void sharesTagColumnsBetweenLayouts() {
        const auto show = [this](const std::string& meta) {
            m_model->reset({});
            EventBuilder builder;
            applyEvents(addPollRound(
                builder,
                {MemberViewBuilder("a").add("a", swimscope::wire::NodeState::Alive, 1, meta)}));
        };
        const int kFixed = NodeTableModel::ColumnCount;
        const QHeaderView& header = *m_view->horizontalHeader();
        m_view->setColumnStates({{"tags", QStringList{"zone", "team"}}});
        m_view->sortByColumn(kFixed + 1, Qt::AscendingOrder);
        show(consulTags());
        QCOMPARE(header.count(), kFixed + 2);
        m_model->setTagColumnShown("zone", false);
        show({});
        QCOMPARE(header.count(), kFixed + 1);
        m_model->setTagColumnShown("rack", true);
        show(consulTags());
        QCOMPARE(header.count(), kFixed + 2);
        for (const int column : {kFixed, kFixed + 1}) {
            QCOMPARE(header.logicalIndex(header.visualIndex(column)), column);
            QVERIFY(!header.isSectionHidden(column));
        }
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
