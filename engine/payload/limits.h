#pragma once

#include <algorithm>
#include <cstddef>

/// Resource limits for decoding untrusted payloads.
namespace swimscope::payload {

/// Maximum length of a name from a payload that a message quotes. Longer text is truncated.
inline constexpr std::size_t kMaxQuotedName = 255;
/// Maximum number of valid names that an error lists.
inline constexpr std::size_t kMaxListedNames = 12;
/// Limits of a protobuf schema: the size and the nested braces of a file, the entries and the
/// .proto files of a folder, and the length of a chain of imports.
inline constexpr std::size_t kMaxSchemaFileBytes = 16u << 20;
inline constexpr int kMaxSchemaDepth = 30;
inline constexpr std::size_t kMaxSchemaFolderEntries = 100'000;
inline constexpr std::size_t kMaxSchemaFiles = 5000;
inline constexpr int kMaxSchemaImportDepth = 100;
/// Maximum size of a payload that is decoded for display.
inline constexpr std::size_t kMaxDecodedBytes = 1u << 20;
/// Maximum number of nested arrays and objects in a JSON payload.
inline constexpr std::size_t kMaxJsonDepth = 1024;
/// Returns the maximum length of the compact JSON of a payload with `size` bytes, for every format
/// and product. A decoder that can exceed it must stop, so that it also bounds time and memory.
constexpr std::size_t findDecodingBudget(std::size_t size) {
    return std::min(1024 + 16 * std::min(size, kMaxDecodedBytes), 8 * kMaxDecodedBytes);
}
/// Maximum number of silences, notifications or ring instances that are decoded from one payload.
inline constexpr std::size_t kMaxDecodedRecords = 1000;
/// Returns that maximum for a payload with `size` bytes. More records would exceed the budget.
constexpr std::size_t findMaxDecodedRecords(std::size_t size) {
    constexpr std::size_t kMinRecordJsonBytes = 64;
    return std::min(kMaxDecodedRecords, findDecodingBudget(size) / kMinRecordJsonBytes + 1);
}

}  // namespace swimscope::payload
