#include "engine/session/console_poller.h"

#include "engine/base/seed.h"

namespace swimscope::session {

base::Result<poller::PollerCommand> parseFetch(Arguments& arguments) {
    if (arguments.remaining() != 1) {
        return base::Error{base::phrase("Usage: fetch HOST[:PORT]")};
    }
    return poller::PollerCommand(poller::FetchMembers{arguments.takeNext()});
}

base::Result<poller::PollerCommand> parsePoll(Arguments& arguments) {
    const bool anySubnet = arguments.takeIf("--any-subnet");
    return poller::PollerCommand(
        poller::PollCluster{base::splitAddresses(arguments.takeAll()), {}, anySubnet});
}

base::Result<poller::PollerCommand> parseSampleGossip(Arguments& arguments) {
    const bool off = arguments.takeIf("off");
    if (!off) {
        arguments.takeIf("on");
    }
    if (!arguments.empty()) {
        return base::Error{base::phrase("Usage: gossip [on | off]")};
    }
    return poller::PollerCommand(poller::SampleGossip{off ? -1.0 : 0.0});
}

base::Result<poller::PollerCommand> parseDoctor(Arguments& arguments) {
    if (arguments.remaining() != 1 && arguments.remaining() != 2) {
        return base::Error{base::phrase("Usage: doctor HOST[:PORT] [NAME]")};
    }
    poller::CheckEndpoint diagnose;
    diagnose.address = arguments.takeNext();
    diagnose.name = arguments.empty() ? "" : arguments.takeNext();
    return poller::PollerCommand(std::move(diagnose));
}

base::Result<poller::PollerCommand> parseStop(Arguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{base::phrase("Usage: stop")};
    }
    return poller::PollerCommand(poller::StopPolling{});
}

}  // namespace swimscope::session
