#include "gui/pages/events/events_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>

#include "gui/models/logs/event_log_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class EventsPageTest : public QObject {
    Q_OBJECT

    std::unique_ptr<EventLogModel> m_model;
    std::unique_ptr<EventsPage> m_view;

    QTableView& table() { return *m_view->findChild<QTableView*>("eventTable"); }
    QPushButton& newEventsButton() { return *m_view->findChild<QPushButton*>("newEventsButton"); }
    QScrollBar& bar() { return *table().verticalScrollBar(); }
    void addEvents(int count) {
        EventBuilder builder;
        for (int i = 0; i < count; ++i) {
            builder.joined("node-" + std::to_string(i));
        }
        m_model->apply(builder.take());
    }

private Q_SLOTS:
    void init() {
        m_view.reset();
        m_model = std::make_unique<EventLogModel>();
        m_view = std::make_unique<EventsPage>(*m_model);
        m_view->resize(900, 300);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get(), kTimeoutMs));
    }

    void scrollsToNewEvents() {
        addEvents(100);
        QTRY_COMPARE(bar().value(), bar().maximum());
        addEvents(50);
        QVERIFY(m_view->isFollowingTail());
        QTRY_COMPARE(bar().value(), bar().maximum());
        QVERIFY(newEventsButton().isHidden());
    }

    void countsNewEventsWhileScrolledUp() {
        addEvents(100);
        QTRY_VERIFY(bar().maximum() > 10);
        bar().setValue(0);
        QVERIFY(!m_view->isFollowingTail());
        addEvents(7);
        QCOMPARE(bar().value(), 0);
        QVERIFY(!newEventsButton().isHidden());
        QVERIFY2(newEventsButton().text().contains("7"), qPrintable(newEventsButton().text()));
        newEventsButton().click();
        QVERIFY(m_view->isFollowingTail());
        QTRY_COMPARE(bar().value(), bar().maximum());
        QVERIFY(newEventsButton().isHidden());
    }

    void indicatesTruncatedLog() {
        const auto& count = *m_view->findChild<QLabel*>("filterCount");
        addEvents(EventLogModel::kMaxRows);
        QVERIFY2(!count.text().contains("last", Qt::CaseInsensitive), qPrintable(count.text()));
        addEvents(1);
        QVERIFY2(count.text().startsWith("Last "), qPrintable(count.text()));
        m_view->addFilterTerm("node-1");
        QVERIFY2(count.text().contains("last"), qPrintable(count.text()));
    }

    void resumesAutoScrollAtBottom() {
        addEvents(100);
        QTRY_VERIFY(bar().maximum() > 10);
        bar().setValue(0);
        bar().setValue(bar().maximum());
        QVERIFY(m_view->isFollowingTail());
    }

    void filtersAndExplainsEmptyState() {
        auto* empty = m_view->findChild<QLabel*>("eventsEmpty");
        QVERIFY(!empty->isHidden());
        addEvents(3);
        QVERIFY(empty->isHidden());
        m_view->findChild<QLineEdit*>("filterField")->setText("node-2");
        QCOMPARE(m_model->rowCount(), 1);
        m_view->findChild<QLineEdit*>("filterField")->setText("nothing like it");
        QVERIFY(!empty->isHidden());
    }

    /// Alertmanager nodes that start at the same time have long names with a common prefix. The
    /// names must still differ after they are elided.
    void keepsLongNamesDistinguishable() {
        const QList<QByteArray> names{"01MAMXSVC4CB6J1Q2VHN8RQGN6", "01MAMXSVC9ZK3T5W7Y0E2DFP1A",
                                      "01MAMXSVCX8H6M4R2S0V9BJT7K"};
        EventBuilder builder;
        for (int i = 0; i < 3; ++i) {
            builder.died(names[i].toStdString(), names[(i + 1) % 3].toStdString());
        }
        m_model->apply(builder.take());
        // The columns are fitted in the event loop.
        QTRY_VERIFY(table().columnWidth(EventLogModel::Source) > 150);
        QHash<int, QSet<QString>> seen;
        for (const PaintedText& line : paintedTexts(*table().viewport())) {
            seen[table().columnAt(static_cast<int>(line.bounds.center().x()))].insert(line.text);
        }
        for (const int column :
             {EventLogModel::Node, EventLogModel::Source, EventLogModel::Detail}) {
            QVERIFY2(seen[column].size() == 3,
                     qPrintable(QStringList(seen[column].values()).join('\n')));
        }
    }

    void doubleClickSelectsNode() {
        addEvents(3);
        QSignalSpy selected(m_view.get(), &EventsPage::nodeActivated);
        table().setCurrentIndex(m_model->index(1, 0));
        Q_EMIT table().doubleClicked(table().currentIndex());
        QCOMPARE(selected.at(0).at(0).value<std::optional<NodeName>>(), NodeName("node-1"));
    }

    void doubleClickOnFindingOpensFindings() {
        EventBuilder builder;
        builder.add(swimscope::diagnosis::FindingEvent{});
        m_model->apply(builder.take());
        QSignalSpy findings(m_view.get(), &EventsPage::findingsRequested);
        table().setCurrentIndex(m_model->index(0, 0));
        Q_EMIT table().doubleClicked(table().currentIndex());
        QCOMPARE(findings.count(), 1);
    }

    void hasAccessibleNames() { QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString()); }
};

SWIMSCOPE_GUI_TEST(EventsPageTest)
#include "events_page_test.moc"
