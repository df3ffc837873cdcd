#pragma once

#include <QObject>

namespace swimscope::gui {

/// Turns what asks a process to end (SIGTERM, SIGINT, SIGHUP) into a Qt signal, so that the window
/// can leave its cluster first. One at a time, on the GUI thread; without one the three end the
/// process at once, as ever.
class TerminationSignals final : public QObject {
    Q_OBJECT

public:
    /// Throws std::system_error if no file descriptor is available.
    TerminationSignals();
    ~TerminationSignals() override;

Q_SIGNALS:
    void received();
};

}  // namespace swimscope::gui
