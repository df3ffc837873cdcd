#include "engine/monitor/session/live/key_reloader.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/monitor/session/live/join/key_change.h"
#include "engine/node/wire/packet_codec.h"

namespace swimscope::session {

KeyReloader::KeyReloader(CurrentSettings& settings, ClusterMonitor& monitor, ModeMachine& modes,
                         EventOutbox& outbox)
    : m_settings(settings), m_monitor(monitor), m_modes(modes), m_outbox(outbox) {
    for (const base::Bytes& key : settings.get().keys) {
        m_knownKeys.emplace(base::asText(key));
    }
}

void KeyReloader::handlePolls(base::Instant now, const ClusterMonitor::Output& output) {
    if (output.hasKeyMismatch && !m_nextRead) {
        m_nextRead = now;
    }
    const std::vector<base::Bytes>& keys = m_monitor.fileKeys();
    for (const JoinInput& input : output.inputs) {
        const auto* view = std::get_if<poller::MemberViewRef>(&input);
        const auto index = view ? (*view)->key() : std::nullopt;
        if (index && *index < keys.size() && std::erase(m_unusedKeys, keys[*index]) > 0) {
            install(now, keys[*index], /*isPrimary=*/true);
            return;
        }
    }
}

void KeyReloader::tick(base::Instant now) {
    constexpr auto kFault = static_cast<std::size_t>(wire::PacketFault::Undecryptable);
    const LocalNode* local = m_modes.localNode();
    const std::uint64_t packets = local ? local->node().counters().packetFaults[kFault] : 0;
    if (packets > m_undecryptablePackets && !m_nextRead) {
        m_nextRead = now;
    }
    m_undecryptablePackets = packets;
    if (m_settings.config().readKeys && m_nextRead && now >= *m_nextRead) {
        m_nextRead = now + m_interval;
        m_interval = std::min(2 * m_interval, kKeyReloadMax);
        reload(now);
    }
}

void KeyReloader::reload(base::Instant now) {
    using Severity = events::SessionNotice::Severity;
    const auto keys = m_settings.config().readKeys();
    if (!keys) {
        if (m_error != keys.error().phrase()) {
            m_error = keys.error().phrase();
            m_outbox.notify(Severity::Warning,
                            base::phrase("Cannot reload the gossip keys: {0}", m_error));
        }
        return;
    }
    std::size_t count = 0;
    base::registerKeys(*keys);
    for (const base::Bytes& key : *keys) {
        if (m_knownKeys.emplace(base::asText(key)).second) {
            install(now, key, /*isPrimary=*/false);
            m_unusedKeys.push_back(key);
            ++count;
        }
    }
    if (count > 0) {
        m_monitor.setFileKeys(*keys);
        m_nextRead.reset();
        m_interval = kKeyReloadMin;
        m_monitor.polls().requestPoll();
        m_outbox.notify(Severity::Info,
                        base::counted(count, "Loaded {0} new gossip key from the key file.",
                                      "Loaded {0} new gossip keys from the key file."));
    }
}

void KeyReloader::install(base::Instant now, const base::Bytes& key, bool isPrimary) {
    KeyChanger{m_settings, m_monitor, m_modes.localNode()}.installKey(now, key, isPrimary);
}

}  // namespace swimscope::session
