#include "gui/views/safety_strip.h"

#include <QDateTime>
#include <QLabel>
#include <QSignalSpy>
#include <QToolButton>

#include "gui/models/session_status.h"
#include "gui/views/cluster_colour.h"
#include "gui/views/style_sheet.h"
#include "gui/views/theme.h"
#include "tests/gui/support/pictures.h"
#include "tests/gui/support/reports.h"
#include "tests/gui/support/statuses.h"
#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class SafetyStripTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SessionStatus> m_status;
    std::unique_ptr<SafetyStrip> m_strip;

    QString word() { return m_strip->findChild<QLabel*>("stripWord")->text(); }
    QString clause() { return m_strip->findChild<QLabel*>("stripClause")->text(); }
    QToolButton& pill() { return *m_strip->findChild<QToolButton*>("sendingPill"); }
    void join() {
        Story story;
        m_status->apply(story.started("scope").take());
    }
    void becomeMember(std::uint32_t listedBy, std::uint32_t of) {
        observe::ContactState state;
        state.level = ContactLevel::Join;
        state.kind = observe::ContactState::Kind::Joined;
        state.listedBy = listedBy;
        state.of = of;
        // Just now, so that no date makes it longer.
        Story story;
        state.since = story.instant() +
                      std::chrono::milliseconds(QDateTime::currentMSecsSinceEpoch() - kStart);
        m_status->apply(story.add(state).take());
    }

private Q_SLOTS:
    void init() {
        m_strip.reset();
        m_status = std::make_unique<SessionStatus>();
        m_strip = std::make_unique<SafetyStrip>(*m_status);
        m_strip->resize(800, m_strip->height());
        m_strip->show();
    }

    void saysWhatWeAreToTheCluster() {
        QCOMPARE(word(), QStringLiteral("OFFLINE"));
        QVERIFY(pill().isHidden());
        m_status->starting("scope", false);
        QCOMPARE(word(), QStringLiteral("JOINING"));
        QVERIFY(clause().contains("scope"));
        join();
        QCOMPARE(word(), QStringLiteral("JOINING"));
        becomeMember(4, 4);
        QCOMPARE(word(), QStringLiteral("JOINED"));
        m_status->leaving();
        QCOMPARE(word(), QStringLiteral("LEAVING"));
        m_status->ended({});
        QCOMPARE(word(), QStringLiteral("ENDED"));
        QVERIFY(pill().isHidden());
        QVERIFY(m_strip->accessibleName().contains("ENDED"));
    }

    void saysThatItOnlyReadsAndWhoAnswered() {
        m_status->starting({}, false, ContactLevel::Peek);
        QCOMPARE(word(), QStringLiteral("PEEK"));
        QVERIFY(clause().contains("announces nothing"));
        QVERIFY(pill().isHidden());
        auto* answers = m_strip->findChild<QLabel*>("stripHealth");
        QCOMPARE(answers->text(), QStringLiteral("no answer yet"));
        Story story;
        m_status->apply(answered(story, {Table("a").holds("a")}).take());
        QVERIFY2(answers->text().contains("answered"), qPrintable(answers->text()));
        QVERIFY(pill().isHidden());
        StatusBuilder blind;
        blind.blind(story.instant());
        m_status->apply(story.after(1000).add(observe::Concluded{blind}).take());
        QVERIFY2(answers->text().startsWith("nobody answers since"), qPrintable(answers->text()));
        m_status->starting({}, false, ContactLevel::Tap);
        QCOMPARE(word(), QStringLiteral("TAP"));
    }

    void saysWhatIsSentWhileLinksAreMeasured() {
        m_status->starting({}, false, ContactLevel::Peek);
        const QString reads = clause();
        Story story;
        observe::ContactState state;
        state.measured = 6;
        m_status->apply(story.add(state).take());
        QVERIFY2(clause().contains("pings 6 member"), qPrintable(clause()));
        state.measured = 0;
        m_status->apply(story.add(state).take());
        QCOMPARE(clause(), reads);
    }

    void locksAndAllowsSending() {
        m_status->starting("scope", false);
        QVERIFY(!m_strip->isSendingAllowed());
        QSignalSpy changed(m_strip.get(), &SafetyStrip::sendingAllowedChanged);
        const QString locked = pill().text();
        pill().click();
        QVERIFY(m_strip->isSendingAllowed());
        QCOMPARE(changed.count(), 1);
        QVERIFY(pill().text() != locked);
        QCOMPARE(pill().accessibleName(), pill().text());
        m_strip->setSendingAllowed(false);
        QCOMPARE(pill().text(), locked);
    }

    void paintsContactAsAnotherGround() {
        const QImage offline = grabbed(*m_strip);
        join();
        becomeMember(1, 1);
        QVERIFY(grabbed(*m_strip).pixelColor(700, 3) != offline.pixelColor(700, 3));
    }

    void isReadableWhileNobodyHasLetUsIn() {
        m_strip->setStyleSheet(styleSheet(theme()));
        m_strip->setCluster({}, /*production=*/true);
        m_status->starting("scope", false);
        observe::ContactState state;
        state.level = ContactLevel::Join;
        state.kind = observe::ContactState::Kind::Looking;
        Story story;
        m_status->apply(story.add(state).take());
        const QImage strip = grabbed(*m_strip);
        const auto& part = *m_strip->findChild<QWidget*>("stripProduction");
        QVERIFY(part.isVisible());
        const QColor ground = strip.pixelColor(part.x() - 3, strip.height() / 2);
        double best = 1;
        for (int y = part.y() + 4; y < part.geometry().bottom() - 3; ++y) {
            for (int x = part.x() + 4; x < part.geometry().right() - 3; ++x) {
                best = qMax(best, contrast(strip.pixelColor(x, y), ground));
            }
        }
        QVERIFY(best > 3.5);
        QVERIFY2(!pill().isVisible(), "nobody would hear it");
    }

    void givesTheReasonWhyWeAreOutsideRoom() {
        m_strip->resize(1024, m_strip->height());
        becomeMember(4, 4);
        const int row = m_strip->height();
        observe::ContactState state;
        state.level = ContactLevel::Join;
        state.kind = observe::ContactState::Kind::Refused;
        state.text = swimscope::base::sentence(
            "Members cannot ping this computer by UDP and would accuse us all the time, so we only "
            "read. We join by ourselves once they can; joining once more joins all the same.");
        Story story;
        m_status->apply(story.add(state).take());
        QTRY_VERIFY(m_strip->height() > row);
        QVERIFY2(clause().contains("all the same"), qPrintable(clause()));
        becomeMember(4, 4);
        QTRY_COMPARE(m_strip->height(), row);
    }

    void saysProductionAndBearsTheClustersColour() {
        m_status->starting("scope", false);
        auto* mark = m_strip->findChild<QLabel*>("stripProduction");
        QVERIFY(mark->isHidden());
        const QImage plain = grabbed(*m_strip);
        m_strip->setCluster(clusterColours()[2], true);
        QVERIFY(!mark->isHidden());
        QVERIFY(grabbed(*m_strip).pixelColor(2, 15) != plain.pixelColor(2, 15));
        QCOMPARE(nameless(*m_strip).join('\n'), QString());
    }

    void saysHowManyListUs() {
        m_strip->resize(1024, m_strip->height());
        m_strip->setCluster({}, /*production=*/true);
        Story story;
        m_status->apply(story.started("laptop-7f3a").take());
        becomeMember(3, 4);
        const QString said = clause().remove("<b>").remove("</b>");
        QVERIFY2(said.startsWith("as laptop-7f3a since "), qPrintable(said));
        QVERIFY2(said.endsWith("listed by 3 of 4: they probe you and see you go"),
                 qPrintable(said));
        // Where nobody could be read there is no number to tell.
        becomeMember(0, 0);
        QVERIFY2(!clause().contains("listed"), qPrintable(clause()));
    }

    void aLongNameIsShortenedAndNotTheSentence() {
        const QString name =
            "operator-laptop-of-the-night-shift-in-the-data-center-at-frankfurt-04";
        m_strip->resize(1024, m_strip->height());
        Story story;
        m_status->apply(story.started(name.toStdString()).take());
        becomeMember(4, 4);
        QVERIFY2(clause().endsWith("see you go"), qPrintable(clause()));
        QVERIFY2(clause().contains("04</b>") && !clause().contains(name), qPrintable(clause()));
        QVERIFY(m_strip->findChild<QLabel*>("stripClause")->toolTip().contains(name));
        // Where not even that is enough no word is cut.
        m_strip->resize(520, m_strip->height());
        const QString last = clause().chopped(1).section(' ', -1);
        QVERIFY2(clause().endsWith(QChar(0x2026)), qPrintable(clause()));
        const QString whole = m_strip->findChild<QLabel*>("stripClause")->toolTip();
        QVERIFY2(whole.contains(last + ' ') || whole.contains(last + '<'), qPrintable(last));
    }

    void neverTakesANameForMarkup() {
        m_status->starting("<img src=x>", false);
        QVERIFY(!clause().contains("<img"));
    }

    void hasNames() {
        m_status->starting("scope", false);
        QCOMPARE(nameless(*m_strip).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(SafetyStripTest)
#include "safety_strip_test.moc"
