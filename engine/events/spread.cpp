#include "engine/events/spread.h"

namespace swimscope::events {

base::Phrase summarizeSpread(const Spread& spread) {
    if (spread.reached.size() == 1) {
        return base::phrase("Sent to {0}", spread.reached.front());
    }
    const std::size_t total = spread.reached.size() + spread.missedCount;
    return base::plural(total, "Sent to {0} of {1} node", "Sent to {0} of {1} nodes",
                        spread.reached.size(), total);
}

std::size_t estimateSize(const Spread& spread) {
    std::size_t size = sizeof(Spread);
    for (const Transmission& transmission : spread.transmissions) {
        size += sizeof(Transmission) + transmission.from.size() + transmission.to.size();
    }
    for (const auto* names : {&spread.reached, &spread.missed}) {
        for (const std::string& name : *names) {
            size += sizeof(std::string) + name.size();
        }
    }
    if (const auto* message = std::get_if<app_protocols::AppMessage>(&spread.message)) {
        size += message->bytes.size();
    } else if (const auto* event = std::get_if<app_protocols::UserEvent>(&spread.message)) {
        size += event->payload.size();
    } else if (const auto* query = std::get_if<app_protocols::QueryReceived>(&spread.message)) {
        size += query->payload.size();
    }
    return size;
}

}  // namespace swimscope::events
