#include "engine/simulator/lab/scene/narrator.h"

#include <algorithm>
#include <variant>

#include "engine/common/base/format.h"
#include "engine/node/swim/captions.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/scene/member_entries.h"
#include "engine/simulator/lab/scene/narration_text.h"
#include "engine/simulator/lab/scene/packet_decoder.h"

namespace swimscope::lab {

namespace captions = swim::captions;

using base::formatDuration;
using base::phrase;
using base::Phrase;
using MomentKind = Moment::Kind;

namespace {

/// The number of protocol periods without a moment after which a story is summarized.
constexpr std::int64_t kQuietPeriods = 15;
/// In a smaller cluster, the first transmissions already reach half of the nodes.
constexpr std::size_t kMinNodesForHalfSpread = 8;

/// Returns the first host that a fault names, or kNoHost.
template <typename Fault>
HostId findNamedHost(const Fault& fault) {
    if constexpr (requires { fault.host; }) {
        return fault.host;
    } else if constexpr (requires { fault.from; }) {
        return fault.from;
    } else if constexpr (requires { fault.links; }) {
        return fault.links.from;
    } else if constexpr (requires { fault.groups; }) {
        return fault.groups.empty() || fault.groups.back().empty() ? kNoHost
                                                                   : fault.groups.back().back();
    } else {
        return kNoHost;
    }
}

/// Returns the target of the probe that a packet belongs to, or else the receiver.
HostId findProbedHost(const Packet& packet) {
    if (packet.target != kNoHost) {
        return packet.target;
    }
    return packet.kind == Packet::Kind::Ack ? packet.from : packet.to;
}

}  // namespace

Narrator::Narrator(sim::Cluster& cluster, const Recorder& recorder)
    : m_cluster(cluster), m_recorder(recorder) {
    cluster.addListener(this);
}

Narrator::~Narrator() {
    m_cluster.removeListener(this);
}

void Narrator::onEvent(const sim::HostEvent& record) {
    m_events.emplace_back(record.observer, record.event);
}

void Narrator::onTimersExpired(HostId host) {
    m_expired.push_back(host);
}

HostId Narrator::findSubject(const sim::Fault& fault) const {
    if (std::holds_alternative<sim::AddHost>(fault)) {
        return static_cast<HostId>(m_cluster.size() + 1);
    }
    if (const auto* drop = std::get_if<sim::DropPacket>(&fault)) {
        const auto packet = std::ranges::find(m_recorder.packets(), drop->serial, &Packet::serial);
        if (packet != m_recorder.packets().end()) {
            return findProbedHost(*packet);
        }
    }
    const HostId host = std::visit([](const auto& item) { return findNamedHost(item); }, fault);
    return host == kNoHost || host > m_cluster.size() ? m_lastImpaired : host;
}

void Narrator::follow(const sim::Fault& fault, HostId subject) {
    if (!isOpen() || !std::holds_alternative<sim::DropPacket>(fault)) {
        m_story = Story{fault, subject, m_cluster.now(), m_moments.size()};
    }
    if (isStoryOf<sim::Pause, sim::Slow, sim::Cut, sim::Partition, sim::SetLoss,
                  sim::SetLatency>()) {
        m_lastImpaired = m_story->subject;
    }
    add(MomentKind::Action, chooseActor(subject), describeAction(m_cluster, fault, subject));
}

base::Instant Narrator::nextInstant() const {
    if (!isOpen()) {
        return base::Instant::max();
    }
    base::Instant next = *m_story->summaryAt;
    for (const Packet& packet : m_recorder.packets()) {
        if (concernsNode(packet, m_story->subject) && packet.halfway() > m_cluster.now()) {
            next = std::min(next, packet.halfway());
        }
    }
    return next;
}

void Narrator::update() {
    if (m_story) {
        narrateInstant();
    }
    if (m_story && m_moments.size() - m_story->firstMoment >= kMaxStoryMoments) {
        add(MomentKind::Summary, chooseActor(m_story->subject),
            phrase("The state of {0} keeps changing. The captions resume with the next action.",
                   nameOf(m_story->subject)));
        m_story.reset();
    }
    m_events.clear();
    m_expired.clear();
}

void Narrator::narrateInstant() {
    // A node reports a push/pull after the refutation that the push/pull has caused.
    for (const auto& [host, event] : m_events) {
        narrateJoin(host, event);
    }
    for (const auto& [host, event] : m_events) {
        narrateProbeResult(host, event);
        narrateMembership(host, event);
        narrateDelivery(host, event);
    }
    if (!isOpen()) {
        return;
    }
    for (const HostId host : m_expired) {
        narrateTimeout(host);
    }
    for (const Packet& packet : m_recorder.packets()) {
        if (concernsNode(packet, m_story->subject) && packet.halfway() == m_cluster.now()) {
            narratePing(packet);
            narratePingReqs(packet);
            narrateRelayedAck(packet);
            narratePushPull(packet);
            narrateMessage(packet);
        }
    }
    followSpread();
    if (m_story->summaryAt == m_cluster.now()) {
        summarize();
    }
}

void Narrator::narrateJoin(HostId host, const swim::Event& event) {
    const auto* done = std::get_if<swim::PushPullDone>(&event);
    const bool hasJoined = done && done->join && done->initiated;
    if (!hasJoined || host != m_story->subject) {
        return;
    }
    if (const HostId seed = m_cluster.findSender(done->peer); seed != kNoHost) {
        add(MomentKind::Join, host, captions::describeJoin(nameOf(host), nameOf(seed)));
    }
}

void Narrator::narratePing(const Packet& packet) {
    const std::optional<Probe>& probe = m_recorder.latestProbe(packet.from);
    const bool startsProbe = probe && probe->start == packet.sent && probe->target == packet.to;
    if (packet.kind != Packet::Kind::Ping || !startsProbe ||
        !isFollowedProbe(packet.from, packet.to)) {
        return;
    }
    if (hasNarrated(MomentKind::Ping) || isStoryOf<sim::DropPacket>()) {
        return;
    }
    // The next captions are about the probe that times out first.
    if (hasFailingProbeBefore(packet.sent)) {
        return;
    }
    Phrase text;
    if (!isResponsive(packet.to)) {
        text = captions::describePing(nameOf(packet.from), nameOf(packet.to));
    } else if (packet.lostAt) {
        text =
            phrase("{0} pings {1}, but the ping is lost.", nameOf(packet.from), nameOf(packet.to));
    } else {
        return;
    }
    m_story->subject = packet.to;
    add(MomentKind::Ping, packet.from, text, {}, {packet.id});
}

void Narrator::narrateTimeout(HostId host) {
    const std::optional<Probe>& probe = m_recorder.latestProbe(host);
    const bool hasTimedOut = probe && probe->timeout == m_cluster.now() && !probe->ackedAt;
    if (!hasTimedOut || !isFollowedProbe(host, probe->target)) {
        return;
    }
    // The fault that was just repaired has caused this timeout.
    if (probe->start < m_story->start &&
        isStoryOf<sim::Restart, sim::Resume, sim::RestoreLink, sim::Heal>()) {
        return;
    }
    m_story->subject = probe->target;
    m_story->prober = host;
    add(MomentKind::MissedAck, host,
        captions::describeMissedAck(nameOf(host), nameOf(probe->target),
                                    probe->timeout - probe->start));
}

void Narrator::narratePingReqs(const Packet& first) {
    const auto isRequest = [this](const Packet& packet) {
        return packet.kind == Packet::Kind::PingReq && packet.from == m_story->prober &&
               packet.target == m_story->subject;
    };
    if (!isRequest(first)) {
        return;
    }
    std::set<HostId> helpers;
    std::vector<std::uint64_t> ids;
    for (const Packet& packet : m_recorder.packets()) {
        if (isRequest(packet)) {
            helpers.insert(packet.to);
            ids.push_back(packet.id);
        }
    }
    std::vector<std::string> names;
    for (const HostId helper : helpers) {
        names.push_back(nameOf(helper));
    }
    add(MomentKind::PingReq, first.from,
        captions::describePingReqs(nameOf(first.from), names, nameOf(first.target)), {},
        std::move(ids));
}

void Narrator::narrateRelayedAck(const Packet& packet) {
    const bool isRelayed = packet.kind == Packet::Kind::Ack && packet.target == m_story->subject;
    if (isRelayed && packet.to == m_story->prober && !packet.lostAt) {
        add(MomentKind::RelayedAck, packet.to,
            phrase("The helper {0} has pinged {1}, and relays the ack to {2}.", nameOf(packet.from),
                   nameOf(packet.target), nameOf(packet.to)),
            {}, {packet.id});
    }
}

void Narrator::narratePushPull(const Packet& packet) {
    const bool isOwnList = packet.kind == Packet::Kind::PushPull && packet.from == m_story->subject;
    if (isOwnList && isAwaitingJoin() && !packet.lostAt) {
        add(MomentKind::PushPull, packet.from,
            phrase("{0} sends its member list to {1} over TCP.", nameOf(packet.from),
                   nameOf(packet.to)),
            {}, {packet.id});
    }
}

void Narrator::narrateProbeResult(HostId host, const swim::Event& event) {
    if (host != m_story->prober) {
        return;
    }
    if (const auto* answered = std::get_if<swim::ProbeAnswered>(&event)) {
        m_story->prober = kNoHost;
        add(MomentKind::LateAck, host, describeLateAck(host, answered->kind));
        if (isStoryOf<sim::Cut, sim::DropPacket>()) {
            close();
        }
    } else if (std::holds_alternative<swim::ProbeFailed>(event)) {
        m_story->prober = kNoHost;
    }
}

Phrase Narrator::describeLateAck(HostId host, swim::ProbeKind kind) const {
    const std::string& subject = nameOf(m_story->subject);
    if (kind == swim::ProbeKind::Stream) {
        return captions::describeTcpAck(nameOf(host), subject);
    }
    for (const Packet& packet : m_recorder.packets()) {
        const bool hasArrived =
            packet.to == host && packet.arrival == m_cluster.now() && !packet.lostAt;
        if (hasArrived && packet.kind == Packet::Kind::Ack && packet.target == m_story->subject) {
            return phrase(
                "{0} receives the ack of {1} through {2}. The probe succeeds and raises no "
                "suspicion.",
                nameOf(host), subject, nameOf(packet.from));
        }
    }
    return captions::describeLateAck(nameOf(host), subject);
}

void Narrator::narrateMembership(HostId host, const swim::Event& event) {
    const std::string& subject = nameOf(m_story->subject);
    const auto isOrigin = [&](const auto* change) {
        return change && isSubject(change->member) &&
               m_cluster.findMember(change->from, m_cluster.addressOf(host)) == host;
    };
    if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event); isOrigin(suspected)) {
        add(MomentKind::Suspicion, host, describeSuspicion(host, suspected->deadline),
            {.incarnation = suspected->member.incarnation});
    }
    const auto* confirmed = std::get_if<swim::SuspicionConfirmed>(&event);
    const bool hasDynamicTimeout =
        m_cluster.host(host).config().options.suspicionMaxTimeoutMult > 1;
    if (confirmed && hasDynamicTimeout && isSubject(confirmed->member)) {
        add(MomentKind::Confirmation, host,
            captions::describeConfirmation(confirmed->from, subject,
                                           confirmed->deadline - m_cluster.now(), nameOf(host)),
            {.incarnation = confirmed->member.incarnation});
    }
    if (const auto* died = std::get_if<swim::NodeDied>(&event); isOrigin(died)) {
        const Phrase text =
            captions::describeDeath(nameOf(host), subject, isResponsive(m_story->subject));
        add(MomentKind::Death, host, text, {.incarnation = died->member.incarnation});
    }
    const auto* refuted = std::get_if<swim::SelfRefuted>(&event);
    if (refuted && host == m_story->subject) {
        const Phrase text = captions::describeRefutation(subject, refuted->incarnation,
                                                         refuted->suspectedBy.empty());
        add(MomentKind::Refutation, host, text, {.incarnation = refuted->incarnation});
    }
}

Phrase Narrator::describeSuspicion(HostId host, base::Instant deadline) const {
    const bool hasFailedProbe = std::ranges::any_of(m_events, [host](const auto& item) {
        return item.first == host && std::holds_alternative<swim::ProbeFailed>(item.second);
    });
    return captions::describeSuspicion(nameOf(host), nameOf(m_story->subject),
                                       deadline - m_cluster.now(), hasFailedProbe);
}

void Narrator::narrateMessage(const Packet& packet) {
    const auto* send = std::get_if<sim::SendText>(&m_story->fault);
    if (!send ||
        std::ranges::count(packet.data, base::asText(send->bytes), &DataRecord::pair) == 0) {
        return;
    }
    const Phrase text =
        packet.isTcp
            ? phrase("{0} has connected to {1} and sends the message. TCP retransmits lost data.",
                     nameOf(packet.from), nameOf(packet.to))
            : phrase("{0} sends the message to {1} in one UDP packet, without an ack or a retry.",
                     nameOf(packet.from), nameOf(packet.to));
    add(MomentKind::Transmission, packet.from, text, {}, {packet.id});
}

void Narrator::narrateDelivery(HostId host, const swim::Event& event) {
    const auto* send = std::get_if<sim::SendText>(&m_story->fault);
    const auto* message = std::get_if<swim::MessageReceived>(&event);
    if (send && message && message->bytes == send->bytes) {
        add(MomentKind::Delivery, host,
            captions::describeDelivery(nameOf(host), base::asText(send->bytes)));
        close();
    }
}

void Narrator::followSpread() {
    const Spread* spread = m_recorder.spreads().findRawSpread(m_story->subject);
    if (!spread || spread->start < m_story->start || isAwaitingJoin()) {
        return;
    }
    if (!hasNarrated(MomentKind::Transmission, spread->entry.value_or(Entry{}))) {
        narrateTransmission(*spread);
    }
    const std::pair progress(spread->start, spread->receipts.size());
    if (progress != m_story->progress) {
        m_story->progress = progress;
        narrateSpread(*m_recorder.spreads().findSpread(m_story->subject));
    }
}

void Narrator::narrateTransmission(const Spread& spread) {
    for (const Packet& packet : m_recorder.packets()) {
        const bool isHalfway =
            packet.halfway() == m_cluster.now() && !packet.lostAt && !packet.isTcp;
        const bool isNeeded = isResponsive(packet.to) && !spread.receipts.contains(packet.to);
        if (isHalfway && isNeeded && carriesUpdate(packet, spread)) {
            add(MomentKind::Transmission, packet.from,
                describeTransmission(m_cluster, packet, spread), spread.entry.value_or(Entry{}),
                {packet.id});
        }
    }
}

void Narrator::narrateSpread(const Spread& spread) {
    const Entry update = spread.entry.value_or(Entry{});
    if (spread.receipts.empty() || hasNarrated(MomentKind::FullSpread, update)) {
        return;
    }
    bool isPending = false;
    for (HostId host = 1; host <= m_cluster.size() && !isPending; ++host) {
        isPending =
            host != m_story->subject && !spread.receipts.contains(host) && canReceive(host, spread);
    }
    const auto latest = std::ranges::max_element(spread.receipts, {},
                                                 [](const auto& item) { return item.second.at; });
    const std::size_t count = spread.receipts.size();
    const Phrase name = nameUpdate(m_cluster, spread);
    const Phrase time =
        formatDuration(latest->second.at - spread.start, base::DurationStyle::Seconds, 2);
    if (isPending) {
        if (spread.nodeCount >= kMinNodesForHalfSpread && 2 * count >= spread.nodeCount) {
            add(MomentKind::HalfSpread, latest->first,
                phrase(
                    "“{0}” has reached {1} of {2} nodes in {3}. Each of them passes the update on.",
                    name, count, spread.nodeCount, time),
                update);
        }
        return;
    }
    Phrase text =
        captions::describeSpread(name, count, spread.nodeCount, latest->second.at - spread.start);
    const bool isImmediate = count >= spread.nodeCount && latest->second.at == m_story->start;
    if (isImmediate && spread.entry && isStoryOf<sim::Restart>()) {
        text = phrase("All nodes still list {0} as alive. No node has detected the restart.",
                      nameOf(m_story->subject));
    }
    add(MomentKind::FullSpread, latest->first, text, update);
    if (isLasting(spread)) {
        close();
    }
}

void Narrator::summarize() {
    // A suspicion always ends, but its timer can be longer than the quiet time.
    if (countEntries(swim::State::Suspect) > 0) {
        m_story->summaryAt = m_cluster.now() + quietTime();
        return;
    }
    add(MomentKind::Summary, chooseActor(m_moments.back().actor), describeResult());
    close();
}

Phrase Narrator::describeResult() const {
    const std::string& subject = nameOf(m_story->subject);
    const auto* send = std::get_if<sim::SendText>(&m_story->fault);
    if (send && !hasNarrated(MomentKind::Delivery)) {
        return captions::describeMissingDelivery(nameOf(send->to), base::asText(send->bytes));
    }
    const std::optional<Spread> spread = m_recorder.spreads().findSpread(m_story->subject);
    if (isStoryOf<sim::BroadcastText>() && spread && !spread->entry) {
        return captions::describeLimitedSpread(spread->text, spread->receipts.size(),
                                               spread->nodeCount);
    }
    if (isAwaitingJoin()) {
        return phrase("{0} has not been able to join: no push/pull has completed.", subject);
    }
    const std::size_t alive = countEntries(swim::State::Alive);
    const std::size_t total = alive + countEntries(swim::State::Dead) +
                              countEntries(swim::State::Left) + countEntries(std::nullopt);
    return captions::describeResult(subject, isResponsive(m_story->subject), alive, total);
}

void Narrator::add(MomentKind kind, HostId actor, Phrase text, const Entry& update,
                   std::vector<std::uint64_t> packets) {
    const bool canRepeat = kind == MomentKind::Action || kind == MomentKind::Summary;
    if (!canRepeat && hasNarrated(kind, update)) {
        return;
    }
    m_story->narrated.emplace(kind, update.incarnation, update.state);
    m_story->summaryAt = m_cluster.now() + quietTime();
    m_moments.push_back(
        {m_cluster.now(), kind, m_story->subject, actor, std::move(text), std::move(packets)});
}

bool Narrator::hasNarrated(MomentKind kind, const Entry& update) const {
    return m_story->narrated.contains({kind, update.incarnation, update.state});
}

base::Duration Narrator::quietTime() const {
    std::int64_t periods = kQuietPeriods;
    if (isStoryOf<sim::Cut>() && !hasNarrated(MomentKind::MissedAck)) {
        // A node probes a given peer at least once in two passes over its member list.
        periods += 2 * static_cast<std::int64_t>(m_cluster.size());
    }
    // A script can disable probing with an interval of 0.
    return periods * std::max<base::Duration>(m_cluster.options().node.probeInterval,
                                              std::chrono::seconds(1));
}

bool Narrator::isSubject(const swim::Member& member) const {
    return m_cluster.findMember(member.name(), member.identity->address()) == m_story->subject;
}

/// Either end of a cut link can probe the other one first. The target then becomes the subject.
bool Narrator::isFollowedProbe(HostId prober, HostId target) const {
    if (hasNarrated(MomentKind::MissedAck)) {
        return false;
    }
    const auto* cut = std::get_if<sim::Cut>(&m_story->fault);
    const bool isOverCut = cut && prober == cut->from && target == cut->to;
    return isOverCut || target == m_story->subject;
}

bool Narrator::hasFailingProbeBefore(base::Instant time) const {
    for (HostId host = 1; host <= m_cluster.size(); ++host) {
        const std::optional<Probe>& probe = m_recorder.latestProbe(host);
        const bool isWaiting = probe && !probe->ackedAt && probe->timeout > m_cluster.now();
        if (!isWaiting || probe->start >= time || !isResponsive(host)) {
            continue;
        }
        const bool canSucceed =
            isDelivering(host, probe->target) || isDelivering(probe->target, host);
        if (!canSucceed && isFollowedProbe(host, probe->target)) {
            return true;
        }
    }
    return false;
}

bool Narrator::isDelivering(HostId from, HostId to) const {
    return isResponsive(to) && std::ranges::any_of(m_recorder.packets(), [&](const Packet& packet) {
               return packet.from == from && packet.to == to && !packet.lostAt;
           });
}

bool Narrator::isResponsive(HostId host) const {
    return m_cluster.node(host) && !m_cluster.host(host).isPaused();
}

bool Narrator::isAwaitingJoin() const {
    return isStoryOf<sim::Restart, sim::AddHost, sim::JoinHosts>() &&
           !hasNarrated(MomentKind::Join);
}

bool Narrator::canReceive(HostId host, const Spread& spread) const {
    return isResponsive(host) && std::ranges::any_of(spread.receipts, [&](const auto& receipt) {
               return m_cluster.network().canReach(receipt.first, host);
           });
}

bool Narrator::isLasting(const Spread& spread) const {
    const swim::State state = spread.entry.value_or(Entry{}).state;
    if (state == swim::State::Alive) {
        return isResponsive(m_story->subject);
    }
    if (state == swim::State::Dead) {
        // A subject that receives the update refutes it.
        return !canReceive(m_story->subject, spread);
    }
    return state == swim::State::Left;
}

std::size_t Narrator::countEntries(std::optional<swim::State> state) const {
    std::size_t count = 0;
    for (HostId host = 1; host <= m_cluster.size(); ++host) {
        const std::optional<Entry> entry = findEntry(m_cluster, host, m_story->subject);
        const bool isMatch = entry ? entry->state == state : !state;
        if (isMatch && host != m_story->subject && isResponsive(host)) {
            ++count;
        }
    }
    return count;
}

HostId Narrator::chooseActor(HostId host) const {
    if (isResponsive(host)) {
        return host;
    }
    for (HostId other = 1; other <= m_cluster.size(); ++other) {
        if (isResponsive(other)) {
            return other;
        }
    }
    return host;
}

}  // namespace swimscope::lab
