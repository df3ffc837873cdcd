#include "gui/widgets/style/severity_glyph.h"

#include <QPainter>
#include <QPixmap>

#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

Glyph severityGlyph(diagnosis::Health health) {
    switch (health) {
        case diagnosis::Health::Critical:
            return Glyph::Error;
        case diagnosis::Health::Warning:
            return Glyph::Warning;
        case diagnosis::Health::Converging:
            return Glyph::Info;
        case diagnosis::Health::Alone:
        case diagnosis::Health::Healthy:
            return Glyph::Ok;
        case diagnosis::Health::Incomplete:
            break;
    }
    return Glyph::Notice;
}

Glyph severityGlyph(diagnosis::Severity severity) {
    switch (severity) {
        case diagnosis::Severity::Critical:
            return Glyph::Error;
        case diagnosis::Severity::Warning:
            return Glyph::Warning;
        case diagnosis::Severity::Info:
            break;
    }
    return Glyph::Info;
}

StateColors severityColors(diagnosis::Severity severity) {
    if (severity == diagnosis::Severity::Info) {
        return {theme().info, theme().info, theme().info, theme().infoTint};
    }
    return stateColors(severity == diagnosis::Severity::Critical ? MemberState::Dead
                                                                 : MemberState::Suspect);
}

QIcon badgedAppIcon(diagnosis::Health health) {
    QIcon plain = applicationIcon();
    if (health != diagnosis::Health::Critical && health != diagnosis::Health::Warning) {
        return plain;
    }
    QIcon marked;
    for (const QSize& size : plain.availableSizes()) {
        QPixmap pixmap = plain.pixmap(size);
        QPainter painter(&pixmap);
        // The badge must be large enough to be recognized in a taskbar.
        const double side = size.width() * 0.62;
        paintGlyph(painter, QRectF(size.width() - side, size.height() - side, side, side),
                   severityGlyph(health));
        painter.end();
        marked.addPixmap(pixmap);
    }
    return marked;
}

}  // namespace swimscope::gui
