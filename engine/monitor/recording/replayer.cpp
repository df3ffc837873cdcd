#include "engine/monitor/recording/replayer.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/feed_builder.h"
#include "engine/monitor/events/feed_digest.h"
#include "engine/monitor/events/journal_text.h"
#include "engine/monitor/events/journal_writer.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/store/files.h"

namespace swimscope::recording {

namespace {

using RecordHandler = std::function<void(const events::FeedRecord&)>;

/// A step into a later segment continues the replay if it is at most this long.
constexpr auto kMaxContinuedStep = std::chrono::minutes(2);
/// Limits on the events of one step.
constexpr std::size_t kStepEvents = 10'000;
constexpr std::size_t kStepBytes = 32'000'000;

}  // namespace

struct Replayer::Impl {
    Impl(StoreReader& reader, ReplayLimits replayLimits) : store(reader), limits(replayLimits) {}

    StoreReader& store;
    const ReplayLimits limits;
    /// CPU time that the current segment has used.
    std::chrono::nanoseconds cpuTime{};
    /// The current segment, unset before the first step and after a cancellation.
    std::optional<SegmentInfo> segment;
    base::Bytes bytes;
    std::size_t offset = 0;
    std::optional<SegmentDecoder> decoder;
    /// The first entry after `position`.
    std::optional<Entry> next;
    base::WallTime position{};
    /// Why the rest of the current segment cannot be read, or empty.
    base::Phrase damage;
    /// True if the consumer has the events before the next keyframe, and so needs no context.
    bool isContinuous = false;
    /// The times of the last entry that was applied.
    base::Instant now{};
    base::WallTime lastEntryTime{};
    diagnosis::ClusterStatusRef status;
    bool isJoined = false;
    events::FeedBuilder builder;

    /// Applies the entries of `info` up to `time`, continuing if it is the current segment.
    base::Status advance(const SegmentInfo& info, base::WallTime time,
                         const RecordHandler& onRecord);
    base::Status decodeUntil(base::WallTime time, const RecordHandler& onRecord);
    /// Fills `next`, unless the segment has ended.
    base::Status decodeNext();
    base::Status checkLimits();
    void apply(Entry entry, const RecordHandler& onRecord);
    void report(const events::EventRecord& record, const RecordHandler& onRecord);
    /// Turns the rest of the current segment into a gap.
    void skipSegment(const base::Phrase& reason, const RecordHandler& onRecord);
};

base::Status Replayer::Impl::advance(const SegmentInfo& info, base::WallTime time,
                                     const RecordHandler& onRecord) {
    const bool isCurrent = segment && segment->id == info.id;
    if (!isCurrent) {
        offset = 0;
        cpuTime = {};
        decoder.emplace();
        next.reset();
        damage = {};
        lastEntryTime = info.time.from;
        if (info.startsSession) {
            isContinuous = false;
        }
    }
    const bool needsRead = !isCurrent || segment->time != info.time;
    segment = info;
    position = time;
    if (!damage.empty()) {
        return {};
    }
    base::Status result;
    if (needsRead) {
        auto read = store.readSegment(info.id);
        result = read ? base::Status() : read.error();
        bytes = read ? *std::move(read) : base::Bytes();
    }
    if (result) {
        result = decodeUntil(time, onRecord);
    }
    if (result) {
        return {};
    }
    next.reset();
    isContinuous = false;
    if (store.progress().isCanceled) {
        segment.reset();
        status = nullptr;
        return storage::makeCanceledError();
    }
    skipSegment(result.error().phrase(), onRecord);
    return {};
}

void Replayer::Impl::skipSegment(const base::Phrase& reason, const RecordHandler& onRecord) {
    damage = reason;
    const base::Phrase notice =
        base::phrase("The history has a gap of {0}. {1}",
                     base::formatDuration(segment->time.until - lastEntryTime), reason);
    const auto outdated =
        diagnosis::markOutdated(status ? *status : diagnosis::ClusterStatus(),
                                base::phrase("No data: this part of the history cannot be read"));
    events::JournalEntry entry = events::describeNotice({events::JournalSeverity::Warning, notice});
    events::JournalSequence().stamp(entry, lastEntryTime);
    report({0, now, lastEntryTime, std::move(entry)}, onRecord);
    report({0, now, lastEntryTime, events::StatusEvaluated{outdated}}, onRecord);
}

base::Status Replayer::Impl::decodeUntil(base::WallTime time, const RecordHandler& onRecord) {
    for (auto before = platform::threadCpuTime();;) {
        if (base::Status decoded = next ? base::Status() : decodeNext(); !decoded) {
            return decoded;
        }
        const auto after = platform::threadCpuTime();
        cpuTime += after - std::exchange(before, after);
        if (base::Status checked = checkLimits(); !checked) {
            return checked;
        }
        if (!next || std::chrono::floor<std::chrono::milliseconds>(next->wallTime) > time) {
            return {};
        }
        apply(*std::exchange(next, std::nullopt), onRecord);
    }
}

base::Status Replayer::Impl::decodeNext() {
    base::BytesView rest = base::BytesView(bytes).subspan(std::min(offset, bytes.size()));
    const bool isFirst = offset == 0;
    auto decoded = decoder->decode(rest);
    if (!decoded) {
        return decoded.error();
    }
    offset = bytes.size() - rest.size();
    next = *std::move(decoded);
    if (!next) {
        return {};
    }
    if (isFirst != std::holds_alternative<Keyframe>(next->content)) {
        return base::Error{base::phrase("Invalid recording: misplaced keyframe")};
    }
    store.progress().percent = static_cast<int>(100 * std::uint64_t{offset} / bytes.size());
    return {};
}

base::Status Replayer::Impl::checkLimits() {
    if (store.progress().isCanceled) {
        return storage::makeCanceledError();
    }
    // The decoder copies the definitions, which can fill the segment.
    if (2 * bytes.size() + decoder->retainedBytes() >= limits.maxBytes) {
        return base::Error{
            base::phrase("Cannot replay this part of the recording: it needs too much memory")};
    }
    if (cpuTime > limits.maxCpuTime) {
        return base::Error{
            base::phrase("Cannot replay this part of the recording: it needs too much CPU time")};
    }
    return {};
}

void Replayer::Impl::report(const events::EventRecord& record, const RecordHandler& onRecord) {
    if (const auto* state = std::get_if<events::ConnectionState>(&record.event)) {
        isJoined = state->mode == events::AccessMode::Join;
    } else if (const auto* updated = std::get_if<events::StatusEvaluated>(&record.event)) {
        status = updated->status;
    }
    std::vector<events::FeedRecord> feed;
    builder.add(record, feed);
    std::ranges::for_each(feed, std::cref(onRecord));
}

void Replayer::Impl::apply(Entry entry, const RecordHandler& onRecord) {
    now = entry.at;
    lastEntryTime = std::max(lastEntryTime, entry.wallTime);
    if (auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
        report({0, entry.at, entry.wallTime, std::move(*event)}, onRecord);
    } else if (auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
        // A joined session does not emit the member lists of its peers.
        const bool isFetch = std::holds_alternative<poller::FetchSucceeded>(*input) ||
                             std::holds_alternative<poller::FetchFailed>(*input);
        if (auto repeated =
                isFetch && isJoined ? std::nullopt : toSessionEvent(std::move(*input))) {
            report({0, entry.at, entry.wallTime, *std::move(repeated)}, onRecord);
        }
    } else if (!isContinuous) {
        isContinuous = true;
        status = nullptr;
        isJoined = false;
        builder = {};
        for (const events::EventRecord& record :
             listStartEvents(std::get<Keyframe>(std::move(entry.content)))) {
            report(record, onRecord);
        }
    }
}

Replayer::Replayer(StoreReader& store, ReplayLimits limits)
    : m_impl(std::make_unique<Impl>(store, limits)) {}
Replayer::~Replayer() = default;

base::Result<ReplayStep> Replayer::seek(base::WallTime time) {
    const auto segments = m_impl->store.listSegments();
    if (!segments) {
        return segments.error();
    }
    if (segments->empty()) {
        return base::Error{base::phrase("Cannot replay: the recording is empty")};
    }
    time = std::max(time, segments->front().time.from);
    const auto target = std::prev(
        std::ranges::partition_point(segments->begin() + 1, segments->end(),
                                     [time](const auto& info) { return info.time.from <= time; }));
    const auto isCurrent = [this](const SegmentInfo& info) {
        return m_impl->segment && m_impl->segment->id == info.id;
    };
    const bool isNextInSession =
        target != segments->begin() && isCurrent(target[-1]) && !target->startsSession;
    const bool entersNext =
        isNextInSession && m_impl->damage.empty() && time <= m_impl->position + kMaxContinuedStep;
    ReplayStep step;
    std::optional<events::JournalHistory> earlier;
    step.isReset = time < m_impl->position || !(isCurrent(*target) || entersNext);
    if (step.isReset) {
        m_impl = std::make_unique<Impl>(m_impl->store, m_impl->limits);
        // A damaged table does not affect the segments.
        const auto history = m_impl->store.readJournal(base::WallTime::max(), target->id);
        earlier = history ? *history : events::JournalHistory();
    }
    // The digest omits suspicions that have ended, which a continuing consumer must still clear.
    events::FeedDigest digest(kStepEvents, kStepBytes);
    const RecordHandler collect = [&](const events::FeedRecord& record) {
        const auto* suspicion = record.as<events::Suspicion>();
        if (!step.isReset && suspicion && suspicion->hasEnded()) {
            step.records.push_back(record);
        }
        digest.add(record);
    };
    for (auto info = step.isReset || !entersNext ? target : target - 1; info <= target; ++info) {
        if (const base::Status advanced = m_impl->advance(*info, time, collect); !advanced) {
            return advanced.error();
        }
    }
    std::ranges::move(digest.records(), std::back_inserter(step.records));
    if (earlier) {
        step.records.push_back({m_impl->now, m_impl->lastEntryTime, *earlier});
    }
    step.damage = m_impl->damage;
    return step;
}

base::Status Replayer::play(base::WallTime time, const RecordHandler& onRecord) {
    const auto segments = m_impl->store.listSegments();
    if (!segments) {
        return segments.error();
    }
    for (const SegmentInfo& info : *segments) {
        if (info.time.from <= time && (!m_impl->segment || info.id >= m_impl->segment->id)) {
            if (base::Status advanced = m_impl->advance(info, time, onRecord); !advanced) {
                return advanced;
            }
        }
    }
    return {};
}

diagnosis::ClusterStatusRef Replayer::status() const {
    return m_impl->status;
}

}  // namespace swimscope::recording
