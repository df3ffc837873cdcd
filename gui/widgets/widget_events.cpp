#include "gui/widgets/widget_events.h"

#include <QAbstractItemView>
#include <QShortcut>
#include <utility>

namespace swimscope::gui {
namespace {

class EventCallbackFilter final : public QObject {
public:
    EventCallbackFilter(QWidget& widget, const QList<QEvent::Type>& types,
                        std::function<void()> callback)
        : QObject(&widget), m_types(types), m_callback(std::move(callback)) {
        widget.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (m_types.contains(event->type())) {
            m_callback();
        }
        return false;
    }

private:
    const QList<QEvent::Type> m_types;
    const std::function<void()> m_callback;
};

}  // namespace

void onWidgetEvents(QWidget& widget, const QList<QEvent::Type>& types,
                    std::function<void()> callback) {
    new EventCallbackFilter(widget, types, std::move(callback));
}

void onRowActivated(QAbstractItemView& view, const std::function<void()>& callback) {
    QObject::connect(&view, &QAbstractItemView::doubleClicked, &view, callback);
    auto* enter = new QShortcut(&view);
    enter->setKeys({QKeySequence(Qt::Key_Return), QKeySequence(Qt::Key_Enter)});
    enter->setContext(Qt::WidgetShortcut);
    QObject::connect(enter, &QShortcut::activated, &view, [&view, callback] {
        if (view.currentIndex().isValid()) {
            callback();
        }
    });
}

}  // namespace swimscope::gui
