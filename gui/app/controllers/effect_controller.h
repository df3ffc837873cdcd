#pragma once

#include <QObject>
#include <QPointer>
#include <map>
#include <vector>

#include "gui/models/payload/state_effect.h"

namespace swimscope::gui {

class ConsolePane;
class EffectDialog;
class SessionBridge;

/// Runs *Check effect*: it polls a few recipients of a sent message, and compares each one's state
/// with its last poll before the send.
class EffectController final : public QObject {
    Q_OBJECT

public:
    EffectController(SessionBridge& bridge, ConsolePane& console, QWidget& window);

private:
    struct RunningPoll {
        /// The index in `m_effects`.
        std::size_t effect = 0;
        /// The time of the node's previous poll, whose state is not the result.
        base::Instant previous{};
    };

    void open(const events::MessageRef& message);
    void startPolls();
    void handle(const events::FeedRecord& record);
    void abortPolls();
    void finishIfPolled();

    SessionBridge& m_bridge;
    QWidget& m_window;
    SendBaselines m_baselines;
    QPointer<EffectDialog> m_dialog;
    std::vector<NodeEffect> m_effects;
    std::map<swim::CommandId, RunningPoll> m_polls;
};

}  // namespace swimscope::gui
