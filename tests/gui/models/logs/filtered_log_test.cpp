#include "gui/models/logs/filtered_log.h"

#include <QStringList>
#include <QtTest>

#include "tests/gui/support/test_program.h"

using swimscope::gui::FilteredLog;

namespace {

struct Entry {
    int value = 0;
    std::size_t weight = 1;
    std::size_t memoryUsage() const { return weight; }
};

}  // namespace

class FilteredLogTest : public QObject {
    Q_OBJECT

    QStringList m_hookCalls;

    FilteredLog<Entry> makeLog(std::size_t maxLines, std::size_t maxBytes) {
        m_hookCalls.clear();
        const auto range = [this](const char* word) {
            return [this, word](int first, int last) {
                m_hookCalls
                    << QStringLiteral("%1 %2-%3").arg(QLatin1String(word)).arg(first).arg(last);
            };
        };
        return {maxLines, maxBytes, {range("insert"), [] {}, range("remove"), [] {}}};
    }
    static std::vector<Entry> entries(int from, int to, std::size_t weight = 1) {
        std::vector<Entry> list;
        for (int i = from; i <= to; ++i) {
            list.push_back({i, weight});
        }
        return list;
    }
    static QList<int> values(const FilteredLog<Entry>& log) {
        QList<int> list;
        for (int row = 0; row < log.rowCount(); ++row) {
            list << log.at(row).value;
        }
        return list;
    }
    static bool isEven(const Entry& entry) { return entry.value % 2 == 0; }

private Q_SLOTS:
    void dropsOldestLines() {
        auto log = makeLog(4, 1000);
        log.append(entries(1, 3));
        const std::uint64_t first = log.lineNumberAt(0);
        const std::uint64_t third = log.lineNumberAt(2);
        log.append(entries(4, 6));
        QCOMPARE(values(log), (QList<int>{3, 4, 5, 6}));
        QCOMPARE(m_hookCalls, (QStringList{"insert 0-2", "remove 0-1", "insert 1-3"}));
        QCOMPARE(log.findRow(third), 0);
        QCOMPARE(log.findRow(first), -1);
    }

    void enforcesByteLimit() {
        auto log = makeLog(100, 50);
        log.append(entries(1, 5, 10));
        log.append(entries(6, 6, 30));
        QCOMPARE(values(log), (QList<int>{4, 5, 6}));
        QCOMPARE(log.memoryUsage(), std::size_t(50));
        log.append(entries(7, 7, 5000));
        QCOMPARE(values(log), QList<int>{7});
        log.append(entries(8, 8, 1));
        QCOMPARE(values(log), QList<int>{8});
    }

    void keepsTheEndOfAnOversizedBatch() {
        auto log = makeLog(3, 1000);
        log.append(entries(1, 10));
        QCOMPARE(values(log), (QList<int>{8, 9, 10}));
        auto heavy = makeLog(100, 25);
        heavy.append(entries(1, 10, 10));
        QCOMPARE(values(heavy), (QList<int>{9, 10}));
    }

    void showsOnlyMatchingLines() {
        auto log = makeLog(4, 1000);
        log.append(entries(1, 4));
        log.setFilter(isEven);
        log.search([] { return true; });
        QCOMPARE(values(log), (QList<int>{2, 4}));
        m_hookCalls.clear();
        log.append(entries(5, 5));
        QCOMPARE(m_hookCalls, QStringList());
        log.append(entries(6, 6));
        QCOMPARE(m_hookCalls, (QStringList{"remove 0-0", "insert 1-1"}));
        QCOMPARE(values(log), (QList<int>{4, 6}));
        QCOMPARE(log.findRow(log.lineNumberAt(1)), 1);
        QCOMPARE(log.findRow(log.lineNumberAt(1) - 1), -1);
        log.setFilter({});
        QCOMPARE(values(log), (QList<int>{3, 4, 5, 6}));
    }

    void keepsTheEarlierResultsUntilTheSearchReachesThem() {
        auto log = makeLog(7, 1000);
        log.append(entries(1, 6));
        log.setFilter(isEven);
        int budget = 3;
        const auto canContinue = [&budget] { return budget-- > 0; };
        log.search(canContinue);
        QCOMPARE(values(log), (QList<int>{2, 4, 5, 6}));
        QVERIFY(log.isSearching());

        log.append(entries(7, 9));
        log.dropIf([](const Entry& entry) { return entry.value == 4; });
        QCOMPARE(values(log), (QList<int>{5, 6, 8}));
        budget = 10;
        log.search(canContinue);
        QCOMPARE(values(log), (QList<int>{6, 8}));
        QVERIFY(!log.isSearching());
    }

    void neverReusesNumbers() {
        auto log = makeLog(4, 1000);
        log.append(entries(1, 2));
        const std::uint64_t second = log.lineNumberAt(1);
        log.clear();
        QCOMPARE(log.rowCount(), 0);
        QCOMPARE(log.memoryUsage(), std::size_t(0));
        log.append(entries(3, 3));
        QVERIFY(log.lineNumberAt(0) > second);
        QCOMPARE(log.findRow(second), -1);
    }
};

SWIMSCOPE_GUI_TEST(FilteredLogTest)
#include "filtered_log_test.moc"
