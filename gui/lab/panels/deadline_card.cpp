#include "gui/lab/panels/deadline_card.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <algorithm>

#include "gui/lab/timeline/time_text.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// Maximum number of bars. Each bar shows the suspicion deadline for one number of confirmations,
/// and further confirmations barely change the deadline.
constexpr std::uint32_t kMaxBars = 4;
constexpr int kBarThickness = 8;

class DeadlineBar final : public QWidget {
public:
    DeadlineBar(QWidget* parent, bool strong) : QWidget(parent), m_strong(strong) {
        setScaledHeight(*this, kBarThickness);
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    }
    void setFraction(double fraction) {
        m_fraction = std::clamp(fraction, 0.0, 1.0);
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().border);
        painter.drawRoundedRect(rect(), 2, 2);
        QColor fill = theme().suspectFill;
        fill.setAlphaF(m_strong ? 1.0F : 0.65F);
        painter.setBrush(fill);
        painter.drawRoundedRect(QRectF(0, 0, width() * m_fraction, height()), 2, 2);
    }

private:
    bool m_strong;
    double m_fraction = 0;
};

}  // namespace

DeadlineCard::DeadlineCard(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("deadlineCard"));
    setProperty("panel", QStringLiteral("card"));
    m_title = makeLabel(this, QStringLiteral("deadlineTitle"), FontRole::Heading);
    m_summary = makeParagraph(this, QStringLiteral("deadlineMessage"));
    m_summary->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(12, 10, 12, 12);
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(6);
    grid->addWidget(m_title, 0, 0, 1, 3);
    grid->addWidget(m_summary, 1, 0, 1, 3);
    grid->setColumnStretch(1, 1);
    hide();
}

void DeadlineCard::addRow() {
    const auto row = static_cast<int>(m_rows.size());
    Row added{
        makeLabel(this, QStringLiteral("deadlineWho%1").arg(row), FontRole::Small, "secondary"),
        new DeadlineBar(this, row == 0),
        makeLabel(this, QStringLiteral("deadlineLeft%1").arg(row), FontRole::Small)};
    auto* grid = static_cast<QGridLayout*>(layout());
    grid->addWidget(added.label, row + 2, 0);
    grid->addWidget(added.bar, row + 2, 1);
    grid->addWidget(added.timeLeft, row + 2, 2, Qt::AlignRight);
    m_rows.append(added);
}

QString DeadlineCard::formatConfirmations(std::uint32_t confirmations) {
    return confirmations == 0 ? tr("0 confirmations")
                              : tr("%n confirmation(s)", nullptr, static_cast<int>(confirmations));
}

void DeadlineCard::show(const std::optional<sim::LabSuspicion>& suspicion, base::Instant now) {
    m_suspicion = suspicion;
    m_now = now;
    setVisible(suspicion.has_value());
    if (suspicion) {
        refresh();
    }
}

void DeadlineCard::refresh() {
    const sim::LabSuspicion& suspicion = *m_suspicion;
    m_title->setText(tr("Suspicion timeout"));
    m_summary->setText(
        tr("The node will be declared dead in %1 unless it refutes the suspicion.")
            .arg(TimeText::formatDuration(std::max(base::Duration{}, suspicion.deadline - m_now))));
    setAccessibleName(m_title->text());
    const std::uint32_t maximum =
        std::min(std::max(suspicion.expectedConfirmations, suspicion.confirmations),
                 suspicion.confirmations + kMaxBars - 1);
    const auto bars = static_cast<int>(maximum - suspicion.confirmations + 1);
    while (m_rows.size() < bars) {
        addRow();
    }
    for (int row = 0; row < m_rows.size(); ++row) {
        const Row& entry = m_rows[row];
        for (QWidget* part : {static_cast<QWidget*>(entry.label), entry.bar,
                              static_cast<QWidget*>(entry.timeLeft)}) {
            part->setVisible(row < bars);
        }
        const std::uint32_t confirmations =
            suspicion.confirmations + static_cast<std::uint32_t>(row);
        const base::Duration left =
            std::max(base::Duration{},
                     sim::computeSuspicionDeadline(suspicion, confirmations, m_now) - m_now);
        entry.label->setText(formatConfirmations(confirmations));
        entry.timeLeft->setText(TimeText::formatDuration(left));
        static_cast<DeadlineBar*>(entry.bar)->setFraction(
            base::toSeconds(left) / std::max(0.001, base::toSeconds(suspicion.maxTimeout)));
    }
}

}  // namespace swimscope::gui

#include "moc_deadline_card.cpp"
