#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/common/json/json.h"

/// The JSON notation of the scalars of binary formats. All functions are thread-safe.
namespace swimscope::payload {

/// Returns the shortest number that restores `number`, always with a fraction or an exponent.
/// JSON lacks the other values, which become the strings "NaN", "Infinity" and "-Infinity".
json::Value makeFloatValue(double number);
json::Value makeFloatValue(float number);

/// Each returns nullopt if `value` has another type or is out of range.
std::optional<double> readFloatValue(const json::Value& value);
std::optional<std::uint64_t> readUnsignedValue(const json::Value& value);
std::optional<base::Bytes> readHexValue(const json::Value& value);

/// `code` must be a Unicode scalar value.
void appendUtf8(std::string& out, std::uint32_t code);

/// Returns the error for a value of the field `field` that is not `expected`.
base::Error makeValueError(std::string_view field, const base::Phrase& expected);

}  // namespace swimscope::payload
