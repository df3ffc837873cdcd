#include "gui/widgets/click_guard.h"

#include <QAbstractButton>
#include <QApplication>
#include <QEvent>
#include <QPointer>

namespace swimscope::gui {
namespace {

class ClickGuard final : public QObject {
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        // Only the QWindow receives the second press. A widget receives a double click instead.
        if (event->type() == QEvent::MouseButtonPress && watched->isWidgetType()) {
            m_pressed = watched;
        }
        return event->type() == QEvent::MouseButtonDblClick && watched != m_pressed &&
               qobject_cast<QAbstractButton*>(watched) != nullptr;
    }

private:
    QPointer<QObject> m_pressed;
};

}  // namespace

void installClickGuard() {
    qApp->installEventFilter(new ClickGuard(qApp));
}

}  // namespace swimscope::gui
