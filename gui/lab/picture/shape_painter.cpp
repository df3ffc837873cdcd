#include "gui/lab/picture/shape_painter.h"

#include <QFontMetricsF>
#include <QPainter>

#include "gui/lab/picture/scene_labels.h"
#include "gui/widgets/network_paint.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/receipt_glyph.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

NodeStyle findProcessStyle(lab::ProcessState process) {
    const Theme& colors = theme();
    switch (process) {
        case lab::ProcessState::Running:
        case lab::ProcessState::Slow:
            return {colors.aliveTint, colors.aliveFill};
        case lab::ProcessState::Killed:
            return {colors.deadTint, colors.deadText, /*isDashed=*/true};
        case lab::ProcessState::Suspended:
            // Amber would be mistaken for the state "suspect".
            return {colors.infoTint, colors.info, /*isDashed=*/true};
        case lab::ProcessState::NotStarted:
        case lab::ProcessState::Left:
            break;
    }
    return {colors.leftTint, colors.leftText, /*isDashed=*/true};
}

QColor findUserDataTint() {
    constexpr float kSaturation = 0.45F;
    const float lightness = theme().isDark ? 0.2F : 0.94F;
    return QColor::fromHslF(packetColor(capture::PacketKind::User).hslHueF(), kSaturation,
                            lightness);
}

QFont makePictureFont(lab::Font style) {
    QFont font = fontForRole(FontRole::Body);
    font.setPixelSize(style.pixelSize);
    font.setWeight(static_cast<QFont::Weight>(style.weight));
    font.setHintingPreference(QFont::PreferNoHinting);
    return font;
}

double measurePictureText(const std::string& text, lab::Font font) {
    return QFontMetricsF(makePictureFont(font)).horizontalAdvance(QString::fromStdString(text));
}

void paintFigure(QPainter& painter, const lab::shape::Text& text) {
    painter.setFont(makePictureFont(text.font));
    painter.setPen(toQt(text.color));
    painter.drawText(toQt(text.rect), Qt::AlignCenter | Qt::TextDontClip,
                     QString::fromStdString(text.text));
}

void paintFigure(QPainter& painter, const lab::shape::Line& line) {
    QPen pen(toQt(line.color), line.width);
    if (line.style != lab::shape::Line::Solid) {
        pen.setStyle(line.style == lab::shape::Line::Dashed ? Qt::DashLine : Qt::DotLine);
    }
    painter.setPen(pen);
    painter.drawLine(toQt(line.path));
}

void paintFigure(QPainter& painter, const lab::shape::Arrow& arrow) {
    paintArrow(painter, toQt(arrow.path), toQt(arrow.color), arrow.width);
}

void paintFigure(QPainter& painter, const lab::shape::Box& box) {
    painter.setPen(box.outline == lab::Color::None ? QPen(Qt::NoPen)
                                                   : QPen(toQt(box.outline), box.outlineWidth));
    painter.setBrush(box.fill == lab::Color::None
                         ? QBrush()
                         : QBrush(withOpacity(toQt(box.fill), box.fillOpacity)));
    painter.drawRoundedRect(toQt(box.rect), box.cornerRadius, box.cornerRadius);
}

void paintFigure(QPainter& painter, const lab::shape::BrokenLink& link) {
    paintBrokenLink(painter, toQt(link.path),
                    {.color = theme().error, .crossSize = 9, .crossPosition = link.crossPosition});
}

void paintFigure(QPainter& painter, const lab::shape::Cross& cross) {
    paintCross(painter, toQt(cross.center), cross.radius, theme().error);
}

void paintFigure(QPainter& painter, const lab::shape::PacketDot& dot) {
    paintPacketDot(painter, toQt(dot.center), dot.radius,
                   withOpacity(toQt(dot.color), dot.opacity));
}

void paintFigure(QPainter& painter, const lab::shape::PacketPill& pill) {
    paintPacketPill(painter, toQt(pill.rect), {},
                    {toQt(pill.color), theme().surface, painter.font(), pill.isHollow});
}

void paintFigure(QPainter& painter, const lab::shape::NodeBody& node) {
    if (node.isSelected) {
        paintNodeSelection(painter, toQt(node.center), node.radius, theme().focus);
    }
    paintNodeBody(painter, toQt(node.center), node.radius, findProcessStyle(node.process));
}

void paintFigure(QPainter& painter, const lab::shape::TimerRing& ring) {
    paintTimerRing(painter, toQt(ring.center), ring.radius, ring.remaining, theme().suspectFill);
}

void paintFigure(QPainter& painter, const lab::shape::StateGlyph& glyph) {
    paintGlyph(painter, toQt(glyph.rect), severityGlyph(glyph.state));
}

void paintFigure(QPainter& painter, const lab::shape::CheckMark& mark) {
    paintReceiptGlyph(painter, toQt(mark.rect), events::RecipientStatus::Confirmed);
}

}  // namespace

QColor toQt(lab::Color color) {
    switch (color) {
        case lab::Color::Surface:
            return theme().surface;
        case lab::Color::Sunken:
            return theme().sunken;
        case lab::Color::Border:
            return theme().border;
        case lab::Color::StrongBorder:
            return theme().borderStrong;
        case lab::Color::Text:
            return theme().text;
        case lab::Color::SecondaryText:
            return theme().text2;
        case lab::Color::Accent:
            // The accent itself is too dark for text in the dark theme.
            return theme().link;
        case lab::Color::Focus:
            return theme().focus;
        case lab::Color::Error:
            return theme().error;
        case lab::Color::Suspended:
            return theme().info;
        case lab::Color::FailedProbe:
            return theme().suspectOutline;
        case lab::Color::AliveTint:
            return theme().aliveTint;
        case lab::Color::SuspectTint:
            return theme().suspectTint;
        case lab::Color::DeadTint:
            return theme().deadTint;
        case lab::Color::Alive:
            return theme().aliveText;
        case lab::Color::Left:
            return theme().leftText;
        case lab::Color::Suspect:
            return theme().suspectText;
        case lab::Color::Dead:
            return theme().deadText;
        case lab::Color::OtherPacket:
            return packetColor(capture::PacketKind::Unknown);
        case lab::Color::Probe:
            return packetColor(capture::PacketKind::Probe);
        case lab::Color::IndirectProbe:
            return packetColor(capture::PacketKind::IndirectProbe);
        case lab::Color::PushPull:
            return packetColor(capture::PacketKind::PushPull);
        case lab::Color::UserData:
            return packetColor(capture::PacketKind::User);
        case lab::Color::UserDataTint:
            return findUserDataTint();
        case lab::Color::None:
            break;
    }
    return Qt::transparent;
}

lab::PictureOptions makePictureOptions(base::Instant now, lab::SceneSelection selection) {
    return {now, selection, translateToUtf8, measurePictureText};
}

void paintShape(QPainter& painter, const lab::Shape& shape) {
    painter.setRenderHint(QPainter::Antialiasing);
    std::visit([&painter](const auto& figure) { paintFigure(painter, figure); }, shape);
}

}  // namespace swimscope::gui
