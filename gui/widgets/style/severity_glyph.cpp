#include "gui/widgets/style/severity_glyph.h"

#include <QPainter>
#include <QPixmap>

#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

Glyph severityGlyph(ClusterHeadline::Level level) {
    switch (level) {
        case ClusterHeadline::Level::Critical:
            return Glyph::Error;
        case ClusterHeadline::Level::Warning:
            return Glyph::Warning;
        case ClusterHeadline::Level::Info:
            return Glyph::Info;
        case ClusterHeadline::Level::Healthy:
            return Glyph::Ok;
        case ClusterHeadline::Level::Unknown:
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

QIcon badgedAppIcon(ClusterHeadline::Level level) {
    QIcon plain = applicationIcon();
    if (level != ClusterHeadline::Level::Critical && level != ClusterHeadline::Level::Warning) {
        return plain;
    }
    QIcon marked;
    for (const QSize& size : plain.availableSizes()) {
        QPixmap pixmap = plain.pixmap(size);
        QPainter painter(&pixmap);
        // The badge must be large enough to be recognized in a taskbar.
        const double side = size.width() * 0.62;
        paintGlyph(painter, QRectF(size.width() - side, size.height() - side, side, side),
                   severityGlyph(level));
        painter.end();
        marked.addPixmap(pixmap);
    }
    return marked;
}

}  // namespace swimscope::gui
