#include "gui/lab/timeline/time_accessible.h"

#include "gui/lab/timeline/time_slider.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/accessible_items.h"

namespace swimscope::gui {

void TimeAccessible::install() {
    installAccessible<TimeSlider, TimeAccessible>();
}

TimeAccessible::TimeAccessible(TimeSlider* slider)
    : QAccessibleWidget(slider, QAccessible::Slider) {}

TimeSlider& TimeAccessible::slider() const {
    return *static_cast<TimeSlider*>(widget());
}

void* TimeAccessible::interface_cast(QAccessible::InterfaceType type) {
    return type == QAccessible::ValueInterface ? static_cast<QAccessibleValueInterface*>(this)
                                               : QAccessibleWidget::interface_cast(type);
}

QString TimeAccessible::text(QAccessible::Text what) const {
    return what == QAccessible::Value ? TimeText::formatTime(slider().model().frame().now)
                                      : QAccessibleWidget::text(what);
}

QVariant TimeAccessible::currentValue() const {
    return base::toSeconds(slider().model().frame().now.time_since_epoch());
}

void TimeAccessible::setCurrentValue(const QVariant& value) {
    const auto milliseconds = static_cast<std::int64_t>(1000 * value.toDouble());
    TimeRequests(slider().model()).seek(base::Instant(std::chrono::milliseconds(milliseconds)));
}

QVariant TimeAccessible::maximumValue() const {
    return base::toSeconds(slider().scale().span());
}

QVariant TimeAccessible::minimumValue() const {
    return 0.0;
}

QVariant TimeAccessible::minimumStepSize() const {
    return 0.001;
}

}  // namespace swimscope::gui
