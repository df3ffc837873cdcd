#include "gui/pages/compare/state_page.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/payload/comparison.h"
#include "engine/products/products.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_clock.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/view_builder.h"

namespace swimscope::gui {

class StatePageTest : public QObject {
    Q_OBJECT

    FindingsModel m_findings;
    SessionClock m_clock;

    static poller::MemberView makeView(const std::string& node, std::string_view state) {
        return *swimscope::test::ViewBuilder(node).alive(node).state(base::toBytes(state)).build();
    }
    void poll(const std::vector<poller::MemberView>& views) {
        diagnosis::Analyzer analyzer{products::all()};
        for (const poller::MemberView& view : views) {
            analyzer.apply(view.receivedAt,
                           poller::FetchSucceeded{std::make_shared<poller::MemberView>(view)});
        }
        events::FeedRecord record;
        record.value = events::StatusUpdate{analyzer.evaluate(views.back().receivedAt)};
        m_findings.apply({record});
    }
    static QString content(const StatePage& page) {
        return page.findChild<QPlainTextEdit*>()->toPlainText();
    }

    static bool showsText(const StatePage& page, const QString& text) {
        return std::ranges::count(page.findChildren<QLabel*>(), text, &QLabel::text) > 0;
    }

private Q_SLOTS:
    void init() { m_findings.clear(); }

    void comparesTwoNodesAndFollowsTheSelectedOne() {
        StatePage page(m_findings, m_clock);
        page.show();
        poll({makeView("a", R"({"k":1,"v":2})"), makeView("b", R"({"v":3,"k":1})")});
        QTRY_COMPARE(page.table().model()->rowCount(), 2);
        page.table().selectRow(1);
        QCOMPARE(page.findChild<QComboBox*>()->findText("Compare with b"), -1);
        page.findChild<QComboBox*>()->setCurrentText("Compare with a");
        QCOMPARE(content(page), "- v: 2\n+ v: 3");
        poll({makeView("a", R"({"k":[1,2],"v":2})"), makeView("b", R"({"w":3,"k":[2,1]})")});
        QTRY_COMPARE(
            content(page),
            "- k: [1,2]\n+ k: [2,1]\nThese lists differ only in order.\n\n- v: 2\n\n+ w: 3");
        poll({makeView("a", "one"), makeView("b", "two")});
        QTRY_COMPARE(content(page), "- one\n+ two");
        m_findings.clear();
        QVERIFY(!page.table().isVisible());
    }

    void claimsNoAbsenceOfStateThatPollsCannotSee() {
        StatePage page(m_findings, m_clock);
        page.show();
        poll({makeView("a", "")});
        QTRY_VERIFY(page.findChild<QLabel*>("stateEmpty")->text().contains("only during a join"));
    }

    void findsTheNodesThatHaveAKey() {
        StatePage page(m_findings, m_clock);
        page.show();
        poll({makeView("a", R"({"\u0073ku":1})"), makeView("b", R"({"sku":1})"),
              makeView("c", "\x81\xa3sku\xcd\x12\x67"),
              makeView("d", std::string_view("\xff\0\0zone", 7))});
        QTRY_COMPARE(page.table().model()->rowCount(), 3);
        auto& filter = *page.findChild<QLineEdit*>();
        for (const auto& [text, count] :
             {std::pair{"SKU", 3}, {"4711", 1}, {"sku !4711", 2}, {"zone", 1}, {"none", 0}}) {
            filter.setText(text);
            const QString expected = QStringLiteral("%1 of 4 nodes").arg(count);
            QTRY_VERIFY(showsText(page, expected));
        }
        poller::MemberView dropped = makeView("b", "");
        dropped.partial = true;
        dropped.omitted = {4, payload::digestByValue(base::toBytes("text"))};
        poll({makeView("a", "none"), dropped});
        QTRY_VERIFY(showsText(page, "1 of 2 nodes (1 not searched)"));
    }

    void keepsAFetchedStateAfterTheNextPoll() {
        StatePage page(m_findings, m_clock);
        page.show();
        const poller::MemberView complete = makeView("a", std::string(2'000'000, '\n'));
        poller::MemberView dropped = makeView("a", "");
        dropped.partial = true;
        dropped.omitted = {complete.userState.size(), payload::digestByValue(complete.userState)};
        poll({dropped});
        auto* fetch = page.findChild<QPushButton*>("fetchStateButton");
        auto* save = page.findChild<QPushButton*>("saveStateButton");
        QTRY_VERIFY(fetch->isVisible());
        QVERIFY(!save->isVisible());
        const QSignalSpy requests(&page, &StatePage::fetchRequested);
        fetch->click();
        QCOMPARE(requests.size(), 1);
        poll({complete});
        QTRY_VERIFY(save->isVisible());
        poll({dropped, makeView("b", "small")});
        QTRY_COMPARE(page.table().model()->rowCount(), 2);
        QVERIFY(save->isVisible() && !fetch->isVisible());
    }
};

}  // namespace swimscope::gui

using swimscope::gui::StatePageTest;
SWIMSCOPE_GUI_TEST(StatePageTest)
#include "state_page_test.moc"
