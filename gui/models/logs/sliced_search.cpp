#include "gui/models/logs/sliced_search.h"

#include <QDeadlineTimer>
#include <chrono>
#include <utility>

namespace swimscope::gui {

namespace {

constexpr std::size_t kSliceBytes = 256 << 10;
/// A repaint takes longer than a slice that needs no decoding, so it follows several slices.
constexpr std::chrono::milliseconds kSearchRepaintInterval{20};

}  // namespace

SlicedSearch::SlicedSearch(std::function<bool()> searchSlice, std::function<void()> onProgress)
    : m_searchSlice(std::move(searchSlice)), m_onProgress(std::move(onProgress)) {
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] {
        const QDeadlineTimer repaint(kSearchRepaintInterval);
        while (isRunning() && !repaint.hasExpired()) {
            runSlice();
        }
        m_onProgress();
    });
}

bool SlicedSearch::hasBudget() const {
    return m_bytes < kSliceBytes;
}

void SlicedSearch::start() {
    runSlice();
    m_onProgress();
}

void SlicedSearch::resume() {
    if (isRunning()) {
        start();
    } else {
        runSlice();
    }
}

void SlicedSearch::finish() {
    while (isRunning()) {
        runSlice();
    }
    m_onProgress();
}

void SlicedSearch::runSlice() {
    m_bytes = 0;
    if (!m_searchSlice()) {
        m_timer.stop();
    } else if (!isRunning()) {
        m_timer.start();
    }
}

}  // namespace swimscope::gui
