#pragma once

#include <QObject>
#include <functional>

class QWidget;

namespace swimscope::gui {

/// Application-wide zoom factor for text and text-dependent sizes, applied on top of the desktop's
/// font.
class Zoom final : public QObject {
    Q_OBJECT

public:
    static constexpr int kMinPercent = 80;
    static constexpr int kMaxPercent = 200;
    static constexpr int kStep = 10;

    static Zoom& instance();
    int percent() const { return m_percent; }
    /// Sets the zoom, clamped to the range from kMinPercent to kMaxPercent.
    void setPercent(int percent);

Q_SIGNALS:
    /// Emitted after fonts and fixed heights have been updated. `ratio` is the new zoom divided by
    /// the old one.
    void changed(double ratio);

private:
    Zoom() = default;

    int m_percent = 100;
};

/// Runs `work`, which restyles widgets, and then restores explicitly set font sizes. The style
/// sheet would otherwise reset them to their initial values.
void runPreservingFonts(const std::function<void()>& work);
/// Converts pixels at 100% zoom to pixels at the current zoom. Rounds down, but a length never
/// becomes zero.
int scaled(int pixels);
/// Like scaled(), but does not round.
double scaledF(double pixels);
/// Gives the widget a fixed height that scales with the zoom. `pixels` is the height at 100%.
void setScaledHeight(QWidget& widget, int pixels);

}  // namespace swimscope::gui
