#include "gui/views/findings_view.h"

#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>

#include "gui/models/findings_model.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/pictures.h"
#include "tests/gui/support/reports.h"
#include "tests/gui/support/statuses.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class FindingsViewTest : public QObject {
    Q_OBJECT

    template <typename Widget>
    static Widget& find(QWidget& view, const char* name) {
        return *view.findChild<Widget*>(QLatin1String(name));
    }

private Q_SLOTS:
    void saysSoWhenNothingIsAmiss() {
        FindingsModel model;
        FindingsView view(model);
        view.show();
        QVERIFY(find<QLabel>(view, "findingsEmpty").isVisible());
        QVERIFY(!find<QListView>(view, "findingsList").isVisible());
        const QString unasked = find<QLabel>(view, "findingsEmpty").text();
        Story story;
        model.apply(story.add(observe::Concluded{StatusBuilder().healthy()}).take());
        auto& empty = find<QLabel>(view, "findingsEmpty");
        QVERIFY(empty.text() != unasked);
        view.resize(900, 500);
        QCoreApplication::processEvents();
        const auto lines = paintedTexts(empty);
        QVERIFY(!lines.isEmpty());
        QVERIFY(qAbs(lines.first().ink.center().x() - empty.rect().center().x()) < 20);
        QVERIFY(qAbs(lines.first().ink.center().y() - empty.rect().center().y()) < 20);
    }

    void showsTheChosenFindingAndItsMember() {
        FindingsModel model;
        FindingsView view(model);
        view.resize(900, 500);
        view.show();
        Story story;
        model.apply(story.add(observe::Concluded{StatusBuilder().dead("g").dead("h")}).take());
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), QStringLiteral("The member g is gone"));
        QVERIFY(find<QLabel>(view, "findingEvidence").text().contains("its port refuses"));
        QCOMPARE(find<QLabel>(view, "findingAdvice").text(), QStringLiteral("Start g again."));
        QCOMPARE(find<QLabel>(view, "findingCount1").text(), QStringLiteral("2"));
        view.select(1);
        QSignalSpy wanted(&view, &FindingsView::nodeRequested);
        find<QPushButton>(view, "findingShow").click();
        QCOMPARE(wanted.at(0).at(0).toString(), QStringLiteral("h"));
        QCOMPARE(view.subject().members.value(0), QStringLiteral("h"));
        QVERIFY(asJson(view.plainRows(TablePage::Rows::Chosen)).contains("\"warning\""));
        QCOMPARE(view.plainRows(TablePage::Rows::Shown).count, 2);
        // Another one comes; the chosen one stays chosen.
        model.apply(
            story.add(observe::Concluded{StatusBuilder().dead("f").dead("g").dead("h")}).take());
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), QStringLiteral("The member h is gone"));
        QCOMPARE(nameless(view).join('\n'), QString());
    }

    void asksWhereTheLostAreOnlyWhenToldTo() {
        FindingsModel model;
        FindingsView view(model);
        view.show();
        Story story;
        model.apply(story.add(observe::Concluded{StatusBuilder().lost("g").dead("h")}).take());
        auto& search = find<QPushButton>(view, "findingSearch");
        QVERIFY(!search.isVisible());
        view.setAsksBefore(true);
        QVERIFY(search.isVisible());
        QSignalSpy wanted(&view, &FindingsView::searchRequested);
        search.click();
        QCOMPARE(wanted.count(), 1);
        view.select(1);
        QVERIFY(!search.isVisible());
    }

    void acknowledgesTheDeadNodesOfAFinding() {
        FindingsModel model;
        FindingsView view(model);
        view.resize(900, 500);
        view.show();
        Story story;
        model.apply(
            story.add(observe::Concluded{StatusBuilder().forgotten({"g", "h"}).dead("i")}).take());
        auto& button = find<QPushButton>(view, "findingAcknowledge");
        QVERIFY(button.isVisible());
        QSignalSpy wanted(&view, &FindingsView::acknowledgeRequested);
        button.click();
        QCOMPARE(wanted.at(0).at(0).toStringList(), (QStringList{"g", "h"}));
        QVERIFY(wanted.at(0).at(1).toBool());
        model.apply(story
                        .add(observe::Concluded{
                            StatusBuilder().forgotten({"g", "h"}).acknowledged().dead("i")})
                        .take());
        QVERIFY(model.index(0, 0).data(FindingsModel::AcknowledgedRole).toBool());
        QCOMPARE(button.text(), QStringLiteral("Undo acknowledgment"));
        button.click();
        QVERIFY(!wanted.at(1).at(1).toBool());
        view.select(1);
        QVERIFY(!button.isVisible());
    }

    void namesTheMemberToTheEndWhileTheCardIsFilledAnew() {
        FindingsModel model;
        FindingsView view(model);
        Story story;
        model.apply(story.add(observe::Concluded{StatusBuilder().dead("g").dead("h")}).take());
        QString shown;
        connect(&view, &FindingsView::nodeRequested, this, [&](const QString& name) {
            view.select(1);
            shown = name;
        });
        find<QPushButton>(view, "findingShow").click();
        QCOMPARE(shown, QStringLiteral("g"));
    }

    void tellsWhatIsOverFromWhatLasts() {
        FindingsModel model;
        FindingsView view(model);
        view.resize(900, 500);
        view.show();
        Story story;
        const base::Instant since = story.instant();
        story.after(60000);
        model.apply(story
                        .add(observe::Concluded{
                            StatusBuilder().dead("g").over("h", since, story.instant())})
                        .take());
        auto& list = find<QListView>(view, "findingsList");
        QVERIFY(!list.isRowHidden(0) && !list.isRowHidden(1));
        find<QToolButton>(view, "findingsShown2").click();
        QVERIFY(list.isRowHidden(0) && !list.isRowHidden(1));
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), QStringLiteral("The member h is gone"));
        QVERIFY(!find<QLabel>(view, "findingAdvice").isVisible());
        find<QToolButton>(view, "findingsShown1").click();
        QVERIFY(!list.isRowHidden(0) && list.isRowHidden(1));
        QVERIFY(find<QLabel>(view, "findingAdvice").isVisible());
        view.select(1);
        QVERIFY(!list.isRowHidden(1));
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), QStringLiteral("The member h is gone"));
    }

    void mutesAlertsAboutTheChosenOne() {
        FindingsModel model;
        FindingsView view(model);
        view.show();
        Story story;
        model.apply(story.add(observe::Concluded{StatusBuilder().dead("g")}).take());
        auto& mute = find<QPushButton>(view, "findingMute");
        QVERIFY(!mute.isVisible());
        QStringList muted;
        view.setMutes([&](const QString& key) { return muted.contains(key); });
        connect(&view, &FindingsView::muteRequested, this,
                [&](const QString& key, bool) { muted << key; });
        QVERIFY(mute.isVisible() && !mute.isChecked());
        mute.click();
        QCOMPARE(muted, QStringList{"dead g"});
        QVERIFY(mute.isChecked());
    }

    void checksLinksByMeasuringThem() {
        FindingsModel model;
        FindingsView view(model);
        Story story;
        model.apply(story
                        .add(observe::Concluded{StatusBuilder().finding(
                            diagnosis::CauseCode::LinkOneWay, "a", diagnosis::Severity::Warning)})
                        .take());
        view.setCanSweep(true);
        QSignalSpy measured(&view, &FindingsView::measureRequested);
        QSignalSpy read(&view, &FindingsView::sweepRequested);
        find<QPushButton>(view, "findingCheck").click();
        QCOMPARE(measured.count(), 1);
        QCOMPARE(read.count(), 0);
    }

    void sweepsOnlyWhenItCan() {
        FindingsModel model;
        FindingsView view(model);
        view.setCanSweep(true);
        QSignalSpy wanted(&view, &FindingsView::sweepRequested);
        find<QPushButton>(view, "findingCheck").click();
        QCOMPARE(wanted.count(), 1);
        view.setCanSweep(false);
        find<QPushButton>(view, "findingCheck").click();
        QCOMPARE(wanted.count(), 1);
    }
};

SWIMSCOPE_GUI_TEST(FindingsViewTest)
#include "findings_view_test.moc"
