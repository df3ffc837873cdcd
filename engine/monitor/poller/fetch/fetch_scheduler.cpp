#include "engine/monitor/poller/fetch/fetch_scheduler.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Retry delay for a host that already has a fetch in progress.
constexpr base::Duration kBusyPause = std::chrono::milliseconds(10);
/// A fetch has two directions on each of three connections: the push/pull and two pings that
/// identify the node.
constexpr std::size_t kFetchDirections = 6;

std::uint32_t findIncarnation(const KnownMembers& known, const std::string& name) {
    const KnownMember* member = known.find(name);
    return member ? member->incarnation : 0;
}

}  // namespace

void FetchScheduler::add(Request request) {
    const auto hasSameTarget = [&](const Request& other) { return other.target == request.target; };
    if (request.isUrgent &&
        (m_urgent.size() >= kMaxUrgentFetches || std::ranges::any_of(m_urgent, hasSameTarget))) {
        return;
    }
    if (request.commandId || request.isUrgent) {
        m_urgent.push_back(std::move(request));
    } else if (request.presumedDown) {
        m_presumedDown.push_back(std::move(request));
    } else {
        m_ready.push_back(std::move(request));
    }
}

void FetchScheduler::cancelRound() {
    const auto inRound = [](const Request& request) { return !request.commandId; };
    std::erase_if(m_ready, inRound);
    std::erase_if(m_urgent, inRound);
    m_presumedDown.clear();
    std::erase_if(m_deferred, [&](const auto& entry) { return inRound(entry.second); });
    for (auto next = m_running.begin(); next != m_running.end();) {
        const auto current = next++;
        current->second.inRound = false;
        if (!current->second.request.commandId) {
            if (current->second.hasSlot) {
                m_throttle.release();
            }
            m_bufferedBytes -= current->second.bufferedBytes;
            m_changed.erase(current->first);
            m_running.erase(current);
        }
    }
}

bool FetchScheduler::hasDownNodeFetches() const {
    return !m_presumedDown.empty() ||
           std::any_of(m_running.begin(), m_running.end(), [](const auto& entry) {
               return entry.second.request.presumedDown && !entry.second.fetch->hasResult();
           });
}

bool FetchScheduler::isSavedNode(const Request& request) const {
    if (request.commandId || !m_context.savedNodes.names.contains(request.target.address)) {
        return false;
    }
    const KnownMember* member = m_context.knownMembers.findByAddress(request.target.address);
    return member == nullptr || !member->isLive();
}

std::string FetchScheduler::responderName(const base::Endpoint& address) const {
    const auto found = m_responders.find(address);
    return found == m_responders.end() ? std::string() : found->second.name;
}

void FetchScheduler::process(base::Instant now) {
    for (const base::Endpoint& address : std::exchange(m_changed, {})) {
        handleChange(now, address);
    }
    enforceBufferLimit();
    startQueuedFetches(now);
}

void FetchScheduler::handleChange(base::Instant now, const base::Endpoint& address) {
    ActiveFetch& running = m_running.at(address);
    m_bufferedBytes -= running.bufferedBytes;
    running.bufferedBytes = running.fetch->bufferedBytes();
    m_bufferedBytes += running.bufferedBytes;
    dispatchUpdates(now, running);
    if (running.hasSlot && running.fetch->isIdle()) {
        running.hasSlot = false;
        m_throttle.release();
    }
    if (running.fetch->isDone()) {
        finish(now, running);
        m_running.erase(address);
    }
}

void FetchScheduler::dispatchUpdates(base::Instant now, ActiveFetch& running) {
    MemberFetch::Updates updates = running.fetch->takeUpdates();
    PollTarget& target = running.request.target;
    if (target.name.empty() && updates.failure) {
        // The node's name was unknown when the fetch was queued. A member list fetched since then
        // may show which node has this address.
        target.name = m_listener.nameAtAddress(target.address);
    }
    if (updates.view) {
        running.inRound = false;
        m_throttle.recordSuccess();
        if (updates.view->encrypted) {
            m_context.peerSecurity.recordEncryptedList();
        }
        m_context.bytesPerFetch = estimateTcpBytes(kFetchDirections, updates.view->wireBytes);
        m_listener.onFetchSucceeded(now, running.request, updates.view);
        running.request.commandId.reset();
    } else if (updates.failure) {
        if (m_context.knownMembers.findView(target.name) == nullptr) {
            m_throttle.recordFailure();
        }
        m_listener.onFetchFailed(now, running.request, *updates.failure);
    }
    // A node of another cluster can ack the name of a member.
    const bool isWithheld =
        updates.view && m_context.knownMembers.findView(updates.view->observer) != updates.view;
    const bool isStranger = isWithheld && !updates.view->observer.empty();
    if (isStranger || m_context.boundary.isOutside(target.address) ||
        isSavedNode(running.request)) {
        updates.pings.clear();
    }
    for (PingCompleted& ping : updates.pings) {
        if (ping.node.empty()) {
            ping.node = target.name;
        }
        m_context.emitEvent(std::move(ping));
    }
    if (running.request.commandId && running.fetch->hasFailed()) {
        m_listener.onCommandFailed(now, *std::exchange(running.request.commandId, std::nullopt),
                                   *running.fetch->failure());
    }
    if (running.inRound && running.fetch->hasResult()) {
        running.inRound = false;
        m_listener.onRoundFetchFailed(now, running.request, *running.fetch->failure());
    }
}

void FetchScheduler::finish(base::Instant now, const ActiveFetch& finished) {
    const base::Endpoint& address = finished.request.target.address;
    m_throttle.startCooldown(now, address);
    if (finished.fetch->hasFailed() && finished.fetch->failure()->kind == FetchError::KeyMismatch) {
        m_context.keyBackoff.add(
            now, address, finished.fetch->failure()->reason,
            findIncarnation(m_context.knownMembers, finished.request.target.name));
    } else {
        m_context.keyBackoff.remove(address);
    }
    if (m_responders.size() >= 2 * kMaxHosts && !m_responders.contains(address)) {
        m_responders.clear();
    }
    m_responders[address] = finished.fetch->responder();
}

/// Nodes that no member list reports as live are polled only to confirm that they are down. Those
/// fetches start only while fewer than half of the concurrency slots are in use, which leaves
/// capacity for the live nodes in the next round.
bool FetchScheduler::hasEligibleFetch() const {
    if (!m_ready.empty() || !m_urgent.empty()) {
        return true;
    }
    return !m_presumedDown.empty() &&
           2 * m_throttle.activeCount() < m_context.options.maxConcurrentFetches;
}

void FetchScheduler::startQueuedFetches(base::Instant now) {
    while (!m_deferred.empty() && m_deferred.begin()->first <= now) {
        m_ready.push_back(std::move(m_deferred.begin()->second));
        m_deferred.erase(m_deferred.begin());
    }
    m_nextSlot.reset();
    while (hasEligibleFetch()) {
        const auto slot = m_throttle.nextSlotTime(now);
        if (!slot ||
            m_running.size() >= m_context.options.maxConcurrentFetches + kMaxStalledFetches) {
            return;
        }
        const base::Instant affordable = m_context.budget.pollAvailableAt(
            now, m_throttle.activeCount() * m_context.bytesPerFetch);
        if (*slot > now || affordable > now) {
            m_nextSlot = affordable > now ? std::max({*slot, affordable, now + kBusyPause}) : slot;
            return;
        }
        m_wasLastUrgent = !m_urgent.empty() && (m_ready.empty() || !m_wasLastUrgent);
        std::deque<Request>& regular = m_ready.empty() ? m_presumedDown : m_ready;
        std::deque<Request>& from = m_wasLastUrgent ? m_urgent : regular;
        Request request = std::move(from.front());
        from.pop_front();
        schedule(now, std::move(request));
    }
}

void FetchScheduler::schedule(base::Instant now, Request request) {
    const LocalNodeSource& localNode = m_context.localNode;
    const bool isLocal =
        localNode.read && !request.commandId && request.target.address == localNode.address;
    if (const MemberViewRef view = isLocal ? localNode.read(now) : nullptr) {
        m_listener.onFetchSucceeded(now, request, view);
        return;
    }
    if (!m_context.contacts->canContact(request.target.address)) {
        omit(now, request,
             {FetchError::Skipped, io::ContactPolicy::describeRefusal(request.target.address)});
        return;
    }
    const KeyBackoff::Entry* delay = m_context.keyBackoff.findDelay(
        now, request.target.address, findIncarnation(m_context.knownMembers, request.target.name));
    if (delay && !request.commandId) {
        omit(now, request, {FetchError::KeyMismatch, delay->reason});
        return;
    }
    const auto running = m_running.find(request.target.address);
    const base::Instant from = m_throttle.hostReadyAt(request.target.address);
    const bool isRequired = request.commandId || request.isInRound();
    if (running != m_running.end()) {
        ActiveFetch& busy = running->second;
        if (request.isInRound() && busy.fetch->isWaiting()) {
            // A fetch from this node is still pending. Let the new poll round wait for its result
            // instead of starting a second fetch.
            busy.inRound = true;
            busy.fetch->allowNewFailureReport();
            dispatchUpdates(now, busy);
        } else if (isRequired) {
            m_deferred.emplace(now + kBusyPause, std::move(request));
        }
    } else if (from <= now) {
        start(now, std::move(request));
    } else if (isRequired) {
        m_deferred.emplace(from, std::move(request));
    }
}

void FetchScheduler::omit(base::Instant now, const Request& request, const FetchFailure& failure) {
    m_listener.onFetchFailed(now, request, failure);
    if (request.commandId) {
        m_listener.onCommandFailed(now, *request.commandId, failure);
    } else if (request.isInRound()) {
        m_listener.onRoundFetchFailed(now, request, failure);
    }
}

void FetchScheduler::start(base::Instant now, Request request) {
    const base::Endpoint address = request.target.address;
    MemberFetch::Target target;
    target.address = address;
    target.expectedName = m_listener.nameAtAddress(address);
    target.presumedDown = request.presumedDown;
    if (const auto known = m_responders.find(address); known != m_responders.end()) {
        target.responder = known->second;
    }
    if (target.responder.name.empty()) {
        target.responder.name = request.target.name;
    }
    target.isOnDemand = request.commandId.has_value();
    m_throttle.acquire(now);
    ++m_context.fetches;
    ActiveFetch running;
    running.inRound = request.isInRound();
    running.request = std::move(request);
    const auto onChange = [this, address] {
        m_changed.insert(address);
        m_listener.onFetchChanged();
    };
    running.fetch =
        std::make_unique<MemberFetch>(m_context, m_identities, std::move(target), onChange);
    m_running.emplace(address, std::move(running));
}

void FetchScheduler::enforceBufferLimit() {
    if (m_bufferedBytes > kMaxBufferedBytes) {
        const auto bytesOf = [](const auto& entry) { return entry.second.bufferedBytes; };
        std::ranges::max_element(m_running, {}, bytesOf)->second.fetch->truncate();
    }
}

std::optional<base::Instant> FetchScheduler::deadline() const {
    return m_deferred.empty() ? m_nextSlot : earlierOf(m_nextSlot, m_deferred.begin()->first);
}

}  // namespace swimscope::poller
