#include "gui/app/controllers/effect_controller.h"

#include <QThreadPool>
#include <utility>

#include "gui/bridge/background_task.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/payload/effect_dialog.h"

namespace swimscope::gui {

EffectController::EffectController(SessionBridge& bridge, ConsolePane& console, QWidget& window)
    : QObject(&window), m_bridge(bridge), m_window(window) {
    connect(&console, &ConsolePane::effectRequested, this, &EffectController::open);
    connect(&bridge, &SessionBridge::recordReceived, this, &EffectController::handle);
    connect(&bridge, &SessionBridge::stopped, this, &EffectController::abortPolls);
    connect(&bridge, &SessionBridge::started, this, [this] {
        m_baselines = {};
        m_polls.clear();
        delete m_dialog;
    });
}

void EffectController::open(const events::MessageRef& message) {
    m_polls.clear();
    delete m_dialog;
    m_effects = m_baselines.listRecipients(*message);
    const std::size_t total =
        std::max({message->counts.total(), message->addressees.size(), m_effects.size()});
    const QString subject = tr("The message was sent at %1. Checked recipients: %2 of %3.")
                                .arg(TextFormat::shortTime(message->time))
                                .arg(m_effects.size())
                                .arg(total);
    m_dialog = new EffectDialog(subject, &m_window);
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_dialog, &EffectDialog::checkRequested, this, &EffectController::startPolls);
    m_dialog->show();
    startPolls();
}

void EffectController::startPolls() {
    m_dialog->showPolling();
    for (std::size_t i = 0; i < m_effects.size(); ++i) {
        NodeEffect& effect = m_effects[i];
        effect.after.reset();
        effect.error = tr("it is not in the member list");
        if (effect.address.ip.empty()) {
            continue;
        }
        effect.error = tr("the session does not accept commands");
        if (const swim::CommandId id =
                m_bridge.submit(poller::FetchMembers{effect.address.toString()});
            id != 0) {
            effect.error = tr("the session has ended");
            const std::optional<PolledState> previous = m_baselines.findLatestState(effect.node);
            m_polls[id] = {i, previous ? previous->receivedAt : base::Instant::min()};
        }
    }
    finishIfPolled();
}

void EffectController::handle(const events::FeedRecord& record) {
    m_baselines.apply(record);
    const auto* result = record.as<events::CommandResult>();
    if (result == nullptr || !result->final || !m_polls.contains(result->id)) {
        return;
    }
    const auto poll = m_polls.find(result->id);
    // The status with the polled state precedes the result.
    NodeEffect& effect = m_effects[poll->second.effect];
    const std::optional<PolledState> latest = m_baselines.findLatestState(effect.node);
    if (!result->ok) {
        effect.error = translatePhrase(result->text);
    } else if (latest && latest->receivedAt > poll->second.previous) {
        effect.after = latest;
    } else {
        effect.error = tr("the response at its address is not known to come from it");
    }
    m_polls.erase(poll);
    finishIfPolled();
}

void EffectController::abortPolls() {
    if (!m_polls.empty()) {
        m_polls.clear();
        finishIfPolled();
    }
}

void EffectController::finishIfPolled() {
    if (!m_polls.empty() || m_dialog == nullptr) {
        return;
    }
    const auto describe = [effects = m_effects, schema = m_bridge.decoding().schema()] {
        QStringList texts;
        for (const NodeEffect& effect : effects) {
            texts << effect.describe(schema);
        }
        return texts.isEmpty() ? tr("No recipient of this message can be polled.")
                               : texts.join(QStringLiteral("\n\n"));
    };
    runInBackground(*QThreadPool::globalInstance(), describe, *m_dialog,
                    [dialog = m_dialog](const QString& text) { dialog->showResult(text); });
}

}  // namespace swimscope::gui

#include "moc_effect_controller.cpp"
