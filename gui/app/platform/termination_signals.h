#pragma once

#include <QObject>

#include "engine/common/platform/descriptor.h"

namespace swimscope::gui {

/// Converts SIGTERM, SIGINT and SIGHUP into a Qt signal, so that the window can leave its cluster
/// before exiting. Only one instance may exist, on the GUI thread. Without an instance, these
/// signals terminate the process as usual.
class TerminationSignals final : public QObject {
    Q_OBJECT

public:
    /// Throws std::system_error if no file descriptor is available.
    TerminationSignals();
    ~TerminationSignals() override;

Q_SIGNALS:
    void received();

private:
    const platform::WakeupEvent m_wakeup;
};

}  // namespace swimscope::gui
