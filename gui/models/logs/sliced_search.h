#pragma once

#include <QTimer>
#include <cstddef>
#include <functional>

namespace swimscope::gui {

/// Runs the search of a table in slices, between which the window stays responsive. A slice ends
/// after a number of bytes. Unlike a time, that limit gives the same slices on every host.
class SlicedSearch {
public:
    /// `searchSlice` searches rows while hasBudget() is true, and returns true if any remain.
    /// `onProgress` is called whenever the search returns to the event loop.
    SlicedSearch(std::function<bool()> searchSlice, std::function<void()> onProgress);

    bool hasBudget() const;
    /// Counts work for the current slice, as the number of bytes that take as long to decode.
    void charge(std::size_t bytes) { m_bytes += bytes; }

    /// Runs one slice at once, and the others from the event loop.
    void start();
    /// Like start(), for new rows. It reports no progress unless a search was running.
    void resume();
    bool isRunning() const { return m_timer.isActive(); }
    /// Blocks until the search has ended.
    void finish();

private:
    void runSlice();

    const std::function<bool()> m_searchSlice;
    const std::function<void()> m_onProgress;
    QTimer m_timer;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::gui
