#include "gui/widgets/wheel_guard.h"

#include <QAbstractSlider>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QEvent>
#include <QScrollBar>

namespace swimscope::gui {
namespace {

class WheelGuard final : public QObject {
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        const bool isPolish = event->type() == QEvent::Polish;
        if ((!isPolish && event->type() != QEvent::Wheel) || !watched->isWidgetType()) {
            return false;
        }
        auto& widget = static_cast<QWidget&>(*watched);
        const bool isChoice = qobject_cast<QComboBox*>(watched) != nullptr;
        const bool isNumber = qobject_cast<QAbstractSpinBox*>(watched) != nullptr ||
                              (qobject_cast<QAbstractSlider*>(watched) != nullptr &&
                               qobject_cast<QScrollBar*>(watched) == nullptr);
        if (isPolish) {
            if ((isChoice || isNumber) && widget.focusPolicy() == Qt::WheelFocus) {
                widget.setFocusPolicy(Qt::StrongFocus);
            }
            return false;
        }
        if (!isChoice && (!isNumber || widget.hasFocus())) {
            return false;
        }
        // Ignoring the event passes it on to the parent widget.
        event->ignore();
        return true;
    }
};

}  // namespace

void installWheelGuard() {
    qApp->installEventFilter(new WheelGuard(qApp));
}

}  // namespace swimscope::gui
