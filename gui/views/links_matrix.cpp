#include "gui/views/links_matrix.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/text_format.h"
#include "gui/views/theme.h"
#include "gui/views/type_scale.h"

namespace swimscope::gui {

using Verdict = watch::LinkProbed::Verdict;

namespace {

/// Measured before one of the two was gone.
constexpr double kPastOpacity = 0.35;

}  // namespace

QString LinksMatrix::linkWords(int from, int to) const {
    const LinkRecord* link = m_model.link(from, to);
    if (link == nullptr) {
        return tr("not asked yet");
    }
    const LinkAge age = m_model.age(from, to);
    if (age == LinkAge::WhileAway) {
        return tr("not measured since an outage");
    }
    const QString words = link->verdict == Verdict::HelperUnresponsive ? tr("gave us no answer")
                          : link->verdict == Verdict::DoesNot          ? tr("does not reach it")
                          : link->rttMs < 0
                              ? tr("reaches it")
                              : tr("reaches it in %1").arg(TextFormat::rtt(link->rttMs));
    return age == LinkAge::BeforeGone ? tr("%1, measured before one of them was gone").arg(words)
                                      : words;
}

void paintBarred(QPainter& painter, const QRectF& box) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().danger, 1.5));
    painter.drawEllipse(box);
    const QPointF lean(box.width() * 0.34, -box.height() * 0.34);
    painter.drawLine(box.center() - lean, box.center() + lean);
    painter.restore();
}

LinksMatrix::LinksMatrix(const LinksModel& model, QWidget* parent)
    : MatrixView(parent), m_model(model) {
    setObjectName(QStringLiteral("linksMatrix"));
    connect(this, &MatrixView::cellSelected, this, [this](int row, int column) {
        m_from = m_model.name(row);
        m_to = m_model.name(column);
    });
}

void LinksMatrix::follow() {
    rebuild();
    if (!m_from.isEmpty()) {
        setSelected(m_model.indexOf(m_from), m_model.indexOf(m_to));
    }
}

QString LinksMatrix::cellText(int row, int column) const {
    if (row == column) {
        return m_model.name(row);
    }
    return tr("%1 to %2: %3").arg(m_model.name(row), m_model.name(column), linkWords(row, column));
}

void LinksMatrix::paintCell(QPainter& painter, const QRect& cell, int row, int column) {
    const QRect box = cell.adjusted(0, 0, -2, -2);
    if (row == column) {
        painter.setPen(theme().text3);
        painter.drawLine(box.center() - QPoint(2, 0), box.center() + QPoint(2, 0));
        return;
    }
    const LinkRecord* link = m_model.link(row, column);
    const LinkAge age = link == nullptr ? LinkAge::WhileAway : m_model.age(row, column);
    if (age == LinkAge::WhileAway) {
        painter.setPen(QPen(theme().borderStrong, 1, Qt::DotLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(box.adjusted(1, 1, -2, -2));
        return;
    }
    painter.setOpacity(age == LinkAge::BeforeGone ? kPastOpacity : 1);
    paintLink(painter, box, *link);
    painter.setOpacity(1);
}

void LinksMatrix::paintLink(QPainter& painter, const QRect& box, const LinkRecord& link) const {
    if (link.verdict == Verdict::Reaches) {
        const auto heat = static_cast<std::size_t>(m_model.heat(std::max(0.0, link.rttMs)));
        painter.fillRect(box, theme().heat[std::min<std::size_t>(heat, 5)]);
        return;
    }
    const bool mute = link.verdict == Verdict::HelperUnresponsive;
    painter.fillRect(box, mute ? theme().unkB : theme().errorB);
    if (mute) {
        painter.setFont(typeFont(TypeRole::TinyStrong));
        painter.setPen(theme().text2);
        painter.drawText(box, Qt::AlignCenter, QStringLiteral("?"));
        return;
    }
    const double edge = box.height() - 6;
    paintBarred(painter,
                QRectF(QRectF(box).center() - QPointF(edge, edge) / 2, QSizeF(edge, edge)));
}

}  // namespace swimscope::gui

#include "moc_links_matrix.cpp"
