#include "engine/simulator/sim/cluster/trace_hash.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

swim::Member member(const char* name, std::uint32_t incarnation) {
    return {swim::Identity::create({name}), incarnation, swim::State::Alive, {}};
}

std::uint64_t hashOf(base::Instant when, HostId observer, const swim::Event& event) {
    TraceHash hash;
    hash.add(when, observer, event);
    return hash.value();
}

TEST(TraceHash, SameTraceGivesSameHash) {
    EXPECT_EQ(hashOf(base::Instant(1s), 1, swim::NodeJoined{member("a", 1)}),
              hashOf(base::Instant(1s), 1, swim::NodeJoined{member("a", 1)}));
}

TEST(TraceHash, DependsOnEveryField) {
    const auto reference = hashOf(base::Instant(1s), 1, swim::NodeJoined{member("a", 1)});
    EXPECT_NE(hashOf(base::Instant(2s), 1, swim::NodeJoined{member("a", 1)}), reference);
    EXPECT_NE(hashOf(base::Instant(1s), 2, swim::NodeJoined{member("a", 1)}), reference);
    EXPECT_NE(hashOf(base::Instant(1s), 1, swim::NodeJoined{member("b", 1)}), reference);
    EXPECT_NE(hashOf(base::Instant(1s), 1, swim::NodeJoined{member("a", 2)}), reference);
    EXPECT_NE(hashOf(base::Instant(1s), 1, swim::NodeRefuted{member("a", 1)}), reference);
}

TEST(TraceHash, DependsOnEventOrder) {
    TraceHash forth;
    forth.add({}, 1, swim::HealthChanged{1});
    forth.add({}, 2, swim::HealthChanged{1});
    TraceHash back;
    back.add({}, 2, swim::HealthChanged{1});
    back.add({}, 1, swim::HealthChanged{1});
    EXPECT_NE(forth.value(), back.value());
    EXPECT_EQ(forth.eventCount(), 2u);
}

TEST(TraceHash, StableHashIsPlatformIndependent) {
    EXPECT_EQ(stableHash(std::string_view("n-0001")), 17088177385498385658u);
    EXPECT_NE(stableHash(std::string_view("")), stableHash(std::string_view("\0", 1)));
}

}  // namespace
}  // namespace swimscope::sim
