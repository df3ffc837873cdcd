#include "engine/node/app_protocols/serf/serf_state_codec.h"

#include "engine/common/msgpack/unpacker.h"

namespace swimscope::app_protocols {

namespace {

void writeSlot(Packer& packer, const std::optional<SerfEventSlot>& slot) {
    if (!slot) {
        packer.writeNil();
        return;
    }
    const auto writeEvents = [&] {
        packer.writeArrayHeader(slot->events.size());
        for (const SerfSlotEvent& event : slot->events) {
            packer.writeFields(Field{"Name", event.name}, Field{"Payload", event.payload});
        }
    };
    packer.writeFields(Field{"Events", writeEvents}, Field{"LTime", slot->ltime});
}

bool readSlot(Unpacker& reader, std::optional<SerfEventSlot>& slot) {
    if (reader.takeNil()) {
        return true;
    }
    slot.emplace();
    const auto readEvents = [&] {
        return reader.readArray([&] {
            SerfSlotEvent& event = slot->events.emplace_back();
            return reader.readFields(Field{"Name", event.name}, Field{"Payload", event.payload});
        });
    };
    return reader.readFields(Field{"Events", readEvents}, Field{"LTime", slot->ltime});
}

bool readState(Unpacker& reader, SerfPushPull& state) {
    const auto readSlots = [&] {
        return reader.readArray([&] { return readSlot(reader, state.events.emplace_back()); });
    };
    const auto readStatusTimes = [&] {
        return reader.readMap([&](std::string_view name) {
            return reader.read(state.statusLTimes[std::string(name)]);
        });
    };
    return reader.readFields(Field{"EventLTime", state.eventLTime}, Field{"Events", readSlots},
                             Field{"LTime", state.ltime}, Field{"LeftMembers", state.leftMembers},
                             Field{"QueryLTime", state.queryLTime},
                             Field{"StatusLTimes", readStatusTimes});
}

}  // namespace

base::Bytes encode(const SerfPushPull& state) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::PushPull)};
    Packer packer(out);
    const auto writeSlots = [&] {
        packer.writeArrayHeader(state.events.size());
        for (const auto& slot : state.events) {
            writeSlot(packer, slot);
        }
    };
    const auto writeStatusTimes = [&] {
        packer.writeMapHeader(state.statusLTimes.size());
        for (const auto& [name, ltime] : state.statusLTimes) {
            packer.writeString(name);
            packer.writeUint(ltime);
        }
    };
    packer.writeFields(Field{"EventLTime", state.eventLTime}, Field{"Events", writeSlots},
                       Field{"LTime", state.ltime}, Field{"LeftMembers", state.leftMembers},
                       Field{"QueryLTime", state.queryLTime},
                       Field{"StatusLTimes", writeStatusTimes});
    return out;
}

base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state) {
    SerfPushPull decoded;
    if (!hasSerfType(state, SerfType::PushPull)) {
        return base::Error{base::phrase("the user state is not a Serf state")};
    }
    Unpacker reader(state.subspan(1));
    if (!readState(reader, decoded)) {
        return base::Error{base::phrase("malformed Serf state")};
    }
    return decoded;
}

}  // namespace swimscope::app_protocols
