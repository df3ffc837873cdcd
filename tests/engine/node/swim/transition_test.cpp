#include "engine/node/swim/membership/transition.h"

#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"
#include "tests/support/vectors.h"
#include "tests/support/virtual_network.h"

namespace swimscope::swim {
namespace {

using namespace std::chrono_literals;

const base::IpAddress kKnownAddress = base::IpAddress::v4(10, 0, 0, 1);
const base::IpAddress kOtherAddress = base::IpAddress::v4(10, 0, 0, 2);

/// A table row for node x and an alive message about it, both adjustable.
struct Case {
    Member row;
    AliveUpdate update;
    TransitionContext context;
    base::Bytes vsn{1, 5, 2, 0, 255, 0};

    Case() {
        row = {Identity::create({"x", {kKnownAddress, 7946}, {}, {1, 5, 2, 0, 255, 0}}), 5,
               State::Alive, base::Instant(10s)};
        update.incarnation = 5;
        update.node = "x";
        update.addr = kKnownAddress;
        update.port = 7946;
        update.vsn = vsn;
        context.name = "us";
        context.now = base::Instant(100s);
    }
    Case& state(State state) {
        row.state = state;
        return *this;
    }
    Case& withIncarnation(std::uint32_t incarnation) {
        update.incarnation = incarnation;
        return *this;
    }
    Case& from(base::IpAddress address) {
        update.addr = address;
        return *this;
    }
    Case& aboutSelf() {
        context.name = "x";
        return *this;
    }
    AliveAction alive() const {
        const MemberRef known = row.view();
        return evaluateAlive(&known, update, context);
    }
    SuspectAction suspect(std::uint32_t incarnation, bool running = false) const {
        const MemberRef known = row.view();
        return evaluateSuspect(&known, incarnation, running, context);
    }
    DeadAction dead(std::uint32_t incarnation, std::string_view from) const {
        const MemberRef known = row.view();
        return evaluateDead(&known, incarnation, from, context);
    }
};

TEST(EvaluateAlive, RequiresHigherIncarnation) {
    EXPECT_EQ(Case().withIncarnation(4).alive(), AliveAction::Ignore);
    EXPECT_EQ(Case().withIncarnation(5).alive(), AliveAction::Ignore);
    EXPECT_EQ(Case().withIncarnation(6).alive(), AliveAction::Apply);
    EXPECT_EQ(Case().state(State::Suspect).withIncarnation(5).alive(), AliveAction::Ignore);
    EXPECT_EQ(Case().state(State::Dead).withIncarnation(5).alive(), AliveAction::Ignore);
    EXPECT_EQ(Case().state(State::Dead).withIncarnation(6).alive(), AliveAction::Apply);
}

TEST(EvaluateAlive, InsertsUnknownNode) {
    EXPECT_EQ(evaluateAlive(nullptr, Case().update, Case().context), AliveAction::Insert);
}

TEST(EvaluateAlive, NewAddressConflictsUnlessNodeLeft) {
    EXPECT_EQ(Case().withIncarnation(9).from(kOtherAddress).alive(), AliveAction::Conflict);
    EXPECT_EQ(Case().state(State::Suspect).withIncarnation(9).from(kOtherAddress).alive(),
              AliveAction::Conflict);
    EXPECT_EQ(Case().state(State::Dead).withIncarnation(9).from(kOtherAddress).alive(),
              AliveAction::Conflict);
    EXPECT_EQ(Case().state(State::Left).withIncarnation(1).from(kOtherAddress).alive(),
              AliveAction::Apply);
    Case mapped;
    base::Bytes bytes(16, 0);
    bytes[10] = bytes[11] = 0xff;
    std::copy(kKnownAddress.bytes().begin(), kKnownAddress.bytes().end(), bytes.begin() + 12);
    EXPECT_EQ(mapped.withIncarnation(9).from(*base::IpAddress::fromBytes(bytes)).alive(),
              AliveAction::Conflict);
}

TEST(EvaluateAlive, ReclaimsDeadNameAfterReclaimTime) {
    Case one;
    one.state(State::Dead).withIncarnation(1).from(kOtherAddress);
    one.context.deadNodeReclaimTime = 90s;
    EXPECT_EQ(one.alive(), AliveAction::Conflict);
    one.context.now += 1ns;
    EXPECT_EQ(one.alive(), AliveAction::Apply);
}

TEST(EvaluateAlive, RefutesUpdateAboutSelfUnlessEcho) {
    EXPECT_EQ(Case().aboutSelf().withIncarnation(4).alive(), AliveAction::Ignore);
    EXPECT_EQ(Case().aboutSelf().withIncarnation(5).alive(), AliveAction::Ignore);
    EXPECT_EQ(Case().aboutSelf().withIncarnation(6).alive(), AliveAction::Refute);
    Case other;
    const base::Bytes meta{1, 2, 3};
    other.update.meta = meta;
    EXPECT_EQ(other.aboutSelf().withIncarnation(5).alive(), AliveAction::Refute);
    other.update.bootstrap = true;
    EXPECT_EQ(other.alive(), AliveAction::Apply);
}

TEST(EvaluateAlive, IgnoresSelfAfterLeave) {
    Case one;
    one.aboutSelf().withIncarnation(99).context.hasLeft = true;
    EXPECT_EQ(one.alive(), AliveAction::Ignore);
    EXPECT_EQ(evaluateAlive(nullptr, one.update, one.context), AliveAction::Ignore);
}

TEST(EvaluateSuspect, SuspectsOnlyLiveNodes) {
    EXPECT_EQ(evaluateSuspect(nullptr, 1, false, Case().context), SuspectAction::Ignore);
    EXPECT_EQ(Case().suspect(4), SuspectAction::Ignore);
    EXPECT_EQ(Case().suspect(5), SuspectAction::Apply);
    EXPECT_EQ(Case().suspect(9), SuspectAction::Apply);
    EXPECT_EQ(Case().state(State::Suspect).suspect(5, true), SuspectAction::Confirm);
    EXPECT_EQ(Case().state(State::Dead).suspect(9), SuspectAction::Ignore);
    EXPECT_EQ(Case().state(State::Left).suspect(9), SuspectAction::Ignore);
    EXPECT_EQ(Case().aboutSelf().suspect(5), SuspectAction::Refute);
}

TEST(EvaluateDead, DeadAndLeftDoNotOverrideEachOther) {
    EXPECT_EQ(evaluateDead(nullptr, 1, "a", Case().context), DeadAction::Ignore);
    EXPECT_EQ(Case().dead(4, "a"), DeadAction::Ignore);
    EXPECT_EQ(Case().dead(5, "a"), DeadAction::Die);
    EXPECT_EQ(Case().dead(5, "x"), DeadAction::Leave);
    EXPECT_EQ(Case().state(State::Dead).dead(9, "x"), DeadAction::Ignore);
    EXPECT_EQ(Case().state(State::Left).dead(9, "a"), DeadAction::Ignore);
}

TEST(EvaluateDead, RefutesOwnDeathUnlessLeaving) {
    EXPECT_EQ(Case().aboutSelf().dead(5, "a"), DeadAction::Refute);
    Case leaving;
    leaving.aboutSelf().context.hasLeft = true;
    EXPECT_EQ(leaving.dead(5, "x"), DeadAction::Leave);
}

TEST(Versions, AcceptsOnlyEmptyOrSixValidBytes) {
    EXPECT_TRUE(areVersionsValid({}));
    EXPECT_TRUE(areVersionsValid(base::Bytes{1, 5, 2, 0, 0, 0}));
    for (std::size_t length = 1; length < 6; ++length) {
        EXPECT_FALSE(areVersionsValid(base::Bytes(length, 1))) << length;
    }
    EXPECT_FALSE(areVersionsValid(base::Bytes(7, 1)));
    EXPECT_FALSE(areVersionsValid(base::Bytes{0, 5, 2, 0, 0, 0}));
    EXPECT_FALSE(areVersionsValid(base::Bytes{1, 0, 2, 0, 0, 0}));
    EXPECT_FALSE(areVersionsValid(base::Bytes{5, 1, 2, 0, 0, 0}));
}

TEST(Refuting, ExceedsCurrentAndSuspectedIncarnation) {
    EXPECT_EQ(refutationIncarnation(1, 1), 2u);
    EXPECT_EQ(refutationIncarnation(7, 1), 8u);
    EXPECT_EQ(refutationIncarnation(1, 40), 41u);
    EXPECT_EQ(refutationIncarnation(1, 2), 3u);
}

/// Replays a script recorded against a real Serf agent and compares the member lists after every
/// step.
TEST(GoldenTransitions, MatchesRecordedSerfAgent) {
    const auto script = test::loadVectors("transitions_serf.json")["steps"];
    ASSERT_GE(script.size(), 50u);
    test::VirtualNetwork network;
    test::HostConfig config{"n51", Options::preset(Timing::Lan), {}, "", "", 1, std::nullopt};
    config.options.versions = {1, 5, 2, 2, 5, 5};
    config.options.probeInterval = {};
    config.options.probeTimeout = 500ms;
    config.options.pushPullInterval = {};
    config.options.suspicionMult = 4;
    config.address = base::Endpoint{base::IpAddress::v4(127, 0, 61, 51), 7946};
    config.meta = "\xff\x80";
    test::Host& host = network.add(config);
    const base::Endpoint peer{base::IpAddress::v4(127, 0, 61, 200), 7946};
    for (const auto& step : script) {
        const base::Bytes bytes = test::hexBytes(step["hex"]);
        if (step["via"] == "udp") {
            network.inject(host, peer, bytes);
        } else {
            base::Bytes request =
                wire::encoded(wire::PushPullHeader{/*nodes=*/1, /*userStateLen=*/0, false});
            request.insert(request.end(), bytes.begin(), bytes.end());
            EXPECT_FALSE(network.exchange(host, peer, request).empty()) << step["step"];
        }
        nlohmann::json table = nlohmann::json::array();
        for (const Member& member : host.node->members()) {
            const Identity& identity = *member.identity;
            table.push_back({identity.name(), static_cast<int>(member.state), member.incarnation,
                             base::toHex(identity.ipBytes()), identity.port(),
                             identity.meta().empty() ? nlohmann::json()
                                                     : nlohmann::json(base::toHex(identity.meta())),
                             base::toHex(identity.versions().bytes())});
        }
        nlohmann::json expected = step["table"];
        std::sort(expected.begin(), expected.end());
        std::sort(table.begin(), table.end());
        EXPECT_EQ(table, expected) << step["step"];
    }
}

}  // namespace
}  // namespace swimscope::swim
