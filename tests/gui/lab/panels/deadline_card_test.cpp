#include "gui/lab/panels/deadline_card.h"

#include <QLabel>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::DeadlineCard;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::seconds;

sim::LabSuspicion makeSuspicion(std::uint32_t confirmations) {
    sim::LabSuspicion suspicion;
    suspicion.since = base::Instant(seconds(10));
    suspicion.minTimeout = seconds(6);
    suspicion.maxTimeout = seconds(36);
    suspicion.expectedConfirmations = 2;
    suspicion.confirmations = confirmations;
    suspicion.deadline = base::Instant(seconds(46));
    return suspicion;
}

class DeadlineCardTest : public QObject {
    Q_OBJECT

    static QString text(DeadlineCard& card, const char* name) {
        const auto* label = card.findChild<QLabel*>(QLatin1String(name));
        return label == nullptr || label->isHidden() ? QString() : label->text();
    }

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale::c()); }

    void showsDeadlinePerConfirmation() {
        DeadlineCard card;
        card.show(makeSuspicion(0), base::Instant(seconds(15)));
        QCOMPARE(card.findChild<QLabel*>("deadlineMessage")->text(),
                 QStringLiteral(
                     "The node will be declared dead in 31.0 s unless it refutes the suspicion."));
        QCOMPARE(text(card, "deadlineLeft0"), QStringLiteral("31.0 s"));
        // Lifeguard shortens the suspicion timeout logarithmically. With one confirmation it is 36
        // s - 30 s * log(2)/log(3) = 17.1 s. Since 5 s have elapsed, 12.1 s remain.
        QCOMPARE(text(card, "deadlineLeft1"), QStringLiteral("12.1 s"));
        QCOMPARE(text(card, "deadlineLeft2"), QStringLiteral("1.0 s"));
        QCOMPARE(text(card, "deadlineWho0"), QStringLiteral("0 confirmations"));
    }

    void accountsForExistingConfirmations() {
        DeadlineCard card;
        card.show(makeSuspicion(0), base::Instant(seconds(15)));
        card.show(makeSuspicion(1), base::Instant(seconds(15)));
        QCOMPARE(text(card, "deadlineLeft1"), QStringLiteral("1.0 s"));
        QCOMPARE(text(card, "deadlineLeft2"), QString());
    }

    void hiddenWithoutSuspicion() {
        DeadlineCard card;
        card.show(makeSuspicion(0), {});
        card.show(std::nullopt, {});
        QVERIFY(card.isHidden());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(DeadlineCardTest)
#include "deadline_card_test.moc"
