#include <algorithm>

#include "engine/monitor/events/journal_text.h"
#include "engine/monitor/recording/codec/mapping.h"

namespace swimscope::recording::codec {

namespace {

void map(Mapper& mapper, pb::PayloadLimits& pb, swim::PayloadLimits& value) {
    PB_FIELD(best_effort, bestEffort);
    PB_FIELD(datagram, datagram);
    PB_FIELD(broadcast, broadcast);
    PB_FIELD(reliable, reliable);
}

void map(Mapper& mapper, pb::PayloadLimitsByKind& pb, events::PayloadLimitsByKind& value) {
    PB_MESSAGE(raw, raw);
    PB_MESSAGE(envelope, envelope);
}

void map(Mapper& mapper, pb::SessionStarted& pb, events::SessionStarted& value) {
    PB_FIELD(name, name);
    PB_FIELD(address, address);
    PB_FIELD(app, app);
    PB_FIELD(label, label);
    PB_FIELD(encrypted, encrypted);
    PB_MESSAGE(payload_limits, payloadLimits);
    PB_REPEATED(seeds, seeds);
    PB_FIELD(is_members_only, isMembersOnly);
}

void map(Mapper& mapper, pb::SessionEnded& pb, events::SessionEnded& value) {
    PB_FIELD(reason, reason);
}

void map(Mapper& mapper, pb::JoinRisk& pb, events::JoinRisk& value) {
    PB_FIELD(kind, kind);
    PB_FIELD(text, text);
    PB_FIELD(needs_consent, needsConsent);
    PB_REPEATED(fields, fields);
}

void map(Mapper& mapper, pb::JoinPlan& pb, events::JoinPlan& value) {
    PB_FIELD(name, name);
    PB_FIELD(app, app);
    PB_FIELD(meta, meta);
    PB_FIELD(ack_payload, ackPayload);
    PB_FIELD(protocol_version, protocolVersion);
    PB_FIELD(delegate_version, delegateVersion);
    PB_REPEATED_MESSAGE(risks, risks);
    PB_FIELD(peer_name, peerName);
    PB_FIELD(peer_meta, peerMeta);
    constexpr std::size_t kMaxRisks = 64;
    mapper.require(value.risks.size() <= kMaxRisks);
}

void map(Mapper& mapper, pb::ConnectionState& pb, events::ConnectionState& value) {
    PB_FIELD(mode, mode);
    PB_FIELD(kind, kind);
    PB_FIELD(since, since);
    PB_FIELD(listed_by, listedBy);
    PB_FIELD(observer_count, observerCount);
    PB_FIELD(measured_nodes, measuredNodes);
    PB_FIELD(text, text);
    if (pb.has_plan() || (mapper.isStream() && value.plan->needsConsent())) {
        value.plan.modify([&](auto& plan) { map(mapper, *pb.mutable_plan(), plan); });
    }
}

void map(Mapper& mapper, pb::PollingState& pb, events::PollingState& value) {
    PB_FIELD(is_paused, isPaused);
    PB_FIELD(interval, interval);
    PB_FIELD(rate_limit, rateLimit);
}

void map(Mapper& mapper, pb::QueuedBroadcast& pb, events::QueuedBroadcast& value) {
    PB_FIELD(type, type);
    PB_FIELD(content, content);
    PB_FIELD(transmits, transmits);
    PB_FIELD(transmit_limit, transmitLimit);
}

void map(Mapper& mapper, pb::LocalNodeSample& pb, events::LocalNodeSample& value) {
    PB_FIELD(push_pull_state, pushPullState);
    PB_FIELD(ack_payload, ackPayload);
    PB_FIELD(probe_interval, probeInterval);
    PB_FIELD(gossip_interval, gossipInterval);
    PB_FIELD(gossip_nodes, gossipNodes);
    PB_FIELD(health_score, healthScore);
    PB_FIELD(max_health_score, maxHealthScore);
    PB_FIELD(key_count, keyCount);
    PB_FIELD(queued_count, queueSize);
    PB_REPEATED_MESSAGE(queue, queue);
    mapper.require(value.queue.size() <= events::kMaxSampledBroadcasts);
}

void map(Mapper& mapper, pb::PollerMetrics& pb, events::PollerMetrics& value) {
    PB_DELTA(fetches, fetches);
    PB_DELTA(failed, failed);
    PB_DELTA(pings, pings);
    PB_DELTA(indirect_probes, indirectProbes);
    PB_DELTA(gossip, gossip);
    PB_DELTA(datagrams_sent, datagramsSent);
    PB_DELTA(bytes_sent, bytesSent);
    PB_DELTA(bytes_received, bytesReceived);
    PB_DELTA(rejected, rejected);
    PB_DELTA(total_bytes_sent, totalBytesSent);
    PB_DELTA(total_bytes_received, totalBytesReceived);
}

/// Elements that the other side lacks stay zero.
template <std::size_t Size>
void mapCounts(Mapper& mapper, google::protobuf::RepeatedField<std::uint64_t>& field,
               std::array<std::uint64_t, Size>& counts) {
    if (mapper.isEncoding()) {
        field.Add(counts.begin(), counts.end());
    } else {
        std::copy_n(field.begin(), std::min(Size, static_cast<std::size_t>(field.size())),
                    counts.begin());
    }
}

void map(Mapper& mapper, pb::DurationStats& pb, swim::DurationStats& value) {
    PB_FIELD(count, count);
    PB_FIELD(total, total);
    PB_FIELD(last, last);
    PB_FIELD(max, max);
}

void map(Mapper& mapper, pb::NodeCounters& pb, swim::Counters& value) {
    PB_FIELD(rejected, rejected);
    PB_FIELD(health, health);
    // A recording keeps only the counters that the GUI displays.
    if (mapper.isEncoding() && !mapper.isStream()) {
        return;
    }
    PB_FIELD(packets_in, packetsIn);
    PB_FIELD(packets_out, packetsOut);
    PB_FIELD(bytes_in, bytesIn);
    PB_FIELD(bytes_out, bytesOut);
    PB_FIELD(streams_in, streamsIn);
    PB_FIELD(streams_out, streamsOut);
    PB_FIELD(stream_bytes_in, streamBytesIn);
    PB_FIELD(stream_bytes_out, streamBytesOut);
    PB_FIELD(duplicates, duplicates);
    PB_FIELD(stream_faults, streamFaults);
    PB_FIELD(misdirected_pings, misdirectedPings);
    PB_FIELD(probes, probes);
    PB_FIELD(probes_failed, probesFailed);
    PB_FIELD(refutations, refutations);
    PB_FIELD(alive_applied, aliveApplied);
    PB_FIELD(suspect_applied, suspectApplied);
    PB_FIELD(dead_applied, deadApplied);
    PB_FIELD(probes_degraded, probesDegraded);
    PB_FIELD(timeouts_degraded, timeoutsDegraded);
    PB_FIELD(push_pulls_refused, pushPullsRefused);
    PB_FIELD(gossip_rounds, gossipRounds);
    PB_FIELD(queued, queued);
    PB_FIELD(size_local, sizeLocal);
    PB_FIELD(size_remote, sizeRemote);
    mapCounts(mapper, *pb.mutable_messages(), value.messages);
    mapCounts(mapper, *pb.mutable_packet_faults(), value.packetFaults);
    PB_MESSAGE(probe_times, probeTimes);
    PB_MESSAGE(push_pull_times, pushPullTimes);
}

void map(Mapper& mapper, pb::NodeMetrics& pb, events::NodeMetrics& value) {
    PB_FIELD(dropped, dropped);
    PB_FIELD(encrypted, encrypted);
    PB_MESSAGE(payload_limits, payloadLimits);
    value.counters.modify([&](auto& counters) { map(mapper, *pb.mutable_counters(), counters); });
    if (mapper.isDecoding() || mapper.isStream()) {
        PB_FIELD(lost, lost);
        mapCounts(mapper, *pb.mutable_members(), value.members);
        PB_FIELD(id, id);
    }
}

void map(Mapper& mapper, pb::MemberListing& pb, events::MemberListing& value) {
    PB_REPEATED_MESSAGE(members, members);
    PB_FIELD(id, id);
}

void map(Mapper& mapper, pb::EndpointDiagnosis& pb, diagnosis::EndpointDiagnosis& value) {
    PB_OPTIONAL(cause, cause);
    PB_REPEATED_MESSAGE(candidates, candidates);
    PB_FIELD(responds, responds);
    PB_FIELD(address, address);
    PB_FIELD(node, node);
    PB_FIELD(text, text);
    PB_REPEATED(evidence, evidence);
    PB_FIELD(bytes, bytes);
    PB_FIELD(advice, advice);
    PB_FIELD(inbound, inbound);
    PB_FIELD(join_advice, joinAdvice);
    PB_OPTIONAL(key, key);
}

void map(Mapper& mapper, pb::EndpointDiagnosed& pb, events::EndpointDiagnosed& value) {
    PB_FIELD(id, id);
    value.finding.modify([&](auto& finding) { map(mapper, *pb.mutable_finding(), finding); });
}

void map(Mapper& mapper, pb::BroadcastCoverage& pb, swim::BroadcastCoverage& value) {
    PB_FIELD(sent_to, sentTo);
    PB_FIELD(peers, peers);
}

void map(Mapper& mapper, pb::CommandResult& pb, swim::CommandResult& value) {
    // The result of a mistyped key command can quote its arguments. A stream is not stored, and
    // its client masks its own recording.
    if (!mapper.isStream()) {
        value.text = events::maskKeys(value.text.phrase());
    }
    PB_FIELD(id, id);
    PB_FIELD(final, final);
    PB_FIELD(ok, ok);
    PB_FIELD(text, text);
    PB_OPTIONAL(elapsed, elapsed);
    PB_OPTIONAL_MESSAGE(coverage, coverage);
    PB_FIELD(is_close_timeout, isCloseTimeout);
    if (mapper.isDecoding() && pb.is_rejected()) {
        value.cause.code = base::ErrorCode::Rejected;
    } else if (mapper.isEncoding() && mapper.isStream()) {
        pb.set_is_rejected(value.cause.code == base::ErrorCode::Rejected);
    }
}

void map(Mapper& mapper, pb::JournalEntry& pb, events::JournalEntry& value) {
    std::string kind = events::describeKind(value.kind).name;
    pb.set_kind(convert(mapper, pb.kind(), kind));
    value.kind = events::parseJournalKind(kind);
    PB_DELTA(id, id);
    PB_FIELD(severity, severity);
    PB_FIELD(is_routine, isRoutine);
    PB_FIELD(is_persistent, isPersistent);
    PB_OPTIONAL(state, state);
    PB_REPEATED(nodes, nodes);
    PB_FIELD(text, text);
    PB_FIELD(source, source);
    PB_FIELD(callback, callback);
    PB_FIELD(from, from);
    PB_FIELD(peer, peer);
    PB_FIELD(count, count);
    PB_OPTIONAL(incarnation, incarnation);
    PB_FIELD(finding_id, findingId);
    if (value.identity || pb.identity() != 0) {
        PB_FIELD(identity, identity);
    }
    if (pb.joined_nodes_size() > 0 || (mapper.isStream() && value.joinedNodes)) {
        auto members = copyOrDefault(value.joinedNodes);
        mapper.mapEach(
            *pb.mutable_joined_nodes(), *members,
            [&](pb::Member& stored, swim::Member& member) { codec::map(mapper, stored, member); });
        value.joinedNodes = std::move(members);
    }
    const bool isSummary = value.kind == events::JournalKind::Summary;
    if (pb.summarized_kind() != 0 || (mapper.isStream() && isSummary)) {
        std::string summarized = events::describeKind(value.summarizedKind).name;
        pb.set_summarized_kind(convert(mapper, pb.summarized_kind(), summarized));
        value.summarizedKind = events::parseJournalKind(summarized);
    }
}

/// Returns true for a frequent event that a remote client needs only as a journal entry.
bool isOnlyForJournal(const diagnosis::Input& input) {
    return std::holds_alternative<swim::NodeJoined>(input) ||
           std::holds_alternative<swim::NodeJoinBatch>(input) ||
           std::holds_alternative<poller::GossipReceived>(input);
}

/// Maps an event that has the type of an input. Returns false for any other event.
bool mapInputEvent(Mapper& mapper, pb::SessionEvent& pb, events::SessionEvent& value) {
    if (mapper.isDecoding()) {
        diagnosis::Input input;
        auto event = map(mapper, *pb.mutable_input_event(), input)
                         ? toSessionEvent(std::move(input))
                         : std::nullopt;
        if (!event) {
            return false;
        }
        value = *std::move(event);
        return true;
    }
    std::optional<diagnosis::Input> input;
    if (const auto* polled = std::get_if<poller::PollerEvent>(&value)) {
        input = diagnosis::toInput(*polled);
    } else if (const auto* local = std::get_if<swim::Event>(&value)) {
        input = diagnosis::toInput(*local);
    }
    return input && !isOnlyForJournal(*input) && map(mapper, *pb.mutable_input_event(), *input);
}

}  // namespace

bool map(Mapper& mapper, pb::SessionEvent& pb, events::SessionEvent& value) {
    PB_ALTERNATIVE(session_started, events::SessionStarted);
    PB_ALTERNATIVE(session_ended, events::SessionEnded);
    PB_ALTERNATIVE(connection_state, events::ConnectionState);
    PB_ALTERNATIVE(polling_state, events::PollingState);
    PB_ALTERNATIVE(poller_metrics, events::PollerMetrics);
    PB_ALTERNATIVE(node_metrics, events::NodeMetrics);
    PB_ALTERNATIVE(endpoint_diagnosed, events::EndpointDiagnosed);
    PB_ALTERNATIVE(command_result, swim::CommandResult);
    PB_ALTERNATIVE(message, events::MessageRef);
    PB_ALTERNATIVE(journal_entry, events::JournalEntry);
    PB_ALTERNATIVE(status, events::StatusEvaluated);
    PB_ALTERNATIVE(change, diagnosis::Change);
    PB_ALTERNATIVE(finding_event, diagnosis::FindingEvent);
    PB_ALTERNATIVE(suspected_node, diagnosis::SuspectedNode);
    if (mapper.isEncoding() && !mapper.isStream()) {
        return false;
    }
    PB_ALTERNATIVE(member_listing, events::MemberListing);
    PB_ALTERNATIVE(local_node_sample, events::LocalNodeSample);
    return mapInputEvent(mapper, pb, value);
}

}  // namespace swimscope::recording::codec
