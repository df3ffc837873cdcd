#pragma once

#include <string>
#include <vector>

#include "engine/monitor/poller/connection.h"
#include "engine/monitor/poller/doctor/check_analysis.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::poller {

/// Checks one endpoint by sending the TCP requests chosen by nextCheckRequest() in sequence, with
/// UDP pings in parallel if those are allowed. Takes one round trip for a healthy node and about
/// PollerOptions::streamTimeout in the worst case, plus the path measurements of CheckScope::Node.
class EndpointCheck {
public:
    EndpointCheck(PollerContext& context, const CheckEndpoint& command);

    /// Fills in result(). Call once.
    io::Task<> run();
    const EndpointCheckResult& result() const { return m_result; }

private:
    struct Pinger {
        /// False after a reply or the last timeout. The task then still records a late reply.
        bool isPending = false;
        io::Task<> task;
    };

    base::Duration stepTimeout() const { return m_context.options.streamTimeout / 4; }
    io::Task<std::vector<base::Endpoint>> resolveTarget();
    io::Task<> measurePath();

    void startPings();
    void startNamedPing(const std::string& name);
    io::Task<> ping(Pinger& pinger, PingResult& result, std::string name);

    /// Sends one request on a new connection.
    io::Task<CheckResponse> exchange(const CheckRequest& request);
    void sendRequest(const Connection& connection, const CheckRequest& request,
                     const wire::Security& security);
    io::Task<> readResponse(Connection& connection, CheckKind kind, wire::StreamDecoder& decoder,
                            RawCheckResponse& raw);
    void readMemberList(const wire::PushPull& table);
    void addLiveMember(ListedMember member);

    PollerContext& m_context;
    /// The version bytes of the local node.
    const base::Bytes m_versions;
    /// A copy, because the requests refer to keys by index and the poller's keys can change.
    const wire::Security m_security;
    bool m_allowsUdp;
    EndpointCheckResult m_result;
    io::Signal m_pingProgress;
    Pinger m_unnamed;
    Pinger m_named;
    Pinger m_reverse;
};

}  // namespace swimscope::poller
