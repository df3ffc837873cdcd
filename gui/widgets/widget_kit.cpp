#include "gui/widgets/widget_kit.h"

#include <QAction>
#include <QApplication>
#include <QButtonGroup>
#include <QComboBox>
#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QStyle>
#include <QToolButton>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// Button of a segmented control. It always reserves the width of its bold, checked label.
class SegmentButton final : public QToolButton {
public:
    using QToolButton::QToolButton;
    QSize sizeHint() const override {
        QFont strong = font();
        strong.setWeight(QFont::DemiBold);
        const int more = QFontMetrics(strong).horizontalAdvance(text()) -
                         fontMetrics().horizontalAdvance(text());
        return QToolButton::sizeHint() + QSize(more, 0);
    }
    QSize minimumSizeHint() const override { return sizeHint(); }
};

}  // namespace

void setStyleProperty(QWidget& widget, const char* property, const QVariant& value) {
    if (widget.property(property) == value) {
        return;
    }
    widget.setProperty(property, value);
    // Repolishing restores the widget's initial font, so preserve the current one.
    const QFont font = widget.font();
    const bool hasOwnFont = widget.testAttribute(Qt::WA_SetFont);
    widget.style()->unpolish(&widget);
    widget.style()->polish(&widget);
    if (hasOwnFont && widget.font().pointSizeF() != font.pointSizeF()) {
        widget.setFont(font);
    }
    widget.update();
}

void setTextOrHide(QLabel& label, const QString& text) {
    label.setText(text);
    label.setVisible(!text.isEmpty());
}

void addClearButton(QLineEdit& field) {
    QAction* clear = field.addAction(icon(QStringLiteral("close"), IconTone::Secondary),
                                     QLineEdit::TrailingPosition);
    clear->setVisible(false);
    QObject::connect(&field, &QLineEdit::textChanged, clear,
                     [clear](const QString& text) { clear->setVisible(!text.isEmpty()); });
    QObject::connect(clear, &QAction::triggered, &field, &QLineEdit::clear);
}

QLabel* makeLabel(QWidget* parent, const QString& objectName, FontRole role, const char* tone) {
    auto* label = makeWidget<QLabel>(parent, objectName);
    label->setFont(fontForRole(role));
    label->setTextFormat(Qt::PlainText);
    if (tone != nullptr) {
        label->setProperty("tone", QLatin1String(tone));
    }
    return label;
}

QLabel* makeParagraph(QWidget* parent, const QString& objectName, FontRole role, const char* tone) {
    QLabel* label = makeLabel(parent, objectName, role, tone);
    label->setWordWrap(true);
    return label;
}

QPushButton* makeButton(QWidget* parent, const QString& objectName, const char* kind,
                        const QString& iconName) {
    auto* button = makeWidget<QPushButton>(parent, objectName);
    if (kind != nullptr) {
        button->setProperty("kind", QLatin1String(kind));
    }
    if (!iconName.isEmpty()) {
        const bool filled = kind != nullptr && qstrcmp(kind, "primary") == 0;
        button->setIcon(icon(iconName, filled ? IconTone::OnAccent : IconTone::Text));
        button->setIconSize({20, 16});
    }
    return button;
}

QToolButton* makeIconButton(QWidget* parent, const QString& objectName, const QString& iconName) {
    auto* button = makeWidget<QToolButton>(parent, objectName);
    button->setIcon(icon(iconName, IconTone::Secondary));
    button->setIconSize({16, 16});
    button->setProperty("kind", QStringLiteral("icon"));
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

QToolButton* makeToolButton(QWidget* parent, const QString& objectName, Qt::ToolButtonStyle style) {
    auto* button = makeWidget<QToolButton>(parent, objectName);
    button->setProperty("kind",
                        QLatin1String(style == Qt::ToolButtonIconOnly ? "tool" : "outlined"));
    button->setToolButtonStyle(style);
    button->setIconSize({16, 16});
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

QComboBox* makeNodeComboBox(QWidget* parent, const QString& objectName) {
    constexpr int kMaxWidth = 150;
    auto* choice = makeWidget<QComboBox>(parent, objectName);
    choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    choice->setMaximumWidth(scaled(kMaxWidth));
    return choice;
}

QList<QToolButton*> makeSegmentButtons(QWidget* parent, const QString& objectName, int count) {
    auto* group = new QButtonGroup(parent);
    QList<QToolButton*> buttons;
    for (int i = 0; i < count; ++i) {
        auto* button = new SegmentButton(parent);
        button->setObjectName(QStringLiteral("%1%2").arg(objectName).arg(i));
        button->setCheckable(true);
        button->setChecked(i == 0);
        button->setFocusPolicy(Qt::StrongFocus);
        const char* position = "middle";
        if (i == 0) {
            position = "first";
        } else if (i == count - 1) {
            position = "last";
        }
        button->setProperty("segment", QLatin1String(position));
        group->addButton(button, i);
        buttons << button;
    }
    return buttons;
}

QSplitter* makeSplitter(QWidget* parent, const QString& objectName, Qt::Orientation orientation) {
    auto* splitter = makeWidget<QSplitter>(parent, objectName);
    splitter->setOrientation(orientation);
    splitter->setHandleWidth(1);
    splitter->setChildrenCollapsible(false);
    splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    return splitter;
}

QFrame* makePanel(QWidget* parent, const QString& objectName, const char* panel) {
    auto* frame = makeWidget<QFrame>(parent, objectName);
    frame->setProperty("panel", QLatin1String(panel));
    return frame;
}

QFrame* makeHairline(QWidget* parent) {
    auto* line = makeWidget<QFrame>(parent, QStringLiteral("hairline"));
    line->setProperty("tone", QStringLiteral("hairline"));
    line->setFixedHeight(1);
    return line;
}

QLabel* makePlaceholderLabel(QAbstractScrollArea& view, const QString& objectName) {
    QLabel* note = makeParagraph(view.viewport(), objectName, FontRole::Body, "secondary");
    makeColumnLayout(view.viewport(), {{note, 0, Qt::AlignTop}},
                     {.margins = {8, 6, 8, 6}, .spacing = kInheritedSpacing});
    return note;
}

QScrollArea* makeScrollArea(QWidget* parent, const QString& objectName, QWidget* body) {
    auto* scroll = makeWidget<QScrollArea>(parent, objectName);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    if (body != nullptr) {
        // QScrollArea fills the background of both the viewport and the body by default.
        scroll->setWidget(body);
        scroll->viewport()->setAutoFillBackground(false);
        body->setAutoFillBackground(false);
    }
    // QScrollArea follows the Tab key only between its own children.
    QObject::connect(qApp, &QApplication::focusChanged, scroll,
                     [scroll](QWidget* from, QWidget* to) {
                         const bool isKeyboardMove =
                             from != nullptr && to != nullptr && !QApplication::mouseButtons();
                         if (isKeyboardMove && scroll->widget() != nullptr &&
                             scroll->widget()->isAncestorOf(to)) {
                             scroll->ensureWidgetVisible(to);
                         }
                     });
    return scroll;
}

void enableKeyboardScrolling(QScrollArea& scroll) {
    scroll.setFocusPolicy(Qt::StrongFocus);
    scroll.setFrameShape(QFrame::StyledPanel);
    scroll.setProperty("role", QStringLiteral("text"));
    // Only keyboard navigation needs a frame around the whole area.
    QObject::connect(qApp, &QApplication::focusChanged, &scroll, [&scroll](QWidget*, QWidget* to) {
        QWidget& window = *scroll.window();
        if (QApplication::mouseButtons() != Qt::NoButton) {
            // Qt sets this attribute at the first Tab key, and never clears it.
            window.setAttribute(Qt::WA_KeyboardFocusChange, false);
        }
        if (to == &scroll) {
            setStyleProperty(scroll, "showsFocus",
                             window.testAttribute(Qt::WA_KeyboardFocusChange));
        }
    });
}

}  // namespace swimscope::gui
