#include "engine/monitor/diagnosis/status/udp_testing.h"

#include "engine/common/base/format.h"

namespace swimscope::diagnosis {

base::Phrase describeUdpTestCost() {
    return base::phrase(
        "The test takes up to {0}, in which nodes can miss some of the program's broadcasts.",
        base::formatDuration(kUdpTestTime));
}

base::Phrase appendUdpTestOffer(const base::Phrase& text) {
    // The CLI replaces the second part with its option or command.
    return base::phrase("{0} {1} {2}", text, base::phrase("Run the UDP test."),
                        describeUdpTestCost());
}

}  // namespace swimscope::diagnosis
