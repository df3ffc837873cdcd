#include "engine/payload/send_time.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

#include "engine/payload/go_time.h"

namespace swimscope::payload {

namespace {

constexpr std::pair<std::string_view, std::int64_t> kNanosecondsByUnit[] = {
    {"s", 1'000'000'000}, {"ms", 1'000'000}, {"us", 1000}, {"ns", 1}};

std::optional<json::Value> evaluateNow(const json::Value& call, bool isInJson, base::WallTime now) {
    const std::int64_t nanoseconds = std::chrono::nanoseconds(now.time_since_epoch()).count();
    if (call.children.empty()) {
        const std::int64_t second = kNanosecondsByUnit[0].second;
        return formatUtcTime({nanoseconds / second, nanoseconds % second})
            .transform([isInJson](const std::string& text) {
                return isInJson ? json::makeString(text)
                                : json::makeCall(kTimeCall, json::makeString(text));
            });
    }
    const std::optional<base::BytesView> argument = findCallArgument(call, kNowCall);
    for (const auto& [unit, length] : kNanosecondsByUnit) {
        if (argument && base::asText(*argument) == unit) {
            return json::makeNumber(std::to_string(nanoseconds / length));
        }
    }
    return std::nullopt;
}

void replaceNowCalls(json::Value& value, bool isInJson, std::optional<base::WallTime> now,
                     SendTimeResult& result) {
    if (isCall(value, kNowCall)) {
        result.isUsed = true;
        if (auto time = now ? evaluateNow(value, isInJson, *now) : std::nullopt) {
            replaceContent(value, *std::move(time));
        } else if (result.invalid == nullptr) {
            result.invalid = &value;
        }
        return;
    }
    for (json::Value& child : value.children) {
        bool isChildInJson = isInJson;
        if (value.type == json::Type::Call) {
            // A container in a field is JSON unless a call names another format.
            const PayloadCodec* codec = findPayloadCodec(value.text);
            isChildInJson = codec != nullptr ? codec->syntax == PayloadSource::Syntax::Json
                                             : isContainer(child);
        }
        replaceNowCalls(child, isChildInJson, now, result);
    }
}

}  // namespace

SendTimeResult insertSendTime(const PayloadCodec& codec, json::Value& tree,
                              std::optional<base::WallTime> now) {
    SendTimeResult result;
    replaceNowCalls(tree, codec.syntax == PayloadSource::Syntax::Json, now, result);
    return result;
}

}  // namespace swimscope::payload
