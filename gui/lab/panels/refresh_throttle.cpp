#include "gui/lab/panels/refresh_throttle.h"

#include <utility>

#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

constexpr int kMinIntervalMs = 200;

}  // namespace

RefreshThrottle::RefreshThrottle(LabModel& model, std::function<void()> refresh, QObject* parent)
    : QObject(parent), m_model(model), m_refresh(std::move(refresh)) {
    m_cooldown.setSingleShot(true);
    m_cooldown.setInterval(kMinIntervalMs);
    connect(&m_cooldown, &QTimer::timeout, this, [this] {
        if (m_pending) {
            onFrame();
        }
    });
    connect(&model, &LabModel::frameChanged, this, &RefreshThrottle::onFrame);
    connect(&model, &LabModel::selectionChanged, this, &RefreshThrottle::refreshNow);
}

void RefreshThrottle::setSuspended(bool suspended) {
    m_suspended = suspended;
    if (!suspended && m_pending) {
        refreshNow();
    }
}

void RefreshThrottle::onFrame() {
    const bool running = m_model.frame().running;
    m_pending = true;
    if (!running || (!m_suspended && !m_cooldown.isActive())) {
        refreshNow();
    }
}

void RefreshThrottle::refreshNow() {
    m_pending = false;
    m_cooldown.start();
    m_refresh();
}

}  // namespace swimscope::gui

#include "moc_refresh_throttle.cpp"
