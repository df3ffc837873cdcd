#include "engine/session/live/key_change.h"

#include <utility>

#include "engine/base/redactor.h"

namespace swimscope::session {

namespace {

base::Status changeKeyring(const KeysCommand& command, wire::Keyring& keyring) {
    switch (command.action) {
        case KeysCommand::Action::Add:
            return keyring.add(command.key);
        case KeysCommand::Action::Use:
            return keyring.use(command.key);
        case KeysCommand::Action::Remove:
            return keyring.remove(command.key);
        case KeysCommand::Action::List:
            break;
    }
    return {};
}

}  // namespace

base::Status changeStoredKeys(const KeysCommand& command, LiveSettings& settings,
                              ClusterMonitor& monitor) {
    auto security = makeSecurity(settings);
    if (!security) {
        return base::Error{security.error()};
    }
    if (base::Status status = changeKeyring(command, security->keyring); !status) {
        return status;
    }
    settings.keys = security->keyring.keys();
    base::registerKeys(settings.keys);
    monitor.setSecurity(*std::move(security));
    return {};
}

void installKey(base::Instant now, const base::Bytes& key, bool isPrimary, LiveSettings& settings,
                ClusterMonitor& monitor, LocalNode* node) {
    if (node) {
        node->submit(now, kInternalIds, swim::KeyAdd{key});
        if (isPrimary) {
            node->submit(now, kInternalIds, swim::KeyUse{key});
        }
        node->syncKeys();
        return;
    }
    const base::Status added = changeStoredKeys({KeysCommand::Action::Add, key}, settings, monitor);
    if (added && isPrimary) {
        (void)changeStoredKeys({KeysCommand::Action::Use, key}, settings, monitor);
    }
}

}  // namespace swimscope::session
