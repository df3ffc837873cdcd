#include "engine/monitor/recording/codec/enum_mapping.h"

namespace swimscope::recording::codec {

std::optional<pb::NodeState> toWire(wire::NodeState value) {
    switch (value) {
        case wire::NodeState::Alive:
            return pb::NODE_STATE_ALIVE;
        case wire::NodeState::Suspect:
            return pb::NODE_STATE_SUSPECT;
        case wire::NodeState::Dead:
            return pb::NODE_STATE_DEAD;
        case wire::NodeState::Left:
            return pb::NODE_STATE_LEFT;
        case wire::NodeState::Unknown:
            return pb::NODE_STATE_UNKNOWN;
    }
    return std::nullopt;
}

std::optional<pb::Failure> toWire(io::Failure value) {
    switch (value) {
        case io::Failure::Refused:
            return pb::FAILURE_REFUSED;
        case io::Failure::Unreachable:
            return pb::FAILURE_UNREACHABLE;
        case io::Failure::NoNetwork:
            return pb::FAILURE_NO_NETWORK;
        case io::Failure::Forbidden:
            return pb::FAILURE_FORBIDDEN;
        case io::Failure::TimedOut:
            return pb::FAILURE_TIMED_OUT;
        case io::Failure::Reset:
            return pb::FAILURE_RESET;
        case io::Failure::AddressUnavailable:
            return pb::FAILURE_ADDRESS_UNAVAILABLE;
        case io::Failure::Other:
            return pb::FAILURE_OTHER;
    }
    return std::nullopt;
}

std::optional<pb::FetchError> toWire(poller::FetchError value) {
    switch (value) {
        case poller::FetchError::Refused:
            return pb::FETCH_ERROR_REFUSED;
        case poller::FetchError::Unreachable:
            return pb::FETCH_ERROR_UNREACHABLE;
        case poller::FetchError::NoNetwork:
            return pb::FETCH_ERROR_NO_NETWORK;
        case poller::FetchError::Forbidden:
            return pb::FETCH_ERROR_FORBIDDEN;
        case poller::FetchError::AddressUnavailable:
            return pb::FETCH_ERROR_ADDRESS_UNAVAILABLE;
        case poller::FetchError::TimedOut:
            return pb::FETCH_ERROR_TIMED_OUT;
        case poller::FetchError::Unresponsive:
            return pb::FETCH_ERROR_UNRESPONSIVE;
        case poller::FetchError::Closed:
            return pb::FETCH_ERROR_CLOSED;
        case poller::FetchError::Truncated:
            return pb::FETCH_ERROR_TRUNCATED;
        case poller::FetchError::KeyMismatch:
            return pb::FETCH_ERROR_KEY_MISMATCH;
        case poller::FetchError::InvalidResponse:
            return pb::FETCH_ERROR_INVALID_RESPONSE;
        case poller::FetchError::OtherNode:
            return pb::FETCH_ERROR_OTHER_NODE;
        case poller::FetchError::Skipped:
            return pb::FETCH_ERROR_SKIPPED;
        case poller::FetchError::Other:
            return pb::FETCH_ERROR_OTHER;
    }
    return std::nullopt;
}

std::optional<pb::PollScope> toWire(poller::PollScope value) {
    switch (value) {
        case poller::PollScope::Full:
            return pb::POLL_SCOPE_FULL;
        case poller::PollScope::Wide:
            return pb::POLL_SCOPE_WIDE;
        case poller::PollScope::Narrow:
            return pb::POLL_SCOPE_NARROW;
    }
    return std::nullopt;
}

std::optional<pb::GossipKind> toWire(poller::GossipKind value) {
    switch (value) {
        case poller::GossipKind::Alive:
            return pb::GOSSIP_KIND_ALIVE;
        case poller::GossipKind::Suspect:
            return pb::GOSSIP_KIND_SUSPECT;
        case poller::GossipKind::Dead:
            return pb::GOSSIP_KIND_DEAD;
        case poller::GossipKind::User:
            return pb::GOSSIP_KIND_USER;
    }
    return std::nullopt;
}

std::optional<pb::LinkVerdict> toWire(poller::LinkProbed::Verdict value) {
    switch (value) {
        case poller::LinkProbed::Verdict::Reachable:
            return pb::LINK_VERDICT_REACHABLE;
        case poller::LinkProbed::Verdict::Unreachable:
            return pb::LINK_VERDICT_UNREACHABLE;
        case poller::LinkProbed::Verdict::HelperUnresponsive:
            return pb::LINK_VERDICT_HELPER_UNRESPONSIVE;
    }
    return std::nullopt;
}

std::optional<pb::PaddingResult> toWire(poller::PaddedPingsCompleted::Result value) {
    switch (value) {
        case poller::PaddedPingsCompleted::Result::NoLimit:
            return pb::PADDING_RESULT_NO_LIMIT;
        case poller::PaddedPingsCompleted::Result::Limited:
            return pb::PADDING_RESULT_LIMITED;
        case poller::PaddedPingsCompleted::Result::Inconclusive:
            return pb::PADDING_RESULT_INCONCLUSIVE;
    }
    return std::nullopt;
}

std::optional<pb::CheckScope> toWire(poller::CheckScope value) {
    switch (value) {
        case poller::CheckScope::Protocol:
            return pb::CHECK_SCOPE_PROTOCOL;
        case poller::CheckScope::Connection:
            return pb::CHECK_SCOPE_CONNECTION;
        case poller::CheckScope::Node:
            return pb::CHECK_SCOPE_NODE;
    }
    return std::nullopt;
}

std::optional<pb::CheckKind> toWire(poller::CheckKind value) {
    switch (value) {
        case poller::CheckKind::AsConfigured:
            return pb::CHECK_KIND_AS_CONFIGURED;
        case poller::CheckKind::OtherKey:
            return pb::CHECK_KIND_OTHER_KEY;
        case poller::CheckKind::Unlabeled:
            return pb::CHECK_KIND_UNLABELED;
        case poller::CheckKind::PartialLabel:
            return pb::CHECK_KIND_PARTIAL_LABEL;
        case poller::CheckKind::Dskit:
            return pb::CHECK_KIND_DSKIT;
        case poller::CheckKind::DskitUnlabeled:
            return pb::CHECK_KIND_DSKIT_UNLABELED;
        case poller::CheckKind::DskitPartialLabel:
            return pb::CHECK_KIND_DSKIT_PARTIAL_LABEL;
        case poller::CheckKind::TlsHello:
            return pb::CHECK_KIND_TLS_HELLO;
        case poller::CheckKind::Ping:
            return pb::CHECK_KIND_PING;
        case poller::CheckKind::NamedPing:
            return pb::CHECK_KIND_NAMED_PING;
        case poller::CheckKind::AdvertisedPing:
            return pb::CHECK_KIND_ADVERTISED_PING;
        case poller::CheckKind::PeerPing:
            return pb::CHECK_KIND_PEER_PING;
    }
    return std::nullopt;
}

std::optional<pb::CheckReply> toWire(poller::CheckReply value) {
    switch (value) {
        case poller::CheckReply::NotConnected:
            return pb::CHECK_REPLY_NOT_CONNECTED;
        case poller::CheckReply::Unresponsive:
            return pb::CHECK_REPLY_UNRESPONSIVE;
        case poller::CheckReply::Closed:
            return pb::CHECK_REPLY_CLOSED;
        case poller::CheckReply::LabelRead:
            return pb::CHECK_REPLY_LABEL_READ;
        case poller::CheckReply::MemberList:
            return pb::CHECK_REPLY_MEMBER_LIST;
        case poller::CheckReply::Ack:
            return pb::CHECK_REPLY_ACK;
        case poller::CheckReply::Err:
            return pb::CHECK_REPLY_ERR;
        case poller::CheckReply::KeyRefused:
            return pb::CHECK_REPLY_KEY_REFUSED;
        case poller::CheckReply::Encrypted:
            return pb::CHECK_REPLY_ENCRYPTED;
        case poller::CheckReply::WrongKey:
            return pb::CHECK_REPLY_WRONG_KEY;
        case poller::CheckReply::Plaintext:
            return pb::CHECK_REPLY_PLAINTEXT;
        case poller::CheckReply::Http:
            return pb::CHECK_REPLY_HTTP;
        case poller::CheckReply::Http2:
            return pb::CHECK_REPLY_HTTP2;
        case poller::CheckReply::Tls:
            return pb::CHECK_REPLY_TLS;
        case poller::CheckReply::Text:
            return pb::CHECK_REPLY_TEXT;
        case poller::CheckReply::Garbage:
            return pb::CHECK_REPLY_GARBAGE;
        case poller::CheckReply::Truncated:
            return pb::CHECK_REPLY_TRUNCATED;
    }
    return std::nullopt;
}

std::optional<pb::ProbeKind> toWire(swim::ProbeKind value) {
    switch (value) {
        case swim::ProbeKind::Direct:
            return pb::PROBE_KIND_DIRECT;
        case swim::ProbeKind::Indirect:
            return pb::PROBE_KIND_INDIRECT;
        case swim::ProbeKind::Stream:
            return pb::PROBE_KIND_STREAM;
        case swim::ProbeKind::Application:
            return pb::PROBE_KIND_APPLICATION;
        case swim::ProbeKind::Late:
            return pb::PROBE_KIND_LATE;
    }
    return std::nullopt;
}

std::optional<pb::MessageDirection> toWire(events::MessageDirection value) {
    switch (value) {
        case events::MessageDirection::Outgoing:
            return pb::MESSAGE_DIRECTION_OUTGOING;
        case events::MessageDirection::Incoming:
            return pb::MESSAGE_DIRECTION_INCOMING;
        case events::MessageDirection::BetweenPeers:
            return pb::MESSAGE_DIRECTION_BETWEEN_PEERS;
    }
    return std::nullopt;
}

std::optional<pb::MessageReach> toWire(events::MessageReach value) {
    switch (value) {
        case events::MessageReach::NoKnownMiss:
            return pb::MESSAGE_REACH_NO_KNOWN_MISS;
        case events::MessageReach::SomeNodes:
            return pb::MESSAGE_REACH_SOME_NODES;
    }
    return std::nullopt;
}

std::optional<pb::Verdict> toWire(diagnosis::Verdict value) {
    switch (value) {
        case diagnosis::Verdict::Unknown:
            return pb::VERDICT_UNKNOWN;
        case diagnosis::Verdict::Alive:
            return pb::VERDICT_ALIVE;
        case diagnosis::Verdict::Suspect:
            return pb::VERDICT_SUSPECT;
        case diagnosis::Verdict::Dead:
            return pb::VERDICT_DEAD;
        case diagnosis::Verdict::Left:
            return pb::VERDICT_LEFT;
    }
    return std::nullopt;
}

std::optional<pb::Severity> toWire(diagnosis::Severity value) {
    switch (value) {
        case diagnosis::Severity::Info:
            return pb::SEVERITY_INFO;
        case diagnosis::Severity::Warning:
            return pb::SEVERITY_WARNING;
        case diagnosis::Severity::Critical:
            return pb::SEVERITY_CRITICAL;
    }
    return std::nullopt;
}

std::optional<pb::FindingState> toWire(diagnosis::FindingState value) {
    switch (value) {
        case diagnosis::FindingState::Pending:
            return pb::FINDING_STATE_PENDING;
        case diagnosis::FindingState::Active:
            return pb::FINDING_STATE_ACTIVE;
        case diagnosis::FindingState::Resolved:
            return pb::FINDING_STATE_RESOLVED;
    }
    return std::nullopt;
}

std::optional<pb::Health> toWire(diagnosis::Health value) {
    switch (value) {
        case diagnosis::Health::Critical:
            return pb::HEALTH_CRITICAL;
        case diagnosis::Health::Warning:
            return pb::HEALTH_WARNING;
        case diagnosis::Health::Converging:
            return pb::HEALTH_CONVERGING;
        case diagnosis::Health::Incomplete:
            return pb::HEALTH_INCOMPLETE;
        case diagnosis::Health::Alone:
            return pb::HEALTH_ALONE;
        case diagnosis::Health::Healthy:
            return pb::HEALTH_HEALTHY;
    }
    return std::nullopt;
}

std::optional<pb::HeadlinePage> toWire(diagnosis::Headline::Page value) {
    switch (value) {
        case diagnosis::Headline::Page::Nodes:
            return pb::HEADLINE_PAGE_NODES;
        case diagnosis::Headline::Page::MemberViews:
            return pb::HEADLINE_PAGE_MEMBER_VIEWS;
        case diagnosis::Headline::Page::Connectivity:
            return pb::HEADLINE_PAGE_CONNECTIVITY;
        case diagnosis::Headline::Page::Findings:
            return pb::HEADLINE_PAGE_FINDINGS;
        case diagnosis::Headline::Page::Checks:
            return pb::HEADLINE_PAGE_CHECKS;
    }
    return std::nullopt;
}

std::optional<pb::AgentLocation> toWire(diagnosis::ConfiguredAgent::Location value) {
    switch (value) {
        case diagnosis::ConfiguredAgent::Location::None:
            return pb::AGENT_LOCATION_NONE;
        case diagnosis::ConfiguredAgent::Location::Known:
            return pb::AGENT_LOCATION_KNOWN;
        case diagnosis::ConfiguredAgent::Location::Unknown:
            return pb::AGENT_LOCATION_UNKNOWN;
        case diagnosis::ConfiguredAgent::Location::NotGossiping:
            return pb::AGENT_LOCATION_NOT_GOSSIPING;
    }
    return std::nullopt;
}

std::optional<pb::CoverageKind> toWire(diagnosis::Check::Kind value) {
    switch (value) {
        case diagnosis::Check::Kind::Agent:
            return pb::COVERAGE_KIND_AGENT;
        case diagnosis::Check::Kind::MemberViews:
            return pb::COVERAGE_KIND_MEMBER_VIEWS;
        case diagnosis::Check::Kind::SkippedNodes:
            return pb::COVERAGE_KIND_SKIPPED_NODES;
        case diagnosis::Check::Kind::Pods:
            return pb::COVERAGE_KIND_PODS;
        case diagnosis::Check::Kind::Udp:
            return pb::COVERAGE_KIND_UDP;
        case diagnosis::Check::Kind::Links:
            return pb::COVERAGE_KIND_LINKS;
        case diagnosis::Check::Kind::Product:
            return pb::COVERAGE_KIND_PRODUCT;
        case diagnosis::Check::Kind::Servers:
            return pb::COVERAGE_KIND_SERVERS;
        case diagnosis::Check::Kind::UserState:
            return pb::COVERAGE_KIND_USER_STATE;
        case diagnosis::Check::Kind::Raft:
            return pb::COVERAGE_KIND_RAFT;
    }
    return std::nullopt;
}

std::optional<pb::CoverageState> toWire(diagnosis::Check::State value) {
    switch (value) {
        case diagnosis::Check::State::Checked:
            return pb::COVERAGE_STATE_CHECKED;
        case diagnosis::Check::State::Partial:
            return pb::COVERAGE_STATE_PARTIAL;
        case diagnosis::Check::State::Pending:
            return pb::COVERAGE_STATE_PENDING;
        case diagnosis::Check::State::Failed:
            return pb::COVERAGE_STATE_FAILED;
        case diagnosis::Check::State::NotChecked:
            return pb::COVERAGE_STATE_NOT_CHECKED;
    }
    return std::nullopt;
}

std::optional<pb::RequestedProbe> toWire(diagnosis::Probe value) {
    switch (value) {
        case diagnosis::Probe::Poll:
            return pb::REQUESTED_PROBE_POLL;
        case diagnosis::Probe::AddressPoll:
            return pb::REQUESTED_PROBE_ADDRESS_POLL;
        case diagnosis::Probe::PingSeries:
            return pb::REQUESTED_PROBE_PING_SERIES;
        case diagnosis::Probe::PaddedPings:
            return pb::REQUESTED_PROBE_PADDED_PINGS;
        case diagnosis::Probe::IndirectProbes:
            return pb::REQUESTED_PROBE_INDIRECT_PROBES;
        case diagnosis::Probe::AddressLookup:
            return pb::REQUESTED_PROBE_ADDRESS_LOOKUP;
        case diagnosis::Probe::StatusLookup:
            return pb::REQUESTED_PROBE_STATUS_LOOKUP;
        case diagnosis::Probe::ProtocolCheck:
            return pb::REQUESTED_PROBE_PROTOCOL_CHECK;
    }
    return std::nullopt;
}

std::optional<pb::ChangeKind> toWire(diagnosis::Change::Kind value) {
    switch (value) {
        case diagnosis::Change::Kind::Joined:
            return pb::CHANGE_KIND_JOINED;
        case diagnosis::Change::Kind::Suspected:
            return pb::CHANGE_KIND_SUSPECTED;
        case diagnosis::Change::Kind::Died:
            return pb::CHANGE_KIND_DIED;
        case diagnosis::Change::Kind::Returned:
            return pb::CHANGE_KIND_RETURNED;
        case diagnosis::Change::Kind::Left:
            return pb::CHANGE_KIND_LEFT;
        case diagnosis::Change::Kind::Disputed:
            return pb::CHANGE_KIND_DISPUTED;
        case diagnosis::Change::Kind::Replaced:
            return pb::CHANGE_KIND_REPLACED;
        case diagnosis::Change::Kind::TagsChanged:
            return pb::CHANGE_KIND_TAGS_CHANGED;
        case diagnosis::Change::Kind::Moved:
            return pb::CHANGE_KIND_MOVED;
        case diagnosis::Change::Kind::Restarted:
            return pb::CHANGE_KIND_RESTARTED;
        case diagnosis::Change::Kind::ConnectionLost:
            return pb::CHANGE_KIND_CONNECTION_LOST;
        case diagnosis::Change::Kind::ConnectionRestored:
            return pb::CHANGE_KIND_CONNECTION_RESTORED;
        case diagnosis::Change::Kind::LeaderChanged:
            return pb::CHANGE_KIND_LEADER_CHANGED;
    }
    return std::nullopt;
}

std::optional<pb::FindingEventKind> toWire(diagnosis::FindingEvent::Kind value) {
    switch (value) {
        case diagnosis::FindingEvent::Kind::Began:
            return pb::FINDING_EVENT_KIND_BEGAN;
        case diagnosis::FindingEvent::Kind::Restored:
            return pb::FINDING_EVENT_KIND_RESTORED;
        case diagnosis::FindingEvent::Kind::Changed:
            return pb::FINDING_EVENT_KIND_CHANGED;
        case diagnosis::FindingEvent::Kind::Ended:
            return pb::FINDING_EVENT_KIND_ENDED;
    }
    return std::nullopt;
}

std::optional<pb::SuspicionSource> toWire(diagnosis::SuspicionSource value) {
    switch (value) {
        case diagnosis::SuspicionSource::Direct:
            return pb::SUSPICION_SOURCE_DIRECT;
        case diagnosis::SuspicionSource::Relayed:
            return pb::SUSPICION_SOURCE_RELAYED;
        case diagnosis::SuspicionSource::PushPull:
            return pb::SUSPICION_SOURCE_PUSH_PULL;
    }
    return std::nullopt;
}

std::optional<pb::InboundStatus> toWire(diagnosis::InboundStatus value) {
    switch (value) {
        case diagnosis::InboundStatus::NotRequested:
            return pb::INBOUND_STATUS_NOT_REQUESTED;
        case diagnosis::InboundStatus::NotMeasured:
            return pb::INBOUND_STATUS_NOT_MEASURED;
        case diagnosis::InboundStatus::Open:
            return pb::INBOUND_STATUS_OPEN;
        case diagnosis::InboundStatus::Closed:
            return pb::INBOUND_STATUS_CLOSED;
    }
    return std::nullopt;
}

std::optional<pb::JournalSeverity> toWire(events::JournalSeverity value) {
    switch (value) {
        case events::JournalSeverity::Info:
            return pb::JOURNAL_SEVERITY_INFO;
        case events::JournalSeverity::Notice:
            return pb::JOURNAL_SEVERITY_NOTICE;
        case events::JournalSeverity::Warning:
            return pb::JOURNAL_SEVERITY_WARNING;
        case events::JournalSeverity::Error:
            return pb::JOURNAL_SEVERITY_ERROR;
    }
    return std::nullopt;
}

std::optional<pb::Delivery> toWire(events::Delivery value) {
    switch (value) {
        case events::Delivery::Reliable:
            return pb::DELIVERY_RELIABLE;
        case events::Delivery::BestEffort:
            return pb::DELIVERY_BEST_EFFORT;
        case events::Delivery::Broadcast:
            return pb::DELIVERY_BROADCAST;
        case events::Delivery::UserEvent:
            return pb::DELIVERY_USER_EVENT;
        case events::Delivery::Query:
            return pb::DELIVERY_QUERY;
        case events::Delivery::Response:
            return pb::DELIVERY_RESPONSE;
    }
    return std::nullopt;
}

std::optional<pb::DeliveryEvidence> toWire(events::DeliveryEvidence value) {
    switch (value) {
        case events::DeliveryEvidence::None:
            return pb::DELIVERY_EVIDENCE_NONE;
        case events::DeliveryEvidence::SendFailed:
            return pb::DELIVERY_EVIDENCE_SEND_FAILED;
        case events::DeliveryEvidence::PacketSent:
            return pb::DELIVERY_EVIDENCE_PACKET_SENT;
        case events::DeliveryEvidence::TcpSeen:
            return pb::DELIVERY_EVIDENCE_TCP_SEEN;
        case events::DeliveryEvidence::TcpWritten:
            return pb::DELIVERY_EVIDENCE_TCP_WRITTEN;
        case events::DeliveryEvidence::TcpClosed:
            return pb::DELIVERY_EVIDENCE_TCP_CLOSED;
        case events::DeliveryEvidence::CopyReceived:
            return pb::DELIVERY_EVIDENCE_COPY_RECEIVED;
        case events::DeliveryEvidence::InPolledState:
            return pb::DELIVERY_EVIDENCE_IN_POLLED_STATE;
        case events::DeliveryEvidence::Acknowledged:
            return pb::DELIVERY_EVIDENCE_ACKNOWLEDGED;
        case events::DeliveryEvidence::Responded:
            return pb::DELIVERY_EVIDENCE_RESPONDED;
    }
    return std::nullopt;
}

std::optional<pb::JoinRiskKind> toWire(events::JoinRisk::Kind value) {
    switch (value) {
        case events::JoinRisk::Kind::Membership:
            return pb::JOIN_RISK_KIND_MEMBERSHIP;
        case events::JoinRisk::Kind::UnknownProgram:
            return pb::JOIN_RISK_KIND_UNKNOWN_PROGRAM;
        case events::JoinRisk::Kind::Application:
            return pb::JOIN_RISK_KIND_APPLICATION;
        case events::JoinRisk::Kind::NameReuse:
            return pb::JOIN_RISK_KIND_NAME_REUSE;
        case events::JoinRisk::Kind::Merge:
            return pb::JOIN_RISK_KIND_MERGE;
        case events::JoinRisk::Kind::InboundUdp:
            return pb::JOIN_RISK_KIND_INBOUND_UDP;
        case events::JoinRisk::Kind::AddressName:
            return pb::JOIN_RISK_KIND_ADDRESS_NAME;
        case events::JoinRisk::Kind::AddressTags:
            return pb::JOIN_RISK_KIND_ADDRESS_TAGS;
        case events::JoinRisk::Kind::MetaFormat:
            return pb::JOIN_RISK_KIND_META_FORMAT;
        case events::JoinRisk::Kind::FieldTypes:
            return pb::JOIN_RISK_KIND_FIELD_TYPES;
        case events::JoinRisk::Kind::MissingFields:
            return pb::JOIN_RISK_KIND_MISSING_FIELDS;
        case events::JoinRisk::Kind::AckFormat:
            return pb::JOIN_RISK_KIND_ACK_FORMAT;
        case events::JoinRisk::Kind::Crash:
            return pb::JOIN_RISK_KIND_CRASH;
        case events::JoinRisk::Kind::TagEffect:
            return pb::JOIN_RISK_KIND_TAG_EFFECT;
        case events::JoinRisk::Kind::LoopbackExposure:
            return pb::JOIN_RISK_KIND_LOOPBACK_EXPOSURE;
        case events::JoinRisk::Kind::OtherCluster:
            return pb::JOIN_RISK_KIND_OTHER_CLUSTER;
        case events::JoinRisk::Kind::DefaultName:
            return pb::JOIN_RISK_KIND_DEFAULT_NAME;
    }
    return std::nullopt;
}

std::optional<pb::AccessMode> toWire(events::AccessMode value) {
    switch (value) {
        case events::AccessMode::ObserveTcp:
            return pb::ACCESS_MODE_OBSERVE_TCP;
        case events::AccessMode::Observe:
            return pb::ACCESS_MODE_OBSERVE;
        case events::AccessMode::Join:
            return pb::ACCESS_MODE_JOIN;
    }
    return std::nullopt;
}

std::optional<pb::ConnectionKind> toWire(events::ConnectionState::Kind value) {
    switch (value) {
        case events::ConnectionState::Kind::Observing:
            return pb::CONNECTION_KIND_OBSERVING;
        case events::ConnectionState::Kind::Connecting:
            return pb::CONNECTION_KIND_CONNECTING;
        case events::ConnectionState::Kind::Joining:
            return pb::CONNECTION_KIND_JOINING;
        case events::ConnectionState::Kind::Joined:
            return pb::CONNECTION_KIND_JOINED;
        case events::ConnectionState::Kind::Refused:
            return pb::CONNECTION_KIND_REFUSED;
        case events::ConnectionState::Kind::Alone:
            return pb::CONNECTION_KIND_ALONE;
        case events::ConnectionState::Kind::Offline:
            return pb::CONNECTION_KIND_OFFLINE;
        case events::ConnectionState::Kind::Leaving:
            return pb::CONNECTION_KIND_LEAVING;
        case events::ConnectionState::Kind::Left:
            return pb::CONNECTION_KIND_LEFT;
        case events::ConnectionState::Kind::Reconnecting:
            return pb::CONNECTION_KIND_RECONNECTING;
        case events::ConnectionState::Kind::Crashed:
            return pb::CONNECTION_KIND_CRASHED;
        case events::ConnectionState::Kind::Frozen:
            return pb::CONNECTION_KIND_FROZEN;
    }
    return std::nullopt;
}

}  // namespace swimscope::recording::codec
