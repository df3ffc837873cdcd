#include "engine/sim/tracking/dissemination_tracker.h"

#include <variant>

#include "engine/wire/message_codec.h"

namespace swimscope::sim {

namespace {

/// Searches the messages of a packet for the tracked update.
class UpdateFinder final : public wire::PacketSink {
public:
    explicit UpdateFinder(const TrackedUpdate& update) : m_update(update) {}

    void onMessage(wire::MessageType type, base::BytesView body) override {
        switch (type) {
            case wire::MessageType::User:
                found |= m_update.kind == UpdateKind::Text && base::asText(body) == m_update.text;
                break;
            case wire::MessageType::Alive:
                found |=
                    (m_update.kind == UpdateKind::Alive || m_update.kind == UpdateKind::Meta) &&
                    matches(body, wire::decodeAlive);
                break;
            case wire::MessageType::Suspect:
                found |= m_update.kind == UpdateKind::Suspect && matches(body, wire::decodeSuspect);
                break;
            case wire::MessageType::Dead:
                found |= (m_update.kind == UpdateKind::Dead || m_update.kind == UpdateKind::Left) &&
                         matches(body, wire::decodeDead);
                break;
            default:
                break;
        }
    }
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}

    bool found = false;

private:
    template <typename Decode>
    bool matches(base::BytesView body, Decode decode) const {
        wire::Scratch scratch;
        const auto read = decode(body, scratch);
        return read && read->node == m_update.subjectName &&
               read->incarnation == m_update.incarnation;
    }

    const TrackedUpdate& m_update;
};

}  // namespace

DisseminationTracker::DisseminationTracker(const Cluster& cluster, const TimelineMark& mark)
    : m_cluster(cluster), m_mark(mark), m_security(cluster.options().security.toWireSecurity()) {
    const ClusterOptions& options = cluster.options();
    m_readable = options.security.keys.empty() && !options.node.enableCompression;
}

bool DisseminationTracker::isAtTimelineMark() const {
    return m_cluster.stepCount() == m_mark.steps && m_cluster.now() == m_mark.at;
}

void DisseminationTracker::beginTracking(UpdateKind kind, HostId origin, std::uint32_t incarnation,
                                         std::string_view text) {
    const std::string name = m_mark.host == kNoHost ? "" : m_cluster.host(m_mark.host).name();
    m_update = {kind, m_mark.host, name, origin, incarnation, std::string(text), m_cluster.now()};
    m_coverage.emplace(m_cluster, m_update);
    m_transmissions = 0;
}

void DisseminationTracker::update() {
    if (m_coverage) {
        m_coverage->update();
    }
}

void DisseminationTracker::onFaultApplied(base::Instant, const Fault& fault) {
    if (m_coverage) {
        m_coverage->requestRecount();
    }
    if (m_updateFound || m_mark.kind != TimelineMarkKind::OtherFault || !isAtTimelineMark()) {
        return;
    }
    if (const auto* broadcast = std::get_if<BroadcastText>(&fault)) {
        if (broadcast->host == m_mark.host) {
            beginTracking(UpdateKind::Text, m_mark.host, 0, base::asText(broadcast->bytes));
            m_updateFound = true;
        }
    } else if (const auto* meta = std::get_if<SetMeta>(&fault)) {
        if (meta->host == m_mark.host) {
            beginTracking(UpdateKind::Meta, m_mark.host,
                          m_cluster.host(m_mark.host).node().timerSnapshot().incarnation,
                          base::asText(meta->meta));
            m_updateFound = true;
        }
    }
}

void DisseminationTracker::onEvent(const events::EventRecord& record) {
    const auto* event = std::get_if<swim::Event>(&record.event);
    if (event == nullptr) {
        return;
    }
    if (!m_updateFound) {
        detectUpdateStart(record.observer, *event);
    }
    if (m_coverage) {
        m_coverage->handleEvent(record.observer, *event);
    }
}

void DisseminationTracker::detectUpdateStart(HostId observer, const swim::Event& event) {
    if (m_mark.kind == TimelineMarkKind::Refuted) {
        return detectRefutationStart(observer, event);
    }
    if (!isAtTimelineMark()) {
        return;
    }
    const auto is = [&](const swim::Member& member, HostId expectedObserver) {
        return observer == expectedObserver && m_cluster.find(member.name()) == m_mark.host;
    };
    const auto* joined = std::get_if<swim::NodeJoined>(&event);
    const auto* suspected = std::get_if<swim::NodeSuspected>(&event);
    const auto* died = std::get_if<swim::NodeDied>(&event);
    const auto* left = std::get_if<swim::NodeLeft>(&event);
    if (m_mark.kind == TimelineMarkKind::Started && joined && is(joined->member, m_mark.host)) {
        beginTracking(UpdateKind::Alive, observer, joined->member.incarnation);
    } else if (m_mark.kind == TimelineMarkKind::Suspected && suspected &&
               is(suspected->member, m_mark.observer)) {
        beginTracking(UpdateKind::Suspect, observer, suspected->member.incarnation);
    } else if (m_mark.kind == TimelineMarkKind::Died && died && is(died->member, m_mark.observer)) {
        beginTracking(UpdateKind::Dead, observer, died->member.incarnation);
    } else if (m_mark.kind == TimelineMarkKind::Left && left && is(left->member, m_mark.observer)) {
        beginTracking(UpdateKind::Left, observer, left->member.incarnation);
    }
    m_updateFound = m_coverage.has_value();
}

/// Finds the moment at which a refutation started to spread. The timeline event that the user
/// selected is the first peer clearing its suspicion, but the spread began earlier, when the
/// suspected node broadcast its alive message.
void DisseminationTracker::detectRefutationStart(HostId observer, const swim::Event& event) {
    const auto* answer = std::get_if<swim::SelfRefuted>(&event);
    if (answer != nullptr && observer == m_mark.host && m_cluster.now() <= m_mark.at) {
        beginTracking(UpdateKind::Alive, observer, answer->incarnation);
    }
    if (!isAtTimelineMark() || observer != m_mark.observer) {
        return;
    }
    const swim::Member* member = nullptr;
    if (const auto* refuted = std::get_if<swim::NodeRefuted>(&event)) {
        member = &refuted->member;
    } else if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        member = &joined->member;
    }
    if (member == nullptr || m_cluster.find(member->name()) != m_mark.host) {
        return;
    }
    if (!m_coverage || m_update.incarnation != member->incarnation) {
        beginTracking(UpdateKind::Alive, m_mark.host, member->incarnation);
    }
    m_updateFound = true;
}

void DisseminationTracker::onMessageArrived(const MessageView& message) {
    if (m_coverage) {
        m_coverage->markDirty(message.to);
    }
}

void DisseminationTracker::onMessageSent(const MessageView& message) {
    if (m_coverage && m_readable && message.serial != 0) {
        m_transmissions += containsUpdate(message.bytes) ? 1 : 0;
    }
}

void DisseminationTracker::onMessageLost(const MessageView& message) {
    // A packet dropped at send time (serial number 0) is never passed to onMessageSent(), so count
    // its transmission here.
    if (m_coverage && m_readable && message.serial == 0 && message.kind != MessageKind::Stream) {
        m_transmissions += containsUpdate(message.bytes) ? 1 : 0;
    }
}

bool DisseminationTracker::containsUpdate(base::BytesView datagram) {
    const std::string_view target =
        m_update.kind == UpdateKind::Text ? m_update.text : m_update.subjectName;
    if (target.empty() || base::asText(datagram).find(target) == std::string_view::npos) {
        return false;
    }
    UpdateFinder search(m_update);
    m_decoder.decode(datagram, m_security, search);
    return search.found;
}

}  // namespace swimscope::sim
