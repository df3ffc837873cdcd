#pragma once

#include <QColor>
#include <QPolygonF>
#include <QRectF>
#include <QString>
#include <QWidget>

#include "gui/models/common/member_state.h"

class QPainter;

namespace swimscope::gui {

/// Marks that differ by shape first and by colour second: states, then severities.
enum class Glyph {
    Alive,
    Suspect,
    Dead,
    Left,
    Disputed,
    Unknown,
    Self,
    Info,
    Notice,
    Warning,
    Error,
    Ok,
};

Glyph glyphOf(MemberState state);
inline Glyph glyphOf(swim::State state) {
    return glyphOf(toMemberState(state));
}

/// A state's colours: its words, the inside and the edge of its mark, and the ground behind
/// sentences about it.
struct StateColors {
    QColor text;
    QColor fill;
    QColor outline;
    QColor tint;
};
StateColors stateColors(MemberState state);

/// Five points around 0, on the outer radius; the corners between them are on the inner one.
QPolygonF starShape(double outer, double inner);
/// Draws the glyph into the rectangle's largest centred square, in the theme in force. Of what was
/// so and is not known to be so still, the shape is drawn without its colours.
void paintGlyph(QPainter& painter, const QRectF& rect, Glyph glyph, bool stale = false);

/// A glyph as a widget of its own, `size` logical pixels wide and high.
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
