#include "gui/widgets/style/cluster_color.h"

#include <QPainter>
#include <array>

#include "gui/widgets/style/theme.h"

namespace swimscope::gui {
namespace {

/// Colors that the user can assign to a connection profile, with the default first. The default is
/// neutral, so that it implies no severity. The colors are theme members, so each also has a shade
/// for the dark theme.
constexpr std::array kChoices{&Theme::series6, &Theme::suspectFill, &Theme::aliveFill,
                              &Theme::series1, &Theme::series2,     &Theme::series3,
                              &Theme::series5};

}  // namespace

const QStringList& clusterColors() {
    static const QStringList names = [] {
        QStringList all;
        for (const auto choice : kChoices) {
            all << (Theme::light().*choice).name();
        }
        return all;
    }();
    return names;
}

QColor clusterColor(const QString& stored) {
    const QColor color = QColor::fromString(stored);
    const auto index = clusterColors().indexOf(color.name());
    if (stored.isEmpty() || !color.isValid()) {
        return theme().*kChoices.front();
    }
    return index < 0 ? color : theme().*kChoices.at(static_cast<std::size_t>(index));
}

QPixmap clusterSwatch(const QColor& color, int size) {
    constexpr int kPixelRatio = 2;
    QPixmap square(size * kPixelRatio, size * kPixelRatio);
    square.setDevicePixelRatio(kPixelRatio);
    square.fill(Qt::transparent);
    QPainter painter(&square);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawRoundedRect(QRectF(0, 0, size, size), 2, 2);
    return square;
}

}  // namespace swimscope::gui
