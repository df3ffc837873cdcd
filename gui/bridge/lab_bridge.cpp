#include "gui/bridge/lab_bridge.h"

#include <QMetaObject>
#include <utility>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

namespace {

/// Matches the lab's frame rate and a typical display refresh rate.
constexpr int kFrameMilliseconds = 16;

}  // namespace

LabBridge::LabBridge(LabModel& model, QObject* parent) : QObject(parent), m_model(model) {
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.setInterval(kFrameMilliseconds);
    connect(&m_timer, &QTimer::timeout, this, &LabBridge::updateFrame);
    connect(&model, &LabModel::commandRequested, this, &LabBridge::submit);
}

void LabBridge::attach(session::Lab& lab) {
    m_model.clear();
    m_pendingCommands.clear();
    m_lab = &lab;
    m_timer.start();
    updateFrame();
}

void LabBridge::detach() {
    m_timer.stop();
    m_lab = nullptr;
    m_pendingCommands.clear();
    m_model.markEnded();
}

void LabBridge::reset() {
    detach();
    m_model.clear();
}

void LabBridge::handleResult(const swim::CommandResult& result) {
    if (m_pendingCommands.count(result.id) == 0) {
        return;
    }
    if (!result.ok) {
        m_model.reportError(translatePhrase(result.text.phrase()));
    }
    if (result.final) {
        m_pendingCommands.erase(result.id);
    }
}

void LabBridge::save() {
    submit(sim::SaveRun{[this](const std::string& text) {
        // This callback runs on the engine thread. Using `this` here is safe, because that thread
        // stops before this object is destroyed.
        QMetaObject::invokeMethod(
            this, [this, bytes = QByteArray::fromStdString(text)] { Q_EMIT saved(bytes); },
            Qt::QueuedConnection);
    }});
}

void LabBridge::submit(sim::LabCommand command) {
    if (m_lab != nullptr) {
        m_pendingCommands.insert(m_lab->submitLabCommand(std::move(command)));
    }
}

void LabBridge::updateFrame() {
    m_model.setFrame(m_lab->frame());
}

}  // namespace swimscope::gui

#include "moc_lab_bridge.cpp"
