#include "engine/node/library/member_conversion.h"

#include <numeric>

#include "engine/common/base/bytes.h"

namespace swimscope::library {

namespace {

MemberState toMemberState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return MemberState::Alive;
        case swim::State::Suspect:
            return MemberState::Suspect;
        case swim::State::Left:
            return MemberState::Left;
        case swim::State::Dead:
        case swim::State::Unknown:
            break;
    }
    return MemberState::Dead;
}

}  // namespace

Member toMember(const swim::Identity& identity, swim::State state) {
    Member member;
    member.name = identity.name();
    const base::Endpoint address = identity.address();
    member.ip = address.ip.toString();
    member.port = address.port;
    member.meta = base::asText(identity.meta());
    member.state = toMemberState(state);
    const swim::Versions versions = identity.versions();
    member.protocol = {versions.pMin, versions.pMax, versions.pCur};
    member.delegate = {versions.dMin, versions.dMax, versions.dCur};
    return member;
}

ErrorCode toPublicCode(base::ErrorCode code) {
    switch (code) {
        case base::ErrorCode::InvalidArgument:
        case base::ErrorCode::LocalAddress:
            return ErrorCode::InvalidArgument;
        case base::ErrorCode::TooLarge:
            return ErrorCode::TooLarge;
        case base::ErrorCode::AddressInUse:
            return ErrorCode::AddressInUse;
        case base::ErrorCode::UnknownNode:
            return ErrorCode::UnknownMember;
        case base::ErrorCode::NodeGone:
            return ErrorCode::MemberGone;
        case base::ErrorCode::HasLeft:
            return ErrorCode::HasLeft;
        case base::ErrorCode::QueueFull:
            return ErrorCode::QueueFull;
        case base::ErrorCode::Timeout:
            return ErrorCode::Timeout;
        case base::ErrorCode::Unreachable:
            return ErrorCode::Unreachable;
        case base::ErrorCode::Rejected:
            return ErrorCode::Rejected;
        case base::ErrorCode::DelegateVersion:
            return ErrorCode::IncompatibleVersion;
        case base::ErrorCode::InvalidContent:
        case base::ErrorCode::Locked:
        case base::ErrorCode::Other:
            break;
    }
    return ErrorCode::System;
}

OperationResult toOperationResult(const swim::CommandResult& result) {
    return {result.ok, base::printable(result.text.text()),
            result.elapsed.value_or(std::chrono::nanoseconds{}),
            result.ok ? ErrorCode::None : toPublicCode(result.cause.code)};
}

Metrics toMetrics(const swim::Counters& counters) {
    const auto& faults = counters.packetFaults;
    return {
        .udpPacketsReceived = counters.packetsIn,
        .udpPacketsSent = counters.packetsOut,
        .udpBytesReceived = counters.bytesIn,
        .udpBytesSent = counters.bytesOut,
        .udpErrors = std::accumulate(faults.begin(), faults.end(), std::uint64_t{0}),
        .tcpAccepted = counters.streamsIn,
        .tcpDialed = counters.streamsOut,
        .tcpBytesReceived = counters.streamBytesIn,
        .tcpBytesSent = counters.streamBytesOut,
        .tcpErrors = counters.streamFaults,
        .probes = counters.probes,
        .probesFailed = counters.probesFailed,
        .pushPulls = counters.pushPullTimes.count,
        .aliveMessages = counters.aliveApplied,
        .suspectMessages = counters.suspectApplied,
        .deadMessages = counters.deadApplied,
        .refutations = counters.refutations,
        .queuedBroadcasts = counters.queued,
    };
}

}  // namespace swimscope::library
