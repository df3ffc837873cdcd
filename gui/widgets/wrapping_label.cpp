#include "gui/widgets/wrapping_label.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QMenu>
#include <QPainter>
#include <QTextLayout>
#include <QtMath>

namespace swimscope::gui {
namespace {

/// Fills `layout` with the label's text in lines of `width` pixels, and returns the size.
QSize wrapLabelText(QTextLayout& layout, const QLabel& label, int width) {
    layout.setText(label.text().replace(QLatin1Char('\n'), QChar::LineSeparator));
    layout.setFont(label.font());
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    QSize size(0, 0);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition(QPointF(0, size.height()));
        size = {qMax(size.width(), qCeil(line.naturalTextWidth())),
                size.height() + qCeil(line.height())};
    }
    layout.endLayout();
    return size;
}

}  // namespace

WrappingLabel::WrappingLabel(QWidget* parent, const QString& objectName, FontRole role,
                             const char* tone)
    : QLabel(parent) {
    setObjectName(objectName);
    setFont(fontForRole(role));
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    if (tone != nullptr) {
        setProperty("tone", QLatin1String(tone));
    }
}

int WrappingLabel::heightForWidth(int width) const {
    const QMargins margins = contentsMargins();
    QTextLayout layout;
    return wrapLabelText(layout, *this, width - margins.left() - margins.right())
        .grownBy(margins)
        .height();
}

QSize WrappingLabel::sizeHint() const {
    constexpr int kMaxPreferredWidth = 2000;
    QTextLayout layout;
    return wrapLabelText(layout, *this, kMaxPreferredWidth).grownBy(contentsMargins()) +
           QSize(1, 0);
}

QSize WrappingLabel::minimumSizeHint() const {
    return QSize(1, fontMetrics().height()).grownBy(contentsMargins());
}

void WrappingLabel::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    QTextLayout layout;
    wrapLabelText(layout, *this, contentsRect().width());
    layout.draw(&painter, contentsRect().topLeft());
}

void WrappingLabel::contextMenuEvent(QContextMenuEvent* event) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Copy"), menu,
                    [copied = text()] { QGuiApplication::clipboard()->setText(copied); });
    menu->popup(event->globalPos());
}

}  // namespace swimscope::gui

#include "moc_wrapping_label.cpp"
