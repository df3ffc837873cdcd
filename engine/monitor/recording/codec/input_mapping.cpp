#include <algorithm>

#include "engine/monitor/poller/limits.h"
#include "engine/monitor/recording/codec/mapping.h"
#include "engine/node/app_protocols/serf/coordinate.h"

namespace swimscope::recording::codec {

namespace {

std::optional<std::vector<std::int64_t>> tryQuantize(base::BytesView payload) {
    const auto coordinate = app_protocols::decodeAckPayload(payload);
    return coordinate ? std::optional(app_protocols::quantizeCoordinate(*coordinate))
                      : std::nullopt;
}

/// Maps an ack payload. A Serf coordinate keeps only the precision that the analyzer uses, because
/// its 88 bytes of floating-point numbers change with every ack and do not compress.
void mapAckPayload(Mapper& mapper, pb::AckPayload& pb, Reference node, base::Bytes& payload) {
    const auto coordinate = payload.empty() ? std::nullopt : tryQuantize(payload);
    if (!coordinate && pb.coordinate().empty()) {
        mapper.redact(payload);
        pb.set_bytes(convert(mapper, pb.bytes(), payload));
        return;
    }
    std::vector<std::int64_t>& previous = mapper.tables().coordinates[node];
    if (coordinate) {
        previous.resize(coordinate->size());
        for (std::size_t i = 0; i < previous.size(); ++i) {
            pb.add_coordinate((*coordinate)[i] - previous[i]);
        }
        previous = *coordinate;
        return;
    }
    previous.resize(static_cast<std::size_t>(pb.coordinate_size()));
    for (std::size_t i = 0; i < previous.size(); ++i) {
        const auto change = static_cast<std::uint64_t>(pb.coordinate(static_cast<int>(i)));
        previous[i] = static_cast<std::int64_t>(static_cast<std::uint64_t>(previous[i]) + change);
    }
    if (const auto restored = app_protocols::restoreCoordinate(previous);
        mapper.require(restored.has_value())) {
        payload = app_protocols::encodeAckPayload(*restored);
    }
}

void map(Mapper& mapper, pb::FetchSucceeded& pb, poller::FetchSucceeded& value) {
    auto view = copyOrDefault(value.view);
    map(mapper, pb, *view);
    if (mapper.isDecoding()) {
        value.view = std::move(view);
    }
}

void map(Mapper& mapper, pb::FetchFailed& pb, poller::FetchFailed& value) {
    PB_FIELD(address, address);
    PB_FIELD(name, name);
    PB_FIELD(reason, reason);
    PB_FIELD(error, error);
    PB_FIELD(presumed_down, presumedDown);
}

void map(Mapper& mapper, pb::SeedAddresses& pb, poller::SeedAddresses& value) {
    PB_FIELD(seed, seed);
    PB_REPEATED(addresses, addresses);
    PB_FIELD(error, error);
}

void map(Mapper& mapper, pb::PollProgress& pb, poller::PollProgress& value) {
    PB_FIELD(id, id);
    PB_DELTA(round, round);
    PB_FIELD(known, known);
    PB_FIELD(requested, requested);
    PB_FIELD(answered, answered);
    PB_FIELD(failed, failed);
    PB_FIELD(skipped, skipped);
    PB_FIELD(done, done);
    PB_FIELD(elapsed, elapsed);
    PB_FIELD(interval, interval);
    PB_FIELD(scope, scope);
    PB_REPEATED_MESSAGE(seeds, seeds);
    if (mapper.isPresent(pb.has_stale_before(), value.staleBefore)) {
        PB_DELTA(stale_before, staleBefore.value());
    }
}

void map(Mapper& mapper, pb::GossipReceived& pb, poller::GossipReceived& value) {
    if (value.kind == poller::GossipKind::User) {
        value.omitted += static_cast<std::uint32_t>(mapper.redact(value.bytes));
    }
    PB_FIELD(kind, kind);
    PB_FIELD(sender, sender);
    PB_FIELD(sender_address, senderAddress);
    PB_FIELD(node, node);
    PB_FIELD(incarnation, incarnation);
    PB_FIELD(from, from);
    PB_FIELD(address, address);
    PB_FIELD(bytes, bytes);
    PB_FIELD(is_first, isFirst);
    PB_FIELD(sender_count, senderCount);
    PB_FIELD(omitted, omitted);
}

void map(Mapper& mapper, pb::PingCompleted& pb, poller::PingCompleted& value) {
    PB_FIELD(node, node);
    PB_FIELD(address, address);
    PB_OPTIONAL(rtt, rtt);
    PB_FIELD(via_tcp, viaTcp);
    PB_OPTIONAL(failure, failure);
    PB_FIELD(is_late, isLate);
    PB_FIELD(is_tcp_sample, isTcpSample);
    mapAckPayload(mapper, *pb.mutable_payload(), pb.node(), value.payload);
}

void map(Mapper& mapper, pb::PingSample& pb, poller::PingSample& value) {
    PB_FIELD(sent_at, sentAt);
    PB_OPTIONAL(rtt, rtt);
}

void map(Mapper& mapper, pb::PeerProbe& pb, poller::PeerProbe& value) {
    PB_FIELD(peer, peer);
    PB_FIELD(is_acked, isAcked);
}

void map(Mapper& mapper, pb::PingSeriesCompleted& pb, poller::PingSeriesCompleted& value) {
    PB_FIELD(node, node);
    PB_FIELD(address, address);
    PB_REPEATED_MESSAGE(pings, pings);
    PB_REPEATED_MESSAGE(peers, peers);
    mapper.require(std::ranges::is_sorted(value.pings, {}, &poller::PingSample::sentAt));
}

void map(Mapper& mapper, pb::PaddedPingsCompleted& pb, poller::PaddedPingsCompleted& value) {
    PB_FIELD(node, node);
    PB_FIELD(address, address);
    PB_FIELD(result, result);
    PB_FIELD(max_packet_size, maxPacketSize);
}

void map(Mapper& mapper, pb::LinkProbed& pb, poller::LinkProbed& value) {
    PB_FIELD(from, from);
    PB_FIELD(to, to);
    PB_FIELD(verdict, verdict);
    PB_OPTIONAL(rtt, rtt);
    PB_OPTIONAL(probe_timeout, probeTimeout);
    PB_OPTIONAL(one_way_delivered, oneWayDelivered);
    PB_FIELD(is_inconclusive, isInconclusive);
    PB_FIELD(is_automatic, isAutomatic);
    PB_FIELD(is_one_way_test_pending, isOneWayTestPending);
}

void map(Mapper& mapper, pb::ProbeCount& pb, poller::ProbeCount& value) {
    PB_FIELD(probes, probes);
    PB_FIELD(period, period);
    mapper.require(value.period > base::Duration::zero());
}

void map(Mapper& mapper, pb::ReverseProbeReceived& pb, poller::ReverseProbeReceived& value) {
    PB_FIELD(node, node);
    PB_FIELD(advertised_name, advertisedName);
    PB_FIELD(advertised_address, advertisedAddress);
    PB_FIELD(source, source);
    PB_FIELD(seq_no, seqNo);
    PB_OPTIONAL_MESSAGE(probe_count, probeCount);
    PB_FIELD(restarted, restarted);
    PB_OPTIONAL(probe_timeout, probeTimeout);
    PB_FIELD(request_count, requestCount);
}

void map(Mapper& mapper, pb::CheckRequest& pb, poller::CheckRequest& value) {
    PB_FIELD(kind, kind);
    PB_FIELD(target_name, targetName);
    PB_FIELD(key, key);
    PB_OPTIONAL(other_address, otherAddress);
}

void map(Mapper& mapper, pb::CheckResponse& pb, poller::CheckResponse& value) {
    PB_MESSAGE(request, request);
    PB_FIELD(reply, reply);
    PB_FIELD(failure, failure);
    PB_FIELD(detail, detail);
    PB_FIELD(bytes, bytes);
    PB_FIELD(received, received);
    PB_FIELD(elapsed, elapsed);
    PB_FIELD(address, address);
    PB_FIELD(user_state_bytes, userStateBytes);
}

void map(Mapper& mapper, pb::NetworkError& pb, io::NetworkError& value) {
    PB_FIELD(kind, kind);
    PB_FIELD(reason, reason);
}

void map(Mapper& mapper, pb::PingResult& pb, poller::PingResult& value) {
    PB_FIELD(sent, sent);
    PB_OPTIONAL(rtt, rtt);
    PB_OPTIONAL_MESSAGE(send_error, sendError);
}

void map(Mapper& mapper, pb::ListedMember& pb, poller::ListedMember& value) {
    PB_FIELD(name, name);
    PB_FIELD(address, address);
}

void map(Mapper& mapper, pb::VersionConflict& pb, poller::VersionConflict& value) {
    PB_REPEATED(incompatible_nodes, incompatibleNodes);
    PB_FIELD(incompatible_count, incompatibleCount);
    PB_FIELD(description, description);
}

void map(Mapper& mapper, pb::EndpointCheckResult& pb, poller::EndpointCheckResult& value) {
    PB_FIELD(target, target);
    PB_FIELD(expected_name, expectedName);
    PB_FIELD(keys, keys);
    PB_FIELD(label, label);
    PB_FIELD(scope, scope);
    PB_FIELD(unresolved, unresolved);
    PB_FIELD(resolve_error, resolveError);
    PB_FIELD(address, address);
    PB_REPEATED_MESSAGE(responses, responses);
    PB_MESSAGE(unnamed_ping, unnamedPing);
    PB_MESSAGE(named_ping, namedPing);
    PB_MESSAGE(reverse_ping, reversePing);
    PB_FIELD(reverse_ping_requested, reversePingRequested);
    PB_FIELD(self, self);
    PB_FIELD(pinged_name, pingedName);
    PB_FIELD(pings_done, pingsDone);
    PB_OPTIONAL_MESSAGE(padded_pings, paddedPings);
    PB_OPTIONAL_MESSAGE(series, series);
    PB_FIELD(rows, rows);
    PB_FIELD(live_count, liveCount);
    PB_REPEATED(names_at_address, namesAtAddress);
    PB_REPEATED_MESSAGE(members, members);
    PB_OPTIONAL_MESSAGE(version_conflict, versionConflict);
    PB_OPTIONAL(local_version_conflict, localVersionConflict);
    poller::ViewRows rows = std::move(value.memberList);
    map(mapper, *pb.mutable_member_list(), rows);
    value.memberList = rows;
    mapper.charge(rows.size(), sizeof(poller::ViewRow));
    mapper.require(value.unresolved || value.find(poller::CheckKind::AsConfigured) != nullptr);
    mapper.require(value.members.size() <= poller::kMaxNameGuesses);
}

void map(Mapper& mapper, pb::EndpointChecked& pb, poller::EndpointChecked& value) {
    PB_FIELD(id, id);
    auto result = copyOrDefault(value.result);
    map(mapper, *pb.mutable_result(), *result);
    value.result = std::move(result);
}

void map(Mapper& mapper, pb::NodeJoined& pb, swim::NodeJoined& value) {
    PB_MESSAGE(member, member);
}

void map(Mapper& mapper, pb::NodeJoinBatch& pb, swim::NodeJoinBatch& value) {
    PB_REPEATED_MESSAGE(members, members);
}

void map(Mapper& mapper, pb::NodeSuspected& pb, swim::NodeSuspected& value) {
    PB_MESSAGE(member, member);
    PB_FIELD(from, from);
    PB_FIELD(deadline, deadline);
}

void map(Mapper& mapper, pb::SuspicionConfirmed& pb, swim::SuspicionConfirmed& value) {
    PB_MESSAGE(member, member);
    PB_FIELD(from, from);
    PB_FIELD(confirmations, confirmations);
    PB_FIELD(deadline, deadline);
}

void map(Mapper& mapper, pb::NodeRefuted& pb, swim::NodeRefuted& value) {
    PB_MESSAGE(member, member);
}

void map(Mapper& mapper, pb::NodeDied& pb, swim::NodeDied& value) {
    PB_MESSAGE(member, member);
    PB_FIELD(from, from);
}

void map(Mapper& mapper, pb::NameTaken& pb, swim::NameTaken& value) {
    PB_FIELD(holder, holder);
}

void map(Mapper& mapper, pb::ProbeAnswered& pb, swim::ProbeAnswered& value) {
    PB_FIELD(node, node);
    PB_FIELD(kind, kind);
    PB_OPTIONAL(rtt, rtt);
    mapAckPayload(mapper, *pb.mutable_payload(), pb.node(), value.payload);
}

void map(Mapper& mapper, pb::ProbeFailed& pb, swim::ProbeFailed& value) {
    PB_FIELD(node, node);
    PB_FIELD(nacks_expected, nacksExpected);
    PB_FIELD(nacks_received, nacksReceived);
}

void map(Mapper& mapper, pb::SerfMemberAddress& pb, app_protocols::SerfMemberAddress& value) {
    PB_FIELD(name, name);
    PB_FIELD(address, address);
    PB_FIELD(is_swimscope, isSwimscope);
    PB_FIELD(meta, meta);
    PB_FIELD(is_leaving, isLeaving);
    PB_FIELD(agent, agent);
}

void map(Mapper& mapper, pb::WallClockSynced& pb, diagnosis::WallClockSynced& value) {
    PB_FIELD(time, time);
}

void map(Mapper&, pb::SystemResumed&, diagnosis::SystemResumed&) {}

void map(Mapper& mapper, pb::PollingPaused& pb, diagnosis::PollingPaused& value) {
    PB_FIELD(is_paused, isPaused);
}

void map(Mapper& mapper, pb::LocalAddressesFound& pb, diagnosis::LocalAddressesFound& value) {
    PB_REPEATED(addresses, addresses);
}

void map(Mapper& mapper, pb::NodeCountExpected& pb, diagnosis::NodeCountExpected& value) {
    PB_FIELD(count, count);
}

void map(Mapper& mapper, pb::RaftQueryingChanged& pb, diagnosis::RaftQueryingChanged& value) {
    PB_FIELD(is_enabled, isEnabled);
    PB_FIELD(is_starting, isStarting);
}

void map(Mapper& mapper, pb::RaftQueried& pb, diagnosis::RaftQueried& value) {
    PB_FIELD(agent, agent);
    PB_OPTIONAL(error, error);
    PB_FIELD(is_from_loopback, isFromLoopback);
    PB_FIELD(leader, leader);
    PB_REPEATED(peers, peers);
    PB_FIELD(is_stalled, isStalled);
    PB_FIELD(url_host, urlHost);
}

void map(Mapper& mapper, pb::ConfiguredAgent& pb, diagnosis::ConfiguredAgent& value) {
    PB_FIELD(location, location);
    PB_FIELD(address, address);
    PB_FIELD(name, name);
    PB_FIELD(supplies_keys, suppliesKeys);
    PB_FIELD(supplies_label, suppliesLabel);
    PB_FIELD(http_port, httpPort);
    PB_FIELD(replication_factor, replicationFactor);
    PB_FIELD(replication_setting, replicationSetting);
    PB_REPEATED(join_addresses, joinAddresses);
    PB_FIELD(has_unknown_join_addresses, hasUnknownJoinAddresses);
}

void map(Mapper& mapper, pb::Pod& pb, diagnosis::Pod& value) {
    PB_FIELD(name, name);
    PB_FIELD(address, address);
    PB_FIELD(is_expected, isExpected);
}

void map(Mapper& mapper, pb::PodsListed& pb, diagnosis::PodsListed& value) {
    PB_REPEATED_MESSAGE(pods, pods);
    PB_FIELD(engine_pod, enginePod);
    PB_FIELD(error, error);
}

void map(Mapper& mapper, pb::LocalNodeStarted& pb, diagnosis::LocalNodeStarted& value) {
    PB_FIELD(name, name);
}

void map(Mapper&, pb::LocalNodeLeft&, diagnosis::LocalNodeLeft&) {}

void map(Mapper& mapper, pb::LocalNodeStopped& pb, diagnosis::LocalNodeStopped& value) {
    PB_FIELD(address, address);
}

void map(Mapper& mapper, pb::InboundUdpChecked& pb, diagnosis::InboundUdpChecked& value) {
    PB_FIELD(reachable, reachable);
}

void map(Mapper& mapper, pb::UdpProbingChanged& pb, diagnosis::UdpProbingChanged& value) {
    PB_FIELD(is_enabled, isEnabled);
    PB_FIELD(is_udp_withheld, isUdpWithheld);
}

void map(Mapper& mapper, pb::Acknowledged& pb, diagnosis::Acknowledged& value) {
    PB_FIELD(subject, subject);
    PB_FIELD(acknowledged, acknowledged);
}

void map(Mapper& mapper, pb::RuleDisabled& pb, diagnosis::RuleDisabled& value) {
    PB_FIELD(code, code);
}

}  // namespace

void map(Mapper& mapper, pb::FetchSucceeded& pb, poller::MemberView& value) {
    const std::uint64_t start = mapper.expansion();
    pb.set_observer(convertNodeName(mapper, pb.observer(), value.observer));
    PB_FIELD(address, address);
    PB_FIELD(expected_name, expectedName);
    PB_FIELD(name_before, nameBefore);
    PB_FIELD(name_after, nameAfter);
    PB_MESSAGE(rows, rows);
    PB_FIELD(requested_at, requestedAt);
    PB_FIELD(received_at, receivedAt);
    PB_FIELD(user_state_bytes, userStateBytes);
    // On macOS, std::size_t and std::uint64_t are different types.
    std::uint64_t wireBytes = value.wireBytes;
    pb.set_wire_bytes(convertDelta(mapper, {typeid(pb), "wire_bytes"}, pb.wire_bytes(), wireBytes));
    if (mapper.isDecoding()) {
        value.wireBytes = wireBytes;
    }
    PB_FIELD(encrypted, encrypted);
    PB_FIELD(key_index, keyIndex);
    PB_FIELD(expects_encryption, expectsEncryption);
    PB_FIELD(compressed, compressed);
    PB_FIELD(tcp_only, tcpOnly);
    PB_FIELD(partial, partial);
    PB_FIELD(reason, reason);
    map(mapper, *pb.mutable_user_state(), value);
    mapper.require(value.requestedAt <= value.receivedAt);
    if (mapper.isDecoding()) {
        // The size of the view includes shared rows, and the expansion includes temporary objects.
        const std::uint64_t size = value.rows.size() * sizeof(poller::ViewRow) + value.stateBytes();
        value.lease = mapper.retain(sizeof(value) + std::min(size, mapper.expansion() - start));
    }
}

void map(Mapper& mapper, pb::MemberRole& pb, app_protocols::MemberRole& value) {
    PB_FIELD(product, product);
    PB_FIELD(role, role);
    PB_FIELD(datacenter, datacenter);
    PB_FIELD(region, region);
    PB_FIELD(segment, segment);
    PB_FIELD(partition, partition);
    PB_FIELD(version, version);
    PB_FIELD(node_id, nodeId);
    PB_FIELD(expect, expect);
    PB_FIELD(is_bootstrap, isBootstrap);
    PB_FIELD(is_non_voter, isNonVoter);
    PB_FIELD(advertises_wan_port, advertisesWanPort);
    PB_FIELD(product_id, productId);
    PB_FIELD(is_agent, isAgent);
    PB_FIELD(is_swimscope, isSwimscope);
}

bool map(Mapper& mapper, pb::Input& pb, diagnosis::Input& value) {
    static_assert(base::kAlternativeCount<diagnosis::Input> == 37,
                  "Add the new input to recording.proto and to this function");
    PB_ALTERNATIVE(fetch_succeeded, poller::FetchSucceeded);
    PB_ALTERNATIVE(fetch_failed, poller::FetchFailed);
    PB_ALTERNATIVE(poll_progress, poller::PollProgress);
    PB_ALTERNATIVE(gossip_received, poller::GossipReceived);
    PB_ALTERNATIVE(ping_completed, poller::PingCompleted);
    PB_ALTERNATIVE(ping_series_completed, poller::PingSeriesCompleted);
    PB_ALTERNATIVE(padded_pings_completed, poller::PaddedPingsCompleted);
    PB_ALTERNATIVE(link_probed, poller::LinkProbed);
    PB_ALTERNATIVE(reverse_probe_received, poller::ReverseProbeReceived);
    PB_ALTERNATIVE(endpoint_checked, poller::EndpointChecked);
    PB_ALTERNATIVE(probe_answered, swim::ProbeAnswered);
    PB_ALTERNATIVE(probe_failed, swim::ProbeFailed);
    PB_ALTERNATIVE(node_joined, swim::NodeJoined);
    PB_ALTERNATIVE(node_join_batch, swim::NodeJoinBatch);
    PB_ALTERNATIVE(node_suspected, swim::NodeSuspected);
    PB_ALTERNATIVE(suspicion_confirmed, swim::SuspicionConfirmed);
    PB_ALTERNATIVE(node_refuted, swim::NodeRefuted);
    PB_ALTERNATIVE(node_died, swim::NodeDied);
    PB_ALTERNATIVE(name_taken, swim::NameTaken);
    PB_ALTERNATIVE(serf_member_address, app_protocols::SerfMemberAddress);
    PB_ALTERNATIVE(wall_clock_synced, diagnosis::WallClockSynced);
    PB_ALTERNATIVE(system_resumed, diagnosis::SystemResumed);
    PB_ALTERNATIVE(polling_paused, diagnosis::PollingPaused);
    PB_ALTERNATIVE(local_addresses_found, diagnosis::LocalAddressesFound);
    PB_ALTERNATIVE(history_restored, diagnosis::HistoryRestored);
    PB_ALTERNATIVE(node_count_expected, diagnosis::NodeCountExpected);
    PB_ALTERNATIVE(pods_listed, diagnosis::PodsListed);
    PB_ALTERNATIVE(raft_querying_changed, diagnosis::RaftQueryingChanged);
    PB_ALTERNATIVE(raft_queried, diagnosis::RaftQueried);
    PB_ALTERNATIVE(configured_agent, diagnosis::ConfiguredAgent);
    PB_ALTERNATIVE(local_node_started, diagnosis::LocalNodeStarted);
    PB_ALTERNATIVE(local_node_left, diagnosis::LocalNodeLeft);
    PB_ALTERNATIVE(local_node_stopped, diagnosis::LocalNodeStopped);
    PB_ALTERNATIVE(inbound_udp_checked, diagnosis::InboundUdpChecked);
    PB_ALTERNATIVE(udp_probing_changed, diagnosis::UdpProbingChanged);
    PB_ALTERNATIVE(acknowledged, diagnosis::Acknowledged);
    PB_ALTERNATIVE(rule_disabled, diagnosis::RuleDisabled);
    return false;
}

}  // namespace swimscope::recording::codec
