#pragma once

#include <QString>
#include <functional>

class QImage;
class QWidget;

namespace swimscope::gui {

QByteArray encodePng(const QImage& image);

/// Renders the widget as SVG or PNG, depending on the file extension. PNG is rendered at twice the
/// size for printing. Returns a job that encodes and saves the image on any thread. The job returns
/// an error message, or an empty string on success. A failure leaves no partial file.
std::function<QString()> prepareImageExport(QWidget& widget, const QString& path);

}  // namespace swimscope::gui
