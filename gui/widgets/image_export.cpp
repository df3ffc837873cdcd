#include "gui/widgets/image_export.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFileInfo>
#include <QImage>
#include <QSaveFile>
#include <QSvgGenerator>
#include <QWidget>

namespace swimscope::gui {

namespace {

constexpr double kPrintRatio = 2;

struct ImageExport {
    Q_DECLARE_TR_FUNCTIONS(ImageExport)
};

QByteArray renderSvg(QWidget& widget) {
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setResolution(widget.logicalDpiX());
    generator.setSize(widget.size());
    generator.setViewBox(widget.rect());
    generator.setTitle(QStringLiteral("Swimscope"));
    widget.render(&generator);
    return buffer.data();
}

QByteArray renderPng(QWidget& widget) {
    QImage image(widget.size() * kPrintRatio, QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(kPrintRatio);
    image.fill(widget.palette().color(QPalette::Window));
    widget.render(&image);
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return buffer.data();
}

}  // namespace

QString exportImage(QWidget& widget, const QString& path) {
    const QString kind = QFileInfo(path).suffix().toLower();
    if (kind != QLatin1String("svg") && kind != QLatin1String("png")) {
        return ImageExport::tr("Invalid image file name: expected a .png or .svg extension");
    }
    const QByteArray bytes = kind == QLatin1String("svg") ? renderSvg(widget) : renderPng(widget);
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() || !file.commit()) {
        return ImageExport::tr("Cannot write %1: %2").arg(path, file.errorString());
    }
    return {};
}

}  // namespace swimscope::gui
