#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/payload/schema.h"

/// Helps the user choose a message type. Callable from any thread.
namespace swimscope::payload {

struct TypeSuggestion {
    /// The ROLE for Schema::assign().
    std::string role;
    const MessageType* type = nullptr;
    /// The part of the payload to which the type would apply.
    base::BytesView content;
    /// See NamedMessage.
    std::size_t explainedBytes = 0;

    std::string toAssignment() const { return role + '=' + type->name; }
};

/// Returns the types that fit `bytes` or what follows its first byte, and then those that fit each
/// bytes field of its assigned type. Within a group, the type that explains the most bytes comes
/// first. The result points into both arguments.
std::vector<TypeSuggestion> suggestTypes(base::BytesView bytes, const PayloadSchema& schema);

/// Returns indented notation with the fields of `type` and their zero values. It names its type.
std::string formatNewMessage(const MessageType& type, std::optional<std::uint8_t> typeByte);

}  // namespace swimscope::payload
