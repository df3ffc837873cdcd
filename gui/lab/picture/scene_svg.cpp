#include "gui/lab/picture/scene_svg.h"

#include <QBuffer>
#include <QPainter>
#include <QRegularExpression>
#include <QSvgGenerator>
#include <algorithm>
#include <cstdint>
#include <map>

#include "gui/lab/picture/shape_painter.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/theme_override.h"

namespace swimscope::gui {

namespace {

/// Returns the elements of QSvgGenerator's document. The generator opens a group with all
/// attributes for each change of the painter's state, which would make the course five times
/// larger.
QString extractShapes(QString svg) {
    static const QRegularExpression kRedundant(QStringLiteral(
        R"re(\s(font-[a-z]+="[^"]*"|(fill|stroke)-opacity="1"|transform="matrix\(1,0,0,1,0,0\)"|vector-effect="none"|fill-rule="evenodd"))re"));
    static const QRegularExpression kEmptyGroup(QStringLiteral(R"(<g\b[^>]*>\s*</g>)"));
    static const QRegularExpression kExtraDigits(QStringLiteral(R"((\.\d)\d+)"));
    const qsizetype start = svg.indexOf(QLatin1String("<g "));
    svg = svg.mid(start, svg.lastIndexOf(QLatin1String("</svg>")) - start);
    return svg.remove(kRedundant)
        .remove(kEmptyGroup)
        .replace(kExtraDigits, QStringLiteral("\\1"))
        .simplified();
}

/// Records shapes as SVG elements.
class SvgLayer {
public:
    SvgLayer() {
        m_generator.setOutputDevice(&m_buffer);
        m_painter.begin(&m_generator);
    }

    QPainter& painter() { return m_painter; }
    QString finish() {
        m_painter.end();
        return extractShapes(QString::fromUtf8(m_buffer.data()));
    }

private:
    QBuffer m_buffer;
    QSvgGenerator m_generator;
    QPainter m_painter;
};

/// Returns the labels of a packet, or all other labels if `packet` is 0.
QString formatSvgLabels(const lab::Picture& painted, std::uint64_t packet) {
    QString svg;
    for (const lab::Shape& shape : painted.shapes) {
        const auto* label = std::get_if<lab::shape::Text>(&shape.figure);
        if (!label || shape.packet != packet) {
            continue;
        }
        svg += QStringLiteral(R"(<text x="%1" y="%2" fill="%3" font-size="%4" font-weight="%5">)")
                   .arg(qRound(label->rect.center().x))
                   .arg(qRound(label->rect.center().y))
                   .arg(toQt(label->color).name())
                   .arg(label->font.pixelSize)
                   .arg(static_cast<int>(label->font.weight));
        svg += QString::fromStdString(label->text).toHtmlEscaped() + QLatin1String("</text>");
    }
    return svg;
}

QString formatSvgPacket(const lab::Picture& painted, std::uint64_t id, const QString& shapes) {
    const QLineF traveled = toQt(painted.packets.at(id).traveled);
    return QStringLiteral(R"(<g class="packet" style="--start:%1px,%2px">%3</g>)")
        .arg(qRound(-traveled.dx()))
        .arg(qRound(-traveled.dy()))
        .arg(shapes + formatSvgLabels(painted, id));
}

}  // namespace

QString renderSceneAsSvg(const lab::Scene& scene, const lab::Display& display, lab::Canvas canvas) {
    const ThemeOverride light(Theme::light());
    const lab::SceneLayout layout(canvas, scene.nodes.size());
    SvgLayer background;
    std::map<std::uint64_t, SvgLayer> packets;
    const lab::Picture painted =
        lab::buildPicture(layout, scene, display, makePictureOptions(scene.at));
    for (const lab::Shape& shape : painted.shapes) {
        if (!std::holds_alternative<lab::shape::Text>(shape.figure)) {
            SvgLayer& layer = shape.packet == 0 ? background : packets[shape.packet];
            paintShape(layer.painter(), shape);
        }
    }

    // As in the window, plain dots pass under the cards, and labeled packets pass over them.
    QString below;
    QString above;
    for (auto& [id, layer] : packets) {
        const bool hasLabel = !formatSvgLabels(painted, id).isEmpty();
        QString& groups = hasLabel ? above : below;
        groups += formatSvgPacket(painted, id, layer.finish());
    }

    QString svg = QStringLiteral(R"(<svg class="%1" viewBox="0 0 %2 %3" aria-hidden="true">)")
                      .arg(QLatin1String(canvas == lab::Canvas::Wide ? "wide" : "tall"))
                      .arg(layout.size().width)
                      .arg(layout.size().height);
    svg += below + background.finish() + formatSvgLabels(painted, /*packet=*/0) + above;
    return svg + QLatin1String("</svg>");
}

}  // namespace swimscope::gui
