#include "engine/products/alertmanager/silence_schema.h"

#include <functional>
#include <span>
#include <utility>
#include <vector>

#include <google/protobuf/io/coded_stream.h>

#include "engine/app_protocols/limits.h"
#include "engine/base/format.h"
#include "engine/base/time_scanner.h"
#include "engine/products/alertmanager/alertmanager_codec.h"
#include "engine/products/alertmanager/alertmanager_records.h"
#include "engine/products/uuid.h"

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
               message.records.size() <= app_protocols::kMaxDecodedRecords;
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

std::optional<base::WallTime> parseZonedTime(std::string_view text) {
    base::TimeScanner scanner(text);
    base::WallTime time = scanner.readDate();
    scanner.require(scanner.skip("T") || scanner.skip(" "));
    time += scanner.readTimeOfDay();
    const std::optional<std::chrono::minutes> zone = scanner.readZone();
    return zone && scanner.isComplete() ? std::optional(time - *zone) : std::nullopt;
}

void setSilenceTime(alertmanager::TimePb& field, base::WallTime time) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
    field.set_seconds(seconds.time_since_epoch().count());
    field.set_nanos(static_cast<std::int32_t>((time - seconds).count()));
}

/// Applies the JSON of one edit. Each step returns false after it has stored an error.
class SilenceEditor {
public:
    explicit SilenceEditor(base::WallTime now) : m_now(now) {}

    app_protocols::EncodedValue encode(const json::Value& value, base::BytesView original) {
        const std::optional<SilenceMessage> message = parseSilenceMessage(original);
        if (!message) {
            return {.error = base::phrase("malformed Alertmanager record")};
        }
        const json::Value& data = value.at("data");
        const bool hasList = data.type == json::Type::Array && !data.children.empty();
        if (value.children.size() != 2 || value.at("key").text != message->key || !hasList) {
            reject(value, base::phrase("the original key, and an array of silences in \"data\""));
            return std::move(m_result);
        }
        alertmanager::PartPb part;
        part.set_key(message->key);
        for (const json::Value& edited : data.children) {
            if (!appendSilence(edited, *message, *part.mutable_data())) {
                return std::move(m_result);
            }
        }
        m_result.bytes = base::toBytes(std::string_view(part.SerializeAsString()));
        return std::move(m_result);
    }

private:
    bool appendSilence(const json::Value& edited, const SilenceMessage& message,
                       std::string& data) {
        const auto original = std::ranges::find(
            message.records, edited.at("id").text,
            [](const alertmanager::MeshSilencePb& record) { return record.silence().id(); });
        if (original == message.records.end()) {
            return reject(edited, base::phrase("the original ID. Changed matchers get a new one"));
        }
        alertmanager::MeshSilencePb record = *original;
        if (!applyFields(edited, record)) {
            return false;
        }
        const std::string body = record.SerializeAsString();
        std::uint8_t length[10];
        std::uint8_t* end =
            google::protobuf::io::CodedOutputStream::WriteVarint64ToArray(body.size(), length);
        const std::string delimited = std::string(length, end) + body;
        if (const base::Status status = validateSilences(base::asBytes(delimited)); !status) {
            m_result = {.error = status.error().phrase(), .invalid = &edited};
            return false;
        }
        data += delimited;
        return true;
    }

    bool applyFields(const json::Value& edited, alertmanager::MeshSilencePb& record) {
        const alertmanager::MeshSilencePb original = record;
        const json::Value before = describeSilenceRecord(original);
        for (const json::Value& field : before.children) {
            if (edited.at(field.key).type != field.type) {
                return reject(edited,
                              base::phrase("a field \"{0}\" of the original type", field.key));
            }
        }
        bool hasChanged = false;
        bool hasNewMatchers = false;
        for (const json::Value& field : edited.children) {
            if (json::write(field) == json::write(before.at(field.key))) {
                continue;
            }
            if (!applyField(field, *record.mutable_silence())) {
                return false;
            }
            hasChanged = true;
        }
        const json::Value after = describeSilenceRecord(record);
        for (const char* key : {"matchers", "matcherSets"}) {
            if (json::write(after.at(key)) != json::write(before.at(key))) {
                hasNewMatchers = true;
            }
        }
        if (hasChanged) {
            stamp(original, hasNewMatchers, record);
        }
        return true;
    }

    bool applyField(const json::Value& field, alertmanager::SilencePb& silence) {
        if (field.key == "comment") {
            silence.set_comment(field.text);
        } else if (field.key == "createdBy") {
            silence.set_created_by(field.text);
        } else if (field.key == "startsAt" || field.key == "endsAt") {
            const std::optional<base::WallTime> time = parseZonedTime(field.text);
            if (!time) {
                return reject(field, base::phrase("a time such as 2026-01-31T12:00:00Z"));
            }
            setSilenceTime(
                field.key == "endsAt" ? *silence.mutable_ends_at() : *silence.mutable_starts_at(),
                *time);
        } else if (field.key == (silence.matcher_sets_size() > 1 ? "matcherSets" : "matchers")) {
            return applyMatchers(field, silence);
        } else if (field.key == "updatedAt" || field.key == "expiresAt") {
            return reject(field, base::phrase("the original time, which Swimscope replaces"));
        } else {
            return reject(field, base::phrase("a field of a silence"));
        }
        return true;
    }

    bool applyMatchers(const json::Value& field, alertmanager::SilencePb& silence) {
        const bool hasSets = !silence.matcher_sets().empty();
        silence.clear_matcher_sets();
        silence.clear_matchers();
        for (const json::Value& list :
             field.key == "matchers" ? std::span(&field, 1) : std::span(field.children)) {
            alertmanager::MatcherSetPb& set = *silence.add_matcher_sets();
            for (const json::Value& matcher : list.children) {
                const auto isText = [&matcher](const char* key) {
                    return matcher.at(key).type == json::Type::String;
                };
                const bool hasFields = isText("name") && isText("op") && isText("value");
                const int kind = findMatcherKind(matcher.at("op").text);
                if (!hasFields || matcher.children.size() != 3 ||
                    std::cmp_equal(kind, kMatcherOperators.size())) {
                    return reject(matcher,
                                  base::phrase("a name, an op (=, !=, =~ or !~) and a value"));
                }
                alertmanager::MatcherPb& added = *set.add_matchers();
                added.set_kind(kind);
                added.set_name(matcher.at("name").text);
                added.set_pattern(matcher.at("value").text);
            }
        }
        if (!silence.matcher_sets().empty()) {
            *silence.mutable_matchers() = silence.matcher_sets(0).matchers();
        }
        if (!hasSets) {
            silence.clear_matcher_sets();
        }
        return true;
    }

    void stamp(const alertmanager::MeshSilencePb& original, bool hasNewMatchers,
               alertmanager::MeshSilencePb& record) {
        const auto read = [](const alertmanager::TimePb& time) {
            return toWallTime(true, time).value_or(base::WallTime());
        };
        alertmanager::SilencePb& silence = *record.mutable_silence();
        // The clock of this host can be behind that of the author.
        const base::WallTime updatedAt =
            std::max(m_now, read(silence.updated_at()) + std::chrono::milliseconds(1));
        setSilenceTime(*silence.mutable_updated_at(), updatedAt);
        // Seconds cannot overflow, whatever the peer has sent.
        const auto readSeconds = [&read](const alertmanager::TimePb& time) {
            return std::chrono::floor<std::chrono::seconds>(read(time));
        };
        const std::chrono::seconds retention =
            readSeconds(original.expires_at()) - readSeconds(original.silence().ends_at());
        *record.mutable_expires_at() = silence.ends_at();
        record.mutable_expires_at()->set_seconds(
            (readSeconds(silence.ends_at()) + std::max(retention, std::chrono::seconds(0)))
                .time_since_epoch()
                .count());
        m_result.note = base::phrase("The edit sets updatedAt to {0} and expiresAt to {1}.",
                                     describeSilenceTime(true, silence.updated_at()).text,
                                     describeSilenceTime(true, record.expires_at()).text);
        if (hasNewMatchers) {
            silence.set_id(makeUuid(std::hash<std::string>()(record.SerializeAsString())));
            m_result.note = base::phrase(
                "{0} Changed matchers create the new silence {1}, and the original stays in "
                "effect.",
                m_result.note, silence.id());
        }
    }

    bool reject(const json::Value& value, const base::Phrase& expected) {
        m_result = {.error = base::phrase("Invalid silence: expected {0}", expected),
                    .invalid = &value};
        return false;
    }

    const base::WallTime m_now;
    app_protocols::EncodedValue m_result;
};

app_protocols::EncodedValue encodeSilenceMessage(const json::Value& value, base::BytesView original,
                                                 base::WallTime now) {
    return SilenceEditor(now).encode(value, original);
}

}  // namespace

const app_protocols::MessageSchema& getSilenceSchema() {
    static constexpr app_protocols::MessageSchema kSchema{decodeSilenceMessage,
                                                          encodeSilenceMessage};
    return kSchema;
}

}  // namespace swimscope::products
