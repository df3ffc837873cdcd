#pragma once

#include <QAbstractItemModel>
#include <QStringList>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/events/event_record.h"
#include "tests/gui/support/member_list_status.h"
#include "tests/support/feed_source.h"
#include "tests/support/view_builder.h"

namespace swimscope::gui::test {

/// Fixed start time (2026-01-02 03:04:05 UTC, in ms), so that tests do not depend on the current
/// time.
constexpr base::WallTime kStart = base::fromUnixMilliseconds(1767323045000);

/// Returns the address that the builders give to a node. Each node has another IP address and port.
inline QString addressTextOf(const std::string& name) {
    return QString::fromStdString(swimscope::test::addressForName(name).toString());
}

inline swim::Member member(const std::string& name, swim::State state = swim::State::Alive,
                           std::uint32_t incarnation = 1, const std::string& meta = {}) {
    swim::Member row;
    row.identity =
        swim::Identity::create({name, swimscope::test::addressForName(name), base::asBytes(meta)});
    row.state = state;
    row.incarnation = incarnation;
    return row;
}

/// Fluent builder for the feed of scripted events, for example
/// builder.joined("web-1").after(500).suspected("web-1", "db-1").
/// Membership events are followed by matching status updates, until a test adds its own status.
class EventBuilder {
public:
    EventBuilder& after(qint64 milliseconds) {
        m_now += milliseconds;
        return *this;
    }

    EventBuilder& started(const std::string& name) {
        events::SessionStarted event;
        event.name = name;
        m_localName = name;
        event.address = {base::IpAddress::v4(127, 0, 0, 1), 7946};
        event.app = "plain";
        return add(std::move(event));
    }
    EventBuilder& joined(const std::string& name, std::uint32_t incarnation = 1,
                         const std::string& meta = {}) {
        return addSwimEvent(swim::NodeJoined{member(name, swim::State::Alive, incarnation, meta)});
    }
    EventBuilder& joined(const swim::Member& row) { return addSwimEvent(swim::NodeJoined{row}); }
    EventBuilder& suspected(const std::string& name, const std::string& from,
                            qint64 deathIn = 5000) {
        return addSwimEvent(swim::NodeSuspected{member(name, swim::State::Suspect), from,
                                                instant() + std::chrono::milliseconds(deathIn)});
    }
    EventBuilder& confirmed(const std::string& name, const std::string& from,
                            qint64 deathIn = 2000) {
        return addSwimEvent(
            swim::SuspicionConfirmed{member(name, swim::State::Suspect), from, 1,
                                     instant() + std::chrono::milliseconds(deathIn)});
    }
    EventBuilder& refuted(const std::string& name, std::uint32_t incarnation = 2) {
        return addSwimEvent(swim::NodeRefuted{member(name, swim::State::Alive, incarnation)});
    }
    EventBuilder& died(const std::string& name, const std::string& from = "db-1") {
        return addSwimEvent(swim::NodeDied{member(name, swim::State::Dead), from});
    }
    EventBuilder& left(const std::string& name) {
        return addSwimEvent(swim::NodeLeft{member(name, swim::State::Left)});
    }
    EventBuilder& updated(const std::string& name, const std::string& meta) {
        return addSwimEvent(swim::NodeUpdated{member(name, swim::State::Alive, 2, meta), {}});
    }
    EventBuilder& reaped(const std::string& name) { return addSwimEvent(swim::NodeReaped{name}); }
    EventBuilder& probeAcked(const std::string& node, double rttMs) {
        const std::chrono::duration<double, std::milli> rtt(rttMs);
        return addSwimEvent(swim::ProbeAnswered{
            node, swim::ProbeKind::Direct, std::chrono::duration_cast<base::Duration>(rtt), {}});
    }
    EventBuilder& probeFailed(const std::string& node) {
        return addSwimEvent(swim::ProbeFailed{node, 0, 0});
    }
    /// Adds an event after the time in which the acks of failed probes could still arrive.
    EventBuilder& settlePings() { return after(10'001).add(events::PollerMetrics{}); }
    EventBuilder& commandResult(swim::CommandId id, bool ok, const std::string& text,
                                bool final = true) {
        return addSwimEvent(
            swim::CommandResult{id, final, ok, swimscope::base::verbatim(text), std::nullopt});
    }
    EventBuilder& notice(events::SessionNotice::Severity severity, const std::string& text) {
        return add(events::SessionNotice{severity, swimscope::base::verbatim(text)});
    }
    EventBuilder& status(const std::string& node, app_protocols::SerfStatus serfStatus) {
        return addAppEvent(app_protocols::StatusChanged{node, serfStatus});
    }
    /// Adds a received TCP message. An empty `sender` is known only by its address.
    EventBuilder& message(const std::string& sender, const std::string& text) {
        return addMessage({.id = ++m_lastReceivedId,
                           .time = now(),
                           .payload = base::toBytes(std::string_view(text)),
                           .hasCallback = true,
                           .copyCount = 1,
                           .senderCount = 1,
                           .senders = {{{base::IpAddress::v4(10, 0, 0, 7), 7946}, sender}}});
    }
    /// Adds a pending outgoing message. An empty `node` stands for all nodes.
    EventBuilder& sent(events::MessageId id, const std::string& node, const std::string& text,
                       events::Delivery delivery = events::Delivery::Reliable,
                       const std::string& name = {}) {
        m_sent[id] = {.id = id,
                      .time = now(),
                      .direction = events::MessageDirection::Outgoing,
                      .delivery = delivery,
                      .header = events::MessageHeader{name},
                      .payload = base::toBytes(std::string_view(text)),
                      .hasCallback = true,
                      .addressees = node.empty() ? std::vector<std::string>() : std::vector{node},
                      .isPending = true};
        return addMessage(m_sent[id]);
    }
    /// Completes a message from sent().
    EventBuilder& recipients(events::MessageId id, const events::RecipientCounts& counts,
                             std::vector<events::RecipientResult> nodes = {}) {
        events::MessageRecord record = m_sent.at(id);
        record.isUpdate = true;
        record.isPending = false;
        record.counts = counts;
        record.recipients = std::move(nodes);
        return addMessage(std::move(record));
    }
    EventBuilder& userEvent(const std::string& name, const std::string& payload) {
        return addMessage({.id = ++m_lastReceivedId,
                           .time = now(),
                           .delivery = events::Delivery::UserEvent,
                           .header = events::MessageHeader{name},
                           .payload = base::toBytes(std::string_view(payload))});
    }

    EventBuilder& addMessage(events::MessageRecord record) {
        return add(std::make_shared<const events::MessageRecord>(std::move(record)));
    }
    EventBuilder& addSwimEvent(swim::Event event) { return add(std::move(event)); }
    EventBuilder& addAppEvent(app_protocols::AppEvent event) { return add(std::move(event)); }
    EventBuilder& add(events::SessionEvent event) {
        const auto* nodeEvent = std::get_if<swim::Event>(&event);
        // Consecutive joins share one status update, which keeps large clusters cheap.
        if (!std::get_if<swim::NodeJoined>(nodeEvent)) {
            appendStatus();
        }
        m_hasOwnStatus = m_hasOwnStatus || std::holds_alternative<events::StatusEvaluated>(event);
        append(event);
        if (m_hasOwnStatus) {
            return *this;
        }
        if (nodeEvent != nullptr) {
            if (auto suspected = m_members.handleEvent(instant(), m_localName, *nodeEvent)) {
                append(*std::move(suspected));
            }
        } else if (const auto* serf = std::get_if<app_protocols::StatusChanged>(
                       std::get_if<app_protocols::AppEvent>(&event))) {
            m_members.setSerfStatus(*serf);
        }
        return *this;
    }

    base::Instant instant() const { return base::Instant(std::chrono::milliseconds(m_now)); }
    base::WallTime now() const { return kStart + std::chrono::milliseconds(m_now); }
    /// Cluster status computed by the latest addPollRound() call.
    diagnosis::ClusterStatusRef lastStatus = std::make_shared<const diagnosis::ClusterStatus>();

    /// Returns and clears the records added so far. The builder's clock is not reset.
    std::vector<events::FeedRecord> take() {
        appendStatus();
        return m_source.convert(std::exchange(m_records, {}));
    }

private:
    void append(events::SessionEvent event) {
        m_records.push_back({.instant = instant(), .wallTime = now(), .event = std::move(event)});
    }
    void appendStatus() {
        if (auto status = m_members.takeStatus(instant())) {
            append(events::StatusEvaluated{std::move(status)});
        }
    }

    swimscope::test::FeedSource m_source;
    std::map<events::MessageId, events::MessageRecord> m_sent;
    /// Above the IDs that tests pass to sent().
    events::MessageId m_lastReceivedId = 1000;
    MemberListStatus m_members;
    bool m_hasOwnStatus = false;
    std::string m_localName;
    std::vector<events::EventRecord> m_records;
    qint64 m_now = 0;
};

/// Returns one line per model row with the display text of the given columns, for example "web-1
/// alive".
inline QStringList rows(const QAbstractItemModel& model, const QVector<int>& columns) {
    QStringList lines;
    for (int row = 0; row < model.rowCount(); ++row) {
        QStringList cells;
        for (const int column : columns) {
            cells.append(model.index(row, column).data().toString());
        }
        lines.append(cells.join(QLatin1Char(' ')));
    }
    return lines;
}

}  // namespace swimscope::gui::test
