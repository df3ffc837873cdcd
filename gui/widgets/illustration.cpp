#include "gui/widgets/illustration.h"

#include <QFile>
#include <QLinearGradient>
#include <QPainter>
#include <QSvgRenderer>

#include "gui/widgets/style/style_sheet.h"

namespace swimscope::gui {
namespace {

constexpr int kIllustrationRadius = 5;
constexpr float kTintOpacityAtStart = 0.15F;
constexpr float kTintOpacityAtEnd = 0.04F;

}  // namespace

Illustration::Illustration(const QString& name, QColor Theme::* tint, QWidget* parent)
    : QWidget(parent), m_tint(tint) {
    setObjectName(name);
    QFile file(QStringLiteral(":/swimscope/style/%1.svg").arg(name));
    if (file.open(QIODevice::ReadOnly)) {
        m_svg = QString::fromUtf8(file.readAll());
    }
}

void Illustration::paintEvent(QPaintEvent*) {
    QLinearGradient background(rect().topLeft(), rect().bottomRight());
    QColor tint = theme().*m_tint;
    tint.setAlphaF(kTintOpacityAtStart);
    background.setColorAt(0, tint);
    tint.setAlphaF(kTintOpacityAtEnd);
    background.setColorAt(1, tint);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(background);
    painter.drawRoundedRect(rect(), kIllustrationRadius, kIllustrationRadius);

    QSvgRenderer renderer(expandTokens(m_svg, theme()).toUtf8());
    QRectF picture({}, renderer.viewBoxF().size().scaled(size(), Qt::KeepAspectRatio));
    picture.moveCenter(QRectF(rect()).center());
    renderer.render(&painter, picture);
}

}  // namespace swimscope::gui
