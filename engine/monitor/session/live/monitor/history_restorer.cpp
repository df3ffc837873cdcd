#include "engine/monitor/session/live/monitor/history_restorer.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/input/saved_member.h"
#include "engine/monitor/recording/history_lookup.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

/// Returns the saved nodes that may be running and that `view`, if any, does not list. Nodes that
/// were alive take precedence.
std::map<std::string, base::Endpoint> selectNodesToPoll(const diagnosis::HistoryRestored& history,
                                                        const poller::MemberView* view) {
    std::map<std::string, base::Endpoint> nodes;
    for (const bool wasAlive : {true, false}) {
        for (const diagnosis::SavedMember& member : history.members) {
            if (diagnosis::isSwimscopeNode(member)) {
                continue;
            }
            const bool isGone = member.verdict == diagnosis::Verdict::Left ||
                                !member.successor.empty() || member.address.ip.empty();
            const bool isListed = view != nullptr && view->find(member.name) != nullptr;
            const bool isMissing = !isGone && !isListed;
            const bool isInThisPass = (member.verdict == diagnosis::Verdict::Alive) == wasAlive;
            if (isInThisPass && isMissing && nodes.size() < kMaxRestoredSeeds) {
                nodes.emplace(member.name, member.address);
            }
        }
    }
    return nodes;
}

/// Returns a predicate for the lists that pass the identity check of `cluster` with addresses.
auto makeIdentityCheck(recording::ClusterNodes cluster, std::string_view localName) {
    return [cluster = std::move(cluster),
            name = std::string(localName)](const poller::MemberView& view) {
        return cluster.checkIdentity(recording::listIdentifyingNodes(view, name),
                                     /*comparesAddresses=*/true) > 0;
    };
}

poller::SavedNodes makeFallbackNodes(const diagnosis::HistoryRestored& history) {
    poller::SavedNodes fallback{.isFallback = true};
    for (const auto& [name, address] : selectNodesToPoll(history, nullptr)) {
        fallback.names.emplace(address, name);
    }
    fallback.canAccept = makeIdentityCheck(recording::ClusterNodes(history.members), {});
    return fallback;
}

}  // namespace

diagnosis::HistoryRestored HistoryRestorer::start(const diagnosis::HistoryRestored& received) {
    diagnosis::HistoryRestored history = m_loader.load(nullptr).value_or(received);
    if (history.requiresEncryption) {
        requireEncryption();
    }
    if (!history.isUnconfirmed) {
        const bool isNewCluster = !localName().empty() && m_config.pollSeeds.empty();
        // After a reconnection, the client has already sent its history.
        m_isRestored = !history.members.empty() || isNewCluster;
        pollRestoredNodes(history, nullptr);
        return history;
    }
    if (m_config.settings.mode != AccessMode::Join) {
        m_poller.poller().replaceSavedNodes(makeFallbackNodes(history));
    }
    m_unconfirmed = std::move(history);
    return {};
}

void HistoryRestorer::handleView(base::Instant now, const poller::MemberView& view) {
    if (m_hasWarnedAboutSeeds && isSeed(view.address)) {
        m_hasWarnedAboutSeeds = false;
        m_outbox.report(events::SessionNotice{
            events::SessionNotice::Severity::Info,
            base::phrase("The entered address {0} responds again.", view.address.toString()),
            /*persistent=*/true});
    }
    confirm(now, view);
    if (const auto history = m_loader.load(&view, localName())) {
        restore(now, *history, &view);
    }
    if (m_answer == Answer::Expected && !m_isRestored &&
        !recording::listIdentifyingNodes(view, localName()).empty()) {
        m_answer = Answer::Awaited;
        m_analyzer.setHeld(now, true);
    }
}

void HistoryRestorer::reportMovedNodes(base::Instant now) {
    if (!m_movedNodes.empty()) {
        m_analyzer.apply(now, diagnosis::HistoryRestored{std::exchange(m_movedNodes, {})});
    }
}

bool HistoryRestorer::handleClientHistory(base::Instant now,
                                          const diagnosis::HistoryRestored& history) {
    bool hasRestarted = false;
    if (history != diagnosis::HistoryRestored()) {
        hasRestarted = restore(now, history, /*view=*/nullptr);
    }
    const bool wasAwaited = m_answer == Answer::Awaited;
    m_answer = Answer::None;
    if (wasAwaited) {
        m_analyzer.setHeld(now, false);
    }
    return hasRestarted;
}

void HistoryRestorer::confirm(base::Instant now, const poller::MemberView& view) {
    if (!m_unconfirmed) {
        return;
    }
    const recording::IdentifyingNodes listed = recording::listIdentifyingNodes(view, localName());
    if (listed.empty()) {
        return;
    }
    diagnosis::HistoryRestored history = *std::exchange(m_unconfirmed, std::nullopt);
    if (m_poller.poller().replaceSavedNodes({}).wasPolled) {
        // Cancel the pending polls, whose lists would no longer be checked.
        m_polls.restart();
        m_hasWarnedAboutSeeds = !isSeed(view.address);
    }
    if (m_hasWarnedAboutSeeds) {
        m_outbox.report(events::SessionNotice{
            events::SessionNotice::Severity::Warning,
            base::phrase("No response from {0}. Swimscope shows the cluster that an earlier "
                         "session reached there.",
                         base::formatList(m_config.pollSeeds)),
            /*persistent=*/true});
    }
    // A remote engine has no loader, and the history from its client would arrive too late.
    const recording::ClusterNodes saved(history.members);
    const bool isConfirmed = saved.checkIdentity(listed, /*comparesAddresses=*/false) > 0;
    if (isConfirmed && !m_config.settings.recording) {
        history.isUnconfirmed = false;
        history.requiresEncryption = recording::provesEncryption(view);
        restore(now, history, &view);
    }
}

bool HistoryRestorer::restore(base::Instant now, const diagnosis::HistoryRestored& history,
                              const poller::MemberView* view) {
    if (m_isRestored) {
        return false;
    }
    m_isRestored = true;
    if (history.requiresEncryption) {
        requireEncryption();
    }
    m_analyzer.apply(now, history);
    return pollRestoredNodes(history, view);
}

bool HistoryRestorer::pollRestoredNodes(const diagnosis::HistoryRestored& history,
                                        const poller::MemberView* view) {
    recording::ClusterNodes cluster(history.members);
    if (view != nullptr) {
        cluster.add(recording::listIdentifyingNodes(*view, localName()));
    }
    poller::SavedNodes saved;
    for (const diagnosis::SavedMember& member : history.members) {
        if (!member.address.ip.empty() && !isSeed(member.address) &&
            !diagnosis::isSwimscopeNode(member)) {
            saved.names.emplace(member.address, member.name);
        }
    }
    saved.canAccept = [this, passes = makeIdentityCheck(std::move(cluster), localName()),
                       members = history.members](const poller::MemberView& polled) {
        if (passes(polled)) {
            return true;
        }
        for (diagnosis::SavedMember member : members) {
            if (member.address == polled.address && member.name == polled.observer) {
                member.verdict = diagnosis::Verdict::Left;
                m_movedNodes.push_back(std::move(member));
            }
        }
        return false;
    };
    m_poller.poller().replaceSavedNodes(std::move(saved));
    const auto nodes = selectNodesToPoll(history, view);
    m_polls.addRestoredSeeds(nodes);
    return !nodes.empty();
}

bool HistoryRestorer::isSeed(const base::Endpoint& address) const {
    return m_poller.isAddressOf(m_config.pollSeeds, address);
}

std::string_view HistoryRestorer::localName() const {
    return m_config.settings.mode == AccessMode::Join ? m_config.settings.name : std::string_view();
}

void HistoryRestorer::requireEncryption() {
    m_requiresEncryption = !m_config.settings.keys.empty();
    m_poller.poller().restrictPlaintext();
}

}  // namespace swimscope::session
