#include <algorithm>

#include "engine/base/redactor.h"
#include "engine/recording/codec/mapping.h"

namespace swimscope::recording::codec {

namespace {

base::Phrase maskKeys(const base::Phrase& phrase) {
    std::vector<base::Argument> arguments = phrase.arguments();
    for (base::Argument& argument : arguments) {
        argument.text = base::maskPossibleKeys(argument.text);
        argument.nested = maskKeys(argument.nested);
    }
    if (arguments == phrase.arguments()) {
        return phrase;
    }
    return base::Phrase::restore(phrase.singular(), phrase.key(), phrase.count(), arguments)
        .value_or(base::Phrase());
}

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
}

void map(Mapper& mapper, pb::SessionNotice& pb, events::SessionNotice& value) {
    PB_FIELD(severity, severity);
    PB_FIELD(text, text);
    PB_FIELD(persistent, persistent);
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
    PB_FIELD(is_tcp_fallback, isTcpFallback);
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

void map(Mapper& mapper, pb::AppMessage& pb, app_protocols::AppMessage& value) {
    value.omitted += mapper.redact(value.bytes);
    PB_FIELD(from, from);
    PB_FIELD(via, via);
    PB_FIELD(enveloped, hasEnvelope);
    PB_FIELD(id, id);
    PB_FIELD(sender, sender);
    PB_OPTIONAL(sent_at, sentAt);
    PB_FIELD(content_type, contentType);
    PB_FIELD(bytes, bytes);
    PB_FIELD(kind, kind);
    PB_FIELD(omitted, omitted);
    PB_FIELD(copy_group, copyGroup);
    std::string productId = *value.productId;
    pb.set_product_id(convert(mapper, pb.product_id(), productId));
    if (!productId.empty()) {
        value.productId = std::move(productId);
    }
    value.peer.modify([&](std::string& peer) { pb.set_peer(convert(mapper, pb.peer(), peer)); });
    PB_FIELD(is_sample, isSample);
}

void map(Mapper& mapper, pb::EventEnvelope& pb, app_protocols::EventEnvelope& value) {
    PB_FIELD(product, product);
    PB_FIELD(id, id);
    PB_FIELD(filters, filters);
}

void map(Mapper& mapper, pb::UserEvent& pb, app_protocols::UserEvent& value) {
    value.omitted += mapper.redact(value.payload);
    PB_FIELD(name, name);
    PB_FIELD(payload, payload);
    PB_FIELD(lamport, lamport);
    PB_FIELD(coalesce, coalesce);
    PB_FIELD(omitted, omitted);
    PB_FIELD(historical, historical);
    PB_FIELD(copy_group, copyGroup);
    PB_FIELD(is_sample, isSample);
    if (pb.has_envelope() || value.envelope) {
        auto envelope = copyOrDefault(value.envelope);
        map(mapper, *pb.mutable_envelope(), *envelope);
        value.envelope = std::move(envelope);
    }
}

void map(Mapper& mapper, pb::QueryReceived& pb, app_protocols::QueryReceived& value) {
    value.omitted += mapper.redact(value.payload);
    PB_FIELD(name, name);
    PB_FIELD(from, from);
    PB_FIELD(payload, payload);
    PB_FIELD(acked, isAcked);
    PB_FIELD(omitted, omitted);
    PB_OPTIONAL(conflicts_with, conflictsWith);
    PB_FIELD(copy_group, copyGroup);
}

void map(Mapper& mapper, pb::CopyReceived& pb, events::CopyReceived& value) {
    PB_FIELD(copy_group, copyGroup);
    PB_FIELD(from, from);
    PB_FIELD(peer, peer);
}

void map(Mapper& mapper, pb::SpreadTransmission& pb, events::Transmission& value) {
    PB_FIELD(elapsed, elapsed);
    PB_FIELD(from, from);
    PB_FIELD(to, to);
    PB_FIELD(is_tcp, isTcp);
    PB_FIELD(is_first_copy, isFirstCopy);
}

bool mapSpreadContent(Mapper& mapper, pb::Spread& pb, app_protocols::AppEvent& value) {
    PB_ALTERNATIVE(app_message, app_protocols::AppMessage);
    PB_ALTERNATIVE(user_event, app_protocols::UserEvent);
    PB_ALTERNATIVE(query_received, app_protocols::QueryReceived);
    return false;
}

void map(Mapper& mapper, pb::Spread& pb, events::SpreadUpdated& update) {
    auto spread = copyOrDefault(update.spread);
    events::Spread& value = *spread;
    PB_FIELD(copy_group, copyGroup);
    PB_FIELD(sent_group, sentGroup);
    PB_FIELD(time, time);
    mapSpreadContent(mapper, pb, value.message);
    PB_FIELD(origin, origin);
    PB_REPEATED_MESSAGE(transmissions, transmissions);
    PB_FIELD(transmission_count, transmissionCount);
    PB_REPEATED(reached, reached);
    PB_REPEATED(missed, missed);
    PB_FIELD(missed_count, missedCount);
    PB_FIELD(caveat, caveat);
    PB_FIELD(is_final, isFinal);
    update.spread = std::move(spread);
}

void map(Mapper& mapper, pb::MessageSent& pb, events::MessageSent& value) {
    value.omitted += mapper.redact(value.payload);
    PB_FIELD(id, id);
    PB_FIELD(group_id, group);
    PB_FIELD(delivery, delivery);
    PB_REPEATED(nodes, nodes);
    mapTags(mapper, *pb.mutable_tags(), value.tags);
    PB_FIELD(name, name);
    PB_FIELD(payload, payload);
    PB_FIELD(omitted, omitted);
    PB_FIELD(enveloped, envelope);
    PB_FIELD(coalesce, coalesce);
}

void map(Mapper& mapper, pb::RecipientResult& pb, events::RecipientResult& value) {
    if (!mapper.isStream()) {
        value.reason = maskKeys(value.reason);
    }
    PB_FIELD(node, node);
    PB_FIELD(evidence, evidence);
    PB_OPTIONAL(elapsed, elapsed);
    PB_FIELD(reason, reason);
}

void map(Mapper& mapper, pb::RecipientCounts& pb, events::RecipientCounts& value) {
    PB_FIELD(confirmed, confirmed);
    PB_FIELD(sent, sent);
    PB_FIELD(failed, failed);
    PB_FIELD(unknown, unknown);
    PB_FIELD(checked, checked);
    PB_FIELD(checked_confirmed, checkedConfirmed);
}

void map(Mapper& mapper, pb::RecipientsUpdated& pb, events::RecipientsUpdated& value) {
    PB_FIELD(group_id, group);
    PB_FIELD(delivery, delivery);
    PB_MESSAGE(counts, counts);
    PB_REPEATED_MESSAGE(nodes, nodes);
    PB_FIELD(is_final, isFinal);
}

void map(Mapper& mapper, pb::QueryResponse& pb, app_protocols::QueryResponse& value) {
    value.omitted += mapper.redact(value.payload);
    PB_FIELD(id, id);
    PB_FIELD(node, node);
    PB_FIELD(ack, isAck);
    PB_FIELD(elapsed, elapsed);
    PB_FIELD(payload, payload);
    PB_FIELD(omitted, omitted);
}

void map(Mapper& mapper, pb::QueryFinished& pb, app_protocols::QueryFinished& value) {
    PB_FIELD(id, id);
    PB_FIELD(responses, responses);
    PB_REPEATED(ack_only, ackOnly);
    PB_REPEATED(no_reply, noReply);
}

void map(Mapper& mapper, pb::StatusChanged& pb, app_protocols::StatusChanged& value) {
    PB_FIELD(node, node);
    std::optional<app_protocols::SerfStatus> status = value.status;
    pb.set_status(convert(mapper, pb.status(), status));
    mapper.require(status.has_value());
    if (status) {
        value.status = *status;
    }
}

void map(Mapper& mapper, pb::BroadcastCoverage& pb, swim::BroadcastCoverage& value) {
    PB_FIELD(sent_to, sentTo);
    PB_FIELD(peers, peers);
}

void map(Mapper& mapper, pb::CommandResult& pb, swim::CommandResult& value) {
    // The result of a mistyped key command can quote its arguments. A stream is not stored, and
    // its client masks its own recording.
    if (!mapper.isStream()) {
        value.text = maskKeys(value.text.phrase());
    }
    PB_FIELD(id, id);
    PB_FIELD(final, final);
    PB_FIELD(ok, ok);
    PB_FIELD(text, text);
    PB_OPTIONAL(elapsed, elapsed);
    PB_OPTIONAL_MESSAGE(coverage, coverage);
    PB_FIELD(is_close_timeout, isCloseTimeout);
}

void map(Mapper& mapper, pb::NodeLeft& pb, swim::NodeLeft& value) {
    PB_MESSAGE(member, member);
}

void map(Mapper& mapper, pb::NodeUpdated& pb, swim::NodeUpdated& value) {
    PB_MESSAGE(member, member);
    PB_FIELD(before, before);
}

void map(Mapper& mapper, pb::NodeNameConflict& pb, swim::NodeNameConflict& value) {
    PB_MESSAGE(existing, existing);
    PB_FIELD(other, other);
}

void map(Mapper& mapper, pb::NodeReaped& pb, swim::NodeReaped& value) {
    PB_FIELD(name, name);
    PB_FIELD(address, address);
}

void map(Mapper& mapper, pb::SelfRefuted& pb, swim::SelfRefuted& value) {
    PB_FIELD(incarnation, incarnation);
    PB_FIELD(suspected_by, suspectedBy);
}

void map(Mapper& mapper, pb::UdpBlocked& pb, swim::UdpBlocked& value) {
    PB_FIELD(node, node);
}

void map(Mapper& mapper, pb::HealthChanged& pb, swim::HealthChanged& value) {
    PB_FIELD(score, score);
}

void map(Mapper& mapper, pb::PushPullDone& pb, swim::PushPullDone& value) {
    PB_FIELD(peer, peer);
    PB_FIELD(initiated, initiated);
    PB_FIELD(join, join);
    PB_FIELD(nodes, nodes);
    PB_FIELD(user_state_bytes, userStateBytes);
}

void map(Mapper& mapper, pb::PeerInputRejected& pb, swim::PeerInputRejected& value) {
    PB_FIELD(from, from);
    PB_FIELD(reason, reason);
}

void map(Mapper& mapper, pb::InputRejected& pb, poller::InputRejected& value) {
    PB_FIELD(from, from);
    PB_FIELD(reason, reason);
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
    return input && map(mapper, *pb.mutable_input_event(), *input);
}

}  // namespace

bool map(Mapper& mapper, pb::SessionEvent& pb, events::SessionEvent& value) {
    PB_ALTERNATIVE(session_started, events::SessionStarted);
    PB_ALTERNATIVE(session_notice, events::SessionNotice);
    PB_ALTERNATIVE(session_ended, events::SessionEnded);
    PB_ALTERNATIVE(connection_state, events::ConnectionState);
    PB_ALTERNATIVE(polling_state, events::PollingState);
    PB_ALTERNATIVE(poller_metrics, events::PollerMetrics);
    PB_ALTERNATIVE(node_metrics, events::NodeMetrics);
    PB_ALTERNATIVE(endpoint_diagnosed, events::EndpointDiagnosed);
    PB_ALTERNATIVE(app_message, app_protocols::AppMessage);
    PB_ALTERNATIVE(user_event, app_protocols::UserEvent);
    PB_ALTERNATIVE(query_received, app_protocols::QueryReceived);
    PB_ALTERNATIVE(status_changed, app_protocols::StatusChanged);
    PB_ALTERNATIVE(command_result, swim::CommandResult);
    PB_ALTERNATIVE(node_left, swim::NodeLeft);
    PB_ALTERNATIVE(node_updated, swim::NodeUpdated);
    PB_ALTERNATIVE(node_name_conflict, swim::NodeNameConflict);
    PB_ALTERNATIVE(node_reaped, swim::NodeReaped);
    PB_ALTERNATIVE(self_refuted, swim::SelfRefuted);
    PB_ALTERNATIVE(udp_blocked, swim::UdpBlocked);
    PB_ALTERNATIVE(health_changed, swim::HealthChanged);
    PB_ALTERNATIVE(push_pull_done, swim::PushPullDone);
    PB_ALTERNATIVE(peer_input_rejected, swim::PeerInputRejected);
    PB_ALTERNATIVE(input_rejected, poller::InputRejected);
    PB_ALTERNATIVE(message_sent, events::MessageSent);
    PB_ALTERNATIVE(recipients_updated, events::RecipientsUpdated);
    PB_ALTERNATIVE(copy_received, events::CopyReceived);
    PB_ALTERNATIVE(spread_updated, events::SpreadUpdated);
    PB_ALTERNATIVE(query_response, app_protocols::QueryResponse);
    PB_ALTERNATIVE(query_finished, app_protocols::QueryFinished);
    PB_ALTERNATIVE(status, events::StatusUpdated);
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
