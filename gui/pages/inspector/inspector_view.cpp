#include "gui/pages/inspector/inspector_view.h"

#include "gui/widgets/widget_events.h"

namespace swimscope::gui {

InspectorView::InspectorView(QWidget* parent) : QFrame(parent) {
    setProperty("panel", QStringLiteral("surface"));
    hide();
}

void InspectorView::forwardFocusTo(QWidget& child) {
    onWidgetEvents(*this, {QEvent::FocusIn}, [&child] { child.setFocus(); });
}

}  // namespace swimscope::gui

#include "moc_inspector_view.cpp"
