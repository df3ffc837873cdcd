#include "gui/lab/panels/rule_glyph.h"

#include <QPainter>

#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kRuleSize = 14;

void paintProbe(QPainter& painter, const QRectF& rect, sim::ProtocolRule rule) {
    const QPointF center = rect.center();
    const double radius = rect.width() * 0.34;
    painter.setPen(QPen(theme().series1, 1.7));
    painter.setBrush(Qt::NoBrush);
    if (rule == sim::ProtocolRule::TcpProbe) {
        painter.drawRect(QRectF(center - QPointF(radius, radius), QSizeF(2, 2) * radius));
        return;
    }
    painter.drawEllipse(center, radius, radius);
    if (rule == sim::ProtocolRule::IndirectProbe) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().series1);
        painter.drawEllipse(center, radius * 0.42, radius * 0.42);
    }
}

void paintPushPull(QPainter& painter, const QRectF& rect) {
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().series4);
    const double width = rect.width() * 0.2;
    const double height = rect.height() * 0.7;
    const double top = rect.center().y() - height / 2;
    painter.drawRect(QRectF(rect.center().x() - width * 1.5, top, width, height));
    painter.drawRect(QRectF(rect.center().x() + width * 0.5, top, width, height));
}

Glyph glyphForRule(sim::ProtocolRule rule) {
    switch (rule) {
        case sim::ProtocolRule::Join:
            return Glyph::Alive;
        case sim::ProtocolRule::Suspicion:
        case sim::ProtocolRule::Confirmation:
            return Glyph::Suspect;
        case sim::ProtocolRule::Refutation:
            return Glyph::Ok;
        case sim::ProtocolRule::Death:
            return Glyph::Dead;
        case sim::ProtocolRule::Leave:
            return Glyph::Left;
        case sim::ProtocolRule::Conflict:
            return Glyph::Warning;
        case sim::ProtocolRule::LocalHealth:
            return Glyph::Info;
        case sim::ProtocolRule::Reap:
            return Glyph::Unknown;
        default:
            return Glyph::Notice;
    }
}

}  // namespace

void paintRule(QPainter& painter, const QRectF& rect, sim::ProtocolRule rule) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    switch (rule) {
        case sim::ProtocolRule::Probe:
        case sim::ProtocolRule::IndirectProbe:
        case sim::ProtocolRule::TcpProbe:
            paintProbe(painter, rect, rule);
            break;
        case sim::ProtocolRule::PushPull:
            paintPushPull(painter, rect);
            break;
        default:
            paintGlyph(painter, rect.adjusted(1, 1, -1, -1), glyphForRule(rule));
    }
    painter.restore();
}

RuleGlyph::RuleGlyph(QWidget* parent) : QWidget(parent) {
    setFixedSize(sizeHint());
}

QSize RuleGlyph::sizeHint() const {
    return {scaled(kRuleSize), scaled(kRuleSize)};
}

void RuleGlyph::setRule(sim::ProtocolRule rule) {
    const QString name = ruleName(rule);
    if (rule != m_rule || toolTip() != name) {
        m_rule = rule;
        setToolTip(name);
        setAccessibleName(name);
        update();
    }
}

QString RuleGlyph::ruleName(sim::ProtocolRule rule) {
    switch (rule) {
        case sim::ProtocolRule::Join:
            return tr("Join");
        case sim::ProtocolRule::Probe:
            return tr("Probe");
        case sim::ProtocolRule::IndirectProbe:
            return tr("Indirect probe");
        case sim::ProtocolRule::TcpProbe:
            return tr("TCP probe");
        case sim::ProtocolRule::Suspicion:
            return tr("Suspicion");
        case sim::ProtocolRule::Confirmation:
            return tr("Confirmation");
        case sim::ProtocolRule::Refutation:
            return tr("Refutation");
        case sim::ProtocolRule::Death:
            return tr("Declared dead");
        case sim::ProtocolRule::Leave:
            return tr("Leave");
        case sim::ProtocolRule::Update:
            return tr("Update");
        case sim::ProtocolRule::Conflict:
            return tr("Name conflict");
        case sim::ProtocolRule::LocalHealth:
            return tr("Local health (Lifeguard)");
        case sim::ProtocolRule::PushPull:
            return tr("Push/pull");
        case sim::ProtocolRule::Reap:
            break;
    }
    return tr("Reap");
}

void RuleGlyph::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintRule(painter, rect(), m_rule);
}

}  // namespace swimscope::gui

#include "moc_rule_glyph.cpp"
