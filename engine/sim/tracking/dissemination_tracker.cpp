#include "engine/sim/tracking/dissemination_tracker.h"

#include <algorithm>
#include <variant>

#include "engine/sim/limits.h"
#include "engine/swim/membership/member_table.h"
#include "engine/wire/message_codec.h"

namespace swimscope::sim {

namespace {

/// Searches the messages of a packet for the tracked update.
class UpdateFinder final : public wire::PacketSink {
public:
    UpdateFinder(UpdateKind kind, std::string_view name, std::uint32_t incarnation,
                 std::string_view text)
        : m_kind(kind), m_name(name), m_incarnation(incarnation), m_text(text) {}

    void onMessage(wire::MessageType type, base::BytesView body) override {
        switch (type) {
            case wire::MessageType::User:
                found |= m_kind == UpdateKind::Text && base::asText(body) == m_text;
                break;
            case wire::MessageType::Alive:
                found |= (m_kind == UpdateKind::Alive || m_kind == UpdateKind::Meta) &&
                         matches(body, wire::decodeAlive);
                break;
            case wire::MessageType::Suspect:
                found |= m_kind == UpdateKind::Suspect && matches(body, wire::decodeSuspect);
                break;
            case wire::MessageType::Dead:
                found |= (m_kind == UpdateKind::Dead || m_kind == UpdateKind::Left) &&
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
        return read && read->node == m_name && read->incarnation == m_incarnation;
    }

    UpdateKind m_kind;
    std::string_view m_name;
    std::uint32_t m_incarnation;
    std::string_view m_text;
};

bool isActiveHost(const Cluster& cluster, HostId host) {
    const ActualHostState& truth = cluster.truth().host(host);
    return truth.running && !truth.leaving;
}

}  // namespace

DisseminationTracker::DisseminationTracker(const Cluster& cluster, const TimelineMark& mark)
    : m_cluster(cluster), m_mark(mark), m_security(cluster.options().security.toWireSecurity()) {
    const ClusterOptions& options = cluster.options();
    m_readable = options.security.keys.empty() && !options.node.enableCompression;
}

bool DisseminationTracker::isAtTimelineMark() const {
    return m_cluster.stepCount() == m_mark.steps && m_cluster.now() == m_mark.at;
}

void DisseminationTracker::beginTracking(UpdateKind kind, HostId origin,
                                         std::uint32_t incarnation) {
    m_kind = kind;
    m_origin = origin;
    m_incarnation = incarnation;
    m_tracking = true;
    m_startedAt = m_cluster.now();
    m_subjectName = m_mark.host == kNoHost ? "" : m_cluster.host(m_mark.host).name();
    m_statuses.assign(m_cluster.size(), UpdateStatus::Missing);
    m_samples.clear();
    m_transmissions = 0;
    if (kind == UpdateKind::Text) {
        m_statuses[indexOf(origin)] = UpdateStatus::Received;
    }
    recount();
    recordSample();
}

void DisseminationTracker::onFaultApplied(base::Instant, const Fault& fault) {
    m_recount = m_tracking;
    if (m_updateFound || m_mark.kind != TimelineMarkKind::OtherFault || !isAtTimelineMark()) {
        return;
    }
    if (const auto* broadcast = std::get_if<BroadcastText>(&fault)) {
        if (broadcast->host == m_mark.host) {
            m_text = base::asText(broadcast->bytes);
            beginTracking(UpdateKind::Text, m_mark.host, 0);
            m_updateFound = true;
        }
    } else if (const auto* meta = std::get_if<SetMeta>(&fault)) {
        if (meta->host == m_mark.host) {
            m_text = base::asText(meta->meta);
            beginTracking(UpdateKind::Meta, m_mark.host,
                          m_cluster.host(m_mark.host).node().timerSnapshot().incarnation);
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
    if (!m_tracking) {
        return;
    }
    markDirty(record.observer);
    const auto* text = std::get_if<swim::MessageReceived>(event);
    if (m_kind == UpdateKind::Text && text != nullptr && base::asText(text->bytes) == m_text &&
        indexOf(record.observer) < m_statuses.size()) {
        UpdateStatus& status = m_statuses[indexOf(record.observer)];
        m_informed +=
            status == UpdateStatus::Missing && isActiveHost(m_cluster, record.observer) ? 1 : 0;
        status = UpdateStatus::Received;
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
    m_updateFound = m_tracking;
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
    const auto* refuted = std::get_if<swim::NodeRefuted>(&event);
    const auto* joined = std::get_if<swim::NodeJoined>(&event);
    const swim::Member* member = refuted ? &refuted->member : joined ? &joined->member : nullptr;
    if (member == nullptr || m_cluster.find(member->name()) != m_mark.host) {
        return;
    }
    if (!m_tracking || m_incarnation != member->incarnation) {
        beginTracking(UpdateKind::Alive, m_mark.host, member->incarnation);
    }
    m_updateFound = true;
}

void DisseminationTracker::markDirty(HostId host) {
    if (m_tracking && indexOf(host) < m_statuses.size() &&
        m_statuses[indexOf(host)] == UpdateStatus::Missing) {
        m_dirty.push_back(host);
    }
}

void DisseminationTracker::onMessageArrived(const MessageView& message) {
    markDirty(message.to);
}

void DisseminationTracker::onMessageSent(const MessageView& message) {
    if (m_tracking && m_readable && message.serial != 0) {
        m_transmissions += containsUpdate(message.bytes) ? 1 : 0;
    }
}

void DisseminationTracker::onMessageLost(const MessageView& message) {
    // A packet dropped at send time (serial number 0) is never passed to onMessageSent(), so count
    // its transmission here.
    if (m_tracking && m_readable && message.serial == 0 && message.kind != MessageKind::Stream) {
        m_transmissions += containsUpdate(message.bytes) ? 1 : 0;
    }
}

bool DisseminationTracker::containsUpdate(base::BytesView datagram) {
    const std::string_view target = m_kind == UpdateKind::Text ? m_text : m_subjectName;
    if (target.empty() || base::asText(datagram).find(target) == std::string_view::npos) {
        return false;
    }
    UpdateFinder search(m_kind, m_subjectName, m_incarnation, m_text);
    m_decoder.decode(datagram, m_security, search);
    return search.found;
}

DisseminationTracker::UpdateStatus DisseminationTracker::lookUpStatus(HostId host) const {
    const swim::MemberTable& table = m_cluster.host(host).node().table();
    const swim::Slot slot = table.find(m_subjectName);
    return slot == swim::MemberTable::kNone
               ? UpdateStatus::Missing
               : classifyEntry(host, table.state(slot), table.incarnation(slot));
}

DisseminationTracker::UpdateStatus DisseminationTracker::classifyEntry(
    HostId host, swim::State state, std::uint32_t incarnation) const {
    if (incarnation < m_incarnation) {
        return UpdateStatus::Missing;
    }
    const bool newer = incarnation > m_incarnation;
    // If the host lists the member with a higher incarnation than the tracked update has, count the
    // update as superseded, not received. The exception is the member itself: it raises its
    // incarnation to refute the update, so it must have received it.
    const UpdateStatus other =
        newer ? (host == m_mark.host ? UpdateStatus::Received : UpdateStatus::Superseded)
              : UpdateStatus::Missing;
    const bool deadOrLeft = state == swim::State::Dead || state == swim::State::Left;
    switch (m_kind) {
        case UpdateKind::Alive:
        case UpdateKind::Meta:
            return UpdateStatus::Received;
        case UpdateKind::Suspect:
            return !newer && (deadOrLeft || state == swim::State::Suspect) ? UpdateStatus::Received
                                                                           : other;
        case UpdateKind::Dead:
        case UpdateKind::Left:
            return deadOrLeft ? UpdateStatus::Received : other;
        case UpdateKind::Text:
            break;
    }
    return UpdateStatus::Missing;
}

void DisseminationTracker::recount() {
    m_recount = false;
    m_nextCount = m_cluster.now() + kCoverageInterval;
    m_statuses.resize(m_cluster.size(), UpdateStatus::Missing);
    m_informed = 0;
    m_members = 0;
    m_superseded = 0;
    for (std::size_t i = 0; i < m_statuses.size(); ++i) {
        const auto host = static_cast<HostId>(i + 1);
        if (!isActiveHost(m_cluster, host)) {
            m_statuses[i] = UpdateStatus::Missing;
            continue;
        }
        if (m_statuses[i] != UpdateStatus::Received && m_kind != UpdateKind::Text) {
            m_statuses[i] = lookUpStatus(host);
        }
        ++m_members;
        m_informed += m_statuses[i] == UpdateStatus::Received ? 1 : 0;
        m_superseded += m_statuses[i] == UpdateStatus::Superseded ? 1 : 0;
    }
}

std::vector<HostId> DisseminationTracker::informedHosts() const {
    std::vector<HostId> found;
    for (std::size_t i = 0; i < m_statuses.size(); ++i) {
        if (m_statuses[i] == UpdateStatus::Received) {
            found.push_back(static_cast<HostId>(i + 1));
        }
    }
    return found;
}

void DisseminationTracker::update() {
    if (!m_tracking) {
        return;
    }
    if (m_recount || m_cluster.now() >= m_nextCount) {
        m_dirty.clear();
        recount();
        return recordSample();
    }
    for (const HostId host : m_dirty) {
        UpdateStatus& status = m_statuses[indexOf(host)];
        if (status != UpdateStatus::Missing || m_kind == UpdateKind::Text ||
            !isActiveHost(m_cluster, host)) {
            continue;
        }
        status = lookUpStatus(host);
        m_informed += status == UpdateStatus::Received ? 1 : 0;
        m_superseded += status == UpdateStatus::Superseded ? 1 : 0;
    }
    m_dirty.clear();
    recordSample();
}

void DisseminationTracker::recordSample() {
    const CoverageSample now{m_cluster.now() - m_startedAt, m_informed, m_members};
    if (!m_samples.empty() && m_samples.back().informed == now.informed &&
        m_samples.back().members == now.members) {
        return;
    }
    if (!m_samples.empty() && m_samples.back().elapsed == now.elapsed) {
        m_samples.back() = now;
    } else {
        m_samples.push_back(now);
    }
}

}  // namespace swimscope::sim
