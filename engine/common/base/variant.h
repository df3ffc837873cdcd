#pragma once

#include <cstddef>
#include <utility>
#include <variant>

/// A large variant is a struct that derives from std::variant, and has this macro in its body. Each
/// unit that copies, moves or destroys a std::variant compiles that operation for every
/// alternative. With the macro, only the unit with SWIMSCOPE_DEFINE_VARIANT does.
// NOLINTBEGIN(bugprone-macro-parentheses): the argument is the name of a class.
#define SWIMSCOPE_DECLARE_VARIANT(Name) \
    using variant::variant;             \
    Name() = default;                   \
    Name(const Name&);                  \
    Name(Name&&) noexcept;              \
    Name& operator=(const Name&);       \
    Name& operator=(Name&&) noexcept;   \
    ~Name()

#define SWIMSCOPE_DEFINE_VARIANT(Name)                \
    Name::Name(const Name&) = default;                \
    Name::Name(Name&&) noexcept = default;            \
    Name& Name::operator=(const Name&) = default;     \
    Name& Name::operator=(Name&&) noexcept = default; \
    Name::~Name() = default
// NOLINTEND(bugprone-macro-parentheses)

namespace swimscope::base {

/// Declared only for its type.
template <typename... Types>
std::variant_size<std::variant<Types...>> countAlternatives(const std::variant<Types...>&);

/// A std::variant, or a struct that derives from one.
template <typename Type>
concept Variant = requires(const Type& value) { countAlternatives(value); };

template <Variant Type>
inline constexpr std::size_t kAlternativeCount =
    decltype(countAlternatives(std::declval<Type>()))::value;

}  // namespace swimscope::base
