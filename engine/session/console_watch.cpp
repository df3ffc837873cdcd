#include "engine/session/console_watch.h"

#include "engine/base/seed.h"

namespace swimscope::session {

base::Result<watch::PollerCommand> parseFetch(Arguments& arguments) {
    if (arguments.remaining() != 1) {
        return base::Error{base::phrase("peek wants one address: peek HOST[:PORT]")};
    }
    return watch::PollerCommand(watch::FetchMembers{arguments.take()});
}

base::Result<watch::PollerCommand> parsePoll(Arguments& arguments) {
    const bool everywhere = arguments.takeIf("everywhere");
    return watch::PollerCommand(
        watch::PollCluster{base::splitAddresses(arguments.takeAll()), {}, everywhere});
}

base::Result<watch::PollerCommand> parseSampleGossip(Arguments& arguments) {
    const bool off = arguments.takeIf("off");
    if (!off) {
        arguments.takeIf("on");
    }
    if (!arguments.empty()) {
        return base::Error{base::phrase("tap wants on or off")};
    }
    return watch::PollerCommand(watch::SampleGossip{off ? -1.0 : 0.0});
}

base::Result<watch::PollerCommand> parseDoctor(Arguments& arguments) {
    if (arguments.remaining() != 1 && arguments.remaining() != 2) {
        return base::Error{base::phrase("doctor wants an address: doctor HOST[:PORT] [NAME]")};
    }
    watch::CheckEndpoint diagnose;
    diagnose.address = arguments.take();
    diagnose.name = arguments.empty() ? "" : arguments.take();
    return watch::PollerCommand(std::move(diagnose));
}

base::Result<watch::PollerCommand> parseStop(Arguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{base::phrase("stop takes no arguments")};
    }
    return watch::PollerCommand(watch::StopPolling{});
}

}  // namespace swimscope::session
