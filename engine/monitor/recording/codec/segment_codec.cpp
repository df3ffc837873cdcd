#include "engine/monitor/recording/codec/segment_codec.h"

#include <algorithm>

#include "engine/monitor/recording/codec/mapping.h"

namespace swimscope::recording {

namespace codec {

namespace {

bool hasStatus(const events::EventRecord& record) {
    return std::holds_alternative<events::StatusEvaluated>(record.event);
}

void mapKeyframe(Mapper& mapper, pb::Keyframe& pb, Keyframe& value) {
    const auto mapRecord = [&mapper](pb::EventRecord& stored, events::EventRecord& record) {
        stored.set_observer(convert(mapper, stored.observer(), record.observer));
        stored.set_instant(convert(mapper, stored.instant(), record.instant));
        stored.set_wall_time(convert(mapper, stored.wall_time(), record.wallTime));
        return map(mapper, *stored.mutable_event(), record.event);
    };
    if (mapper.isEncoding()) {
        mapper.require(std::ranges::count_if(value.context, hasStatus) <= 1);
        for (events::EventRecord& record : value.context) {
            if (!mapRecord(*pb.add_context(), record)) {
                pb.mutable_context()->RemoveLast();
            }
        }
        return;
    }
    // Each status can have a matrix of the maximum size.
    mapper.require(std::ranges::count_if(pb.context(), [](const pb::EventRecord& stored) {
                       return stored.event().has_status();
                   }) <= 1);
    for (pb::EventRecord& stored : *pb.mutable_context()) {
        events::EventRecord record;
        if (mapper.charge(sizeof(record)) && mapRecord(stored, record)) {
            value.context.push_back(std::move(record));
        }
    }
}

/// Returns false if the type of the entry is unknown or not on the allow-list.
bool mapContent(Mapper& mapper, pb::Entry& pb, decltype(Entry::content)& value) {
    if (auto* input = mapper.select<diagnosis::Input>(pb.has_input(), value)) {
        return map(mapper, *pb.mutable_input(), *input);
    }
    if (auto* event = mapper.select<events::SessionEvent>(pb.has_event(), value)) {
        return map(mapper, *pb.mutable_event(), *event);
    }
    if (auto* keyframe = mapper.select<Keyframe>(pb.has_keyframe(), value)) {
        mapKeyframe(mapper, *pb.mutable_keyframe(), *keyframe);
        return true;
    }
    return false;
}

base::WallTime computeWallTime(const Mapper::Tables& tables) {
    return std::chrono::floor<std::chrono::milliseconds>(
        base::WallTime(tables.now.time_since_epoch() + tables.wallOffset));
}

/// Maps the times of an entry and makes them the reference for its content.
void mapTimes(Mapper& mapper, pb::Entry& pb, Entry& value) {
    Mapper::Tables& tables = mapper.tables();
    value.at = std::clamp(value.at, kMinInstant, kMaxInstant);
    PB_FIELD(time, at);
    tables.now = value.at;
    // The offset changes only if the previous offset gives a different millisecond.
    const base::WallTime wallTime = std::clamp(value.wallTime, kMinWallTime, kMaxWallTime);
    if (mapper.isEncoding() &&
        computeWallTime(tables) != std::chrono::floor<std::chrono::milliseconds>(wallTime)) {
        pb.set_wall_offset(
            (wallTime.time_since_epoch() - tables.now.time_since_epoch() - tables.wallOffset)
                .count());
    }
    const base::Duration change(pb.wall_offset());
    const base::Duration predicted = tables.now.time_since_epoch() + tables.wallOffset;
    if (mapper.require(change >= kMinWallTime.time_since_epoch() - predicted &&
                       change <= kMaxWallTime.time_since_epoch() - predicted)) {
        tables.wallOffset += change;
        value.wallTime = computeWallTime(tables);
    }
}

/// Returns true for an entry that has an allowed type but no lasting value.
bool isRoutine(const Entry& entry, bool isStream) {
    if (const auto* journal = findJournalEntry(entry)) {
        return journal->isRoutine && !isStream;
    }
    const auto* fetch =
        std::get_if<poller::FetchSucceeded>(std::get_if<diagnosis::Input>(&entry.content));
    return fetch && !fetch->view;
}

/// Lets the next status refer to the view of an input.
void rememberView(Mapper& mapper, const Entry& entry) {
    const auto* input = std::get_if<diagnosis::Input>(&entry.content);
    if (const auto* fetch = std::get_if<poller::FetchSucceeded>(input)) {
        mapper.tables().polledViews[diagnosis::ObserverKey(*fetch->view)] = fetch->view;
    }
}

}  // namespace

}  // namespace codec

struct SegmentEncoder::Impl {
    codec::Mapper mapper;
};

SegmentEncoder::SegmentEncoder(bool includePayloads, Purpose purpose)
    : m_impl(std::make_unique<Impl>(
          Impl{codec::Mapper(includePayloads ? codec::Mapper::Mode::Encode
                                             : codec::Mapper::Mode::EncodeWithoutPayloads,
                             purpose == Purpose::Stream)})) {}

SegmentEncoder::~SegmentEncoder() = default;

bool SegmentEncoder::encode(const Entry& entry, base::Bytes& out) {
    if (codec::isRoutine(entry, m_impl->mapper.isStream())) {
        return true;
    }
    codec::Mapper& mapper = m_impl->mapper;
    codec::Mapper::Tables& tables = mapper.tables();
    const std::pair previousTimes(tables.now, tables.wallOffset);
    mapper.beginEntry();
    Entry copy = entry;
    pb::Entry message;
    codec::mapTimes(mapper, message, copy);
    if (codec::mapContent(mapper, message, copy.content)) {
        codec::rememberView(mapper, entry);
        return mapper.write(pb::Segment::kEntryFieldNumber, message, out);
    }
    std::tie(tables.now, tables.wallOffset) = previousTimes;
    return true;
}

std::uint64_t SegmentEncoder::expansion() const {
    return m_impl->mapper.expansion();
}

struct SegmentDecoder::Impl {
    codec::Mapper mapper;
};

SegmentDecoder::SegmentDecoder(base::Instant origin)
    : m_impl(std::make_unique<Impl>(
          Impl{codec::Mapper(codec::Mapper::Mode::Decode, /*isStream=*/false, origin)})) {}

SegmentDecoder::~SegmentDecoder() = default;

void SegmentDecoder::resetExpansionLimit() {
    m_impl->mapper.resetExpansion();
}

std::size_t SegmentDecoder::retainedBytes() const {
    return m_impl->mapper.retainedBytes();
}

std::uint64_t SegmentDecoder::expansion() const {
    return m_impl->mapper.expansion();
}

base::Result<std::optional<Entry>> SegmentDecoder::decode(base::BytesView& bytes) {
    codec::Mapper& mapper = m_impl->mapper;
    std::size_t skipped = 0;
    while (const std::optional<codec::Record> record = mapper.read(bytes)) {
        mapper.require(skipped++ <= codec::kMaxSkippedRecords);
        pb::Entry message;
        if (record->number != pb::Segment::kEntryFieldNumber ||
            !mapper.parse(message, record->content)) {
            continue;
        }
        Entry entry;
        codec::mapTimes(mapper, message, entry);
        if (!codec::mapContent(mapper, message, entry.content)) {
            continue;
        }
        if (mapper.isValid()) {
            codec::rememberView(mapper, entry);
            return std::optional(std::move(entry));
        }
    }
    if (!mapper.isValid()) {
        return mapper.error();
    }
    return std::optional<Entry>();
}

}  // namespace swimscope::recording
