#include "engine/apps/serf/serf_state_codec.h"

#include "engine/apps/limits.h"
#include "engine/apps/serf/msgpack.h"

namespace swimscope::apps {

namespace {

void writeSlot(Packer& packer, const std::optional<SerfEventSlot>& slot) {
    if (!slot) {
        packer.writeNil();
        return;
    }
    packer.writeMapHeader(2);
    packer.writeString("Events");
    packer.writeArrayHeader(slot->events.size());
    for (const SerfSlotEvent& event : slot->events) {
        packer.writeMapHeader(2);
        packer.writeString("Name");
        packer.writeString(event.name);
        packer.writeString("Payload");
        packer.writeBytesOrNil(event.payload);
    }
    packer.writeString("LTime");
    packer.writeUint(slot->ltime);
}

bool readSlotEvent(Unpacker& reader, SerfSlotEvent& event) {
    return reader.readMap([&](std::string_view key) {
        if (key == "Name") {
            return reader.read(event.name);
        }
        return key == "Payload" ? reader.read(event.payload) : reader.skip();
    });
}

bool readSlot(Unpacker& reader, std::optional<SerfEventSlot>& slot) {
    if (reader.takeNil()) {
        return true;
    }
    slot.emplace();
    return reader.readMap([&](std::string_view key) {
        if (key == "LTime") {
            return reader.read(slot->ltime);
        }
        if (key != "Events") {
            return reader.skip();
        }
        return reader.readArray([&] { return readSlotEvent(reader, slot->events.emplace_back()); });
    });
}

bool readField(Unpacker& reader, std::string_view key, SerfPushPull& state) {
    if (key == "LTime") {
        return reader.read(state.ltime);
    }
    if (key == "EventLTime") {
        return reader.read(state.eventLTime);
    }
    if (key == "QueryLTime") {
        return reader.read(state.queryLTime);
    }
    if (key == "LeftMembers") {
        return reader.readArray([&] { return reader.read(state.leftMembers.emplace_back()); });
    }
    if (key == "StatusLTimes") {
        return reader.readMap([&](std::string_view name) {
            return reader.read(state.statusLTimes[std::string(name)]);
        });
    }
    if (key == "Events") {
        return reader.readArray([&] { return readSlot(reader, state.events.emplace_back()); });
    }
    return reader.skip();
}

}  // namespace

base::Bytes encode(const SerfPushPull& state) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::PushPull)};
    Packer packer(out);
    packer.writeMapHeader(6);
    packer.writeString("EventLTime");
    packer.writeUint(state.eventLTime);
    packer.writeString("Events");
    packer.writeArrayHeader(state.events.size());
    for (const auto& slot : state.events) {
        writeSlot(packer, slot);
    }
    packer.writeString("LTime");
    packer.writeUint(state.ltime);
    packer.writeString("LeftMembers");
    packer.writeArrayHeader(state.leftMembers.size());
    for (const std::string& name : state.leftMembers) {
        packer.writeString(name);
    }
    packer.writeString("QueryLTime");
    packer.writeUint(state.queryLTime);
    packer.writeString("StatusLTimes");
    packer.writeMapHeader(state.statusLTimes.size());
    for (const auto& [name, ltime] : state.statusLTimes) {
        packer.writeString(name);
        packer.writeUint(ltime);
    }
    return out;
}

base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state) {
    SerfPushPull decoded;
    if (state.empty() || state[0] != static_cast<std::uint8_t>(SerfType::PushPull)) {
        return base::Error{base::phrase("the user state is not a Serf state")};
    }
    Unpacker reader(state.subspan(1));
    if (!reader.readMap([&](std::string_view key) { return readField(reader, key, decoded); })) {
        return base::Error{base::phrase("malformed Serf state")};
    }
    return decoded;
}

}  // namespace swimscope::apps
