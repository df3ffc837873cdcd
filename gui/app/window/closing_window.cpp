#include "gui/app/window/closing_window.h"

#include <QCoreApplication>
#include <QEvent>
#include <QWidget>

namespace swimscope::gui {
namespace {

/// Closes each visible window that descends from the parent of this object.
class ChildWindowCloser final : public QObject {
public:
    explicit ChildWindowCloser(QWidget& window) : QObject(&window) {
        for (QWidget* child : window.findChildren<QWidget*>()) {
            if (child->isVisible()) {
                closeIfChildWindow(*child);
            }
        }
        QCoreApplication::instance()->installEventFilter(this);
    }

private:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Show && watched->isWidgetType()) {
            closeIfChildWindow(static_cast<QWidget&>(*watched));
        }
        return false;
    }

    void closeIfChildWindow(QWidget& widget) const {
        const QObject* ancestor = widget.parent();
        while (ancestor != nullptr && ancestor != parent()) {
            ancestor = ancestor->parent();
        }
        if (ancestor != nullptr && widget.isWindow()) {
            // A dialog receives its show event before exec() has started the loop that must end.
            QMetaObject::invokeMethod(&widget, &QWidget::close, Qt::QueuedConnection);
        }
    }
};

}  // namespace

void markAsClosing(QWidget& window) {
    if (window.isEnabled()) {
        window.setEnabled(false);
        new ChildWindowCloser(window);
    }
}

}  // namespace swimscope::gui
