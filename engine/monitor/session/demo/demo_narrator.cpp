#include "engine/monitor/session/demo/demo_narrator.h"

#include <algorithm>

#include "engine/node/swim/captions.h"
#include "engine/payload/payload.h"

namespace swimscope::session {

namespace {

using CaptionTopic = DemoCaption::Topic;

/// Protocol periods without a caption after which a story is summarized. A fault is noticed only
/// when a probe selects the subject.
constexpr int kQuietPeriodsAfterFault = 15;
constexpr int kQuietPeriods = 5;
/// Ends the story of a node that keeps flapping.
constexpr std::size_t kMaxStoryCaptions = 40;
constexpr std::size_t kCaptionPayloadChars = 32;

std::string quoteInCaption(const DemoMessage& message) {
    return payload::previewPayloadTree(message.content, kCaptionPayloadChars).english();
}

}  // namespace

void DemoNarrator::followNode(base::Instant now, const std::string& subject, Plot plot,
                              DemoCaption action) {
    begin(now, {.plot = plot, .subject = subject}, std::move(action));
}

void DemoNarrator::followMessage(base::Instant now, DemoMessage message, bool isRelayed) {
    const std::string text = quoteInCaption(message);
    const base::Phrase action =
        message.recipients.empty()
            ? swim::captions::describeBroadcast(message.sender, text, isRelayed)
            : swim::captions::describeMessage(message.sender, text, message.recipients);
    const std::string sender = message.sender;
    begin(now,
          {.plot = Plot::Repair,
           .subject = sender,
           .message = std::move(message),
           .spread = Spread{now, sender}},
          {CaptionTopic::Message, action});
}

void DemoNarrator::begin(base::Instant now, Story story, DemoCaption action) {
    story.start = story.lastCaptionAt = m_lastDueAt = now;
    m_story = std::move(story);
    m_queue.clear();
    m_captions = {std::move(action)};
}

bool DemoNarrator::isFirst(Step step, std::uint32_t incarnation) {
    return m_story->steps.emplace(step, incarnation).second;
}

void DemoNarrator::add(base::Instant now, CaptionTopic topic, base::Phrase text) {
    m_story->lastCaptionAt = now;
    m_lastDueAt = std::max(now, m_lastDueAt) + kCaptionDelay;
    m_queue.push_back({m_lastDueAt, {topic, std::move(text)}});
}

void DemoNarrator::handleEvent(base::Instant now, const std::string& node,
                               const swim::Event& event) {
    if (m_story && !m_story->message) {
        narrateSuspicion(now, node, event);
        narrateUpdate(now, node, event);
        narrateProbeResult(now, node, event);
    }
}

void DemoNarrator::narrateProbeResult(base::Instant now, const std::string& node,
                                      const swim::Event& event) {
    const std::string& subject = m_story->subject;
    const auto* failed = std::get_if<swim::ProbeFailed>(&event);
    if (failed && failed->node == subject) {
        m_story->failedProbers.insert(node);
        if (node == m_story->prober) {
            m_story->prober.clear();
        }
    }
    const auto* answered = std::get_if<swim::ProbeAnswered>(&event);
    if (answered && answered->node == subject && node == m_story->prober) {
        narratePingReqs(now);
        m_story->prober.clear();
        add(now, CaptionTopic::IndirectProbe,
            answered->kind == swim::ProbeKind::Stream
                ? swim::captions::describeTcpAck(node, subject)
                : swim::captions::describeLateAck(node, subject));
    }
}

void DemoNarrator::narrateSuspicion(base::Instant now, const std::string& node,
                                    const swim::Event& event) {
    const std::string& subject = m_story->subject;
    const auto isNew = [&](const auto* change, Step step) {
        return change && change->member.name() == subject &&
               isFirst(step, change->member.incarnation);
    };
    const auto* suspected = std::get_if<swim::NodeSuspected>(&event);
    if (isNew(suspected, Step::Suspicion)) {
        // The failed probe of a guest is not visible.
        const bool hasFailedProbe =
            suspected->from != node || m_story->failedProbers.contains(node);
        add(now, CaptionTopic::Suspicion,
            swim::captions::describeSuspicion(suspected->from, subject, suspected->deadline - now,
                                              hasFailedProbe));
        // The probe that has caused the suspicion is over.
        m_story->steps.insert({{Step::Ping, 0}, {Step::MissedAck, 0}});
    }
    const auto* confirmed = std::get_if<swim::SuspicionConfirmed>(&event);
    if (isNew(confirmed, Step::Confirmation)) {
        const base::Duration remaining = std::max(confirmed->deadline - now, base::Duration{});
        add(now, CaptionTopic::Lifeguard,
            swim::captions::describeConfirmation(confirmed->from, subject, remaining, node));
    }
}

void DemoNarrator::narrateUpdate(base::Instant now, const std::string& node,
                                 const swim::Event& event) {
    const std::string& subject = m_story->subject;
    std::optional<Spread>& spread = m_story->spread;
    const auto* died = std::get_if<swim::NodeDied>(&event);
    if (died && died->member.name() == subject && isFirst(Step::Death, died->member.incarnation)) {
        add(now, CaptionTopic::Suspicion,
            swim::captions::describeDeath(died->from, subject, isSubjectResponsive()));
        spread = {now, died->from, Entry(swim::State::Dead, died->member.incarnation)};
    }
    const auto* left = std::get_if<swim::NodeLeft>(&event);
    if (left && left->member.name() == subject && !spread) {
        spread = {m_story->start, subject, Entry(swim::State::Left, left->member.incarnation)};
    }
    if (node != subject) {
        return;
    }
    if (const auto* refuted = std::get_if<swim::SelfRefuted>(&event)) {
        if (isFirst(Step::Refutation, refuted->incarnation)) {
            add(now, CaptionTopic::Suspicion,
                swim::captions::describeRefutation(subject, refuted->incarnation,
                                                   refuted->suspectedBy.empty()));
        }
        spread = {now, subject, Entry(swim::State::Alive, refuted->incarnation)};
    }
    const auto* done = std::get_if<swim::PushPullDone>(&event);
    const bool isOwnJoin = done && done->join && done->initiated;
    const bool hasJoined = isOwnJoin && m_story->plot == Plot::Start;
    const NarratedNode* seed = hasJoined ? findNode(done->peer) : nullptr;
    if (seed && isFirst(Step::Join)) {
        add(now, CaptionTopic::Join, swim::captions::describeJoin(subject, seed->name));
        // A node reports a push/pull after the refutation that the push/pull has caused.
        if (spread && m_queue.size() == 2) {
            std::swap(m_queue.front().caption, m_queue.back().caption);
        } else if (!spread) {
            spread = {now, subject, Entry(swim::State::Alive, 0)};
        }
    }
}

void DemoNarrator::handleMessage(base::Instant now, const std::string& node,
                                 base::BytesView bytes) {
    if (!isFollowedMessage(bytes)) {
        return;
    }
    const DemoMessage& message = *m_story->message;
    const bool isNew = m_story->spread->receivers.insert(node).second;
    if (isNew && std::ranges::count(message.recipients, node) > 0) {
        add(now, CaptionTopic::Message,
            swim::captions::describeDelivery(node, quoteInCaption(message)));
    }
}

bool DemoNarrator::isFollowedMessage(base::BytesView bytes) const {
    return m_story && m_story->message &&
           base::asText(bytes).contains(base::asText(m_story->message->content));
}

void DemoNarrator::handlePacket(base::Instant now, const base::Endpoint& from,
                                const base::Endpoint& to, const PacketContents& packet) {
    const NarratedNode* sender = findNode(from);
    const NarratedNode* receiver = findNode(to);
    if (!m_story || !sender || !receiver) {
        return;
    }
    const std::string& subject = m_story->subject;
    const NarratedNode* guest = sender->isGuest ? sender : receiver;
    if (m_story->plot == Plot::Fault && packet.pingReqTarget == subject) {
        if (isFirst(Step::MissedAck)) {
            m_story->steps.emplace(Step::Ping, 0);
            m_story->prober = sender->name;
            add(now, CaptionTopic::Probe,
                swim::captions::describeMissedAck(sender->name, subject, m_probeTimeout));
            m_story->helpers = {receiver->name};
        } else if (sender->name == m_story->prober && !m_story->helpers.empty()) {
            m_story->helpers.push_back(receiver->name);
        }
    }
    for (const PacketContents::Update& update : packet.updates) {
        if (update.node == subject && guest->isGuest) {
            Entry& known = m_story->guestEntries[guest->name];
            const bool isNewer =
                update.incarnation > known.second ||
                (update.incarnation == known.second && update.state != swim::State::Alive);
            if (isNewer) {
                known = {update.state, update.incarnation};
            }
        }
    }
    const auto isFollowed = [this](const base::Bytes& bytes) { return isFollowedMessage(bytes); };
    if (!std::ranges::any_of(packet.userMessages, isFollowed)) {
        return;
    }
    if (guest->isGuest) {
        m_story->spread->receivers.insert(guest->name);
    }
    if (m_story->message->recipients.empty() && isFirst(Step::Transmission)) {
        add(now, packet.hasProbe ? CaptionTopic::Piggybacking : CaptionTopic::Spread,
            swim::captions::describeTransmission(sender->name,
                                                 base::verbatim(quoteInCaption(*m_story->message)),
                                                 receiver->name, packet.hasProbe));
    }
}

void DemoNarrator::update(base::Instant now, std::vector<NarratedNode> nodes) {
    m_nodes = std::move(nodes);
    if (m_story) {
        narratePing(now);
        // The ping-reqs of one probe leave after different delays.
        if (now >= m_story->lastCaptionAt + kCaptionDelay / 2) {
            narratePingReqs(now);
        }
        narrateSpread(now);
    }
    if (m_story) {
        const int periods = m_story->plot == Plot::Fault ? kQuietPeriodsAfterFault : kQuietPeriods;
        if (m_captions.size() + m_queue.size() >= kMaxStoryCaptions) {
            m_story.reset();
        } else if (now >= m_story->lastCaptionAt + periods * m_probeInterval) {
            summarize(now);
        }
    }
    if (!m_queue.empty() && m_queue.front().dueAt <= now) {
        m_captions.push_back(std::move(m_queue.front().caption));
        m_queue.pop_front();
    }
}

void DemoNarrator::narratePing(base::Instant now) {
    if (m_story->plot != Plot::Fault || isSubjectResponsive()) {
        return;
    }
    for (const NarratedNode& prober : m_nodes) {
        if (!prober.node || !prober.isResponsive) {
            continue;
        }
        const swim::TimerSnapshot timers = prober.node->timerSnapshot();
        const bool isFollowed =
            timers.probeTarget == m_story->subject && timers.probeSentAt >= m_story->start;
        if (isFollowed && isFirst(Step::Ping)) {
            add(now, CaptionTopic::Probe,
                swim::captions::describePing(prober.name, m_story->subject));
        }
    }
}

void DemoNarrator::narratePingReqs(base::Instant now) {
    std::vector<std::string> helpers = std::exchange(m_story->helpers, {});
    if (!helpers.empty() && !m_story->prober.empty()) {
        std::ranges::sort(helpers);
        add(now, CaptionTopic::IndirectProbe,
            swim::captions::describePingReqs(m_story->prober, helpers, m_story->subject));
    }
}

bool DemoNarrator::hasReceived(const NarratedNode& node) const {
    const Spread& spread = *m_story->spread;
    if (!spread.entry) {
        return spread.receivers.contains(node.name);
    }
    std::optional<Entry> listed;
    if (const auto member = node.node ? node.node->find(m_story->subject) : std::nullopt) {
        listed = {member->state, member->incarnation};
    } else if (m_story->guestEntries.contains(node.name)) {
        listed = m_story->guestEntries.at(node.name);
    }
    if (!listed) {
        // A node can reap a dead entry at any time.
        return node.node && spread.entry->first != swim::State::Alive;
    }
    return listed->first == spread.entry->first && listed->second >= spread.entry->second;
}

std::pair<std::size_t, std::size_t> DemoNarrator::countReceivers() const {
    std::size_t count = 0;
    std::size_t total = 0;
    for (const NarratedNode& node : m_nodes) {
        if (node.name != m_story->subject && (node.node || node.isGuest)) {
            ++total;
            count += hasReceived(node) ? 1 : 0;
        }
    }
    return {count, total};
}

void DemoNarrator::narrateSpread(base::Instant now) {
    if (!m_story->spread) {
        return;
    }
    const Spread& spread = *m_story->spread;
    if (m_story->message && !m_story->message->recipients.empty()) {
        // A delivery to a guest is not visible.
        const auto isPending = [&](const std::string& name) {
            const NarratedNode* node = findNode(name);
            return node && !node->isGuest && !hasReceived(*node);
        };
        if (std::ranges::none_of(m_story->message->recipients, isPending)) {
            m_story.reset();
        }
        return;
    }
    const NarratedNode* origin = findNode(spread.origin);
    const auto isReachable = [origin](const NarratedNode& node) {
        return node.isResponsive && (!origin || node.isCutOff == origin->isCutOff);
    };
    for (const NarratedNode& node : m_nodes) {
        if (node.name != m_story->subject && isReachable(node) && !hasReceived(node)) {
            return;
        }
    }
    const NarratedNode* subject = findNode(m_story->subject);
    const bool isDeath = spread.entry && spread.entry->first == swim::State::Dead;
    const bool canBeRefuted = isDeath && subject && isReachable(*subject);
    const base::Phrase update =
        spread.entry ? swim::captions::nameUpdate(m_story->subject, spread.entry->first)
                     : base::verbatim(quoteInCaption(*m_story->message));
    const auto [count, total] = countReceivers();
    add(now, CaptionTopic::Spread,
        swim::captions::describeSpread(update, count, total, now - spread.start));
    // The nodes that a refutation has not reached still have their suspicion.
    const bool isRefutation = !isDeath && m_story->plot == Plot::Fault;
    if (canBeRefuted || (isRefutation && count < total)) {
        m_story->spread.reset();
    } else {
        m_story.reset();
    }
}

void DemoNarrator::summarize(base::Instant now) {
    if (const std::optional<DemoMessage>& message = m_story->message) {
        const std::string text = quoteInCaption(*message);
        for (const std::string& name : message->recipients) {
            const NarratedNode* node = findNode(name);
            if (node && !node->isGuest && !hasReceived(*node)) {
                add(now, CaptionTopic::Message,
                    swim::captions::describeMissingDelivery(name, text));
            }
        }
        // A broadcast without a transmission was rejected, and the Console has the reason.
        if (m_story->steps.contains({Step::Transmission, 0})) {
            const auto [count, total] = countReceivers();
            add(now, CaptionTopic::Message,
                swim::captions::describeLimitedSpread(text, count, total));
        }
        m_story.reset();
        return;
    }
    std::size_t alive = 0;
    std::size_t total = 0;
    for (const NarratedNode& peer : m_nodes) {
        if (!peer.node || !peer.isResponsive || peer.name == m_story->subject) {
            continue;
        }
        const std::optional<swim::Member> member = peer.node->find(m_story->subject);
        // A suspicion always ends, but its timer can be longer than the quiet time.
        if (member && member->state == swim::State::Suspect) {
            return;
        }
        ++total;
        alive += member && member->state == swim::State::Alive ? 1 : 0;
    }
    add(now, CaptionTopic::Suspicion,
        swim::captions::describeResult(m_story->subject, isSubjectResponsive(), alive, total));
    m_story.reset();
}

const NarratedNode* DemoNarrator::findNode(const base::Endpoint& address) const {
    const auto found = std::ranges::find_if(
        m_nodes, [&](const NarratedNode& node) { return node.address.isSameAddress(address); });
    return found == m_nodes.end() ? nullptr : &*found;
}

const NarratedNode* DemoNarrator::findNode(const std::string& name) const {
    const auto found = std::ranges::find(m_nodes, name, &NarratedNode::name);
    return found == m_nodes.end() ? nullptr : &*found;
}

bool DemoNarrator::isSubjectResponsive() const {
    const NarratedNode* subject = findNode(m_story->subject);
    return subject && subject->isResponsive;
}

}  // namespace swimscope::session
