#include "gui/pages/timeline/tile_button.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kTilePadding = 13;
constexpr int kTileLineHeight = 16;
constexpr int kTileGlyphSize = 14;
constexpr int kMinTileWidth = 160;

}  // namespace

TileButton::TileButton(const QString& objectName, QWidget* parent) : QAbstractButton(parent) {
    setObjectName(objectName);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    hide();
    connect(&Zoom::instance(), &Zoom::changed, this, &QWidget::updateGeometry);
}

void TileButton::setTile(const std::optional<TimelineTile>& tile) {
    setVisible(tile.has_value());
    if (tile && *tile != m_tile) {
        m_tile = *tile;
        setAccessibleName(tr("%1: %2", "title and value").arg(m_tile.title, m_tile.value));
        setAccessibleDescription(m_tile.detail);
        setToolTip(TextFormat::toolTip(accessibleName() + QLatin1Char('\n') + m_tile.detail));
        update();
    }
}

void TileButton::setCompact(bool compact) {
    if (m_isCompact != compact) {
        m_isCompact = compact;
        updateGeometry();
    }
}

QFont TileButton::valueFont() const {
    return fontForRole(m_isCompact ? FontRole::Title : FontRole::Page);
}

QSize TileButton::sizeHint() const {
    const QFontMetrics metrics(fontForRole(FontRole::Small));
    const int text =
        std::max({metrics.horizontalAdvance(m_tile.title), metrics.horizontalAdvance(m_tile.detail),
                  QFontMetrics(valueFont()).horizontalAdvance(m_tile.value)});
    return {std::max(text + 2 * scaled(kTilePadding), scaled(kMinTileWidth)),
            scaled(m_isCompact ? 60 : 78)};
}

void TileButton::paintEvent(QPaintEvent*) {
    const Theme& t = theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double inset = hasFocus() ? 1 : 0.5;
    const QColor border = underMouse() ? t.borderStrong : t.border;
    painter.setPen(QPen(hasFocus() ? t.focus : border, 2 * inset));
    if (isDown()) {
        painter.setBrush(t.selection);
    } else if (underMouse()) {
        painter.setBrush(t.hover);
    } else {
        painter.setBrush(t.sunken);
    }
    painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 8, 8);

    const int margin = scaled(m_isCompact ? 4 : 9);
    const int line = scaled(kTileLineHeight);
    const QRect box = rect().adjusted(scaled(kTilePadding), margin, -scaled(kTilePadding), -margin);
    const auto paintLine = [&](int top, int height, const QString& text, const QFont& font,
                               const QColor& color) {
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QRect(box.left(), top, box.width(), height),
                         Qt::AlignVCenter | Qt::TextDontClip, elideText(text, font, box.width()));
    };
    const QFont small = fontForRole(FontRole::Small);
    paintLine(box.top(), line, m_tile.title, small, t.text2);
    paintLine(box.top() + line, box.height() - 2 * line, m_tile.value, valueFont(),
              m_tile.severity == diagnosis::Severity::Info ? t.text
                                                           : severityColors(m_tile.severity).text);
    paintLine(box.bottom() + 1 - line, line, m_tile.detail, small, t.text2);
    if (m_tile.severity != diagnosis::Severity::Info) {
        const int size = scaled(kTileGlyphSize);
        paintGlyph(painter, QRectF(box.right() + 1 - size, box.top() + 2, size, size),
                   severityGlyph(m_tile.severity));
    }
}

}  // namespace swimscope::gui

#include "moc_tile_button.cpp"
