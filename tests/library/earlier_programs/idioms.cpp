// Code that compiles with release 0.8.0, and that a new overload, conversion, operator or name in
// the headers could break.
#include <cstddef>
#include <format>
#include <functional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include <swimscope/channel.h>
#include <swimscope/cluster.h>

using namespace swimscope;

static_assert(std::is_copy_constructible_v<Config> && std::is_copy_assignable_v<Config>);
static_assert(std::is_same_v<Cluster::Callback, std::function<void(const OperationResult&)>>);

struct Payload {
    operator std::string_view() const { return "hello"; }
};

struct Completion {
    operator Cluster::Callback() const { return callback; }
    Cluster::Callback callback;
};

namespace detail {
const Payload payload;
}

void handleResult(const OperationResult&) {}

void passPayloads(Cluster& cluster, Channel& channel, const std::string& text, std::size_t size) {
    char buffer[8] = {};
    cluster.broadcast("");
    cluster.broadcast({});
    cluster.broadcast({"hello"});
    cluster.broadcast(buffer);
    cluster.broadcast({buffer, size});
    cluster.broadcast({buffer, 0});
    cluster.broadcast({buffer, buffer + size});
    cluster.broadcast({text.begin(), text.end()});
    cluster.broadcast(text.c_str());
    cluster.broadcast(text + "!");
    cluster.broadcast(detail::payload);
    cluster.sendToMembers({"a", "b"}, {}, {});
    channel.publish({}, {});
}

void passCallbacks(Cluster& cluster, const Cluster::Callback& callback, const std::string& text) {
    cluster.ping("a", {});
    cluster.ping("a", nullptr);
    cluster.ping("a", NULL);
    cluster.ping("a", callback);
    cluster.ping("a", {callback});
    cluster.ping("a", std::ref(handleResult));
    cluster.ping("a", handleResult);
    cluster.ping("a", &handleResult);
    cluster.ping("a", Completion());
    cluster.ping("a", std::bind(handleResult, std::placeholders::_1));
    cluster.ping("a", [](auto&& result) { return result.ok; });
    // NOLINTNEXTLINE(performance-unnecessary-value-param): a program may take the result by value.
    cluster.ping("a", [text](OperationResult result) { return result.text == text; });
}

void callThroughPointers(Cluster& cluster, bool isReliable) {
    const auto send = isReliable ? &Cluster::send : &Cluster::sendBestEffort;
    (cluster.*send)("a", "hello", nullptr);
    const std::function<void(std::string_view, Cluster::Callback)> broadcast =
        std::bind_front(&Cluster::broadcast, &cluster);
    broadcast("hello", handleResult);
}

bool initializeAggregates() {
    const Member member{"a", "10.0.0.1", 7946, "", MemberState::Alive, {1, 5, 2}, {}};
    const auto [ok, text, elapsed, code] = OperationResult{.ok = true, .text = member.name};
    return ok;
}

// The program's own operators and formatters take precedence over those of the library.

struct Own {};

Own operator==(const Message&, const Message&);
Own operator!=(const Error&, const Error&);
namespace swimscope {
Own operator==(const Member&, const Member&);
}
static_assert(std::is_same_v<decltype(Message() == Message()), Own>);
static_assert(std::is_same_v<decltype(Error() != Error()), Own>);
static_assert(std::is_same_v<decltype(Member() == Member()), Own>);

Own operator!(const OperationResult&);
static_assert(std::is_same_v<decltype(!OperationResult()), Own>);

Own toText(MemberState);
Own toString(MemberState);
static_assert(std::is_same_v<decltype(toText(MemberState())), decltype(toString(MemberState()))>);

template <>
struct std::formatter<Member> : Own {};
template <typename Char>
struct std::formatter<Message, Char> : Own {};
template <typename Enum>
    requires std::is_enum_v<Enum>
// NOLINTNEXTLINE(bugprone-std-namespace-modification): programs do this, so it must compile.
struct std::formatter<Enum> : Own {};
static_assert(std::is_base_of_v<Own, std::formatter<Member>>);
static_assert(std::is_base_of_v<Own, std::formatter<Message>>);
static_assert(std::is_base_of_v<Own, std::formatter<MemberState>>);
