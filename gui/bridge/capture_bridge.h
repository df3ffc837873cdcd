#pragma once

#include <QObject>
#include <QTimer>
#include <memory>
#include <thread>

#include "engine/monitor/capture/file/capture_step.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Returns true if `path` is a pipe, or has the name or the first bytes of a pcap or pcapng file.
bool isCapturePath(const QString& path);

/// Reads a capture on a thread, and emits its steps on the GUI thread. The reader pauses while the
/// GUI is one batch behind, so no packet is dropped and memory stays bounded. GUI thread only.
class CaptureBridge final : public QObject {
    Q_OBJECT

public:
    enum class State { Closed, Reading, Complete, Canceled };

    CaptureBridge();
    ~CaptureBridge() override;

    /// Reads the file of `settings` with their keys and label, which must be valid. An error
    /// becomes the notice of summary().
    void open(const ConnectionSettings& settings);
    /// Applies the valid keys and label of `settings` to the packets that have not been read yet.
    void setSecurity(const ConnectionSettings& settings);
    /// Stops reading. What has been read is still emitted.
    void cancel();
    /// Discards the pending steps, and waits for the thread. An idle pipe delays that by 100 ms.
    void close();

    State state() const { return m_state; }
    const ConnectionSettings& settings() const { return m_settings; }
    /// Returns true if the capture cannot be read a second time.
    bool isPipe() const { return m_isPipe; }
    const capture::CaptureSummary& summary() const { return m_summary; }

Q_SIGNALS:
    /// The receiver may move from `step`.
    void stepRead(swimscope::capture::CaptureStep& step);

private:
    struct Channel;

    /// Runs on the thread.
    void read(const std::string& path, const std::string& application, Channel& channel);
    void emitPendingStep();

    State m_state = State::Closed;
    ConnectionSettings m_settings;
    bool m_isPipe = false;
    capture::CaptureSummary m_summary;
    /// Null unless the state is Reading.
    std::unique_ptr<Channel> m_channel;
    std::thread m_thread;
    QTimer m_timer;
};

}  // namespace swimscope::gui
