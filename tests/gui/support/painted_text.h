#pragma once

#include <QAbstractScrollArea>
#include <QApplication>
#include <QFontMetricsF>
#include <QHelpEvent>
#include <QLineEdit>
#include <QList>
#include <QPaintEngine>
#include <QPainter>
#include <QScrollBar>
#include <QTextDocumentFragment>
#include <QToolTip>
#include <QWidget>
#include <cmath>
#include <memory>

namespace swimscope::gui::test {

/// A line of text painted by a widget, in widget coordinates.
struct PaintedText {
    QString text;
    /// Bounding rectangle of the glyphs, excluding trailing spaces.
    QRectF bounds;
    /// The painter's clip rectangle at the time. It may be larger or smaller than the widget.
    QRectF clipRect;
};

/// Paint engine that records the text drawn through it. Tests use it to detect clipped text without
/// knowing how each widget lays out its labels.
class TextCaptureEngine final : public QPaintEngine {
public:
    TextCaptureEngine() : QPaintEngine(AllFeatures) {}

    QList<PaintedText> texts;

    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState&) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {
    }
    void drawTiledPixmap(const QRectF&, const QPixmap&, const QPointF&) override {}
    void drawPath(const QPainterPath&) override {}
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint*, int, PolygonDrawMode) override {}
    void drawRects(const QRectF*, int) override {}
    void drawRects(const QRect*, int) override {}
    void drawLines(const QLineF*, int) override {}
    void drawLines(const QLine*, int) override {}
    void drawEllipse(const QRectF&) override {}
    void drawEllipse(const QRect&) override {}
    void drawPoints(const QPointF*, int) override {}
    void drawPoints(const QPoint*, int) override {}

    void drawTextItem(const QPointF& at, const QTextItem& item) override {
        const QString text = item.text();
        const QFontMetricsF metrics(item.font());
        QString trimmed = text;
        while (!trimmed.isEmpty() && trimmed.back().isSpace()) {
            trimmed.chop(1);
        }
        if (trimmed.isEmpty()) {
            return;
        }
        const QRectF tight = metrics.tightBoundingRect(trimmed);
        const double width =
            item.width() - metrics.horizontalAdvance(text) + metrics.horizontalAdvance(trimmed);
        const QTransform& toWidget = painter()->combinedTransform();
        const QRectF bounds =
            toWidget.mapRect(QRectF(at.x(), at.y() + tight.top(), width, tight.height()));
        const QRectF clipRect =
            painter()->hasClipping() ? toWidget.mapRect(painter()->clipBoundingRect()) : bounds;
        add({text, bounds, clipRect});
    }

private:
    /// Appends a text fragment, merging it into the previous line if the two are adjacent. Qt draws
    /// a line in several fragments if the font or writing system changes within it.
    void add(const PaintedText& piece) {
        if (!texts.isEmpty()) {
            PaintedText& last = texts.last();
            const bool continuesLine = std::abs(last.bounds.right() - piece.bounds.left()) < 6 &&
                                       piece.bounds.top() < last.bounds.bottom() &&
                                       last.bounds.top() < piece.bounds.bottom();
            if (continuesLine) {
                // After a font change Qt reports the whole line's text again, so avoid appending it
                // twice.
                last.text += last.text.endsWith(piece.text) ? QString() : piece.text;
                last.bounds |= piece.bounds;
                last.clipRect |= piece.clipRect;
                return;
            }
        }
        texts.append(piece);
    }
};

/// Paint device for TextCaptureEngine with the same size and DPI as the widget, so that font
/// metrics match.
class TextCaptureDevice final : public QPaintDevice {
public:
    explicit TextCaptureDevice(const QWidget& widget)
        : m_widget(widget), m_engine(std::make_unique<TextCaptureEngine>()) {}
    QPaintEngine* paintEngine() const override { return m_engine.get(); }
    const QList<PaintedText>& texts() const { return m_engine->texts; }

protected:
    int metric(PaintDeviceMetric metric) const override {
        switch (metric) {
            case PdmWidth:
                return m_widget.width();
            case PdmHeight:
                return m_widget.height();
            case PdmWidthMM:
                return m_widget.widthMM();
            case PdmHeightMM:
                return m_widget.heightMM();
            case PdmDpiX:
                return m_widget.logicalDpiX();
            case PdmDpiY:
                return m_widget.logicalDpiY();
            case PdmPhysicalDpiX:
                return m_widget.physicalDpiX();
            case PdmPhysicalDpiY:
                return m_widget.physicalDpiY();
            case PdmDevicePixelRatioScaled:
                return static_cast<int>(devicePixelRatioFScale());
            case PdmNumColors:
            case PdmDepth:
                return 32;
            case PdmDevicePixelRatio:
                return 1;
            default:
                return 0;
        }
    }

private:
    const QWidget& m_widget;
    std::unique_ptr<TextCaptureEngine> m_engine;
};

/// Returns the text that the widget paints, excluding its children.
inline QList<PaintedText> paintedTexts(QWidget& widget) {
    TextCaptureDevice device(widget);
    widget.render(&device, {}, {}, {});
    return device.texts();
}

}  // namespace swimscope::gui::test
