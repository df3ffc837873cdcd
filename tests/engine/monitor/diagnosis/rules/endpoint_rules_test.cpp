#include <optional>
#include <utility>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {
namespace {

using enum Fact;

std::string_view causeFor(Facts signs) {
    const auto cause = findEndpointCause(signs);
    return cause ? causeName(*cause) : "none";
}

TEST(EndpointRules, NoCauseWithoutSymptoms) {
    EXPECT_EQ(causeFor({}), "none");
    EXPECT_EQ(causeFor({MemberList, UdpAck, TcpAck, OtherPort, SharedAddress}), "none");
}

TEST(EndpointRules, RequiredSignsSelectTheirCause) {
    for (const Rule& rule : builtinRules()) {
        const auto& cause = rule.endpoint;
        if (!cause.report || rule.kind == RuleKind::Symptom) {
            continue;
        }
        for (int i = 0; i <= static_cast<int>(OtherPort); ++i) {
            Facts signs = cause.requiresAll;
            const auto item = static_cast<Fact>(i);
            if (cause.requiresAny.isEmpty() ? i > 0 : !cause.requiresAny.has(item)) {
                continue;
            }
            signs.add(item, !cause.requiresAny.isEmpty());
            EXPECT_EQ(causeFor(signs), rule.code) << i;
        }
    }
}

TEST(EndpointRules, EverySymptomHasACause) {
    for (int i = static_cast<int>(NameUnknown); i <= static_cast<int>(VersionConflict); ++i) {
        const auto symptom = static_cast<Fact>(i);
        for (const Facts& extra : {Facts{}, Facts{NoAck}, Facts{UdpAck}, Facts{OtherPort}}) {
            Facts signs = extra;
            signs.add(symptom);
            EXPECT_NE(causeFor(signs), "none") << i;
        }
    }
}

TEST(EndpointRules, NeverSelectsExcludedCause) {
    const std::pair<Facts, const char*> all[] = {
        // A process that answers a ping is not hung.
        {{Unresponsive, UdpAck, PathClean, LargePingsAcked}, "fd-exhaustion"},
        {{Unresponsive, UdpAck}, "unresponsive"},
        {{Unresponsive, NoAck, ConnectsFail}, "unresponsive"},
        {{Unresponsive, NoAck}, "hung"},
        {{Unresponsive, NoAck, TcpAck}, "unresponsive"},
        // If this host blocks the outgoing packet, the missing ack proves nothing about the remote
        // node.
        {{Refused, NoAck, Forbidden}, "local-firewall"},
        {{MemberList, NoAck, Forbidden}, "local-firewall"},
        {{Refused, NoAck}, "nothing-listens"},
        {{Refused, UdpAck}, "tcp-blocked"},
        {{NoRoute, UdpAck}, "tcp-blocked"},
        // A UDP ack proves that the label matches.
        {{Closed, UdpAck}, "tcp-blocked"},
        {{Closed, NoAck, LabelMismatch}, "label"},
        {{Closed, NoAck, LabelUnsupported}, "not-memberlist"},
        {{Closed, NoAck, LabelUnsupported, OtherPort}, "rpc-port"},
        {{Closed, TcpAck, NoAck}, "busy"},
        // If a secondary key works, only the key order is wrong.
        {{KeyRefused, NoAck, OtherKeyAccepted, MemberList}, "key-order"},
        {{Encrypted, NoAck}, "no-key"},
        {{MemberList, NoAck}, "udp-blocked"},
        {{MemberList, UnexpectedName, Swapped, UdpAck}, "swapped-addresses"},
        {{MemberList, UnexpectedName, UdpAck}, "another-name"},
        {{MemberList, NameVaries, NoAck}, "load-balancer"},
        {{MemberList, NameVaries, SharedAddress, UdpAck}, "duplicate-address"},
    };
    for (const auto& [signs, name] : all) {
        EXPECT_EQ(causeFor(signs), name);
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
