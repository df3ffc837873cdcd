#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "alertmanager/alertmanager.pb.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"
#include "engine/products/protobuf_parse.h"

/// Access to the protobuf records in the data of an AlertmanagerPart.
namespace swimscope::products {

/// Each empty matcher of two bytes takes about 100 bytes after decoding.
inline constexpr std::size_t kMaxRecordBytes = 1u << 20;
/// Protobuf allows timestamps up to the year 9999, which would overflow a wall time.
inline constexpr std::int64_t kLastSecond = 9'000'000'000;

inline std::optional<base::WallTime> toWallTime(bool present, const alertmanager::TimePb& time) {
    if (!present || time.seconds() < -kLastSecond || time.seconds() > kLastSecond) {
        return std::nullopt;
    }
    return base::WallTime(std::chrono::seconds(time.seconds()) +
                          std::chrono::nanoseconds(time.nanos()));
}

/// The operators of a matcher, indexed by its kind.
inline constexpr std::array<const char*, 4> kMatcherOperators = {"=", "=~", "!=", "!~"};

inline const char* matcherOperator(int kind) {
    const auto index = static_cast<std::size_t>(kind);
    return index < kMatcherOperators.size() ? kMatcherOperators[index] : "?";
}

/// Returns an unassigned kind for an unknown operator.
inline int findMatcherKind(std::string_view relation) {
    return static_cast<int>(
        std::find(kMatcherOperators.begin(), kMatcherOperators.end(), relation) -
        kMatcherOperators.begin());
}

/// Calls `handle` for each length-prefixed record until it returns false.
template <typename Pb>
base::Status forEachRecord(base::BytesView data, const auto& handle) {
    while (!data.empty()) {
        const auto length = base::takeVarint(data);
        if (!length || *length > data.size()) {
            return base::Error{base::phrase("truncated Alertmanager record")};
        }
        Pb pb;
        if (*length > kMaxRecordBytes || !parse(pb, data.first(*length))) {
            return base::Error{base::phrase("malformed Alertmanager record")};
        }
        if (!handle(pb)) {
            break;
        }
        data = data.subspan(*length);
    }
    return {};
}

}  // namespace swimscope::products
