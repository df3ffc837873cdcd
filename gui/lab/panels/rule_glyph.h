#pragma once

#include <QRectF>
#include <QWidget>

#include "engine/sim/frame/lab_frame.h"

class QPainter;

namespace swimscope::gui {

/// Paints the icon of a protocol rule, such as "Indirect probe". The icon depicts the message or
/// node state that the rule deals with.
void paintRule(QPainter& painter, const QRectF& rect, sim::ProtocolRule rule);

/// Widget that shows a protocol rule's icon, with the rule's name as its tooltip.
class RuleGlyph final : public QWidget {
    Q_OBJECT

public:
    explicit RuleGlyph(QWidget* parent = nullptr);
    void setRule(sim::ProtocolRule rule);
    sim::ProtocolRule rule() const { return m_rule; }
    QSize sizeHint() const override;
    /// Returns the translated name of a rule, for example "Indirect probe".
    static QString ruleName(sim::ProtocolRule rule);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    sim::ProtocolRule m_rule = sim::ProtocolRule::Probe;
};

}  // namespace swimscope::gui
