#include "engine/apps/consul/consul_event.h"

#include "engine/apps/serf/msgpack.h"

namespace swimscope::apps {

namespace {

constexpr std::string_view kConsulEventPrefix = "consul:event:";
constexpr std::uint64_t kConsulEventVersion = 1;

}  // namespace

std::string ConsulEventFields::formatFilters() const {
    std::string text;
    const auto append = [&text](const char* option, const std::string& filter) {
        if (!filter.empty()) {
            text.append(text.empty() ? "" : " ").append(option).append(filter);
        }
    };
    append("-node=", nodeFilter);
    append("-service=", serviceFilter);
    append("-tag=", tagFilter);
    return text;
}

std::string makeConsulEventId(base::Random& random) {
    base::Bytes bytes(16);
    random.fill(bytes);
    std::string id = base::toHex(bytes);
    for (const std::size_t position : {20U, 16U, 12U, 8U}) {
        id.insert(position, 1, '-');
    }
    return id;
}

SerfSlotEvent encodeConsulEvent(std::string_view id, std::string_view name,
                                base::BytesView payload) {
    SerfSlotEvent event{std::string(kConsulEventPrefix).append(name), {}};
    Packer packer(event.payload);
    packer.writeMapHeader(payload.empty() ? 3 : 4);
    packer.writeString("ID");
    packer.writeString(id);
    packer.writeString("n");
    packer.writeString(name);
    if (!payload.empty()) {
        packer.writeString("p");
        packer.writeBytes(payload);
    }
    packer.writeString("v");
    packer.writeUint(kConsulEventVersion);
    return event;
}

UserEvent decodeConsulEvent(UserEvent event) {
    if (!event.name.starts_with(kConsulEventPrefix)) {
        return event;
    }
    ConsulEventFields fields;
    std::string name;
    base::Bytes payload;
    Unpacker reader(event.payload);
    const bool valid =
        reader.readFields(Field{"ID", fields.id}, Field{"n", name}, Field{"p", payload},
                          Field{"nf", fields.nodeFilter}, Field{"sf", fields.serviceFilter},
                          Field{"tf", fields.tagFilter});
    if (valid && !name.empty()) {
        event.name = std::move(name);
        event.payload = std::move(payload);
        event.consul = std::make_shared<const ConsulEventFields>(std::move(fields));
    }
    return event;
}

}  // namespace swimscope::apps
