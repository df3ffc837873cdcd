#include "engine/monitor/session/live/join/key_change.h"

#include <utility>

#include "engine/monitor/session/live/join/edit_planner.h"

namespace swimscope::session {

base::Status KeyChanger::changeKeys(base::Instant now, const KeysCommand& command,
                                    bool hasCluster) const {
    auto keys = planKeyEdit(settings.get(), command, hasCluster);
    if (!keys) {
        return keys.error();
    }
    settings.setKeys(*std::move(keys));
    switch (command.action) {
        case KeysCommand::Action::Add:
            propagate(now, swim::KeyAdd{command.key});
            break;
        case KeysCommand::Action::Use:
            propagate(now, swim::KeyUse{command.key});
            break;
        case KeysCommand::Action::Remove:
            propagate(now, swim::KeyRemove{command.key});
            break;
        case KeysCommand::Action::List:
            break;
    }
    return {};
}

void KeyChanger::setVerification(base::Instant now, const SetVerificationCommand& command) const {
    settings.setVerification(command.incoming.value_or(settings.get().verifyIncoming),
                             command.outgoing.value_or(settings.get().verifyOutgoing));
    propagate(now, swim::SetGossipVerify{command.incoming, command.outgoing});
}

void KeyChanger::installKey(base::Instant now, const base::Bytes& key, bool isPrimary) const {
    const bool hasCluster = node && node->hasPeers();
    const base::Status added = changeKeys(now, {KeysCommand::Action::Add, key}, hasCluster);
    if (added && isPrimary) {
        (void)changeKeys(now, {KeysCommand::Action::Use, key}, hasCluster);
    }
}

void KeyChanger::propagate(base::Instant now, swim::Command command) const {
    if (node) {
        // The node's keyring may have a key from a Serf query that the settings do not have yet.
        node->submit(now, kInternalIds, std::move(command));
        node->syncKeys();
    } else {
        monitor.poller().updateSecurity();
    }
}

}  // namespace swimscope::session
