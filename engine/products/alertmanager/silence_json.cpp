#include "engine/products/alertmanager/silence_json.h"

#include <utility>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/payload/limits.h"
#include "engine/products/alertmanager/alertmanager_codec.h"
#include "engine/products/alertmanager/alertmanager_records.h"

namespace swimscope::products {

namespace {

/// Bounds the JSON of one message.
constexpr int kMaxDescribedMatchers = 10'000;

using MatcherListPb = google::protobuf::RepeatedPtrField<alertmanager::MatcherPb>;

struct SilenceMessage {
    std::string key;
    std::vector<alertmanager::MeshSilencePb> records{};
};

std::optional<SilenceMessage> parseSilenceMessage(base::BytesView bytes) {
    const auto part = decodePart(bytes);
    if (!part) {
        return std::nullopt;
    }
    SilenceMessage message{part->key};
    int matcherCount = 0;
    const auto isSmall = [&] {
        return matcherCount <= kMaxDescribedMatchers &&
               message.records.size() <= payload::findMaxDecodedRecords(bytes.size());
    };
    const base::Status status =
        forEachRecord<alertmanager::MeshSilencePb>(part->data, [&](const auto& record) {
            matcherCount += record.silence().matchers_size();
            for (const alertmanager::MatcherSetPb& set : record.silence().matcher_sets()) {
                matcherCount += 1 + set.matchers_size();
            }
            message.records.push_back(record);
            return isSmall();
        });
    return status && isSmall() ? std::optional(std::move(message)) : std::nullopt;
}

json::Value describeSilenceTime(bool isPresent, const alertmanager::TimePb& time) {
    const std::optional<base::WallTime> wall = toWallTime(isPresent, time);
    return json::makeString(wall ? base::formatTime(*wall, base::TimeStyle::Iso) : "");
}

json::Value describeMatcherList(const MatcherListPb& matchers) {
    json::Value list{json::Type::Array};
    for (const alertmanager::MatcherPb& matcher : matchers) {
        json::Value object{json::Type::Object};
        object.add("name", json::makeString(matcher.name()));
        object.add("op", json::makeString(matcherOperator(matcher.kind())));
        object.add("value", json::makeString(matcher.pattern()));
        list.add({}, std::move(object));
    }
    return list;
}

json::Value describeSilenceRecord(const alertmanager::MeshSilencePb& record) {
    const alertmanager::SilencePb& silence = record.silence();
    json::Value object{json::Type::Object};
    object.add("id", json::makeString(silence.id()));
    if (silence.matcher_sets_size() > 1) {
        json::Value sets{json::Type::Array};
        for (const alertmanager::MatcherSetPb& set : silence.matcher_sets()) {
            sets.add({}, describeMatcherList(set.matchers()));
        }
        object.add("matcherSets", std::move(sets));
    } else {
        object.add("matchers", describeMatcherList(silence.matcher_sets().empty()
                                                       ? silence.matchers()
                                                       : silence.matcher_sets(0).matchers()));
    }
    object.add("startsAt", describeSilenceTime(silence.has_starts_at(), silence.starts_at()));
    object.add("endsAt", describeSilenceTime(silence.has_ends_at(), silence.ends_at()));
    object.add("createdBy", json::makeString(silence.created_by()));
    object.add("comment", json::makeString(silence.comment()));
    object.add("updatedAt", describeSilenceTime(silence.has_updated_at(), silence.updated_at()));
    object.add("expiresAt", describeSilenceTime(record.has_expires_at(), record.expires_at()));
    return object;
}

}  // namespace

std::optional<json::Value> decodeSilenceMessage(base::BytesView bytes) {
    const std::optional<SilenceMessage> message = parseSilenceMessage(bytes);
    if (!message) {
        return std::nullopt;
    }
    json::Value data{json::Type::Array};
    for (const alertmanager::MeshSilencePb& record : message->records) {
        data.add({}, describeSilenceRecord(record));
    }
    json::Value value{json::Type::Object};
    value.add("key", json::makeString(message->key));
    value.add("data", std::move(data));
    return value;
}

}  // namespace swimscope::products
