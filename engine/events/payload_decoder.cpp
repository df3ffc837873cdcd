#include "engine/events/payload_decoder.h"

#include "engine/apps/alertmanager/alertmanager.h"
#include "engine/apps/dskit/dskit.h"
#include "engine/apps/limits.h"
#include "engine/apps/message_kind.h"
#include "engine/apps/msgpack_json.h"
#include "engine/apps/serf/msgpack.h"
#include "engine/base/format.h"
#include "engine/diagnosis/formatting.h"

// Protobuf messages are transcoded to msgpack, so that one JSON writer serves all formats.
namespace swimscope::events {

namespace {

using apps::Field;
using apps::Packer;

std::string formatRecordTime(std::optional<base::WallTime> time) {
    return time ? base::formatTime(*time, base::TimeStyle::Utc) : std::string();
}

void packRecord(Packer& packer, const apps::AlertmanagerSilence& silence) {
    packer.writeFields(Field{"id", silence.id}, Field{"matchers", apps::formatMatchers(silence)},
                       Field{"startsAt", formatRecordTime(silence.startsAt)},
                       Field{"endsAt", formatRecordTime(silence.endsAt)},
                       Field{"createdBy", silence.createdBy}, Field{"comment", silence.comment});
}

void packRecord(Packer& packer, const apps::AlertmanagerNotification& entry) {
    packer.writeFields(Field{"groupKey", entry.groupKey}, Field{"receiver", entry.receiver},
                       Field{"integration", entry.integration},
                       Field{"timestamp", formatRecordTime(entry.timestamp)},
                       Field{"firing", entry.firing}, Field{"resolved", entry.resolved});
}

void packRecord(Packer& packer, const apps::RingInstance& instance) {
    const base::WallTime heartbeat{std::chrono::seconds(instance.heartbeat)};
    packer.writeFields(Field{"id", instance.id}, Field{"address", instance.address},
                       Field{"state", instance.state}, Field{"zone", instance.zone},
                       Field{"heartbeat", formatRecordTime(heartbeat)},
                       Field{"tokens", instance.tokenCount});
}

/// Writes the records, or `raw` if they could not be decoded.
void packRecords(Packer& packer, const auto& records, base::BytesView raw) {
    if (!records) {
        return packer.writeBytes(raw);
    }
    packer.writeArrayHeader(records->size());
    for (const auto& record : *records) {
        packRecord(packer, record);
    }
}

base::Bytes transcodePart(const apps::AlertmanagerPart& part) {
    base::Bytes out;
    Packer packer(out);
    const auto writeData = [&] {
        switch (apps::parsePartKey(part.key)->kind) {
            case apps::AlertmanagerKey::Kind::Silences:
                return packRecords(
                    packer, apps::decodeSilences(part.data, apps::kMaxDecodedRecords), part.data);
            case apps::AlertmanagerKey::Kind::Notifications:
                return packRecords(packer,
                                   apps::decodeNotifications(part.data, apps::kMaxDecodedRecords),
                                   part.data);
            case apps::AlertmanagerKey::Kind::Flushes:
                return packer.writeBytes(part.data);
        }
    };
    packer.writeFields(Field{"key", part.key}, Field{"data", writeData});
    return out;
}

base::Bytes transcodePair(const apps::DskitPair& pair) {
    base::Bytes out;
    Packer packer(out);
    const auto writeValue = [&] {
        packRecords(packer,
                    pair.codec == apps::kRingCodec
                        ? apps::decodeRing(pair.value, apps::kMaxDecodedRecords)
                        : std::nullopt,
                    pair.value);
    };
    packer.writeFields(Field{"key", pair.key}, Field{"codec", pair.codec},
                       Field{"deleted", pair.deleted}, Field{"value", writeValue});
    return out;
}

std::optional<DecodedPayload> decodeAs(std::string format, base::BytesView msgpack) {
    auto json = apps::msgpackToJson(msgpack);
    return json ? std::optional(DecodedPayload{std::move(format), *std::move(json)}) : std::nullopt;
}

}  // namespace

base::Phrase summarizeSilences(base::BytesView bytes) {
    constexpr std::size_t kMaxSummarized = 4;
    const auto part = apps::decodePart(bytes);
    if (!part || apps::parsePartKey(part->key)->kind != apps::AlertmanagerKey::Kind::Silences) {
        return {};
    }
    std::vector<base::Phrase> texts;
    if (const auto silences = apps::decodeSilences(part->data, kMaxSummarized)) {
        for (const apps::AlertmanagerSilence& silence : *silences) {
            texts.push_back(base::phrase("{0} until {1}, by {2}", apps::formatMatchers(silence),
                                         formatRecordTime(silence.endsAt), silence.createdBy));
        }
    }
    return base::formatList(std::move(texts));
}

std::optional<DecodedPayload> decodePayload(base::BytesView bytes) {
    if (bytes.size() > apps::kMaxDecodedBytes || apps::containsKeys(bytes)) {
        return std::nullopt;
    }
    if (const auto part = apps::decodePart(bytes)) {
        return decodeAs(apps::describeRawMessage(bytes), transcodePart(*part));
    }
    if (const auto pair = apps::decodeDskitMessage(bytes)) {
        return decodeAs("dskit", transcodePair(*pair));
    }
    return apps::looksLikeSerfMessage(bytes)
               ? decodeAs(apps::describeRawMessage(bytes), bytes.subspan(1))
               : decodeAs("msgpack", bytes);
}

}  // namespace swimscope::events
