#include "gui/pages/member_views/member_views_page.h"

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/member_views/member_views_model.h"
#include "gui/pages/member_views/member_views_matrix.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MemberViewsPageTest : public QObject {
    Q_OBJECT

    std::unique_ptr<MemberViewsModel> m_model;
    std::unique_ptr<MemberViewsPage> m_view;
    EventBuilder m_builder;

    template <typename Widget>
    Widget& find(const char* name) {
        return *m_view->findChild<Widget*>(QLatin1String(name));
    }
    void applyViews(const std::vector<MemberViewBuilder>& tables) {
        addPollRound(m_builder, tables);
        poller::PollProgress progress;
        progress.known = tables.size();
        progress.answered = tables.size();
        progress.done = true;
        progress.elapsed = std::chrono::milliseconds(1900);
        m_builder.add(poller::PollerEvent{progress});
        m_model->apply(m_builder.take());
        m_model->startPendingBuild();
    }

private Q_SLOTS:
    void init() {
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        m_model = std::make_unique<MemberViewsModel>();
        m_view = std::make_unique<MemberViewsPage>(*m_model);
        m_view->resize(1100, 600);
        m_view->show();
    }
    void cleanup() { m_view.reset(); }

    void explainsEmptyState() {
        QVERIFY(find<QLabel>("memberViewsEmpty").isVisible());
        QVERIFY(!find<QPushButton>("emptyPoll").isVisible());
        m_view->setPollEnabled(true);
        QSignalSpy requested(m_view.get(), &MemberViewsPage::pollRequested);
        find<QPushButton>("emptyPoll").click();
        find<QPushButton>("pollAgain").click();
        QCOMPARE(requested.count(), 2);
    }

    void showsPollSummary() {
        applyViews(partitionedCluster());
        QCOMPARE(find<QLabel>("pollProgress").text(),
                 QStringLiteral("5/5 responding · polled in 1.9 s"));
        QVERIFY(m_view->matrix().isVisible());
    }

    void selectsCellHiddenByFilter() {
        applyViews(partitionedCluster());
        find<QCheckBox>("disagreementsOnly").setChecked(true);
        m_view->selectCell("x", "c");
        QCOMPARE(find<QLabel>("viewPair").text(), QStringLiteral("x as reported by c"));
        QVERIFY(!find<QCheckBox>("disagreementsOnly").isChecked());
        m_view->selectCell("d", "nobody");
        QCOMPARE(find<QLabel>("viewPair").text(), QStringLiteral("d as reported by a"));
    }

    void describesSelectedCell() {
        applyViews(partitionedCluster());
        m_view->selectNode("d");
        QCOMPARE(find<QLabel>("viewPair").text(), QStringLiteral("d as reported by a"));
        QCOMPARE(find<QLabel>("viewCaption").text(), QStringLiteral("dead at incarnation 1"));
        QCOMPARE(find<QLabel>("viewSelfReported").text(), QStringLiteral("alive at incarnation 1"));
        QVERIFY(find<QLabel>("viewMeaning").text().contains("will refute"));
        QSignalSpy requested(m_view.get(), &MemberViewsPage::nodeRequested);
        find<QPushButton>("viewShowNode").click();
        QCOMPARE(requested.at(0).at(0).value<NodeName>(), NodeName("d"));
    }

    void ticksSafelyWhileHidden() {
        applyViews(partitionedCluster());
        m_view->selectCell("x", "c");
        m_view->hide();
        m_model->clear();
        m_view->tick({});
        m_view->show();
        QVERIFY(find<QLabel>("memberViewsEmpty").isVisible());
        QVERIFY(m_view->selectedText().isEmpty());
    }

    void exportsSelectedAndVisibleRows() {
        applyViews(partitionedCluster());
        QVERIFY(m_view->rowContext().members.isEmpty());
        m_view->selectNode("d");
        QCOMPARE(m_view->rowContext().members, (NodeNames{"d", "a"}));
        QCOMPARE(m_view->exportRows(TablePage::RowScope::Selected).count, 5);
        QCOMPARE(m_view->exportRows(TablePage::RowScope::Visible).count, 30);
        find<QCheckBox>("disagreementsOnly").click();
        QCOMPARE(m_view->exportRows(TablePage::RowScope::Visible).count, 25);
    }

    void hasAccessibleNames() {
        applyViews(partitionedCluster());
        m_view->selectNode("d");
        QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(MemberViewsPageTest)
#include "member_views_page_test.moc"
