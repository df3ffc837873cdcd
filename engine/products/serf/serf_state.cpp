#include "engine/products/serf/serf_state.h"

#include <algorithm>
#include <map>
#include <optional>

#include "engine/common/msgpack/unpacker.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_message.h"
#include "engine/payload/gossip_keys.h"
#include "engine/products/protobuf_parse.h"
#include "serf/serf.pb.h"

namespace swimscope::products {

namespace {

using msgpack::Field;

/// The version is the Lamport time, and the value is a serf::EventRecordPb.
constexpr std::string_view kSerfEventTable = "event";

/// Omits an oversized name, because one such node must not hide the rest of the state.
void addSerfName(std::string_view name, std::uint64_t version, StateBuilder& out) {
    if (name.size() <= app_protocols::kMaxSerfNameBytes) {
        out.add({name, version});
    }
}

/// Reads the events of one Lamport time.
bool readSerfEventSlot(msgpack::Unpacker& reader, StateBuilder& out,
                       const std::function<void(app_protocols::UserEvent&)>& onEvent) {
    std::vector<app_protocols::UserEvent> events;
    const auto readEvents = [&] {
        return reader.readArray([&] {
            app_protocols::UserEvent event;
            const bool isValid =
                reader.readFields(Field{"Name", event.name}, Field{"Payload", event.payload});
            if (out.charge(sizeof(event))) {
                events.push_back(std::move(event));
            }
            return isValid;
        });
    };
    std::uint64_t ltime = 0;
    if (!reader.readFields(Field{"Events", readEvents}, Field{"LTime", ltime})) {
        return false;
    }
    // The key is always recorded, so it must not depend on the content of the payload.
    std::map<std::string, std::size_t> repetitions;
    for (app_protocols::UserEvent& event : events) {
        event.lamport = ltime;
        if (onEvent) {
            onEvent(event);
        }
        serf::EventRecordPb pb;
        pb.set_name(event.name);
        pb.set_payload_size(event.payload.size());
        const std::string value = pb.SerializeAsString();
        const std::string key =
            std::to_string(ltime) + ' ' + std::to_string(repetitions[value]++) + ' ' + value;
        out.selectTable(kSerfEventTable);
        out.add({key, ltime, value,
                 payload::containsKeys(event.payload) ? "" : base::asText(event.payload)});
    }
    return true;
}

StateTable describeSerfClocks(const StateCopies& copies) {
    std::uint64_t newestEvent = 0;
    for (const poller::MemberViewRef& view : copies.views) {
        newestEvent = std::max(newestEvent, readSerfClock(*view->state, "event"));
    }
    StateTable table{
        "serfClocks",
        phrase("Clocks"),
        counted(copies.views.size(), "Lamport clocks of {0} node", "Lamport clocks of {0} nodes"),
        {{"node", phrase("Node")},
         {"memberClock", phrase("Member clock")},
         {"eventClock", phrase("Event clock")},
         {"queryClock", phrase("Query clock")},
         {"left", phrase("Marked as left"), true}}};
    for (const poller::MemberViewRef& view : copies.views) {
        const std::string node = ObserverKey(*view).text();
        StateRow row{node, {{node}}, {node}};
        for (const std::string_view name : kSerfClocks) {
            const std::uint64_t clock = readSerfClock(*view->state, name);
            StateCell& cell = row.cells.emplace_back();
            cell.value = clock;
            // The other clocks differ in a healthy cluster. After a leave, each push/pull advances
            // the member clock, and a lookup advances the query clock of one agent.
            cell.isMarked = name == "event" && clock < newestEvent;
            if (cell.isMarked) {
                table.summary = phrase("Lamport clocks: some nodes were behind at their last poll");
            }
        }
        std::vector<std::string> left;
        for (const poller::StateRecord member : view->state->records(kSerfLeftTable)) {
            left.emplace_back(member.key);
        }
        row.cells.push_back({std::move(left)});
        table.rows.push_back(std::move(row));
    }
    return table;
}

StateTable describeSerfEvents(const StateCopies& copies, StateReport& report) {
    std::vector<RecordCopies> events = copies.collectRecords(kSerfEventTable, report);
    std::ranges::stable_sort(events, std::greater(),
                             [](const RecordCopies& event) { return event.record.version; });
    StateTable table{
        "userEvent",
        phrase("User events"),
        counted(events.size(), "{0} recent user event", "{0} recent user events"),
        {{"name", phrase("Name")}, {"lamport", phrase("Lamport time")}, {"bytes", phrase("Size")}},
        StateTable::Payloads::Events};
    for (const RecordCopies& event : events) {
        const auto pb = parseRecord<serf::EventRecordPb>(event.record.value);
        StateRow row{std::string(event.record.key),
                     {{pb.name()}, {event.record.version}, {ByteCount{pb.payload_size()}}}};
        if (event.record.payload.size() == pb.payload_size()) {
            row.payload = std::make_shared<const base::Bytes>(base::toBytes(event.record.payload));
        } else {
            row.missingReason = phrase("The payload was not stored.");
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

}  // namespace

bool decodeSerfState(base::BytesView state, StateBuilder& out,
                     const std::function<void(app_protocols::UserEvent&)>& onEvent) {
    if (!app_protocols::hasSerfType(state, app_protocols::SerfType::PushPull)) {
        return false;
    }
    msgpack::Unpacker reader(state.subspan(1));
    std::array<std::optional<std::uint64_t>, kSerfClocks.size()> clocks;
    const auto readClock = [&](std::size_t index) {
        return [&, index] { return reader.read(clocks[index].emplace()); };
    };
    const auto readSlots = [&] {
        return reader.readArray(
            [&] { return reader.takeNil() || readSerfEventSlot(reader, out, onEvent); });
    };
    const auto readLeftMembers = [&] {
        out.selectTable(kSerfLeftTable);
        return reader.readArray([&] {
            std::string_view name;
            const bool isValid = reader.read(name);
            addSerfName(name, 0, out);
            return isValid;
        });
    };
    std::optional<std::size_t> memberCount;
    const auto readStatusTimes = [&] {
        out.selectTable(kSerfStatusTable);
        memberCount = 0;
        return reader.readMap([&](std::string_view name) {
            std::uint64_t ltime = 0;
            const bool isValid = reader.read(ltime);
            addSerfName(name, ltime, out);
            ++*memberCount;
            return isValid;
        });
    };
    const bool isValid = reader.readFields(
        Field{"LTime", readClock(0)}, Field{"EventLTime", readClock(1)},
        Field{"QueryLTime", readClock(2)}, Field{"Events", readSlots},
        Field{"LeftMembers", readLeftMembers}, Field{"StatusLTimes", readStatusTimes});
    const bool hasRequiredFields = clocks[0] && clocks[1] && memberCount;
    if (!isValid || !hasRequiredFields) {
        return false;
    }
    out.selectTable(kSerfClockTable);
    for (std::size_t i = 0; i < clocks.size(); ++i) {
        out.add({kSerfClocks[i], clocks[i].value_or(0)});
    }
    if (*memberCount > 1) {
        out.setNamesPeer();
    }
    return true;
}

std::uint64_t readSerfClock(const poller::DecodedState& state, std::string_view clock) {
    return state.records(kSerfClockTable).find(clock).value_or(poller::StateRecord()).version;
}

void describeSerfState(const StateCopies& copies, StateReport& report) {
    if (!copies.views.empty()) {
        report.tables.push_back(describeSerfClocks(copies));
        report.tables.push_back(describeSerfEvents(copies, report));
    }
}

}  // namespace swimscope::products
