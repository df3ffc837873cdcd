#include "engine/monitor/poller/fetch/poll_activity.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/seed.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

base::Phrase formatFetchResult(const MemberView& view) {
    const std::string name = view.observer.empty() ? view.address.toString() : view.observer;
    const base::Phrase listed = base::plural(
        view.rows.size(), "{0} returned {1} node in {2}", "{0} returned {1} nodes in {2}", name,
        view.rows.size(), base::formatDuration(view.elapsed(), base::DurationStyle::Milliseconds));
    return view.partial ? base::phrase("{0} (incomplete: {1})", listed, view.reason) : listed;
}

/// Returns the row of the node that sent `view`, or null. An unidentified sender is taken to be the
/// node at the polled address only if all rows have one scope, so that the choice cannot matter.
const ViewRow* findOwnRow(const MemberView& view) {
    if (!view.observer.empty()) {
        return view.find(view.observer);
    }
    const bool hasOneScope = std::ranges::all_of(view.rows, [&view](const ViewRow& row) {
        return io::findScope(row.identity->address().ip) == io::findScope(view.address.ip);
    });
    return hasOneScope && !view.partial ? view.find(view.expectedName) : nullptr;
}

FetchFailure makeOtherNodeFailure() {
    return {FetchError::OtherNode, base::phrase("a node outside this cluster responds there")};
}

using HostAddresses = base::Result<std::vector<base::Endpoint>>;

/// Returns 1 to kMaxAddressesPerName addresses. The driver enforces the timeout.
io::Task<HostAddresses> resolveHost(PollerContext& context, const base::Seed& seed) {
    Inbox inbox(context.waiters);
    inbox.expect(context.sender.resolve(seed.host, seed.port));
    const Input lookup = co_await inbox.receive();
    const auto usable =
        lookup.addresses.first(std::min(lookup.addresses.size(), kMaxAddressesPerName));
    if (!usable.empty()) {
        const std::vector<base::Endpoint> addresses(usable.begin(), usable.end());
        if (context.resolvedHosts.size() >= kMaxHosts) {
            context.resolvedHosts.clear();
        }
        context.resolvedHosts[{seed.host, seed.port}] = addresses;
        co_return addresses;
    }
    const base::LocalizedText& reason = lookup.error->reason;
    const base::Error error{reason.empty()
                                ? base::phrase("the host name did not resolve to an address")
                                : base::phrase("DNS lookup failed: {0}", reason)};
    co_return error;
}

}  // namespace

PollProgress PollActivity::ActivePoll::progress(base::Instant now, const KnownMembers& knownMembers,
                                                const PollSampler& sampler) const {
    PollProgress progress = round->progress(now);
    progress.scope = sampler.scope();
    progress.staleBefore = isSampled() ? std::optional(sampler.staleBefore()) : std::nullopt;
    progress.skipped = knownMembers.skippedMemberCount() -
                       std::min(knownMembers.skippedMemberCount(), outsideHostsPolled);
    return progress;
}

bool PollActivity::handleCommand(base::Instant now, PollerCommandId id,
                                 const PollerCommand& command) {
    if (const auto* fetch = std::get_if<FetchMembers>(&command)) {
        begin(id, *fetch);
    } else if (const auto* pollCommand = std::get_if<PollCluster>(&command)) {
        begin(now, id, *pollCommand);
    } else if (const auto* members = std::get_if<PollMembers>(&command)) {
        begin(now, id, *members);
    } else if (const auto* former = std::get_if<AddFormerMember>(&command)) {
        begin(now, id, *former);
    } else {
        return false;
    }
    advance(now);
    return true;
}

void PollActivity::begin(PollerCommandId id, const FetchMembers& fetch) {
    const auto seed = base::parseSeed(fetch.address, context().options.defaultPort);
    if (!seed) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("{0}: {1}", fetch.address, seed.error().phrase()));
        return;
    }
    Request& request = m_requests[id];
    request = {fetch.address, seed->name, {}, {}};
    if (seed->ip) {
        request.addresses.push_back({*seed->ip, seed->port});
        tryNextAddress(id);
        return;
    }
    m_requestLookups.add(resolveRequest(id, *seed));
}

io::Task<> PollActivity::resolveRequest(PollerCommandId id, base::Seed host) {
    const HostAddresses addresses = co_await resolveHost(context(), host);
    Request& request = m_requests.at(id);
    if (addresses) {
        request.addresses.assign(addresses->begin(), addresses->end());
    } else {
        request.reason = addresses.error().text;
    }
    tryNextAddress(id);
    m_advance.request();
}

void PollActivity::begin(base::Instant now, PollerCommandId id, const PollMembers& command) {
    if (command.widen) {
        m_sampler.widen(now);
    }
    for (const std::string& name : command.names) {
        const KnownMember* member = context().knownMembers.find(name);
        const auto former = m_former.all().find(name);
        if (m_isStopped || (member == nullptr && former == m_former.all().end())) {
            continue;
        }
        const base::Endpoint address = member ? member->address() : former->second.address;
        if (context().knownMembers.canPoll(address) &&
            !m_sampler.wasPolledAfter(address, now - kMinUrgentPollInterval)) {
            m_scheduler.add({{address, name},
                             std::nullopt,
                             /*presumedDown=*/!member || !member->isLive(),
                             /*isUrgent=*/true});
        }
    }
    context().completeCommand(id, /*ok=*/true, base::phrase("Polls queued"));
}

void PollActivity::begin(base::Instant now, PollerCommandId id, const AddFormerMember& member) {
    m_former.add(now, member);
    context().boundary.addNode(now, member.name, member.address);
    if (context().knownMembers.canPoll(member.address)) {
        m_scheduler.add({{member.address, member.name}, std::nullopt, /*presumedDown=*/true});
    }
    context().completeCommand(id, /*ok=*/true,
                              base::phrase("Polling {0} at its last known address, {1}",
                                           member.name, member.address.toString()));
}

void PollActivity::tryNextAddress(PollerCommandId id) {
    Request& request = m_requests.at(id);
    if (request.addresses.empty()) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("{0}: {1}", request.target, request.reason));
        m_requests.erase(id);
        return;
    }
    m_scheduler.add({{request.addresses.front(), request.name}, id});
    request.addresses.pop_front();
}

void PollActivity::begin(base::Instant now, PollerCommandId id, const PollCluster& pollCommand) {
    endPoll(base::phrase("Polling restarted"));
    if (pollCommand.seeds.empty()) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("Cannot poll: no seed address specified"));
        return;
    }
    m_poll.emplace(ActivePoll{});
    m_poll->id = id;
    m_poll->command = pollCommand;
    m_isStopped = false;
    m_sampler.restart(now);
    context().keyBackoff.clear();
    context().knownMembers.setOutsideHostLimit(
        pollCommand.anySubnet ? kMaxHosts : context().options.maxOutsideHosts);
    startRound(now);
}

void PollActivity::stop(base::Instant now) {
    m_isStopped = true;
    endPoll(base::phrase("Polling stopped"));
    advance(now);
}

/// Ends the PollCluster command and its fetches. Explicit FetchMembers commands continue.
void PollActivity::endPoll(const base::Phrase& reason) {
    if (!m_poll) {
        return;
    }
    m_seedLookups.cancel();
    m_scheduler.cancelRound();
    const std::uint64_t rounds = m_poll->rounds - (m_poll->round ? 1 : 0);
    context().completeCommand(m_poll->id, m_poll->hadResponse,
                              base::plural(rounds, "{0} ({1} round completed)",
                                           "{0} ({1} rounds completed)", reason, rounds));
    m_poll.reset();
}

void PollActivity::startRound(base::Instant now) {
    ActivePoll& poll = *m_poll;
    KnownMembers& knownMembers = context().knownMembers;
    poll.nextRound.reset();
    poll.downNodesQueued = false;
    poll.lastWork = now;
    poll.outsideHostsPolled = 0;
    poll.seeds.clear();
    const bool isFirst = ++poll.rounds == 1;
    m_sampler.beginRound(
        now, poll.command.interval,
        !poll.isSampled() ||
            (isFirst && poll.command.coverage == PollCluster::Coverage::FullThenSampled));
    poll.round = std::make_unique<PollRound>(
        poll.id, poll.rounds, now, poll.command.interval, [this](const base::Endpoint& address) {
            return m_sampler.isSelected(address) && context().knownMembers.canPoll(address);
        });
    const std::vector<PollTarget> members = m_sampler.selectMembers();
    for (const std::string& seed : poll.command.seeds) {
        addSeed(seed);
    }
    m_former.add(now, knownMembers.takeReapedMembers());
    m_former.prune(now, knownMembers);
    // The seeds of a new command may belong to another cluster than the known members.
    if (isFirst && !poll.isSampled()) {
        return;
    }
    for (const PollTarget& member : members) {
        poll.round->addKnownNode(member);
    }
    if (knownMembers.liveCount() == 0) {
        // No node is known to be live, because none responded in the last round. Poll the nodes
        // that were live when they were last listed, since they may still be running.
        for (const auto& [name, former] : m_former.all()) {
            if (former.wasLive) {
                poll.round->addKnownNode({former.address, name});
            }
        }
    }
}

void PollActivity::addSeed(const std::string& text) {
    const auto seed = base::parseSeed(text, context().options.defaultPort);
    if (!seed) {
        m_poll->round->addUnusable(text, seed.error().text);
    } else if (seed->ip) {
        PollTarget target{{*seed->ip, seed->port}, seed->name};
        if (target.name.empty()) {
            target.name = m_scheduler.responderName(target.address);
        }
        if (target.name.empty()) {
            target.name = nameAtAddress(target.address);
        }
        if (target.name.empty()) {
            m_poll->seeds.push_back({text, {target.address}});
        }
        addSeed(target);
    } else {
        m_seedLookups.add(resolveSeed(text, *seed));
    }
}

/// Adds a seed to the round. A seed that is a live member waits for its turn in a narrow round.
void PollActivity::addSeed(const PollTarget& target) {
    if (context().savedNodes.isFallback) {
        context().savedNodes.names.erase(target.address);
    }
    context().knownMembers.addSeedSubnet(target.address.ip);
    const KnownMember* member = context().knownMembers.findByAddress(target.address);
    if (m_sampler.scope() != PollScope::Narrow || member == nullptr || !member->isLive()) {
        m_poll->round->add(target);
    }
}

io::Task<> PollActivity::resolveSeed(std::string text, base::Seed seed) {
    ++m_poll->lookups;
    const HostAddresses addresses = co_await resolveHost(context(), seed);
    --m_poll->lookups;
    if (addresses) {
        for (const base::Endpoint& address : *addresses) {
            addSeed(PollTarget{address, seed.name});
        }
        m_poll->seeds.push_back({text, *addresses});
    } else {
        m_poll->round->addUnusable(text, addresses.error().text);
        m_poll->seeds.push_back({text, {}, addresses.error().text});
    }
    m_advance.request();
}

void PollActivity::expire(base::Instant now) {
    while (const auto node = context().pairing.takePollRequest()) {
        m_scheduler.add(
            {{node->address, node->name}, std::nullopt, /*presumedDown=*/false, /*isUrgent=*/true});
    }
    if (m_poll && m_poll->nextRound && *m_poll->nextRound <= now) {
        startRound(now);
    }
    advance(now);
}

std::optional<base::Instant> PollActivity::deadline() const {
    if (const auto pairingDue = context().pairing.deadline()) {
        return pairingDue;
    }
    return earlierOf(m_scheduler.deadline(), m_poll ? m_poll->nextRound : std::nullopt);
}

/// Starts all fetches that can run now and ends the round if it is complete.
void PollActivity::advance(base::Instant now) {
    do {
        m_scheduler.process(now);
        addFallbackNodes();
    } while (queueRoundTargets() || queueDownNodes() || settleHeldLists(now));
    endRoundIfComplete(now);
    // The first change after a narrow round starts the next round at once, and so does a held list.
    const bool isRoundDue = m_sampler.isWideningDue(now) || !context().boundary.heldLists().empty();
    if (m_poll && m_poll->nextRound && isRoundDue) {
        m_poll->nextRound = std::min(*m_poll->nextRound, now + std::chrono::milliseconds(1));
    }
}

void PollActivity::addFallbackNodes() {
    if (!m_poll || !m_poll->isRoundComplete() || m_poll->round->hasAnyResponse()) {
        return;
    }
    SavedNodes& saved = context().savedNodes;
    for (const auto& [address, name] : saved.names) {
        if (saved.isFallback && m_poll->round->add({address, name})) {
            saved.wasPolled = true;
        }
    }
}

bool PollActivity::queueRoundTargets() {
    bool any = false;
    PollTarget target;
    while (m_poll && m_poll->round && m_poll->round->takeNextTarget(target)) {
        if (!context().knownMembers.canPoll(target.address) ||
            (!context().contacts->canContact(target.address) &&
             m_poll->round->hasNodeResponded(target.name))) {
            m_poll->round->skipTarget(target);
            continue;
        }
        if (context().knownMembers.isOutsideSubnets(target.address)) {
            ++m_poll->outsideHostsPolled;
        }
        m_scheduler.add({target, std::nullopt});
        any = true;
    }
    return any;
}

/// Once per round, after the live nodes, queues fetches that check whether dead, left and reaped
/// nodes are still running. Returns true if any was queued.
bool PollActivity::queueDownNodes() {
    if (!m_poll || !m_poll->isRoundComplete() || m_poll->downNodesQueued) {
        return false;
    }
    m_poll->downNodesQueued = true;
    if (m_scheduler.hasDownNodeFetches()) {
        return false;
    }
    std::vector<PollTarget> targets;
    for (const KnownMember& member : context().knownMembers.all()) {
        if (!context().knownMembers.canPoll(member)) {
            continue;
        }
        const bool isMissedByRound =
            member.isLive() && m_sampler.isSelected(member.address()) &&
            m_poll->round->isNodeUnpolled(std::string(member.name()), member.address());
        if (!member.isLive() || isMissedByRound) {
            targets.push_back({member.address(), std::string(member.name())});
        }
    }
    for (const auto& [name, former] : m_former.all()) {
        targets.push_back({former.address, name});
    }
    std::erase_if(targets, [this](const PollTarget& target) {
        return !context().knownMembers.canPoll(target.address) ||
               !context().contacts->canContact(target.address) ||
               m_poll->round->hasResponseFrom(target.address);
    });
    targets = m_sampler.selectDownNodes(std::move(targets));
    for (const PollTarget& target : targets) {
        m_scheduler.add({target, std::nullopt, /*presumedDown=*/true});
    }
    return !targets.empty();
}

/// Repeated polling does not wait for the fetches that recheck dead, left and reaped nodes. A
/// one-shot poll does wait for them, because no later round would report their results.
bool PollActivity::canEndRound() const {
    if (!m_poll || !m_poll->isRoundComplete()) {
        return false;
    }
    return m_poll->command.interval > base::Duration{} || !m_scheduler.hasDownNodeFetches();
}

/// Decides about the held lists before the round ends. Returns true if it has decided about any,
/// because an adopted list can add nodes to the round.
bool PollActivity::settleHeldLists(base::Instant now) {
    if (context().boundary.heldLists().empty() || !canEndRound()) {
        return false;
    }
    const bool isLastRound = m_poll->command.interval <= base::Duration{};
    const base::Instant roundStart = m_sampler.roundStart();
    bool hasDecided = false;
    // Each decision removes its list from the original.
    const auto heldLists = context().boundary.heldLists();
    for (const auto& [address, held] : heldLists) {
        // The polls from before the list arrived may have failed because this host was cut off.
        const bool hasAskedPeers =
            isLastRound || (m_sampler.scope() != PollScope::Narrow && held.since <= roundStart);
        const auto decision = context().boundary.reconsider(*held.view, roundStart, hasAskedPeers);
        if (decision == ClusterBoundary::Decision::Hold) {
            m_sampler.widen(now);
            continue;
        }
        applyDecision(now, {held.view->address, nameAtAddress(address)}, held.view, decision);
        hasDecided = true;
    }
    return hasDecided;
}

void PollActivity::endRoundIfComplete(base::Instant now) {
    if (!canEndRound()) {
        return;
    }
    const bool once = m_poll->command.interval <= base::Duration{};
    ActivePoll& poll = *m_poll;
    m_sampler.endRound(now, poll.round->hasAnyResponse());
    PollProgress done = poll.progress(now, context().knownMembers, m_sampler);
    const base::Duration period =
        poll.isSampled() ? m_sampler.roundPeriod(now) : poll.command.interval;
    if (!once) {
        done.interval = std::max(period, context().budget.pollAvailableAt(now) - now);
    }
    if (done.staleBefore) {
        context().knownMembers.removeViewsBefore(*done.staleBefore);
    }
    done.seeds = std::move(poll.seeds);
    done.done = true;
    const std::unique_ptr<PollRound> round = std::move(poll.round);
    context().emitEvent(done);
    if (round->hasAnyResponse()) {
        poll.hadResponse = true;
        context().boundary.prune(now);
    }
    if (!once) {
        // Schedule the next round, at least 1 ms from now in case this round took longer than the
        // interval. Add random jitter, because polls at a fixed interval could always miss a fault
        // that recurs with the same period.
        const base::Duration pause =
            period * static_cast<std::int64_t>(80 + context().random.nextBelow(41)) / 100;
        const base::Instant from =
            done.scope == PollScope::Full ? poll.lastWork : m_sampler.roundStart();
        poll.nextRound = std::max(now + std::chrono::milliseconds(1), from + pause);
        context().emitEvent(
            PollerResult{poll.id, /*final=*/false, round->hasAnyResponse(), round->summary(now)});
        return;
    }
    m_scheduler.cancelRound();
    context().completeCommand(poll.id, round->hasAnyResponse(), round->summary(now));
    m_poll.reset();
}

std::string PollActivity::nameAtAddress(const base::Endpoint& address) const {
    const KnownMember* member = context().knownMembers.findByAddress(address);
    return member == nullptr ? std::string() : std::string(member->name());
}

void PollActivity::onFetchSucceeded(base::Instant now, const FetchScheduler::Request& request,
                                    const MemberViewRef& view) {
    using Decision = ClusterBoundary::Decision;
    Decision decision = Decision::Adopt;
    if (!m_scheduler.isSavedNode(request)) {
        decision = context().boundary.classify(*view, request.isInRound());
    } else if (context().savedNodes.canAccept(*view)) {
        context().knownMembers.addSeedSubnet(view->address.ip);
    } else {
        // A node that has moved to another cluster under its name has not exited.
        if (view->observer != request.target.name) {
            onFetchFailed(now, request, makeOtherNodeFailure());
        }
        onRoundFetchFailed(now, request, makeOtherNodeFailure());
        return;
    }
    if (const ViewRow* own = findOwnRow(*view)) {
        context().contacts->addAdvertisedAddress(view->address, own->identity->address());
    }
    applyDecision(now, request.target, view, decision);
    if (decision == Decision::Hold || decision == Decision::Reject) {
        context().boundaryEvents.push_back(
            {.kind = BoundaryEvent::Kind::Withheld, .view = view, .commandId = request.commandId});
        onRoundFetchFailed(now, request, makeOtherNodeFailure());
    }
    if (request.commandId) {
        context().completeCommand(*request.commandId, /*ok=*/true, formatFetchResult(*view));
        m_requests.erase(*request.commandId);
    }
}

void PollActivity::applyDecision(base::Instant now, const PollTarget& target,
                                 const MemberViewRef& view, ClusterBoundary::Decision decision) {
    switch (decision) {
        case ClusterBoundary::Decision::Follow:
            context().boundaryEvents.push_back({BoundaryEvent::Kind::Followed, view});
            [[fallthrough]];
        case ClusterBoundary::Decision::Adopt:
            adoptList(now, target, view);
            break;
        case ClusterBoundary::Decision::Hold:
            context().boundary.hold(view);
            break;
        case ClusterBoundary::Decision::Reject:
            rejectList(now, view);
            break;
    }
}

void PollActivity::adoptList(base::Instant now, const PollTarget& target,
                             const MemberViewRef& view) {
    context().boundary.adopt(*view);
    m_sampler.recordView(now, *view);
    context().knownMembers.addView(view);
    std::erase_if(context().savedNodes.names, [this](const auto& saved) {
        const KnownMember* member = context().knownMembers.findByAddress(saved.first);
        return member != nullptr && member->isLive();
    });
    context().emitEvent(FetchSucceeded{view});
    if (context().onListAdopted) {
        context().onListAdopted(*view);
    }
    if (m_poll && m_poll->round) {
        m_poll->lastWork = now;
        // The list may have added members. recordResponse() queues those that are selected.
        if (m_sampler.scope() == PollScope::Wide) {
            m_sampler.selectMembers();
        }
        m_poll->round->recordResponse(target, *view);
        emitProgress(now);
    }
}

/// Reports a failed poll of the node that had the address, so that its last list ceases to count.
void PollActivity::rejectList(base::Instant now, const MemberViewRef& view) {
    const auto owner = context().boundary.findOwner(view->address);
    if (!owner) {
        return;
    }
    // The notice would be wrong for a lone node, which may have restarted under a new name.
    if (context().boundary.markForeign(view->address) && view->rows.size() > 1) {
        context().boundaryEvents.push_back(
            {BoundaryEvent::Kind::Foreign, view, owner->name, owner->hasLeft});
    }
    const KnownMember* member = context().knownMembers.find(owner->name);
    const bool isDown = member == nullptr || !member->isLive();
    onFetchFailed(now, {{view->address, owner->name}, std::nullopt, /*presumedDown=*/isDown},
                  makeOtherNodeFailure());
}

void PollActivity::onFetchFailed(base::Instant now, const FetchScheduler::Request& request,
                                 const FetchFailure& failure) {
    context().boundary.release(request.target.address);
    if (context().savedNodes.isFallback && m_scheduler.isSavedNode(request)) {
        return;
    }
    m_sampler.recordFailure(now, request.target.address);
    if (failure.kind != FetchError::Skipped) {
        ++context().failed;
        context().knownMembers.removeView(request.target.name);
    }
    // A seed has no name, and its pending fetch prevents a second one for a former member there.
    const auto former = std::ranges::find_if(m_former.all(), [&request](const auto& entry) {
        return request.target.name.empty() && entry.second.address == request.target.address;
    });
    const bool isFormer =
        former != m_former.all().end() && nameAtAddress(request.target.address).empty();
    context().emitEvent(FetchFailed{request.target.address,
                                    isFormer ? former->first : request.target.name, failure.reason,
                                    failure.kind, request.presumedDown});
    if (m_poll && failure.kind != FetchError::TimedOut &&
        failure.kind != FetchError::Unresponsive) {
        m_poll->lastWork = now;
    }
}

void PollActivity::onRoundFetchFailed(base::Instant now, const FetchScheduler::Request& request,
                                      const FetchFailure& failure) {
    if (m_poll && m_poll->round) {
        m_poll->round->recordFailure(request.target, failure.reason);
        emitProgress(now);
    }
}

void PollActivity::onCommandFailed(base::Instant, PollerCommandId request,
                                   const FetchFailure& failure) {
    m_requests.at(request).reason = failure.reason;
    tryNextAddress(request);
}

/// Emits progress after each fetch except the last, which is covered by the end-of-round event.
void PollActivity::emitProgress(base::Instant now) {
    if (!m_poll->isRoundComplete()) {
        context().emitEvent(m_poll->progress(now, context().knownMembers, m_sampler));
    }
}

}  // namespace swimscope::poller
