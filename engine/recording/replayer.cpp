#include "engine/recording/replayer.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/diagnosis/analyzer.h"
#include "engine/events/event_digest.h"
#include "engine/platform/process.h"
#include "engine/poller/fetch/view_budget.h"
#include "engine/recording/codec/segment_codec.h"
#include "engine/recording/store/files.h"

namespace swimscope::recording {

namespace {

using EventHandler = std::function<void(const events::EventRecord&)>;

/// A step into a later segment continues the replay if it is at most this long.
constexpr auto kMaxContinuedStep = std::chrono::minutes(2);
/// Limits on the events of one step.
constexpr std::size_t kStepEvents = 10'000;
constexpr std::size_t kStepBytes = 32'000'000;

/// Returns a reference to `view` that holds `lease` until the last copy is destroyed.
poller::MemberViewRef attachLease(poller::MemberViewRef view, poller::ViewBudget::Lease lease) {
    const auto owner = std::make_shared<std::pair<poller::MemberViewRef, decltype(lease)>>(
        std::move(view), std::move(lease));
    return {owner, owner->first.get()};
}

}  // namespace

struct Replayer::Impl {
    Impl(StoreReader& reader, ReplayLimits replayLimits) : store(reader), limits(replayLimits) {}

    StoreReader& store;
    const ReplayLimits limits;
    poller::ViewBudget budget{limits.maxBytes};
    /// CPU time that the current segment has used.
    std::chrono::nanoseconds cpuTime{};
    /// The current segment, unset before the first step and after an error.
    std::optional<SegmentInfo> segment;
    base::Bytes bytes;
    std::size_t offset = 0;
    std::optional<SegmentDecoder> decoder;
    /// The first entry after `position`.
    std::optional<Entry> next;
    base::WallTime position{};
    /// Null until a keyframe has been read.
    std::unique_ptr<diagnosis::Analyzer> analyzer;
    base::Instant analyzerTime{};
    diagnosis::ClusterStatusRef status;
    bool isJoined = false;

    /// Applies the entries of `info` up to `time`, continuing if it is the current segment.
    base::Status advance(const SegmentInfo& info, base::WallTime time, const EventHandler& onEvent);
    base::Status decodeUntil(base::WallTime time, const EventHandler& onEvent);
    /// Fills `next`, unless the segment has ended.
    base::Status decodeNext();
    base::Status checkLimits();
    void apply(Entry entry, const EventHandler& onEvent);
    void restore(const Entry& entry, const Keyframe& keyframe, const EventHandler& onEvent);
};

base::Status Replayer::Impl::advance(const SegmentInfo& info, base::WallTime time,
                                     const EventHandler& onEvent) {
    const bool isCurrent = segment && segment->id == info.id;
    if (!isCurrent) {
        offset = 0;
        cpuTime = {};
        decoder.emplace();
        next.reset();
    }
    base::Status result;
    if (!isCurrent || segment->time != info.time) {
        auto read = store.readSegment(info.id);
        result = read ? base::Status() : base::Error{read.error()};
        bytes = read ? *std::move(read) : base::Bytes();
    }
    segment = info;
    position = time;
    result = result ? decodeUntil(time, onEvent) : result;
    if (!result) {
        segment.reset();
        analyzer.reset();
        status = nullptr;
        next.reset();
    }
    return result;
}

base::Status Replayer::Impl::decodeUntil(base::WallTime time, const EventHandler& onEvent) {
    for (auto before = platform::threadCpuTime();;) {
        if (base::Status decoded = next ? base::Status() : decodeNext(); !decoded) {
            return decoded;
        }
        const auto now = platform::threadCpuTime();
        cpuTime += now - std::exchange(before, now);
        if (base::Status checked = checkLimits(); !checked) {
            return checked;
        }
        if (!next || std::chrono::floor<std::chrono::milliseconds>(next->wallTime) > time) {
            return {};
        }
        apply(*std::exchange(next, std::nullopt), onEvent);
    }
}

base::Status Replayer::Impl::decodeNext() {
    base::BytesView rest = base::BytesView(bytes).subspan(std::min(offset, bytes.size()));
    const bool isFirst = offset == 0;
    const std::uint64_t expansion = decoder->expansion();
    auto decoded = decoder->decode(rest);
    if (!decoded) {
        return base::Error{decoded.error()};
    }
    offset = bytes.size() - rest.size();
    next = *std::move(decoded);
    if (!next) {
        return {};
    }
    if (isFirst != std::holds_alternative<Keyframe>(next->content)) {
        return base::Error{base::phrase("Invalid recording: misplaced keyframe")};
    }
    if (auto* fetch =
            std::get_if<poller::FetchSucceeded>(std::get_if<diagnosis::Input>(&next->content))) {
        // The estimate includes shared rows, and the expansion includes temporary objects.
        const std::uint64_t size =
            std::min<std::uint64_t>(estimateSize(*next), decoder->expansion() - expansion);
        fetch->view = attachLease(fetch->view, budget.lease(sizeof(poller::MemberView) + size));
    }
    store.progress().percent = static_cast<int>(100 * std::uint64_t{offset} / bytes.size());
    return {};
}

base::Status Replayer::Impl::checkLimits() {
    if (store.progress().isCanceled) {
        return storage::makeCanceledError();
    }
    // The decoder copies the definitions, which can fill the segment.
    if (2 * bytes.size() >= budget.availableBytes()) {
        return base::Error{
            base::phrase("Cannot replay this part of the recording: it needs too much memory")};
    }
    if (cpuTime > limits.maxCpuTime) {
        return base::Error{
            base::phrase("Cannot replay this part of the recording: it needs too much CPU time")};
    }
    return {};
}

void Replayer::Impl::apply(Entry entry, const EventHandler& onEvent) {
    const auto report = [&](events::SessionEvent event) {
        if (const auto* state = std::get_if<events::ConnectionState>(&event)) {
            isJoined = state->mode == events::AccessMode::Join;
        }
        onEvent({0, entry.at, entry.wallTime, std::move(event)});
    };
    if (const auto* keyframe = std::get_if<Keyframe>(&entry.content)) {
        return restore(entry, *keyframe, onEvent);
    }
    if (auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
        return report(std::move(*event));
    }
    analyzerTime = std::max(analyzerTime, entry.at);
    if (auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
        analyzer->apply(analyzerTime, *input);
        // A joined session does not emit the member lists of its peers.
        const bool isFetch = std::holds_alternative<poller::FetchSucceeded>(*input) ||
                             std::holds_alternative<poller::FetchFailed>(*input);
        if (auto event = isFetch && isJoined ? std::nullopt : toSessionEvent(std::move(*input))) {
            report(*std::move(event));
        }
        return;
    }
    const bool isFirst = !std::exchange(status, analyzer->evaluate(analyzerTime));
    for (events::SessionEvent& event : takeAnalyzerEvents(*analyzer, *status, isFirst)) {
        report(std::move(event));
    }
    report(events::StatusUpdated{status});
}

void Replayer::Impl::restore(const Entry& entry, const Keyframe& keyframe,
                             const EventHandler& onEvent) {
    if (analyzer && !segment->startsSession && !keyframe.analyzerState.empty()) {
        // The running analyzer already has this state, unless entries were lost while recording.
        if (analyzer->loadState(keyframe.analyzerState)) {
            analyzerTime = entry.at;
        }
        return;
    }
    analyzer = std::make_unique<diagnosis::Analyzer>();
    analyzerTime = entry.at;
    status = nullptr;
    isJoined = false;
    for (const events::EventRecord& record : keyframe.context) {
        apply({record.instant, record.wallTime, record.event}, onEvent);
    }
    if (!keyframe.analyzerState.empty() && !analyzer->loadState(keyframe.analyzerState)) {
        analyzer->apply(entry.at, diagnosis::WallClockSynced{entry.wallTime});
        analyzer->apply(entry.at, keyframe.history);
        onEvent({0, entry.at, entry.wallTime,
                 events::SessionNotice{
                     events::SessionNotice::Severity::Warning,
                     base::phrase("Another version of Swimscope made this recording. Findings can "
                                  "be incomplete for a few minutes after a jump.")}});
    }
}

Replayer::Replayer(StoreReader& store, ReplayLimits limits)
    : m_impl(std::make_unique<Impl>(store, limits)) {}
Replayer::~Replayer() = default;

base::Result<ReplayStep> Replayer::seek(base::WallTime time) {
    const auto segments = m_impl->store.listSegments();
    if (!segments) {
        return base::Error{segments.error()};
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
    const bool entersNext = target != segments->begin() && isCurrent(target[-1]) &&
                            !target->startsSession && time <= m_impl->position + kMaxContinuedStep;
    ReplayStep step;
    step.isReset = time < m_impl->position || !(isCurrent(*target) || entersNext);
    if (step.isReset) {
        m_impl = std::make_unique<Impl>(m_impl->store, m_impl->limits);
    }
    // The digest omits suspicions that have ended, which a continuing consumer must still clear.
    events::EventDigest digest(kStepEvents, kStepBytes);
    const EventHandler collect = [&](const events::EventRecord& record) {
        const auto* suspected = std::get_if<diagnosis::SuspectedNode>(&record.event);
        if (!step.isReset && suspected && suspected->suspicions.empty()) {
            step.records.push_back(record);
        }
        digest.add(record);
    };
    for (auto info = step.isReset || !entersNext ? target : target - 1; info <= target; ++info) {
        if (const base::Status advanced = m_impl->advance(*info, time, collect); !advanced) {
            return base::Error{advanced.error()};
        }
    }
    std::ranges::move(digest.records(), std::back_inserter(step.records));
    return step;
}

base::Status Replayer::play(base::WallTime time, const EventHandler& onEvent) {
    const auto segments = m_impl->store.listSegments();
    if (!segments) {
        return base::Error{segments.error()};
    }
    for (const SegmentInfo& info : *segments) {
        if (info.time.from <= time && (!m_impl->segment || info.id >= m_impl->segment->id)) {
            if (base::Status advanced = m_impl->advance(info, time, onEvent); !advanced) {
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
