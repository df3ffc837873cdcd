#include "gui/lab/picture/scene_svg.h"

#include <QBuffer>
#include <QPainter>
#include <QRegularExpression>
#include <QSvgGenerator>

#include "gui/lab/picture/scene_painter.h"
#include "gui/widgets/style/theme.h"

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

}  // namespace

QString renderSceneAsSvg(const lab::Scene& scene, const lab::Display& display, Canvas canvas) {
    const SceneLayout layout(canvas, scene.nodes.size());
    QBuffer buffer;
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    QPainter painter(&generator);
    const PaintedScene painted = paintScene(painter, Theme::light(), layout, scene, display,
                                            {.now = scene.at, .drawsText = false});
    painter.end();

    QString svg = QStringLiteral(R"(<svg class="%1" viewBox="0 0 %2 %3" aria-hidden="true">)")
                      .arg(QLatin1String(canvas == Canvas::Wide ? "wide" : "tall"))
                      .arg(layout.size().width())
                      .arg(layout.size().height());
    svg += extractShapes(QString::fromUtf8(buffer.data()));
    for (const PaintedLabel& label : painted.labels) {
        svg += QStringLiteral(R"(<text x="%1" y="%2" fill="%3" font-size="%4" font-weight="%5">)")
                   .arg(qRound(label.rect.center().x()))
                   .arg(qRound(label.rect.center().y()))
                   .arg(label.color.name())
                   .arg(label.pixelSize)
                   .arg(label.weight);
        svg += label.text.toHtmlEscaped() + QLatin1String("</text>");
    }
    return svg + QLatin1String("</svg>");
}

}  // namespace swimscope::gui
