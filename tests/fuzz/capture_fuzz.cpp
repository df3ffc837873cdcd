#include "engine/monitor/capture/dissector.h"
#include "engine/monitor/capture/limits.h"
#include "engine/monitor/capture/packet_description.h"
#include "tests/fuzz/front_ends.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

namespace swimscope::fuzz {
namespace {

void checkRanges(const capture::Field& field, std::size_t enclosingSize) {
    require(!field.range || field.range->offset + field.range->size <= enclosingSize);
    for (const capture::Field& child : field.children) {
        checkRanges(child, field.bytes ? field.bytes->size() : enclosingSize);
    }
}

void describeParts(std::vector<capture::Part> parts, bool isTcp) {
    std::size_t total = 0;
    for (const capture::Part& part : parts) {
        require(part.bytes.size() <= part.size && (part.bytes.empty() || !part.isWithheld));
        total += part.bytes.size();
    }
    require(!parts.empty() && total <= capture::kMaxPacketBytes);
    const capture::Packet packet{.isTcp = isTcp, .parts = std::move(parts)};
    const capture::Field root = capture::describe(packet);
    touch(root.value.english());
    checkRanges(root, 0);
    displayPackets({{packet}});
}

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(capture) {
    using namespace swimscope;
    const base::BytesView bytes(data, size);
    for (const wire::Security& security : fuzz::securities()) {
        fuzz::describeParts(capture::dissectDatagram(bytes, security), /*isTcp=*/false);
        for (const auto side : {capture::StreamSide::Dialer, capture::StreamSide::Acceptor}) {
            fuzz::describeParts(capture::dissectStream(bytes, side, security), /*isTcp=*/true);
        }
    }
    // A remote engine can send any bytes as a message.
    fuzz::describeParts(
        {{},
         {capture::Part::Kind::Message, size == 0 ? std::uint8_t{} : data[size - 1], size,
          base::toBytes(bytes.first(std::min(size, capture::kMaxPartBytes)))}},
        /*isTcp=*/size % 2 == 0);
    return 0;
}
