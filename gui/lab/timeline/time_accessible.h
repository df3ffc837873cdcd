#pragma once

#include <QAccessibleWidget>

namespace swimscope::gui {

class TimeSlider;

/// Exposes the timeline to screen readers as a slider whose value is in seconds.
class TimeAccessible final : public QAccessibleWidget, public QAccessibleValueInterface {
public:
    explicit TimeAccessible(TimeSlider* slider);
    /// Registers the interface with Qt. Call this before creating the first slider. Repeated calls
    /// are harmless.
    static void install();

    void* interface_cast(QAccessible::InterfaceType type) override;
    QString text(QAccessible::Text what) const override;
    QVariant currentValue() const override;
    void setCurrentValue(const QVariant& value) override;
    QVariant maximumValue() const override;
    QVariant minimumValue() const override;
    QVariant minimumStepSize() const override;

private:
    TimeSlider& slider() const;
};

}  // namespace swimscope::gui
