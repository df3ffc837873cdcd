#include "gui/widgets/image_export.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFileInfo>
#include <QImage>
#include <QSvgGenerator>
#include <QWidget>

#include "gui/models/storage/files.h"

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

QImage renderImage(QWidget& widget) {
    QImage image(widget.size() * kPrintRatio, QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(kPrintRatio);
    image.fill(widget.palette().color(QPalette::Window));
    widget.render(&image);
    return image;
}

}  // namespace

QByteArray encodePng(const QImage& image) {
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return buffer.data();
}

std::function<QString()> prepareImageExport(QWidget& widget, const QString& path) {
    const QString kind = QFileInfo(path).suffix().toLower();
    if (kind == QLatin1String("svg")) {
        return [path, svg = renderSvg(widget)] { return writeFile(path, svg); };
    }
    if (kind == QLatin1String("png")) {
        return [path, image = renderImage(widget)] { return writeFile(path, encodePng(image)); };
    }
    return [] {
        return ImageExport::tr("Invalid image file name: expected a .png or .svg extension");
    };
}

}  // namespace swimscope::gui
