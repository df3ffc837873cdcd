#pragma once

#include <QAbstractSlider>
#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "engine/common/base/axis.h"
#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

/// Slider over a recording or a simulated run, with marks for its events. The owner chooses the
/// unit of the values, and connects the slider to its model:
/// - valueChanged() reports a time that the user has selected. Without tracking, a drag emits it on
///   release. Escape cancels a drag.
/// - The keys emit requests, because only the model can find the next event.
/// - showValue() follows the model.
class TimeSlider final : public QAbstractSlider {
    Q_OBJECT

public:
    struct Mark {
        int value = 0;
        Glyph glyph = Glyph::Info;
    };
    struct Span {
        int from = 0;
        int to = 0;

        bool operator==(const Span&) const = default;
    };
    /// The step of an arrow key, of an arrow key with Shift, and of Page Up or Page Down.
    enum class Step { Single, Second, Page };
    using Format = std::function<QString(int value)>;
    using MarkText = std::function<QString(std::size_t index)>;

    /// `format` returns the time of a value for the preview and for screen readers.
    explicit TimeSlider(Format format, QWidget* parent = nullptr);

    /// Sets the value and the maximum without emitting a signal. Does nothing during a drag.
    void showValue(int value, int maximum);
    /// Sets the parts of the range that have data. The rest of the groove is dotted.
    void setSpans(std::vector<Span> spans);
    /// Sets the marks, sorted by value. `text` returns the tooltip of a mark. Adjacent marks are
    /// merged into the most severe one.
    void setMarks(std::vector<Mark> marks, MarkText text);
    /// Labels round values below the groove, which makes the slider taller.
    void setTickFormat(Format format);
    base::Axis axis() const;

Q_SIGNALS:
    void stepRequested(swimscope::gui::TimeSlider::Step step, bool forward);
    /// Emitted by the End and Space keys.
    void endRequested();
    void playRequested();
    void markClicked(std::size_t index);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// The marks from `first` on that share one glyph, that of the mark `shown`.
    struct MarkGroup {
        double x = 0;
        std::size_t first = 0;
        std::size_t count = 0;
        std::size_t shown = 0;
    };

    void forwardAction(int action);
    int valueAt(double x) const;
    std::vector<MarkGroup> groupMarks() const;
    std::optional<MarkGroup> findGroup(double x) const;
    void paintGroove(QPainter& painter, double y) const;
    void paintMarks(QPainter& painter) const;

    Format m_format;
    Format m_tickFormat;
    std::vector<Span> m_spans;
    std::vector<Mark> m_marks;
    MarkText m_markText;
    /// The value under the pointer, if the pointer is over the groove or dragging.
    std::optional<int> m_preview;
    int m_valueBeforeDrag = 0;
};

}  // namespace swimscope::gui
