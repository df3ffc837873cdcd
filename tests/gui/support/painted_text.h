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

/// One line of text as a widget painted it, in the widget's own coordinates.
struct PaintedText {
    QString text;
    /// Where its letters are, without the spaces at its end.
    QRectF ink;
    /// What the widget let itself paint on meanwhile: all of itself and more, or less.
    QRectF room;
};

/// Hears what is painted and keeps the texts. So nobody has to know how a button, a header or a
/// chart lays out its words: what does not get to the screen is cut off.
class TextEar final : public QPaintEngine {
public:
    TextEar() : QPaintEngine(AllFeatures) {}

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
        QString seen = text;
        while (!seen.isEmpty() && seen.back().isSpace()) {
            seen.chop(1);
        }
        if (seen.isEmpty()) {
            return;
        }
        const QRectF tight = metrics.tightBoundingRect(seen);
        const double width =
            item.width() - metrics.horizontalAdvance(text) + metrics.horizontalAdvance(seen);
        const QTransform& toWidget = painter()->combinedTransform();
        const QRectF ink =
            toWidget.mapRect(QRectF(at.x(), at.y() + tight.top(), width, tight.height()));
        const QRectF room =
            painter()->hasClipping() ? toWidget.mapRect(painter()->clipBoundingRect()) : ink;
        add({text, ink, room});
    }

private:
    /// One line reaches us in pieces where its script or its font changes.
    void add(const PaintedText& piece) {
        if (!texts.isEmpty()) {
            PaintedText& last = texts.last();
            const bool goesOn = std::abs(last.ink.right() - piece.ink.left()) < 6 &&
                                piece.ink.top() < last.ink.bottom() &&
                                last.ink.top() < piece.ink.bottom();
            if (goesOn) {
                // A change of the font tells the whole line once more.
                last.text += last.text.endsWith(piece.text) ? QString() : piece.text;
                last.ink |= piece.ink;
                last.room |= piece.room;
                return;
            }
        }
        texts.append(piece);
    }
};

/// As large as the widget, and with its fonts.
class ListeningDevice final : public QPaintDevice {
public:
    explicit ListeningDevice(const QWidget& widget)
        : m_widget(widget), m_ear(std::make_unique<TextEar>()) {}
    QPaintEngine* paintEngine() const override { return m_ear.get(); }
    const QList<PaintedText>& texts() const { return m_ear->texts; }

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
    std::unique_ptr<TextEar> m_ear;
};

/// What the widget itself paints, without its children.
inline QList<PaintedText> paintedTexts(QWidget& widget) {
    ListeningDevice device(widget);
    widget.render(&device, {}, {}, {});
    return device.texts();
}

}  // namespace swimscope::gui::test
