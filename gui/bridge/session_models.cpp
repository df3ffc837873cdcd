#include "gui/bridge/session_models.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/models/common/event_access.h"

namespace swimscope::gui {

namespace {

/// Limits on each digest. They keep the rebuild of the models within a few hundred milliseconds.
constexpr std::size_t kDigestEvents = 10'000;
constexpr std::size_t kDigestLinks = 100'000;
constexpr std::size_t kDigestBytes = 32'000'000;

template <typename Predicate>
std::vector<events::EventRecord> selectRecords(const std::vector<events::EventRecord>& records,
                                               Predicate predicate) {
    std::vector<events::EventRecord> selected;
    std::ranges::copy_if(records, std::back_inserter(selected), predicate);
    return selected;
}

}  // namespace

SessionModels::SessionModels() : m_digests(makeDigests()) {}

SessionModels::Digests SessionModels::makeDigests() {
    return {{kDigestEvents, kDigestBytes}, {kDigestLinks, kDigestBytes}};
}

void SessionModels::reset() {
    m_digests = makeDigests();
    m_liveHeadline = {};
    m_appliedUntil = m_readUntil = {};
    m_isLive = true;
    m_hasEnded = false;
    clearNodesAndLogs();
    findings.clear();
    connectivity.clear();
    memberViews.clear();
}

void SessionModels::setPassive(bool isPassive) {
    nodes.setPassive(isPassive);
    eventLog.setPassive(isPassive);
}

void SessionModels::applyCaptured(const std::vector<events::EventRecord>& records) {
    // The map reads the status from the findings when the nodes change.
    findings.apply(records);
    nodes.apply(records);
    eventLog.apply(records);
    messages.apply(records);
    messages.markRead();
}

void SessionModels::clearNodesAndLogs() {
    nodes.clear();
    eventLog.clear();
    messages.clear();
}

void SessionModels::apply(const std::vector<events::EventRecord>& records) {
    nodes.apply(records);
    eventLog.apply(records);
    memberViews.apply(records);
    findings.apply(records);
    connectivity.apply(records);
}

void SessionModels::applyLive(const std::vector<events::EventRecord>& records) {
    for (const events::EventRecord& record : records) {
        const auto* result = eventAs<swim::CommandResult>(record);
        const bool isLink =
            eventAs<poller::LinkProbed>(record) || (result && result->id == m_digests.measurement);
        (isLink ? m_digests.links : m_digests.all).add(record);
        if (const auto* update = eventAs<events::StatusUpdated>(record)) {
            m_liveHeadline = {update->status, WallClock::fromEvent(record)};
        }
        if (m_isLive) {
            m_appliedUntil = std::max(m_appliedUntil, record.instant);
        }
    }
    if (m_isLive) {
        apply(records);
        messages.apply(records);
    }
}

void SessionModels::beginMeasurement(swim::CommandId id) {
    m_digests.links = makeDigests().links;
    m_digests.measurement = id;
    connectivity.beginMeasurement(id);
}

void SessionModels::markEnded() {
    m_hasEnded = true;
    if (m_isLive) {
        messages.markPendingAsUnknown();
        connectivity.abortMeasurement();
        findings.markEnded();
    }
}

void SessionModels::suspendLive() {
    if (m_isLive && messages.unreadCount() == 0) {
        m_readUntil = m_appliedUntil;
    }
    m_isLive = false;
}

void SessionModels::prepareJump(const std::vector<events::EventRecord>& records) {
    clearNodesAndLogs();
    memberViews.beginJump();
    connectivity.beginJump();
    // A status replaces the findings and keeps the selection, which clear() would reset.
    if (std::ranges::none_of(records, [](const events::EventRecord& record) {
            return eventAs<events::StatusUpdated>(record) != nullptr;
        })) {
        findings.clear();
    }
    // The only status comes last, but RTT samples are ignored for nodes that are not listed yet.
    nodes.apply(selectRecords(records, [](const events::EventRecord& record) {
        return eventAs<events::SessionStarted>(record) || eventAs<events::StatusUpdated>(record);
    }));
}

void SessionModels::applyReplayed(const std::vector<events::EventRecord>& records, bool isReset) {
    if (isReset) {
        prepareJump(records);
    }
    apply(records);
    messages.apply(records);
    messages.markRead();
    memberViews.startPendingBuild();
}

void SessionModels::resumeLive() {
    if (m_isLive) {
        return;
    }
    m_isLive = true;
    const std::vector<events::EventRecord> records = m_digests.all.records();
    prepareJump(records);
    if (m_digests.measurement) {
        connectivity.beginMeasurement(*m_digests.measurement);
    }
    connectivity.apply(m_digests.links.records());
    apply(records);
    const auto isRead = [this](const events::EventRecord& record) {
        return record.instant <= m_readUntil;
    };
    messages.apply(selectRecords(records, isRead));
    messages.markRead();
    messages.apply(selectRecords(records, std::not_fn(isRead)));
    memberViews.startPendingBuild();
    if (m_hasEnded) {
        markEnded();
    }
}

}  // namespace swimscope::gui
