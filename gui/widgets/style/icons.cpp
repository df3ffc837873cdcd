#include "gui/widgets/style/icons.h"

#include <QFile>
#include <QIconEngine>
#include <QPainter>
#include <QPixmapCache>
#include <QSvgRenderer>

#include "gui/widgets/style/theme.h"

namespace swimscope::gui {
namespace {

QByteArray readIconSvg(const QString& name) {
    QFile file(QStringLiteral(":/swimscope/icons/%1.svg").arg(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Icon engine that looks up its color in the current theme each time it draws.
class ThemedIconEngine final : public QIconEngine {
public:
    ThemedIconEngine(QString name, IconTone tone) : m_name(std::move(name)), m_tone(tone) {}

    QIconEngine* clone() const override { return new ThemedIconEngine(m_name, m_tone); }

    /// Any size can be drawn; these are the sizes advertised to the desktop.
    QList<QSize> availableSizes(QIcon::Mode, QIcon::State) override {
        return {{16, 16}, {24, 24}, {32, 32}, {48, 48}, {64, 64}, {128, 128}, {256, 256}};
    }

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override {
        const int size = qMin(rect.width(), rect.height());
        const qreal ratio = painter->device()->devicePixelRatioF();
        QRect target(0, 0, size, size);
        target.moveCenter(rect.center());
        painter->drawPixmap(target, iconPixmap(m_name, colorFor(mode), size, ratio));
    }

    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State) override {
        if (size.isEmpty()) {
            return {};
        }
        const int side = qMin(size.width(), size.height());
        QPixmap drawn = iconPixmap(m_name, colorFor(mode), side, 1.0);
        if (size.width() <= side) {
            return drawn;
        }
        // If the requested area is wider than it is tall, left-align the icon. The remaining width
        // separates the icon from the label.
        QPixmap wide(size);
        wide.fill(Qt::transparent);
        QPainter painter(&wide);
        painter.drawPixmap(0, 0, drawn);
        return wide;
    }

private:
    QColor colorFor(QIcon::Mode mode) const {
        return mode == QIcon::Disabled ? theme().disabled : iconColor(m_tone);
    }

    QString m_name;
    IconTone m_tone;
};

}  // namespace

QColor iconColor(IconTone tone) {
    switch (tone) {
        case IconTone::Text:
            return theme().text;
        case IconTone::Secondary:
            return theme().text2;
        case IconTone::Accent:
            return theme().link;
        case IconTone::OnAccent:
            return theme().onAccent;
    }
    return theme().text;
}

QIcon icon(const QString& name, IconTone tone) {
    return QIcon(new ThemedIconEngine(name, tone));
}

QPixmap iconPixmap(const QString& name, const QColor& color, int size, qreal devicePixelRatio) {
    const QString key = QStringLiteral("swimscope/%1/%2/%3/%4")
                            .arg(name, color.name(QColor::HexArgb))
                            .arg(size)
                            .arg(devicePixelRatio);
    QPixmap pixmap;
    if (QPixmapCache::find(key, &pixmap)) {
        return pixmap;
    }
    const int pixels = qMax(1, qRound(size * devicePixelRatio));
    pixmap = QPixmap(pixels, pixels);
    pixmap.fill(Qt::transparent);
    QByteArray bytes = readIconSvg(name);
    if (!bytes.isEmpty()) {
        bytes.replace("currentColor", color.name().toLatin1());
        QSvgRenderer renderer(bytes);
        QPainter painter(&pixmap);
        renderer.render(&painter, QRectF(0, 0, pixels, pixels));
    }
    pixmap.setDevicePixelRatio(devicePixelRatio);
    QPixmapCache::insert(key, pixmap);
    return pixmap;
}

QIcon applicationIcon() {
    return icon(QStringLiteral("swimscope"));
}

}  // namespace swimscope::gui
