#include "gui/models/nodes/node_summary.h"

#include <QtTest>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using swimscope::gui::test::EventBuilder;

class NodeSummaryTest : public QObject {
    Q_OBJECT

    NodeStore m_store;

    void applyEvents(EventBuilder& events) {
        for (const auto& report : events.take()) {
            m_store.apply(report);
        }
    }

private Q_SLOTS:
    void init() { m_store = NodeStore(); }

    void sortsVocabularyNaturally() {
        EventBuilder events;
        applyEvents(events.joined("web-10", 1, "role=db zone=a").joined("web-9", 1, "role=web"));
        const FilterVocabulary vocabulary = collectFilterVocabulary(m_store);
        QCOMPARE(vocabulary.names, (QStringList{"web-9", "web-10"}));
        QCOMPARE(vocabulary.tags.value("role"), (QStringList{"db", "web"}));
        QCOMPARE(vocabulary.tags.value("zone"), QStringList{"a"});
    }

    void computesSparklineScaleFromSamples() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b"));
        QVERIFY(!computeSparklineScale(m_store));
        for (int i = 0; i < 100; ++i) {
            events.probeAcked("a", 2).probeFailed("b");
        }
        applyEvents(events);
        QCOMPARE(*computeSparklineScale(m_store), 4ms);
        for (int i = 0; i < 60; ++i) {
            events.probeAcked("b", 50);
        }
        applyEvents(events);
        QCOMPARE(*computeSparklineScale(m_store), 50ms);
    }
};

SWIMSCOPE_GUI_TEST(NodeSummaryTest)
#include "node_summary_test.moc"
