#include "engine/monitor/filter/fold_case.h"

#include <algorithm>
#include <cstdint>

#include "engine/common/base/bytes.h"
#include "engine/common/platform/terminal_control.h"
#include "engine/payload/call_spelling.h"
#include "engine/payload/json_scalars.h"

namespace swimscope::filter {

std::string foldCase(std::string_view text) {
    const auto ascii =
        std::ranges::find_if(text, [](char c) { return static_cast<std::uint8_t>(c) >= 0x80; });
    std::string folded(text.begin(), ascii);
    std::ranges::transform(folded, folded.begin(), [](char c) { return payload::toLowerAscii(c); });
    for (base::BytesView rest = base::asBytes(text.substr(folded.size())); !rest.empty();) {
        const std::size_t length = rest.front() < 0x80 ? 0 : base::utf8SequenceLength(rest);
        if (length == 0) {
            folded += payload::toLowerAscii(static_cast<char>(rest.front()));
            rest = rest.subspan(1);
        } else {
            payload::appendUtf8(folded,
                                platform::toLowercase(base::decodeCodePoint(rest.first(length))));
            rest = rest.subspan(length);
        }
    }
    return folded;
}

}  // namespace swimscope::filter
