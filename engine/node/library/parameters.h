#pragma once

#include <concepts>
#include <cstddef>
#include <functional>
#include <iterator>
#include <memory>
#include <ranges>
#include <string_view>
#include <type_traits>
#include <utility>

/// Support for the declarations of Cluster and Channel. A separate namespace keeps these names from
/// colliding with those of a program that has `using namespace swimscope`.
namespace swimscope::cluster_api {

template <typename T, typename... Types>
concept OneOf = (std::same_as<T, Types> || ...);

/// A span, vector or array of bytes. Excludes char8_t, because a literal would be sent with its
/// terminator.
template <typename T>
concept ByteRange =
    std::ranges::contiguous_range<T> && std::ranges::sized_range<T> &&
    OneOf<std::ranges::range_value_t<T>, std::byte, char, signed char, unsigned char>;

/// Parameter that views text or bytes, and owns neither. It accepts whatever initializes a
/// std::string_view, and any contiguous range of std::byte, std::uint8_t or char. An array of char
/// is text, and so ends at its first zero.
class Payload {
public:
    Payload() = default;
    Payload(std::nullptr_t) = delete;
    Payload(const char* text) : m_bytes(text) {}
    Payload(const char* data, std::size_t size) : m_bytes(data, size) {}

    template <std::contiguous_iterator Iterator, std::sized_sentinel_for<Iterator> End>
        requires std::constructible_from<std::string_view, Iterator, End>
    Payload(Iterator first, End last) : m_bytes(first, last) {}

    template <std::convertible_to<std::string_view> Text>
    Payload(Text&& text) : m_bytes(std::forward<Text>(text)) {}

    template <ByteRange Bytes>
        requires(!std::convertible_to<Bytes, std::string_view>)
    Payload(Bytes&& bytes)
        : m_bytes(reinterpret_cast<const char*>(std::ranges::data(bytes)),
                  static_cast<std::size_t>(std::ranges::size(bytes))) {}

    std::string_view view() const { return m_bytes; }

private:
    std::string_view m_bytes;
};

/// Parameter that accepts whatever initializes a std::function, and also a move-only
/// callable, such as a lambda that owns a std::promise. Any thread may destroy the callable.
template <typename... Arguments>
class Completion {
public:
    using Function = std::function<void(Arguments...)>;

    Completion() = default;
    Completion(std::nullptr_t) {}

    // The trait for std::function tests only the call, so a move-only callable satisfies it.
    template <typename Callable>
        requires(!std::same_as<std::remove_cvref_t<Callable>, Completion> &&
                 std::is_convertible_v<Callable, Function> &&
                 std::is_constructible_v<std::decay_t<Callable>, Callable>)
    Completion(Callable&& callable) : m_function(wrap(std::forward<Callable>(callable))) {}

    /// Returns the callable, which may be empty. Copies of the result may share one callable.
    Function release() { return std::exchange(m_function, nullptr); }

private:
    template <typename Callable>
    static Function wrap(Callable&& callable) {
        // std::is_copy_constructible is also true for a std::vector of move-only elements, so it
        // cannot decide this.
        constexpr bool isKnownCopyable = std::is_lvalue_reference_v<Callable> ||
                                         std::is_trivially_copy_constructible_v<Callable> ||
                                         std::is_same_v<Callable, Function>;
        if constexpr (isKnownCopyable || !std::is_invocable_v<Callable&, Arguments...>) {
            return std::forward<Callable>(callable);
        } else {
            if constexpr (requires { callable == nullptr; }) {
                if (callable == nullptr) {
                    return nullptr;
                }
            }
            auto shared = std::make_shared<Callable>(std::forward<Callable>(callable));
            return [shared = std::move(shared)](Arguments... arguments) {
                std::invoke_r<void>(*shared, arguments...);
            };
        }
    }

    Function m_function;
};

}  // namespace swimscope::cluster_api
