#include "engine/session/remote/settings_tracker.h"

#include <algorithm>

#include "engine/session/sent_message.h"

namespace swimscope::session::remote {

void SettingsTracker::addCommand(swim::CommandId id, const SessionCommand& command) {
    m_pending.emplace(id, command);
}

void SettingsTracker::handleEvent(const events::SessionEvent& event) {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    const auto* state = std::get_if<events::ConnectionState>(&event);
    if (result && result->final) {
        if (const auto pending = m_pending.extract(result->id); pending && result->ok) {
            apply(pending.mapped());
        }
    } else if (const auto* sent = std::get_if<events::MessageSent>(&event)) {
        m_lastAnnouncedId = sent->id;
    } else if (state && state->mode != AccessMode::Join && m_settings.mode == AccessMode::Join) {
        // The engine can end Join mode by itself. Only a command may start it, because the events
        // are untrusted.
        m_settings.mode = state->isTcpFallback ? AccessMode::Observe : state->mode;
    }
}

std::vector<swim::CommandId> SettingsTracker::listPendingCommands() const {
    std::vector<swim::CommandId> ids;
    for (const auto& pending : m_pending) {
        ids.push_back(pending.first);
    }
    return ids;
}

std::vector<events::MessageSent> SettingsTracker::listUnannouncedMessages() const {
    std::vector<events::MessageSent> messages;
    for (const auto& [id, command] : m_pending) {
        if (auto sent = id > m_lastAnnouncedId ? describeSentMessage(id, command) : std::nullopt) {
            messages.push_back(*std::move(sent));
        }
    }
    return messages;
}

std::optional<swim::CommandId> SettingsTracker::findPendingLeave() const {
    const auto leave = std::ranges::find_if(m_pending, [](const auto& pending) {
        return std::holds_alternative<LeaveCommand>(pending.second);
    });
    return leave == m_pending.end() ? std::nullopt : std::optional(leave->first);
}

void SettingsTracker::apply(const SessionCommand& command) {
    if (const auto* mode = std::get_if<SetModeCommand>(&command)) {
        m_settings.mode = mode->mode.value_or(m_settings.mode);
    } else if (const auto* join = std::get_if<JoinCommand>(&command)) {
        m_settings.mode = AccessMode::Join;
        m_settings.seeds.insert(m_settings.seeds.begin(), join->seeds.begin(), join->seeds.end());
    } else if (const auto* polling = std::get_if<SetPollingCommand>(&command)) {
        m_isPollingPaused = polling->paused.value_or(m_isPollingPaused);
        m_settings.pollInterval = polling->interval.value_or(m_settings.pollInterval);
        m_settings.rateLimit = polling->rateLimit.value_or(m_settings.rateLimit);
    } else if (const auto* poll =
                   std::get_if<poller::PollCluster>(std::get_if<poller::PollerCommand>(&command))) {
        m_settings.allowAnySubnet = m_settings.allowAnySubnet || poll->anySubnet;
    } else if (const auto* meta = std::get_if<SetMetaCommand>(&command)) {
        m_settings.tags.clear();
        m_settings.meta = meta->meta;
    } else if (const auto* tags = std::get_if<SetTagsCommand>(&command)) {
        m_settings.meta.reset();
        for (const auto& [key, value] : tags->tags) {
            value.empty() ? void(m_settings.tags.erase(key)) : void(m_settings.tags[key] = value);
        }
    } else if (const auto* verify = std::get_if<SetVerificationCommand>(&command)) {
        m_settings.verifyIncoming = verify->incoming.value_or(m_settings.verifyIncoming);
        m_settings.verifyOutgoing = verify->outgoing.value_or(m_settings.verifyOutgoing);
    } else if (const auto* keys = std::get_if<KeysCommand>(&command)) {
        apply(*keys);
    }
}

void SettingsTracker::apply(const KeysCommand& command) {
    std::vector<base::Bytes>& keys = m_settings.keys;
    if (command.action == KeysCommand::Action::Add) {
        std::ranges::count(keys, command.key) == 0 ? keys.push_back(command.key) : void();
    } else if (command.action != KeysCommand::Action::List) {
        std::erase(keys, command.key);
    }
    if (command.action == KeysCommand::Action::Use) {
        keys.insert(keys.begin(), command.key);
    }
}

}  // namespace swimscope::session::remote
