#include "engine/diagnosis/endpoint/endpoint_rules.h"

#include <optional>
#include <utility>

#include <gtest/gtest.h>

#include "engine/base/random.h"

namespace swimscope::diagnosis {
namespace {

using enum Fact;

std::string_view causeFor(Facts signs) {
    const EndpointRule* cause = findBestRule(signs);
    return cause == nullptr ? "none" : causeName(cause->code);
}

TEST(EndpointRules, NoCauseWithoutSymptoms) {
    EXPECT_EQ(causeFor({}), "none");
    EXPECT_EQ(causeFor({MemberList, UdpAck, TcpAck, OtherPort, SharedAddress}), "none");
}

TEST(EndpointRules, RequiredSignsSelectTheirCause) {
    for (const EndpointRule& cause : endpointRules()) {
        for (int i = 0; i <= static_cast<int>(OtherPort); ++i) {
            Facts signs = cause.requiresAll;
            const auto item = static_cast<Fact>(i);
            if (cause.requiresAny.isEmpty() ? i > 0 : !cause.requiresAny.has(item)) {
                continue;
            }
            signs.add(item, !cause.requiresAny.isEmpty());
            EXPECT_EQ(causeFor(signs), causeName(cause.code)) << i;
        }
    }
}

TEST(EndpointRules, EverySymptomHasACause) {
    for (int i = 0; i <= static_cast<int>(VersionConflict); ++i) {
        const auto symptom = static_cast<Fact>(i);
        if (symptom == NoAck) {
            continue;  // NoAck never occurs alone. The TCP check always adds another symptom.
        }
        for (const Facts& extra : {Facts{}, Facts{NoAck}, Facts{UdpAck}, Facts{OtherPort}}) {
            Facts signs = extra;
            signs.add(symptom);
            EXPECT_NE(findBestRule(signs), nullptr) << i;
        }
    }
}

TEST(EndpointRules, NeverSelectsExcludedCause) {
    const std::pair<Facts, const char*> all[] = {
        // A process that answers a ping is not hung.
        {{Unresponsive, UdpAck}, "fd-exhaustion"},
        {{Unresponsive, NoAck}, "hung"},
        {{Unresponsive, NoAck, TcpAck}, "gossip-stalled"},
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

TEST(EndpointRules, SelectedCauseMatchesRandomSigns) {
    base::Random random(1);
    for (int run = 0; run < 20000; ++run) {
        Facts signs;
        for (int i = 0; i <= static_cast<int>(OtherPort); ++i) {
            signs.add(static_cast<Fact>(i), random.nextBelow(5) == 0);
        }
        if (const EndpointRule* cause = findBestRule(signs)) {
            EXPECT_TRUE(cause->matches(signs));
            EXPECT_FALSE((cause->explains & filterSymptoms(signs)).isEmpty());
        }
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
