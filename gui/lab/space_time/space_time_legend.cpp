#include "gui/lab/space_time/space_time_legend.h"

#include <QPainter>
#include <QStringList>

#include "gui/lab/space_time/space_time_paint.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kLegendRowHeight = 22;
constexpr int kLegendSampleWidth = 32;
enum class LegendRow {
    Alive,
    Suspect,
    Dead,
    SuspectMessage,
    DeadMessage,
    AliveMessage,
    Lost,
    Absent,
    Probe
};
constexpr int kLegendRows = 9;

void paintLegendArrow(QPainter& painter, double y, std::optional<swim::State> state, bool lost) {
    sim::TraceMessage message;
    message.kind = lost ? sim::MessageKind::Ping : sim::MessageKind::Gossip;
    message.lost = lost;
    if (state) {
        message.update = sim::TraceUpdate{*state, 1};
    }
    paintArrow(painter, {2, y}, {double(scaled(kLegendSampleWidth)) - (lost ? 6 : 2), y}, message,
               /*strong=*/true);
}

void paintLegendSymbol(QPainter& painter, LegendRow row, double y) {
    const double right = scaled(kLegendSampleWidth);
    switch (row) {
        case LegendRow::Alive:
            return paintStateSegment(painter, 0, right, y, swim::State::Alive, /*absent=*/false);
        case LegendRow::Suspect:
            return paintStateSegment(painter, 0, right, y, swim::State::Suspect, /*absent=*/false);
        case LegendRow::Dead:
            return paintStateSegment(painter, 4, right, y, swim::State::Dead, /*absent=*/false);
        case LegendRow::SuspectMessage:
            return paintLegendArrow(painter, y, swim::State::Suspect, /*lost=*/false);
        case LegendRow::DeadMessage:
            return paintLegendArrow(painter, y, swim::State::Dead, /*lost=*/false);
        case LegendRow::AliveMessage:
            return paintLegendArrow(painter, y, swim::State::Alive, /*lost=*/false);
        case LegendRow::Lost:
            return paintLegendArrow(painter, y, std::nullopt, /*lost=*/true);
        case LegendRow::Absent:
            return paintStateSegment(painter, 0, right, y, std::nullopt, /*absent=*/true);
        case LegendRow::Probe:
            return painter.fillRect(QRectF(0, y - 7, right, 14), theme().band);
    }
}

}  // namespace

SpaceTimeLegend::SpaceTimeLegend(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("spaceTimeKey"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*this, kLegendRowHeight * kLegendRows);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            qOverload<>(&QWidget::update));
    updateAccessibleText();
}

void SpaceTimeLegend::setSubject(const QString& name) {
    if (m_subject != name) {
        m_subject = name;
        updateAccessibleText();
        update();
    }
}

QStringList SpaceTimeLegend::rowLabels() const {
    return {tr("reports %1 as alive").arg(m_subject),
            tr("reports %1 as suspect").arg(m_subject),
            tr("reports %1 as dead").arg(m_subject),
            tr("suspect message"),
            tr("dead message"),
            tr("alive message"),
            tr("lost message"),
            tr("isolated or not running"),
            tr("failed probe")};
}

void SpaceTimeLegend::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QStringList all = rowLabels();
    const QFont font = fontForRole(FontRole::Small);
    for (int row = 0; row < all.size(); ++row) {
        const double top = double(height()) / kLegendRows * row;
        const double middle = top + double(height()) / kLegendRows / 2;
        paintLegendSymbol(painter, static_cast<LegendRow>(row), middle);
        painter.setFont(font);
        painter.setPen(theme().text);
        const int left = scaled(kLegendSampleWidth) + 10;
        painter.drawText(QRectF(left, top, width() - left, middle * 2 - top * 2),
                         Qt::AlignLeft | Qt::AlignVCenter,
                         elideMiddle(all[row], font, width() - left));
    }
}

void SpaceTimeLegend::updateAccessibleText() {
    setAccessibleName(tr("Legend"));
    setAccessibleDescription(TextFormat::joinList(rowLabels()));
}

}  // namespace swimscope::gui

#include "moc_space_time_legend.cpp"
