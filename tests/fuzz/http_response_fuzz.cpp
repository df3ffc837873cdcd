#include "engine/common/base/check.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/session/live/monitor/raft/raft_client.h"
#include "tests/fuzz/fuzz_input.h"
#include "tests/fuzz/fuzz_target.h"

/// Fuzzes the handling of HTTP responses from Consul and Nomad. The input is a sequence of TCP
/// segments, each preceded by its length. A length of zero ends the current stream.
SWIMSCOPE_FUZZ_TARGET(http_response) {
    using namespace swimscope;
    constexpr std::chrono::seconds kTimeout{1};
    const base::Instant now{};
    const base::Endpoint server{base::IpAddress::v4(10, 0, 0, 1), 8500};
    session::RaftClient client;
    client.query(now, {server, {server}}, kTimeout);

    io::ExchangeId stream;
    int openedCount = 0;
    int closedCount = 0;
    const auto performActions = [&] {
        std::vector<io::Action> actions;
        client.takeActions(actions);
        for (const io::Action& action : actions) {
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                base::check(open->to == server);
                stream = open->id;
                ++openedCount;
                client.streamOpened(now, stream);
            } else if (std::holds_alternative<io::CloseStream>(action)) {
                ++closedCount;
            }
        }
    };
    for (fuzz::FuzzInput input({data, size}); !input.empty();) {
        performActions();
        const base::BytesView segment = input.take(input.byte());
        if (segment.empty()) {
            client.streamEnded(now, stream);
        } else {
            client.streamData(now, stream, segment);
        }
    }
    client.expire(now + kTimeout);
    performActions();
    const std::vector<diagnosis::RaftQueried> results = client.takeResults();
    base::check(client.isIdle() && results.size() == 1);
    base::check(openedCount <= 2 && closedCount == openedCount);
    base::check(results[0].leader.size() <= diagnosis::kMaxRaftAddressBytes);
    base::check(results[0].peers.size() <= diagnosis::kMaxRaftPeers);
    return 0;
}
