#include "gui/lab/picture/scene_style.h"

#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/receipt_glyph.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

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

CardLineColors findCardLineColors(const SceneLabels::Line& line) {
    const Theme& colors = theme();
    if (line.isUserData) {
        constexpr float kTintSaturation = 0.45F;
        const float lightness = colors.isDark ? 0.2F : 0.94F;
        const QColor color = packetColor(capture::PacketKind::User);
        return {QColor::fromHslF(color.hslHueF(), kTintSaturation, lightness), color};
    }
    if (line.state == swim::State::Alive) {
        return {colors.aliveTint, colors.aliveText};
    }
    if (line.state == swim::State::Suspect) {
        return {colors.suspectTint, colors.suspectText};
    }
    if (line.state == swim::State::Dead) {
        return {colors.deadTint, colors.deadText};
    }
    return {colors.sunken, colors.text};
}

void paintLineMark(QPainter& painter, const QRectF& rect, const SceneLabels::Line& line) {
    if (line.mark == SceneLabels::Mark::State && line.state) {
        paintGlyph(painter, rect, severityGlyph(*line.state));
    } else if (line.mark == SceneLabels::Mark::Timer) {
        paintTimerRing(painter, rect.center(), rect.width() / 2 - 1, line.remaining,
                       theme().suspectFill);
    } else if (line.mark == SceneLabels::Mark::Receipt) {
        paintReceiptGlyph(painter, rect, events::RecipientStatus::Confirmed);
    }
}

}  // namespace swimscope::gui
