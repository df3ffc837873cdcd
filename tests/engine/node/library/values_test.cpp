#include <chrono>
#include <concepts>
#include <format>
#include <string>
#include <type_traits>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/library/cluster.h"

namespace swimscope {
namespace {

Member makeSampleMember() {
    return {"db-1", "fd00::1", 7946, "dc1", MemberState::Alive, {1, 5, 2}, {0, 9, 4}};
}

/// Checks that `value` equals its copy, and that each change makes the copy differ.
template <std::regular T>
void expectEachChangeDiffers(const T& value, const std::vector<void (*)(T&)>& changes) {
    for (const auto& change : changes) {
        T copy = value;
        EXPECT_TRUE(copy == value);
        change(copy);
        EXPECT_TRUE(copy != value) << "change " << &change - changes.data();
    }
}

TEST(Values, ResultConvertsToBoolOnlyExplicitly) {
    EXPECT_TRUE((OperationResult{.ok = true, .text = {}}));
    EXPECT_FALSE(OperationResult());
    static_assert(!std::is_convertible_v<OperationResult, int>);
}

TEST(Values, EqualityComparesEachField) {
    expectEachChangeDiffers(makeSampleMember(),
                            {
                                [](Member& member) { member.name += "x"; },
                                [](Member& member) { member.ip += "0"; },
                                [](Member& member) { ++member.port; },
                                [](Member& member) { member.meta += "x"; },
                                [](Member& member) { member.state = MemberState::Left; },
                                [](Member& member) { ++member.protocol.min; },
                                [](Member& member) { ++member.protocol.max; },
                                [](Member& member) { ++member.delegate.current; },
                            });
    expectEachChangeDiffers(Message(), {
                                           [](Message& message) { message.from = "x"; },
                                           [](Message& message) { message.bytes = "x"; },
                                           [](Message& message) { message.reliable = true; },
                                       });
    expectEachChangeDiffers(Error(), {
                                         [](Error& error) { error.code = ErrorCode::System; },
                                         [](Error& error) { error.text = "x"; },
                                     });
    expectEachChangeDiffers(OperationResult(),
                            {
                                [](OperationResult& result) { result.ok = true; },
                                [](OperationResult& result) { result.text = "x"; },
                                [](OperationResult& result) { ++result.elapsed; },
                                [](OperationResult& result) { result.code = ErrorCode::System; },
                            });
    expectEachChangeDiffers(Metrics(), {
                                           [](Metrics& metrics) { ++metrics.udpPacketsReceived; },
                                           [](Metrics& metrics) { ++metrics.queuedEvents; },
                                       });
}

TEST(Values, FormatsEnumeratorsByName) {
    EXPECT_EQ(std::format("{} {} {} {} {}", MemberState::Suspect, ErrorCode::QueueFull,
                          JoinState::NameTaken, NoticeLevel::Warning, Timing::Wan),
              "Suspect QueueFull NameTaken Warning Wan");
    EXPECT_EQ(std::format("{}", static_cast<ErrorCode>(200)), "200");
    EXPECT_EQ(std::format("{:>6}|{:<5}|", MemberState::Dead, Timing::Lan), "  Dead|Lan  |");
}

TEST(Values, FormatsStructs) {
    const Member member = makeSampleMember();
    EXPECT_EQ(std::format("{}", std::vector{member}), "[db-1 ([fd00::1]:7946)]");
    EXPECT_EQ(std::format("{}", member.protocol), "2 (1 to 5)");
    EXPECT_EQ(std::format("{}", Message{"10.0.0.1:7946", "secret", true}),
              "6 bytes from 10.0.0.1:7946 (TCP)");
    EXPECT_EQ(std::format("{}", Error{ErrorCode::System, "Too many open files"}),
              "Too many open files");
    EXPECT_EQ(std::format("{}", OperationResult{.ok = true, .text = "Sent"}), "Sent");
    const std::string metrics = std::format("{}", Metrics{.udpPacketsSent = 3, .queuedEvents = 7});
    EXPECT_TRUE(metrics.starts_with("udpPacketsReceived=0 udpPacketsSent=3 ")) << metrics;
    EXPECT_TRUE(metrics.ends_with(" queuedEvents=7")) << metrics;
}

TEST(Values, FormatEscapesControlCharactersInMemberName) {
    Member member = makeSampleMember();
    member.name = "\x1b[2J";
    EXPECT_EQ(std::format("{}", member), "\\x1b[2J ([fd00::1]:7946)");
}

}  // namespace
}  // namespace swimscope
