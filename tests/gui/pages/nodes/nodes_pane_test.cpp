#include "gui/pages/nodes/nodes_pane.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/nodes/node_table_view.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class NodesPaneTest : public QObject {
    Q_OBJECT

    std::unique_ptr<NodeTableModel> m_model;
    std::unique_ptr<NodesPane> m_view;

    QLineEdit& field() { return *m_view->findChild<QLineEdit*>("filterField"); }
    QString count() { return m_view->findChild<QLabel*>("filterCount")->text(); }
    bool showsPlaceholder() { return !m_view->findChild<QWidget*>("nodesEmpty")->isHidden(); }
    void fill() {
        EventBuilder builder;
        m_model->apply(builder.joined("a").joined("b").suspected("b", "a").take());
    }

private Q_SLOTS:
    void init() {
        m_view.reset();
        m_model = std::make_unique<NodeTableModel>();
        m_view = std::make_unique<NodesPane>(*m_model);
        m_view->resize(900, 400);
        m_view->show();
    }

    void explainsEmptyState() {
        QVERIFY(showsPlaceholder());
        fill();
        QVERIFY(!showsPlaceholder());
        field().setText("name:nobody");
        QVERIFY(showsPlaceholder());
        m_view->findChild<QPushButton*>("clearFilterButton")->click();
        QVERIFY(!showsPlaceholder());
        QCOMPARE(m_model->rowCount(), m_model->totalCount());
    }

    void countsTheColumnsThatDoNotFitAndDropsAConstantOneFirst() {
        EventBuilder builder;
        for (const std::string id : {"1", "2", "3"}) {
            builder.joined("payment-service-0" + id, 1,
                           "build=1.20.1:920cc7c6 instance=i-0a1b2c3d4e5f" + id);
        }
        m_model->apply(builder.take());
        const auto& button = *m_view->findChild<QPushButton*>("columnsButton");
        const auto shrinkUntilDropped = [&] {
            m_view->resize(m_view->width() - 20, 400);
            return button.toolTip().contains("build");
        };
        QVERIFY(QTest::qWaitFor(shrinkUntilDropped));
        QVERIFY2(button.text().startsWith("Columns (+"), qPrintable(button.text()));
        QVERIFY(!button.toolTip().contains("instance"));
        m_view->resize(1200, 400);
        QTRY_COMPARE(button.text(), "Columns");
    }

    void countsVisibleRows() {
        fill();
        QVERIFY(count().isEmpty());
        m_view->setFilter("state:suspect");
        QCOMPARE(m_model->rowCount(), 1);
        QVERIFY2(count().startsWith("1 of 2"), qPrintable(count()));
    }

    void showsAllRowsForInvalidFilter() {
        fill();
        field().setText("state:suspect");
        field().setText("color:red");
        QCOMPARE(field().property("validity").toString(), QStringLiteral("wrong"));
        QCOMPARE(m_model->rowCount(), 2);
        QVERIFY2(count().isEmpty(), qPrintable(count()));
    }

    void showsHintForIncompleteFilter() {
        fill();
        field().setText("state:suspect");
        field().setText("state:");
        QCOMPARE(field().property("validity").toString(), QStringLiteral("incomplete"));
        QVERIFY(m_view->findChild<QLabel*>("filterError")->text().contains("Expected a value"));
        QCOMPARE(m_model->rowCount(), 2);
        // A partly typed field name also counts as incomplete, not as a search without matches.
        field().setText("stat");
        QCOMPARE(field().property("validity").toString(), QStringLiteral("incomplete"));
        QVERIFY(m_view->findChild<QLabel*>("filterError")->text().contains("state:"));
        QCOMPARE(m_model->rowCount(), 2);
        field().setText("10.");
        QCOMPARE(field().property("validity").toString(), QStringLiteral("valid"));
        QCOMPARE(m_model->rowCount(), 2);
        field().setText("xyz");
        QCOMPARE(m_model->rowCount(), 0);
    }

    void hasAccessibleNames() { QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString()); }
};

SWIMSCOPE_GUI_TEST(NodesPaneTest)
#include "nodes_pane_test.moc"
