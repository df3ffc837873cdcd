#include "engine/monitor/events/feed_builder.h"

#include <utility>

#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::events {

namespace {

/// Bounds the events of one status, which a remote engine or a file controls.
constexpr std::size_t kMaxEventsPerStatus = 100'000;

}  // namespace

struct FeedBuilder::Visitor {
    FeedBuilder& builder;
    const base::Instant now;
    const base::WallTime wallTime;
    std::vector<FeedRecord>& feed;

    void publish(FeedValue value) { feed.push_back({now, wallTime, std::move(value)}); }

    template <typename Event>
    void operator()(Event& event) {
        if constexpr (base::Variant<Event>) {
            std::visit(*this, event);
        } else if constexpr (std::is_convertible_v<Event, Measurement>) {
            publish(Measurement(std::move(event)));
        }
    }

    void operator()(MessageRef& message) { publish(std::move(message)); }
    void operator()(JournalHistory& history) { publish(std::move(history)); }

    void operator()(JournalEntry& entry) {
        // Recordings and streams lack swim::NodeLeft.
        if (entry.kind == JournalKind::Left) {
            setDeadline(entry.node(), std::nullopt);
        }
        // The clock of a remote host can differ from that of the record.
        entry.time = std::chrono::floor<std::chrono::milliseconds>(wallTime);
        publish(std::move(entry));
    }

    // The status

    void operator()(diagnosis::Change& change) {
        if (builder.m_status.changes.size() < kMaxEventsPerStatus) {
            builder.m_status.changes.push_back(std::move(change));
        }
    }

    void operator()(diagnosis::FindingEvent& event) {
        if (builder.m_status.findingEvents.size() < kMaxEventsPerStatus) {
            builder.m_status.findingEvents.push_back(std::move(event));
        }
    }

    void operator()(StatusEvaluated& updated) {
        // A local node that has stopped reports no end of its suspicions.
        clearDeadlinesBefore(now);
        builder.m_status.status = std::move(updated.status);
        publish(std::exchange(builder.m_status, {}));
    }

    // The session

    void publishSession(SessionUpdate::Part part) {
        builder.m_session.changed = part;
        publish(builder.m_session);
    }

    void operator()(SessionStarted& started) {
        clearDeadlinesBefore(base::Instant::max());
        builder.m_session.started = std::make_shared<SessionStarted>(std::move(started));
        publishSession(SessionUpdate::Part::Start);
    }

    void operator()(ConnectionState& state) {
        if (state.kind == ConnectionState::Kind::Reconnecting) {
            // The late acks are lost, and the next engine can have another clock.
            builder.m_pings = {};
        }
        builder.m_session.connection = std::move(state);
        publishSession(SessionUpdate::Part::Connection);
    }

    void operator()(PollingState& state) {
        builder.m_session.polling = state;
        publishSession(SessionUpdate::Part::Polling);
    }

    void operator()(CaptureState& state) {
        builder.m_session.capture = std::make_shared<CaptureState>(std::move(state));
        publishSession(SessionUpdate::Part::Capture);
    }

    void operator()(SessionEnded& ended) {
        clearDeadlinesBefore(base::Instant::max());
        builder.m_session.endReason = ended.reason.phrase();
        publishSession(SessionUpdate::Part::End);
    }

    // Commands. The data that answers a command precedes its result.

    void operator()(MemberListing& listing) {
        builder.m_answer = {
            .id = listing.id,
            .members = std::make_shared<std::vector<swim::Member>>(std::move(listing.members))};
    }

    void operator()(NodeMetrics& metrics) {
        if (metrics.id != 0) {
            builder.m_answer = {.id = metrics.id,
                                .metrics = std::make_shared<NodeMetrics>(metrics)};
        }
        publish(Measurement(std::move(metrics)));
    }

    void operator()(EndpointDiagnosed& diagnosed) {
        builder.m_answer = {
            .id = diagnosed.id,
            .endpoint = std::make_shared<diagnosis::EndpointDiagnosis>(*diagnosed.finding)};
        publish(Measurement(std::move(diagnosed)));
    }

    void operator()(swim::CommandResult& event) {
        CommandResult result{.id = event.id};
        if (event.final && event.id == builder.m_answer.id) {
            result = std::exchange(builder.m_answer, {});
        }
        result.final = event.final;
        result.ok = event.ok;
        result.text = std::move(event.text);
        result.elapsed = event.elapsed;
        result.isRejected = event.cause.code == base::ErrorCode::Rejected;
        publish(std::move(result));
    }

    // Suspicions

    Suspicion findSuspicion(const std::string& node) const {
        const auto found = builder.m_suspicions.find(node);
        return found == builder.m_suspicions.end() ? Suspicion{node} : found->second;
    }

    void publishSuspicion(Suspicion suspicion) {
        builder.m_suspicions.erase(suspicion.node);
        if (!suspicion.hasEnded() && builder.m_suspicions.size() < diagnosis::kMaxTracked) {
            builder.m_suspicions.emplace(suspicion.node, suspicion);
        }
        publish(std::move(suspicion));
    }

    void setDeadline(std::string_view node, std::optional<base::Instant> deadline) {
        Suspicion suspicion = findSuspicion(std::string(node));
        if (suspicion.deadline != deadline) {
            suspicion.deadline = deadline;
            publishSuspicion(std::move(suspicion));
        }
    }

    void clearDeadlinesBefore(base::Instant time) {
        std::vector<std::string> nodes;
        for (const auto& [node, suspicion] : builder.m_suspicions) {
            if (suspicion.deadline && *suspicion.deadline < time) {
                nodes.push_back(node);
            }
        }
        for (const std::string& node : nodes) {
            setDeadline(node, std::nullopt);
        }
    }

    void operator()(diagnosis::SuspectedNode& event) {
        publishSuspicion(
            {event.node, std::move(event.suspicions), findSuspicion(event.node).deadline});
    }

    void operator()(swim::NodeSuspected& event) {
        setDeadline(event.member.name(), event.deadline);
    }
    void operator()(swim::SuspicionConfirmed& event) {
        setDeadline(event.member.name(), event.deadline);
    }
    void operator()(swim::NodeRefuted& event) { setDeadline(event.member.name(), std::nullopt); }
    void operator()(swim::NodeDied& event) { setDeadline(event.member.name(), std::nullopt); }

    // Pings

    /// Only the ack that has just been added can be among the results.
    void publishPingResults(const base::Bytes& ackPayload = {}) {
        for (diagnosis::PingResult& result : builder.m_pings.takeResults(now)) {
            Ping ping{Ping::Kind::Result, std::move(result)};
            if (ping.result.rtt && !ping.result.viaTcp) {
                ping.ackPayload = ackPayload;
            }
            publish(Measurement(std::move(ping)));
        }
    }

    void addPing(const std::optional<diagnosis::PingResult>& report, const base::Bytes& payload) {
        if (!report) {
            return;
        }
        if (!report->rtt) {
            publish(Measurement(Ping{Ping::Kind::Timeout, *report}));
        }
        builder.m_pings.add(*report);
        publishPingResults(payload);
    }

    void operator()(poller::PingCompleted& ping) {
        addPing(diagnosis::readPing(now, ping), ping.payload);
        if (ping.viaTcp && !ping.isTcpSample) {
            const auto outcome =
                ping.rtt ? diagnosis::PingOutcome::Acked : diagnosis::PingOutcome::Lost;
            publish(Measurement(Ping{Ping::Kind::Tcp, {ping.node, now, outcome, ping.rtt}}));
        }
    }

    void operator()(swim::ProbeAnswered& answer) {
        addPing(diagnosis::readPing(now, answer), answer.payload);
        if (answer.kind == swim::ProbeKind::Stream) {
            publish(Measurement(
                Ping{Ping::Kind::Tcp, {answer.node, now, diagnosis::PingOutcome::Acked}}));
        }
    }

    void operator()(swim::ProbeFailed& failure) {
        addPing(diagnosis::readPing(now, swim::Event(failure)), {});
    }
};

void FeedBuilder::add(EventRecord record, std::vector<FeedRecord>& feed) {
    Visitor visitor{*this, record.instant, record.wallTime, feed};
    visitor(record.event);
    visitor.publishPingResults();
}

}  // namespace swimscope::events
