#include "engine/watch/examination.h"

#include <algorithm>
#include <utility>

#include "engine/base/seed.h"
#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

constexpr std::size_t kPingTries = 3;
/// With the number of the request behind it: for whom the contact's pings to us are.
constexpr const char* kBackToken = "swimscope-back-";
/// How long a stream is read on after it is known not to be memberlist's: to see what it says.
constexpr base::Duration kSettle = std::chrono::milliseconds(200);
/// How long half a label stands alone. Whoever knows no labels has closed by then.
constexpr base::Duration kHalfLabel = std::chrono::milliseconds(500);

/// Ours with this key first.
wire::Security sealedBy(const wire::Security& security, base::BytesView primary) {
    wire::Security ours;
    // The keys come from a ring: they make one again.
    if (auto ring = wire::Keyring::create(security.keyring.keys(), primary)) {
        ours.keyring = std::move(*ring);
    }
    ours.label = security.label;
    ours.verifyIncoming = security.verifyIncoming;
    ours.verifyOutgoing = security.verifyOutgoing;
    ours.protocolVersion = security.protocolVersion;
    return ours;
}

}  // namespace

Examination::Examination(Context& context, const Diagnose& ask)
    : m_context(context),
      m_versions(ask.versions),
      m_unlabelled(sealedBy(context.security, context.security.keyring.primary())) {
    m_unlabelled.label.clear();
    m_chart.asked = ask.at;
    m_chart.expected = ask.name;
    m_chart.wantsBack = ask.back;
    m_chart.keys = context.security.keyring.keys().size();
    m_chart.label = context.security.label;
}

base::Duration Examination::step() const {
    return m_context.options.streamTimeout / 4;
}

const wire::Security& Examination::securityOf(Opening opening) const {
    return opening == Opening::Unlabelled ? m_unlabelled
           : opening == Opening::OtherKey ? m_otherKey
                                          : m_context.security;
}

void Examination::begin(base::Instant now) {
    const auto seed = base::parseSeed(m_chart.asked, m_context.options.defaultPort);
    if (!seed || seed->port == 0) {
        m_chart.unresolved = true;
        m_chart.resolveWhy =
            seed ? base::Words(base::sentence("there is no port 0")) : seed.error();
        m_over = true;
        return;
    }
    if (m_chart.expected.empty()) {
        m_chart.expected = seed->name;
    }
    if (seed->ip) {
        take(now, {base::Endpoint{*seed->ip, seed->port}});
        return;
    }
    m_resolving = m_context.sender.resolve(seed->host, seed->port);
    m_resolveDue = now + step();
}

void Examination::abandon() {
    if (m_talk) {
        m_context.sender.close(m_talk->id);
        m_talk.reset();
    }
    m_over = true;
}

bool Examination::resolved(base::Instant now, machine::ResolveId id,
                           std::span<const base::Endpoint> addresses, const base::Words& why) {
    if (m_resolving != id) {
        return false;
    }
    m_resolving.reset();
    if (addresses.empty()) {
        m_chart.unresolved = true;
        m_chart.resolveWhy = why;
        m_over = true;
        return true;
    }
    take(now, {addresses.begin(), addresses.begin() + static_cast<std::ptrdiff_t>(std::min(
                                                          addresses.size(), kMaxAddressesTried))});
    return true;
}

void Examination::take(base::Instant now, std::vector<base::Endpoint> addresses) {
    m_addresses = std::move(addresses);
    m_chart.address = m_addresses.front();
    startPings(now);
    proceed(now);
}

void Examination::startPings(base::Instant now) {
    m_chart.pingsOver = false;
    m_chart.unnamed = {};
    m_chart.named = {};
    m_chart.back = {};
    m_unnamed = {};
    m_named = {};
    m_back = {};
    sendPing(now, m_unnamed, m_chart.unnamed);
    // An address of the other family is no way back, and says nothing about one.
    const Options& options = m_context.options;
    if (m_chart.wantsBack && options.self &&
        options.selfFor(m_chart.address).ip.isV4() == m_chart.address.ip.isV4()) {
        m_chart.self = options.selfFor(m_chart.address);
        m_back.back = true;
        sendPing(now, m_back, m_chart.back);
    }
    if (!m_chart.expected.empty()) {
        m_chart.pinged = m_chart.expected;
        m_named.name = m_chart.expected;
        sendPing(now, m_named, m_chart.named);
    }
}

void Examination::sendPing(base::Instant now, Pinger& pinger, PingsReading& reading) {
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    if (pinger.back) {
        m_context.budget.spend(now, m_chart.address);
        m_context.sender.borrowedPing(m_chart.address, seqNo, m_chart.self,
                                      kBackToken + std::to_string(seqNo));
        ++m_context.borrowed;
    } else {
        m_context.sender.ping(m_chart.address, seqNo, pinger.name);
        ++m_context.pings;
    }
    ++reading.sent;
    pinger.seqNos.push_back(seqNo);
    pinger.sentAt.push_back(now);
    pinger.due = now + m_context.options.pingTimeout;
    pinger.over = false;
}

void Examination::tend(base::Instant now, Pinger& pinger, PingsReading& reading) {
    if (pinger.over || now < pinger.due) {
        return;
    }
    if (pinger.seqNos.size() < kPingTries) {
        sendPing(now, pinger, reading);
    } else {
        pinger.over = true;
    }
}

bool Examination::hear(base::Instant now, const Pinger& pinger, PingsReading& reading,
                       std::uint32_t seqNo) {
    const auto found = std::find(pinger.seqNos.begin(), pinger.seqNos.end(), seqNo);
    if (found == pinger.seqNos.end()) {
        return false;
    }
    if (!reading.rtt) {
        reading.rtt = now - pinger.sentAt[static_cast<std::size_t>(found - pinger.seqNos.begin())];
    }
    return true;
}

bool Examination::ping(base::Instant now, const wire::Ping& ping) {
    const auto asked = std::find_if(
        m_back.seqNos.begin(), m_back.seqNos.end(),
        [&ping](std::uint32_t seqNo) { return ping.node == kBackToken + std::to_string(seqNo); });
    if (asked == m_back.seqNos.end()) {
        return false;
    }
    hear(now, m_back, m_chart.back, *asked);
    m_back.over = true;
    proceed(now);
    return true;
}

bool Examination::ack(base::Instant now, const wire::Ack& ack) {
    if (hear(now, m_unnamed, m_chart.unnamed, ack.seqNo)) {
        m_unnamed.over = true;
    } else if (hear(now, m_named, m_chart.named, ack.seqNo)) {
        m_named.over = true;
    } else {
        return false;
    }
    proceed(now);
    return true;
}

bool Examination::undelivered(base::Instant now, const base::Endpoint& to,
                              const machine::NetworkError& error) {
    if (!to.reaches(m_chart.address)) {
        return false;
    }
    m_chart.unnamed.failed = error;
    // What this computer refuses to send once it refuses again.
    m_unnamed.over = true;
    m_named.over = true;
    m_back.over = true;
    proceed(now);
    return true;
}

void Examination::open(base::Instant now, Experiment experiment) {
    if (experiment.opening == Opening::OtherKey) {
        m_otherKey =
            sealedBy(m_context.security, m_context.security.keyring.keys()[experiment.key]);
    }
    m_talk.emplace(Talk{});
    Talk& talk = *m_talk;
    talk.began = now;
    talk.due = now + step();
    talk.id = m_context.sender.open(experiment.elsewhere.value_or(m_chart.address), step(),
                                    experiment.whom.empty() ? m_chart.expected : experiment.whom);
    talk.raw.haveKey = m_chart.keys > 0;
    talk.decoder = std::make_unique<wire::StreamDecoder>(securityOf(experiment.opening),
                                                         wire::StreamDecoder::Role::Dialler);
    talk.tried = std::move(experiment);
}

void Examination::say(const Experiment& experiment) {
    Sender& sender = m_context.sender;
    const machine::ExchangeId id = m_talk->id;
    switch (experiment.opening) {
        case Opening::AsConfigured:
            sender.label(id);
            return sender.emptyPushPull(id);
        case Opening::OtherKey:
            sender.label(id);
            return sender.emptyPushPull(id, m_otherKey);
        case Opening::Unlabelled:
            return sender.emptyPushPull(id, m_unlabelled);
        case Opening::HalfLabel:
            return sender.labelBegins(id);
        case Opening::Dskit:
            sender.dskitStream(id);
            sender.label(id);
            return sender.emptyPushPull(id);
        case Opening::TlsHello:
            return sender.tlsHello(id);
        case Opening::Ping:
        case Opening::NamedPing:
            sender.label(id);
            return sender.streamPing(id, sender.nextSeqNo(), experiment.whom);
    }
}

bool Examination::opened(base::Instant now, machine::ExchangeId id) {
    if (!isTalk(id)) {
        return false;
    }
    m_talk->open = true;
    m_talk->due = now + (m_talk->tried.opening == Opening::HalfLabel ? kHalfLabel : step() / 2);
    m_talk->end = now + m_context.options.streamTimeout;
    say(m_talk->tried);
    return true;
}

bool Examination::data(base::Instant now, machine::ExchangeId id, base::BytesView bytes) {
    if (!isTalk(id)) {
        return false;
    }
    Talk& talk = *m_talk;
    const std::size_t room = kMaxHead - talk.raw.head.size();
    const base::BytesView kept = bytes.first(std::min(bytes.size(), room));
    talk.raw.head.insert(talk.raw.head.end(), kept.begin(), kept.end());
    talk.raw.received += bytes.size();
    if (talk.read) {
        return true;
    }
    switch (talk.decoder->feed(bytes)) {
        case wire::StreamDecoder::Progress::Done:
            conclude(now, RawReaction::End::Done);
            return true;
        case wire::StreamDecoder::Progress::Failed:
            talk.read = true;
            talk.raw.fault = talk.decoder->fault();
            talk.raw.why = talk.decoder->why();
            talk.due = now + kSettle;
            return true;
        case wire::StreamDecoder::Progress::NeedMore:
            break;
    }
    talk.due = std::min(now + step(), talk.end);
    if (talk.raw.received > kMaxExamined) {
        talk.raw.why = base::sentence("it is larger than any cluster's table should be");
        conclude(now, RawReaction::End::Faulted);
    }
    return true;
}

bool Examination::ended(base::Instant now, machine::ExchangeId id) {
    if (!isTalk(id)) {
        return false;
    }
    Talk& talk = *m_talk;
    if (!talk.read && talk.raw.received > 0 &&
        talk.decoder->endOfInput() == wire::StreamDecoder::Progress::Failed) {
        talk.raw.fault = talk.decoder->fault();
        talk.raw.why = talk.decoder->why();
    }
    conclude(now, RawReaction::End::Closed);
    return true;
}

bool Examination::failed(base::Instant now, machine::ExchangeId id,
                         const machine::NetworkError& error) {
    if (!isTalk(id)) {
        return false;
    }
    Talk& talk = *m_talk;
    if (!talk.read) {
        talk.raw.why = error.why;
        talk.raw.failure = error.how;
    }
    conclude(now, talk.open ? RawReaction::End::Closed : RawReaction::End::NotOpened);
    return true;
}

void Examination::conclude(base::Instant now, RawReaction::End end) {
    Talk talk = std::move(*m_talk);
    m_talk.reset();
    m_context.sender.close(talk.id);
    talk.raw.end = end;
    talk.raw.took = now - talk.began;
    const bool done = end == RawReaction::End::Done;
    const Opening opening = talk.tried.opening;
    const base::Endpoint at = talk.tried.elsewhere.value_or(m_chart.address);
    Reaction reaction =
        readReaction(std::move(talk.tried), talk.raw, done ? &talk.decoder->message() : nullptr);
    reaction.at = at;
    if (done && reaction.reply == Reply::Table &&
        (opening == Opening::AsConfigured || opening == Opening::OtherKey)) {
        readTable(std::get<wire::PushPull>(talk.decoder->message()));
    }
    m_chart.reactions.push_back(std::move(reaction));
    if (opening == Opening::AsConfigured && end == RawReaction::End::NotOpened &&
        m_address + 1 < m_addresses.size()) {
        m_chart.address = m_addresses[++m_address];
        startPings(now);
        open(now, Experiment{});
        return;
    }
    // Whoever needs a name in every ping answers to the one that its table gives it.
    if (!m_chart.here.empty() && m_chart.expected.empty() && m_named.seqNos.empty()) {
        m_chart.pinged = m_chart.here.front();
        m_named.name = m_chart.pinged;
        sendPing(now, m_named, m_chart.named);
    }
    proceed(now);
}

void Examination::readTable(const wire::PushPull& table) {
    std::vector<Row> rows;
    rows.reserve(std::min(table.nodes.size(), kMaxRows));
    std::vector<std::string> gone;
    while (rows.size() < std::min(table.nodes.size(), kMaxRows)) {
        const wire::PushNodeState node = table.nodes[rows.size()];
        const auto ip = base::IpAddress::fromBytes(node.addr);
        const base::Endpoint at{ip.value_or(base::IpAddress{}).unmapped(),
                                node.port == 0 ? m_context.options.defaultPort : node.port};
        const bool alive = node.state == static_cast<std::int64_t>(wire::NodeState::Alive);
        if (alive) {
            list({std::string(node.name), at});
        } else if (gone.empty() && at.reaches(m_chart.address)) {
            gone.emplace_back(node.name);
        }
        rows.push_back({wire::Identity::of(node.name, {}, {}, node.vsn), node.incarnation,
                        alive ? Belief::Alive : Belief::Dead});
    }
    if (m_chart.here.empty()) {
        m_chart.here = std::move(gone);
    }
    m_chart.rows = table.nodes.size();
    m_chart.clash = findVersionClash(rows);
    if (!m_versions.empty()) {
        m_chart.ourClash = findNewcomerClash(rows, m_versions);
    }
    m_chart.table = std::move(rows);
}

/// Whoever is placed at the dialled address or expected there comes first and is never left out.
void Examination::list(Listed member) {
    ++m_chart.living;
    const bool here = member.at.reaches(m_chart.address);
    const bool wanted =
        member.name == m_chart.expected || (here && m_chart.here.size() < kMaxListedHere);
    if (here && wanted) {
        m_chart.here.push_back(member.name);
    }
    std::vector<Listed>& members = m_chart.members;
    if (wanted) {
        members.insert(members.begin(), std::move(member));
    } else if (members.size() < kMaxNameGuesses) {
        members.push_back(std::move(member));
    }
}

void Examination::proceed(base::Instant now) {
    if (m_over || m_talk || m_addresses.empty()) {
        return;
    }
    m_chart.pingsOver = m_unnamed.over && m_named.over;
    if (auto next = nextExperiment(m_chart)) {
        open(now, *std::move(next));
        return;
    }
    m_over = (m_chart.pingsOver && m_back.over) || !pingsMatter(m_chart);
}

void Examination::expire(base::Instant now) {
    if (m_over) {
        return;
    }
    if (m_resolving && now >= m_resolveDue) {
        m_resolving.reset();
        m_chart.unresolved = true;
        m_chart.resolveWhy = "the resolver did not answer";
        m_over = true;
        return;
    }
    tend(now, m_unnamed, m_chart.unnamed);
    tend(now, m_named, m_chart.named);
    tend(now, m_back, m_chart.back);
    if (m_talk && now >= m_talk->due) {
        Talk& talk = *m_talk;
        if (talk.open && !talk.raw.nudged && talk.raw.received == 0) {
            nudge(now);
        } else {
            if (!talk.open) {
                talk.raw.why = base::sentence("timed out");
            } else if (talk.raw.why.empty()) {
                talk.raw.why = base::sentence("the rest did not come in time");
            }
            conclude(now, talk.open ? RawReaction::End::Quiet : RawReaction::End::NotOpened);
        }
    }
    proceed(now);
}

void Examination::nudge(base::Instant now) {
    m_talk->raw.nudged = true;
    m_talk->due = now + step() / 2;
    if (m_talk->tried.opening == Opening::HalfLabel) {
        m_context.sender.labelEnds(m_talk->id);
    } else {
        // A server that reads lines still waits for the end of the first.
        m_context.sender.lineEnds(m_talk->id);
    }
}

std::optional<base::Instant> Examination::deadline() const {
    if (m_over) {
        return std::nullopt;
    }
    std::optional<base::Instant> first;
    const auto consider = [&](bool wanted, base::Instant due) {
        if (wanted && (!first || due < *first)) {
            first = due;
        }
    };
    consider(m_resolving.has_value(), m_resolveDue);
    consider(m_talk.has_value(), m_talk ? m_talk->due : base::Instant{});
    consider(!m_unnamed.over, m_unnamed.due);
    consider(!m_named.over, m_named.due);
    consider(!m_back.over, m_back.due);
    return first;
}

}  // namespace swimscope::watch
