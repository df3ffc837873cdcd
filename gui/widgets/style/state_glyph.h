#pragma once

#include <QColor>
#include <QPolygonF>
#include <QRectF>
#include <QString>
#include <QWidget>

#include "gui/models/common/member_state.h"

class QPainter;

namespace swimscope::gui {

/// Icons for node states, followed by icons for severities. They differ in shape as well as in
/// color.
enum class Glyph {
    Alive,
    Suspect,
    Dead,
    Left,
    Disputed,
    Unknown,
    Info,
    Notice,
    Warning,
    Error,
    Ok,
};

Glyph severityGlyph(MemberState state);
inline Glyph severityGlyph(swim::State state) {
    return severityGlyph(toMemberState(state));
}

/// The colors of a state: its label, the fill and outline of its glyph, and the background tint for
/// text about it.
struct StateColors {
    QColor text;
    QColor fill;
    QColor outline;
    QColor tint;
};
StateColors stateColors(MemberState state);

/// Paints the glyph in the largest square centered in `rect`, using the current theme. If `stale`
/// is true, a state glyph is painted in gray.
void paintGlyph(QPainter& painter, const QRectF& rect, Glyph glyph, bool stale = false);

/// Widget that shows one glyph, `size` logical pixels square.
class GlyphLabel final : public QWidget {
    Q_OBJECT

public:
    explicit GlyphLabel(Glyph glyph, int size, QWidget* parent = nullptr);
    void setGlyph(Glyph glyph);
    Glyph glyph() const { return m_glyph; }
    QSize sizeHint() const override { return {m_size, m_size}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Glyph m_glyph;
    int m_size;
};

}  // namespace swimscope::gui
