#include "gui/pages/connectivity/connectivity_matrix.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

using Verdict = events::LinkProbe::Verdict;

namespace {

/// Opacity of links that were measured before one of their two nodes went down.
constexpr double kStaleOpacity = 0.35;
/// Sizes in pixels at 100% zoom.
constexpr int kLinkIconSize = 14;
constexpr int kLinkTextPadding = 3;

/// Paints `text` centered in `box` in the largest font that fits. Returns false if no font fits
/// or if the box is partly scrolled out of view.
bool paintLinkText(QPainter& painter, const QRect& box, const QString& text, const QColor& color) {
    if (!painter.clipBoundingRect().contains(box)) {
        return false;
    }
    for (const FontRole role : {FontRole::Body, FontRole::Tiny}) {
        const QFont font = fontForRole(role);
        const QFontMetrics metrics(font);
        if (metrics.horizontalAdvance(text) + 2 * scaled(kLinkTextPadding) <= box.width() &&
            metrics.ascent() <= box.height()) {
            painter.setFont(font);
            painter.setPen(color);
            painter.drawText(box, Qt::AlignCenter, text);
            return true;
        }
    }
    return false;
}

}  // namespace

QString ConnectivityMatrix::describeLink(int from, int to) const {
    const LinkMeasurement* link = m_model.link(from, to);
    if (link == nullptr) {
        return tr("not measured");
    }
    const LinkFreshness age = m_model.freshness(from, to);
    if (age == LinkFreshness::DuringOutage) {
        return tr("not measured since the last outage");
    }
    QString text = tr("reachable");
    if (link->verdict == Verdict::HelperUnresponsive) {
        text = tr("no response from the source node");
    } else if (link->verdict == Verdict::Unreachable) {
        text = tr("unreachable");
    } else if (link->rtt) {
        text = tr("reachable (RTT %1)").arg(TextFormat::rtt(link->rtt));
    }
    return age == LinkFreshness::BeforeNodeDown
               ? tr("%1, measured before one of the nodes went down").arg(text)
               : text;
}

void paintUnreachableIcon(QPainter& painter, const QRectF& box) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().onAccent, 1.5));
    painter.drawEllipse(box);
    const QPointF offset(box.width() * 0.34, -box.height() * 0.34);
    painter.drawLine(box.center() - offset, box.center() + offset);
    painter.restore();
}

ConnectivityMatrix::ConnectivityMatrix(ConnectivityModel& model, QWidget* parent)
    : MatrixView(model, parent), m_model(model) {
    setObjectName(QStringLiteral("linksMatrix"));
    setAxisTitles(tr("Target"), tr("Probed by"));
}

void ConnectivityMatrix::syncWithModel() {
    const std::vector<int> breaks = m_model.groupBreaks();
    setGroupBreaks(breaks, breaks);
    rebuild();
}

QString ConnectivityMatrix::cellText(int row, int column) const {
    if (row == column) {
        return m_model.nodeNameAt(row).escaped();
    }
    return tr("%1 to %2: %3")
        .arg(m_model.nodeNameAt(column).escaped(), m_model.nodeNameAt(row).escaped(),
             describeLink(column, row));
}

void ConnectivityMatrix::paintCell(QPainter& painter, const QRect& cell, int row, int column) {
    const QRect box = cell.adjusted(0, 0, -2, -2);
    if (row == column) {
        painter.setPen(theme().text3);
        painter.drawLine(box.center() - QPoint(2, 0), box.center() + QPoint(2, 0));
        return;
    }
    const LinkMeasurement* link = m_model.link(column, row);
    const LinkFreshness age =
        link == nullptr ? LinkFreshness::DuringOutage : m_model.freshness(column, row);
    if (age == LinkFreshness::DuringOutage) {
        painter.setPen(QPen(theme().borderStrong, 1, Qt::DotLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(box.adjusted(1, 1, -2, -2));
        paintLinkText(painter, box, tr("not measured"), theme().text3);
        return;
    }
    painter.setOpacity(age == LinkFreshness::BeforeNodeDown ? kStaleOpacity : 1);
    paintLink(painter, box, *link);
    painter.setOpacity(1);
}

void ConnectivityMatrix::paintLink(QPainter& painter, const QRect& box,
                                   const LinkMeasurement& link) const {
    if (link.verdict == Verdict::Reachable) {
        const auto level =
            std::ranges::upper_bound(kHeatThresholds, link.rtt.value_or(base::Duration::zero()));
        painter.fillRect(box,
                         theme().heat[static_cast<std::size_t>(level - kHeatThresholds.begin())]);
        if (link.rtt) {
            QString text = TextFormat::rtt(link.rtt);
            if (!paintLinkText(painter, box, text, theme().text)) {
                paintLinkText(painter, box, text.remove(u' '), theme().text);
            }
        }
        return;
    }
    const bool unresponsive = link.verdict == Verdict::HelperUnresponsive;
    painter.fillRect(box, unresponsive ? theme().leftTint : theme().danger);
    // If the cell has space for two lines, the legend's caption appears below the symbol.
    const int line = scaled(kLinkIconSize + 2 * kLinkTextPadding);
    const QRect caption(box.left(), box.center().y(), box.width(), line);
    const bool hasCaption =
        box.height() >= 2 * line &&
        paintLinkText(painter, caption, unresponsive ? tr("no response") : tr("unreachable"),
                      unresponsive ? theme().text2 : theme().onAccent);
    const QRect symbol = hasCaption ? caption.translated(0, -line) : box;
    if (unresponsive) {
        painter.setFont(fontForRole(FontRole::TinyStrong));
        painter.setPen(theme().text2);
        painter.drawText(symbol, Qt::AlignCenter, QStringLiteral("?"));
        return;
    }
    const double edge = std::min(symbol.height() - 6, scaled(kLinkIconSize));
    paintUnreachableIcon(
        painter, QRectF(QRectF(symbol).center() - QPointF(edge, edge) / 2, QSizeF(edge, edge)));
}

}  // namespace swimscope::gui

#include "moc_connectivity_matrix.cpp"
