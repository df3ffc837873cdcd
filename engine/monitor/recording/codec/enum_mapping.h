#pragma once

#include <cstdint>
#include <optional>
#include <type_traits>

#include "engine/monitor/events/event_record.h"
#include "engine/monitor/recording/codec/mapper.h"

namespace swimscope::recording::codec {

/// Return the permanent number of an enumerator, or nullopt for a value that is not an enumerator.
/// The functions have no default case, so a new enumerator is a compile error.
std::optional<pb::NodeState> toWire(wire::NodeState value);
std::optional<pb::Failure> toWire(io::Failure value);
std::optional<pb::FetchError> toWire(poller::FetchError value);
std::optional<pb::PollScope> toWire(poller::PollScope value);
std::optional<pb::GossipKind> toWire(poller::GossipKind value);
std::optional<pb::LinkVerdict> toWire(poller::LinkProbed::Verdict value);
std::optional<pb::PaddingResult> toWire(poller::PaddedPingsCompleted::Result value);
std::optional<pb::CheckScope> toWire(poller::CheckScope value);
std::optional<pb::CheckKind> toWire(poller::CheckKind value);
std::optional<pb::CheckReply> toWire(poller::CheckReply value);
std::optional<pb::ProbeKind> toWire(swim::ProbeKind value);
std::optional<pb::MessageDirection> toWire(events::MessageDirection value);
std::optional<pb::MessageReach> toWire(events::MessageReach value);
std::optional<pb::Verdict> toWire(diagnosis::Verdict value);
std::optional<pb::Severity> toWire(diagnosis::Severity value);
std::optional<pb::FindingState> toWire(diagnosis::FindingState value);
std::optional<pb::Health> toWire(diagnosis::Health value);
std::optional<pb::HeadlinePage> toWire(diagnosis::Headline::Page value);
std::optional<pb::AgentLocation> toWire(diagnosis::ConfiguredAgent::Location value);
std::optional<pb::CoverageKind> toWire(diagnosis::Check::Kind value);
std::optional<pb::CoverageState> toWire(diagnosis::Check::State value);
std::optional<pb::RequestedProbe> toWire(diagnosis::Probe value);
std::optional<pb::ChangeKind> toWire(diagnosis::Change::Kind value);
std::optional<pb::FindingEventKind> toWire(diagnosis::FindingEvent::Kind value);
std::optional<pb::SuspicionSource> toWire(diagnosis::SuspicionSource value);
std::optional<pb::InboundStatus> toWire(diagnosis::InboundStatus value);
std::optional<pb::JournalSeverity> toWire(events::JournalSeverity value);
std::optional<pb::Delivery> toWire(events::Delivery value);
std::optional<pb::DeliveryEvidence> toWire(events::DeliveryEvidence value);
std::optional<pb::JoinRiskKind> toWire(events::JoinRisk::Kind value);
std::optional<pb::AccessMode> toWire(events::AccessMode value);
std::optional<pb::ConnectionKind> toWire(events::ConnectionState::Kind value);

template <typename Wire, typename Enum>
    requires std::is_enum_v<Wire>
Wire convert(Mapper& mapper, Wire stored, Enum& value) {
    static_assert(sizeof(Enum) == 1);
    if (mapper.isEncoding()) {
        return toWire(value).value_or(Wire{});
    }
    for (unsigned number = 0; number <= UINT8_MAX; ++number) {
        if (toWire(static_cast<Enum>(number)) == stored) {
            value = static_cast<Enum>(number);
            return stored;
        }
    }
    mapper.require(false);
    return Wire{};
}

}  // namespace swimscope::recording::codec
