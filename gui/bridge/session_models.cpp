#include "gui/bridge/session_models.h"

#include <algorithm>
#include <utility>

namespace swimscope::gui {

namespace {

/// Limits on each digest. They keep the rebuild of the models within a few hundred milliseconds.
constexpr std::size_t kDigestRecords = 10'000;
constexpr std::size_t kDigestLinks = 100'000;
constexpr std::size_t kDigestBytes = 32'000'000;

app_protocols::UserEvent toUserEvent(const events::MessageRecord& message) {
    app_protocols::UserEvent event{message.header->name, *message.payload, message.header->lamport};
    event.historical = message.isHistorical;
    return event;
}

session::UserEventDeduplicator collectUserEvents(const std::vector<events::FeedRecord>& records) {
    session::UserEventDeduplicator userEvents;
    for (const events::FeedRecord& record : records) {
        const auto* message = record.as<events::MessageRecord>();
        if (message == nullptr || message->delivery != events::Delivery::UserEvent) {
            continue;
        }
        if (!message->isOutgoing()) {
            app_protocols::UserEvent event = toUserEvent(*message);
            // An event that has its own row must not be matched with a sent one.
            event.historical = false;
            userEvents.add(event);
        } else if (message->error.empty()) {
            userEvents.recordSent(message->header->name, *message->payload);
        }
    }
    return userEvents;
}

}  // namespace

SessionModels::SessionModels()
    : m_digests(makeDigests()), m_earlierMessages(kDigestRecords, kDigestBytes) {}

SessionModels::Digests SessionModels::makeDigests() {
    return {{kDigestRecords, kDigestBytes}, {kDigestLinks, kDigestBytes}};
}

void SessionModels::reset(const events::Capabilities& capabilities, bool keepsMessages) {
    if (keepsMessages) {
        for (const events::FeedRecord& record : m_digests.all.records()) {
            if (record.as<events::MessageRecord>()) {
                m_earlierMessages.add(record);
            }
        }
    } else {
        m_earlierMessages = {kDigestRecords, kDigestBytes};
    }
    m_capabilities = capabilities;
    m_digests = makeDigests();
    m_isLive = true;
    m_hasEnded = false;
    console.clear();
    nodes.reset(m_capabilities);
    resetExceptConsole();
    const std::vector<events::FeedRecord> earlier = m_earlierMessages.records();
    m_earlierEvents = collectUserEvents(earlier);
    console.apply(earlier);
}

void SessionModels::discardEarlierMessages() {
    m_earlierMessages = {kDigestRecords, kDigestBytes};
    m_earlierEvents = {};
    if (m_isLive) {
        console.clear();
        console.apply(m_digests.all.records());
    }
}

void SessionModels::resetExceptConsole() {
    const Digests previous = std::exchange(m_digests, makeDigests());
    for (const events::FeedRecord& record : previous.all.records()) {
        if (record.as<events::JournalEntry>() || record.as<events::JournalHistory>() ||
            record.as<events::MessageRecord>()) {
            m_digests.all.add(record);
        }
    }
    m_liveHeadline = {};
    nodes.clearNodes();
    findings.clear();
    connectivity.clear();
    memberViews.clear();
}

void SessionModels::receive(std::vector<events::FeedRecord> records) {
    std::erase_if(records, [this](const events::FeedRecord& record) {
        const auto* message = record.as<events::MessageRecord>();
        return message && message->isHistorical && !m_earlierEvents.add(toUserEvent(*message));
    });
    for (const events::FeedRecord& record : records) {
        if (m_capabilities.hasHistory) {
            addToDigests(record);
        }
        if (const auto* update = record.as<events::StatusUpdate>()) {
            m_liveHeadline = {update->status, WallClock::fromRecord(record)};
        }
    }
    if (m_isLive) {
        show(records, /*isReset=*/false);
    }
}

void SessionModels::addToDigests(const events::FeedRecord& record) {
    const auto* result = record.as<events::CommandResult>();
    const bool isLink =
        record.as<events::LinkProbe>() || (result && result->id == m_digests.measurement);
    (isLink ? m_digests.links : m_digests.all).add(record);
}

void SessionModels::show(const std::vector<events::FeedRecord>& records, bool isReset) {
    if (isReset) {
        beginJump(records);
    }
    nodes.apply(records);
    console.apply(records);
    findings.apply(records);
    if (m_capabilities.hasDiagnosis) {
        memberViews.apply(records);
        connectivity.apply(records);
    }
    if (isReset || !m_isLive) {
        memberViews.startPendingBuild();
    }
}

void SessionModels::beginJump(const std::vector<events::FeedRecord>& records) {
    nodes.clearNodes();
    console.clear();
    memberViews.beginJump();
    connectivity.beginJump();
    if (m_isLive && m_digests.measurement) {
        connectivity.beginMeasurement(*m_digests.measurement);
    }
    // A status replaces the findings and keeps the selection, which clear() would reset.
    if (std::ranges::none_of(records, &events::FeedRecord::as<events::StatusUpdate>)) {
        findings.clear();
    }
}

void SessionModels::beginMeasurement(swim::CommandId id) {
    m_digests.links = makeDigests().links;
    m_digests.measurement = id;
    connectivity.beginMeasurement(id);
}

events::MessagePayloads SessionModels::listPayloads() const {
    events::MessagePayloads payloads;
    const auto add = [&payloads](const events::MessageRecord& message) {
        if (!message.payload->empty()) {
            payloads.try_emplace(message.id, message.payload);
        }
    };
    for (const events::FeedDigest* digest : {&m_digests.all, &m_earlierMessages}) {
        for (const events::FeedRecord& record : digest->records()) {
            if (const auto* message = record.as<events::MessageRecord>()) {
                add(*message);
            }
        }
    }
    for (const events::MessageRef& message : console.listMessages()) {
        add(*message);
    }
    return payloads;
}

void SessionModels::markEnded() {
    m_hasEnded = true;
    if (m_isLive) {
        connectivity.abortMeasurement();
        findings.markEnded();
    }
}

void SessionModels::suspendLive() {
    m_isLive = false;
}

void SessionModels::resumeLive() {
    if (m_isLive) {
        return;
    }
    m_isLive = true;
    // The links come first, because a status marks the results that are outdated.
    std::vector<events::FeedRecord> records = m_digests.links.records();
    for (const events::FeedDigest* digest : {&m_earlierMessages, &m_digests.all}) {
        for (events::FeedRecord& record : digest->records()) {
            records.push_back(std::move(record));
        }
    }
    show(records, /*isReset=*/true);
    if (m_hasEnded) {
        markEnded();
    }
}

}  // namespace swimscope::gui
