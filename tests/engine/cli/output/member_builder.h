#pragma once

#include <string>

#include "engine/base/time.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

inline swim::Member aliveMember(const std::string& name, const std::string& meta = "role=db") {
    return {swim::Identity::create(
                {name, *base::Endpoint::parse("10.0.0.1:7946"), base::asBytes(meta)}),
            3,
            swim::State::Alive,
            {}};
}

inline events::EventRecord makeRecord(events::SessionEvent event) {
    return {0, {}, base::WallTime(std::chrono::milliseconds(1500)), std::move(event)};
}

/// Returns one event of each type, with all fields populated.
inline std::vector<events::EventRecord> sampleRecords() {
    const swim::Member row = aliveMember("n1");
    const base::Endpoint peer = *base::Endpoint::parse("10.0.0.2:1");
    const base::Bytes bytes = base::toBytes("hi");
    const auto ms = std::chrono::milliseconds(2);
    std::vector<events::EventRecord> reports;
    for (swim::Event& event : std::vector<swim::Event>{
             swim::NodeJoined{row}, swim::NodeSuspected{row, "n2", {}},
             swim::SuspicionConfirmed{row, "n3", 1, {}}, swim::NodeRefuted{row},
             swim::NodeDied{row, "n2"}, swim::NodeLeft{row}, swim::NodeUpdated{row, row.identity},
             swim::NodeNameConflict{row, peer}, swim::NodeReaped{"n1"}, swim::SelfRefuted{4, "n2"},
             swim::NameTaken{peer},
             swim::MessageReceived{peer, swim::MessageTransport::Stream, bytes},
             swim::ProbeAnswered{"n1", swim::ProbeKind::Application, ms, {}},
             swim::ProbeFailed{"n1", 3, 1}, swim::UdpBlocked{"n1"}, swim::HealthChanged{2},
             swim::PushPullDone{peer, true, false, 5, 6},
             swim::PeerInputRejected{peer, base::verbatim("bad")},
             swim::CommandResult{9, true, true, base::verbatim("sent"), ms}}) {
        reports.push_back(makeRecord(std::move(event)));
    }
    for (app_protocols::AppEvent& event : std::vector<app_protocols::AppEvent>{
             app_protocols::AppMessage{peer, swim::MessageTransport::Packet, true,
                                       /*isSample=*/false, "id1", "n2", base::WallTime(ms),
                                       "text/plain", bytes, "text"},
             app_protocols::UserEvent{"deploy", bytes, 7, true},
             app_protocols::QueryReceived{"load", "n2", bytes},
             app_protocols::StatusChanged{"n1", app_protocols::SerfStatus::Leaving}}) {
        reports.push_back(makeRecord(std::move(event)));
    }
    reports.push_back(makeRecord(events::SessionStarted{"local", peer, "plain", "blue", true}));
    reports.push_back(makeRecord(events::SessionNotice{events::SessionNotice::Severity::Warning,
                                                       base::verbatim("sample warning")}));
    reports.push_back(makeRecord(events::NodeMetrics{{}, 1, 2, {1, 0, 0, 0}, 9}));
    reports.push_back(makeRecord(swim::NodeJoinBatch{{row, aliveMember("n2")}}));
    reports.push_back(makeRecord(events::MemberListing{{row, aliveMember("n2")}, 9, false}));
    reports.push_back(makeRecord(events::SessionEnded{base::verbatim("done")}));
    return reports;
}

}  // namespace swimscope::cli
