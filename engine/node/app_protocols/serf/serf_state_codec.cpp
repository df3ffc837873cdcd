#include "engine/node/app_protocols/serf/serf_state_codec.h"

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"

namespace swimscope::app_protocols {

namespace {

void writeSlot(msgpack::Writer& writer, const std::optional<SerfEventSlot>& slot) {
    if (!slot) {
        writer.writeNil();
        return;
    }
    const auto writeEvents = [&] {
        writer.writeArrayHeader(slot->events.size());
        for (const SerfSlotEvent& event : slot->events) {
            writer.writeFields(msgpack::Field{"Name", event.name},
                               msgpack::Field{"Payload", event.payload});
        }
    };
    writer.writeFields(msgpack::Field{"Events", writeEvents}, msgpack::Field{"LTime", slot->ltime});
}

bool readSlot(msgpack::Unpacker& reader, std::optional<SerfEventSlot>& slot) {
    if (reader.takeNil()) {
        return true;
    }
    slot.emplace();
    const auto readEvents = [&] {
        return reader.readArray([&] {
            SerfSlotEvent& event = slot->events.emplace_back();
            return reader.readFields(msgpack::Field{"Name", event.name},
                                     msgpack::Field{"Payload", event.payload});
        });
    };
    return reader.readFields(msgpack::Field{"Events", readEvents},
                             msgpack::Field{"LTime", slot->ltime});
}

bool readState(msgpack::Unpacker& reader, SerfPushPull& state) {
    const auto readSlots = [&] {
        return reader.readArray([&] { return readSlot(reader, state.events.emplace_back()); });
    };
    const auto readStatusTimes = [&] {
        return reader.readMap([&](std::string_view name) {
            return reader.read(state.statusLTimes[std::string(name)]);
        });
    };
    return reader.readFields(
        msgpack::Field{"EventLTime", state.eventLTime}, msgpack::Field{"Events", readSlots},
        msgpack::Field{"LTime", state.ltime}, msgpack::Field{"LeftMembers", state.leftMembers},
        msgpack::Field{"QueryLTime", state.queryLTime},
        msgpack::Field{"StatusLTimes", readStatusTimes});
}

}  // namespace

base::Bytes encode(const SerfPushPull& state) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::PushPull)};
    msgpack::Writer writer(out);
    const auto writeSlots = [&] {
        writer.writeArrayHeader(state.events.size());
        for (const auto& slot : state.events) {
            writeSlot(writer, slot);
        }
    };
    const auto writeStatusTimes = [&] {
        writer.writeMapHeader(state.statusLTimes.size());
        for (const auto& [name, ltime] : state.statusLTimes) {
            writer.writeString(name);
            writer.writeUint(ltime);
        }
    };
    writer.writeFields(msgpack::Field{"EventLTime", state.eventLTime},
                       msgpack::Field{"Events", writeSlots}, msgpack::Field{"LTime", state.ltime},
                       msgpack::Field{"LeftMembers", state.leftMembers},
                       msgpack::Field{"QueryLTime", state.queryLTime},
                       msgpack::Field{"StatusLTimes", writeStatusTimes});
    return out;
}

base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state) {
    SerfPushPull decoded;
    if (!hasSerfType(state, SerfType::PushPull)) {
        return base::Error{base::phrase("the user state is not a Serf state")};
    }
    msgpack::Unpacker reader(state.subspan(1));
    if (!readState(reader, decoded)) {
        return base::Error{base::phrase("malformed Serf state")};
    }
    return decoded;
}

}  // namespace swimscope::app_protocols
