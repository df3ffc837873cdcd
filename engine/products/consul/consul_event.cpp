#include "engine/products/consul/consul_event.h"

#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"

namespace swimscope::products {

namespace {

constexpr std::string_view kConsulEventPrefix = "consul:event:";
constexpr std::uint64_t kConsulEventVersion = 1;

void appendFilter(const char* option, const std::string& filter, std::string& text) {
    if (!filter.empty()) {
        text.append(text.empty() ? "" : " ").append(option).append(filter);
    }
}

}  // namespace

void wrapConsulEvent(app_protocols::UserEvent& event, const std::string& id) {
    base::Bytes wrapped;
    msgpack::Writer writer(wrapped);
    writer.writeMapHeader(event.payload.empty() ? 3 : 4);
    writer.writeString("ID");
    writer.writeString(id);
    writer.writeString("n");
    writer.writeString(event.name);
    if (!event.payload.empty()) {
        writer.writeString("p");
        writer.writeBytes(event.payload);
    }
    writer.writeString("v");
    writer.writeUint(kConsulEventVersion);
    event.name.insert(0, kConsulEventPrefix);
    event.payload = std::move(wrapped);
    event.envelope =
        std::make_shared<app_protocols::EventEnvelope>(app_protocols::EventEnvelope{"Consul", id});
}

void unwrapConsulEvent(app_protocols::UserEvent& event) {
    using msgpack::Field;
    if (!event.name.starts_with(kConsulEventPrefix)) {
        return;
    }
    app_protocols::EventEnvelope envelope{"Consul", {}};
    std::string name;
    base::Bytes payload;
    std::string nodeFilter;
    std::string serviceFilter;
    std::string tagFilter;
    msgpack::Unpacker reader(event.payload);
    const bool isValid = reader.readFields(Field{"ID", envelope.id}, Field{"n", name},
                                           Field{"p", payload}, Field{"nf", nodeFilter},
                                           Field{"sf", serviceFilter}, Field{"tf", tagFilter});
    if (!isValid || name.empty()) {
        return;
    }
    appendFilter("-node=", nodeFilter, envelope.filters);
    appendFilter("-service=", serviceFilter, envelope.filters);
    appendFilter("-tag=", tagFilter, envelope.filters);
    event.name = std::move(name);
    event.payload = std::move(payload);
    event.envelope = std::make_shared<app_protocols::EventEnvelope>(std::move(envelope));
}

}  // namespace swimscope::products
