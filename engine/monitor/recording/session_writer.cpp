#include "engine/monitor/recording/session_writer.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/history_lookup.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/files.h"
#include "engine/monitor/recording/store/history_folder.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::recording {

namespace {

/// A running session produces an entry at least every five seconds, so a longer silence means that
/// the host or the process was suspended.
constexpr auto kMaxSilence = std::chrono::seconds(15);
constexpr auto kRetentionInterval = std::chrono::minutes(1);
constexpr auto kReopenInterval = std::chrono::seconds(30);
/// Time for which a clock that was set back must run before a database is rewound.
constexpr auto kSetbackConfirmation = std::chrono::seconds(30);
constexpr Retention kMemoryRetention{std::chrono::hours(24), 32'000'000};
/// Session events are dropped beyond this size, which bounds a segment during a message flood.
constexpr std::size_t kMaxSegmentEventBytes = 32'000'000;
constexpr auto kSegmentDuration = std::chrono::minutes(10);
/// A segment ends early at this size.
constexpr std::size_t kMaxWrittenSegmentBytes = 48'000'000;
constexpr std::uint64_t kMaxWrittenSegmentExpansion = 1'000'000'000;
/// Limits on the events that a keyframe repeats.
constexpr std::size_t kContextEvents = 100;
constexpr std::size_t kContextBytes = 64'000;
constexpr auto kContextMessageAge = std::chrono::hours(1);

/// Returns the decoded size at which a segment ends, because that size determines the time of a
/// seek. It grows with the square of the cluster, as the view matrix in a keyframe does.
std::uint64_t findMaxExpansion(std::uint64_t nodes) {
    constexpr std::uint64_t kBaseBytes = 10'000'000;
    constexpr std::uint64_t kBytesPerCell = 80;
    return std::min(kBaseBytes + nodes * nodes * kBytesPerCell, kMaxWrittenSegmentExpansion);
}

/// Returns the next entry of a segment that this session has encoded.
std::optional<Entry> decodeEntry(SegmentDecoder& decoder, base::BytesView& bytes) {
    auto entry = decoder.decode(bytes);
    return entry ? *std::move(entry) : std::nullopt;
}

/// Returns the event that the session has emitted for an entry, if there is one.
std::optional<events::EventRecord> toEventRecord(const Entry& entry) {
    std::optional<events::SessionEvent> event;
    if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
        event = toSessionEvent(*input);
    } else if (const auto* emitted = std::get_if<events::SessionEvent>(&entry.content)) {
        event = *emitted;
    }
    if (!event) {
        return std::nullopt;
    }
    return events::EventRecord{0, entry.at, entry.wallTime, *std::move(event)};
}

/// Encodes the part of `segment` after `start` as a segment of its own.
base::Bytes cutSegment(base::BytesView segment, base::WallTime start, SegmentEncoder& encoder) {
    SegmentDecoder decoder;
    events::EventDigest digest(kContextEvents, kContextBytes);
    base::Instant startInstant{};
    std::optional<Entry> entry = decodeEntry(decoder, segment);
    for (; entry && entry->wallTime <= start; entry = decodeEntry(decoder, segment)) {
        startInstant = entry->at + (start - entry->wallTime);
        if (const auto* keyframe = std::get_if<Keyframe>(&entry->content)) {
            for (const events::EventRecord& record : keyframe->context) {
                digest.add(record);
            }
        } else if (const std::optional record = toEventRecord(*entry)) {
            digest.add(*record);
        }
    }
    base::Bytes rest;
    if (!encoder.encode({startInstant, start, makeKeyframe(digest)}, rest)) {
        encoder.encode({startInstant, start, Keyframe{}}, rest);
    }
    for (; entry; entry = decodeEntry(decoder, segment)) {
        encoder.encode(*entry, rest);
    }
    return rest;
}

/// Extends the last period of `store` with the status of a keyframe, unless polling was paused.
void continuePeriodFrom(const Entry& keyframe, StoreWriter& store) {
    for (const events::EventRecord& record : std::get<Keyframe>(keyframe.content).context) {
        const auto* updated = std::get_if<events::StatusEvaluated>(&record.event);
        if (updated && !updated->status->isPaused) {
            store.continueLastPeriod();
            store.summarize({0, keyframe.at, keyframe.wallTime, record.event});
        }
    }
}

/// Fills the summary tables from a segment, so that a report and a replay cover the same time.
void summarizeSegment(base::BytesView segment, bool continuesPeriod, StoreWriter& store) {
    SegmentDecoder decoder;
    const std::optional<Entry> keyframe = decodeEntry(decoder, segment);
    if (!keyframe) {
        return;
    }
    if (continuesPeriod) {
        continuePeriodFrom(*keyframe, store);
    }
    base::WallTime latest = keyframe->wallTime;
    while (const std::optional<Entry> entry = decodeEntry(decoder, segment)) {
        if (entry->wallTime > latest + kMaxSilence) {
            store.beginGap(latest);
        }
        latest = std::max(latest, entry->wallTime);
        if (const std::optional record = toEventRecord(*entry)) {
            store.summarize(*record);
        }
    }
}

}  // namespace

SessionWriter::SessionWriter(RecordingSettings settings) : m_digest(kContextEvents, kContextBytes) {
    reconfigure(std::move(settings), /*clear=*/false);
}

void SessionWriter::reconfigure(RecordingSettings settings, bool clear) {
    if (!settings.isLiveCopy) {
        interrupt();
        m_store.reset();
    }
    const std::string previous = m_state.isPersistent ? m_location : m_knownPath;
    const base::Status deleted =
        clear && !previous.empty() ? deleteHistory(previous) : base::Status();
    m_settings = std::move(settings);
    m_state = {};
    m_path = m_settings.file;
    m_isIdentified = false;
    identifyCluster();
    m_knownPath = m_isIdentified || !m_path.empty() ? std::string() : findKnownHistory(m_settings);
    if (!m_settings.file.empty()) {
        openPersistent();
    } else {
        openInMemory({});
    }
    if (!deleted) {
        openInMemory(deleted.error());
    }
}

void SessionWriter::finish() {
    if (m_store && !m_encoder && !m_waitingEntries.empty()) {
        beginSegment(m_waitingEntries.back().at);
    }
    commit();
    const bool canRetry = m_nextAttempt != base::WallTime::max();
    if (!m_path.empty() && !m_state.isPersistent && canRetry) {
        openPersistent();
    }
}

void SessionWriter::interrupt() {
    commit();
    if (m_store && m_encoder) {
        m_store->beginGap(m_now);
    }
    m_encoder.reset();
    m_segment.clear();
}

bool SessionWriter::isIgnored(const Entry& entry) {
    const events::JournalEntry* journal = findJournalEntry(entry);
    return journal && journal->isRoutine && journal->kind != events::JournalKind::Suspected;
}

void SessionWriter::add(Entry entry) {
    if (isIgnored(entry)) {
        return;
    }
    const events::JournalEntry* journal = findJournalEntry(entry);
    const base::WallTime time = std::chrono::floor<std::chrono::milliseconds>(entry.wallTime);
    followClock(time);
    entry.wallTime = m_now;
    if (journal && journal->isRoutine) {
        if (m_store && m_encoder) {
            m_store->summarize({0, entry.at, m_now, *journal});
        }
        return;
    }
    const auto* event = std::get_if<events::SessionEvent>(&entry.content);
    if (journal || std::get_if<events::StatusEvaluated>(event)) {
        m_journalStart = m_journalStart.value_or(m_now);
    }
    if (journal && !m_encoder && m_waitingEntries.size() < kContextEvents) {
        m_waitingEntries.push_back(entry);
    }
    const bool canStartSegment = canFollowKeyframe(entry) || (journal && m_encoder);
    const bool isKeyframe = std::holds_alternative<Keyframe>(entry.content);
    const bool startsSegment = isKeyframe || (canStartSegment && isSegmentDue());
    if (m_store && startsSegment) {
        beginSegment(entry.at);
    }
    if (m_store && m_encoder && !isKeyframe) {
        encode(entry);
    }
    if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
        handleInput(*input);
    }
    if (event) {
        // Both times of a late event advance together, so that its start times stay in place.
        const events::EventRecord record{0, entry.at + (m_now - time), entry.wallTime, *event};
        if (const auto* updated = std::get_if<events::StatusEvaluated>(event)) {
            handleStatus(*updated->status);
        }
        m_digest.add(record);
        if (m_store && m_encoder) {
            m_store->summarize(record);
        }
    }
}

void SessionWriter::followClock(base::WallTime time) {
    const bool isSetBack = time + m_settings.clockTolerance < m_now;
    if (isSetBack || time > m_now + kMaxSilence) {
        if (isSetBack) {
            interrupt();
        } else if (m_store && m_encoder) {
            m_store->beginGap(m_now);
        }
        m_now = m_lastJump = m_nextAttempt = time;
        m_lastRetention = {};
    }
    m_now = std::max(m_now, time);
    if (!m_store || !isAhead(*m_store)) {
        return;
    }
    const base::Status rewound = rewindIfAhead(*m_store, m_location);
    if (rewound) {
        m_encoder.reset();
        m_segment.clear();
        ++m_generation;
    } else if (m_state.isPersistent) {
        openInMemory(rewound.error());
    }
}

bool SessionWriter::isAhead(const StoreWriter& store) const {
    return store.endTime() > m_now + m_settings.clockTolerance;
}

base::Status SessionWriter::rewindIfAhead(StoreWriter& store, const std::string& location) {
    if (!isAhead(store)) {
        return {};
    }
    const bool isFile = !storage::isMemoryLocation(location);
    const auto isSetbackConfirmed = [&] {
        return m_now >= m_lastJump + kSetbackConfirmation || store.hasUnconfirmedFuture(m_now);
    };
    const bool canRewind = !isFile || canSetAside(location);
    if (!canRewind || !isSetbackConfirmed()) {
        return base::Error{base::phrase(
            "Cannot write {0}: the recording ends in the future. Check the system clock.",
            location)};
    }
    const std::string path = isFile ? storage::makeSetAsidePath(location) : std::string();
    // The current segment is carried over, so the database must end before that segment.
    base::Status rewound =
        store.rewind(m_encoder ? std::max(m_segmentStart, m_lastJump) : m_now, path);
    if (rewound) {
        if (isFile) {
            m_warnings.push_back(
                base::phrase("The system clock was set back. The history with later times was "
                             "moved to {0}.",
                             path));
        } else {
            m_warnings.push_back(
                base::phrase("The system clock was set back. The unsaved history with later "
                             "times was discarded."));
        }
    }
    return rewound;
}

void SessionWriter::encode(const Entry& entry) {
    const std::size_t offset = m_segment.size();
    const bool isEssential = canFollowKeyframe(entry) || findJournalEntry(entry);
    const bool hasRoom = isEssential || (offset < kMaxSegmentEventBytes &&
                                         m_encoder->expansion() < 2 * kMaxWrittenSegmentExpansion);
    if (hasRoom && m_encoder->encode(entry, m_segment)) {
        m_store->append(base::BytesView(m_segment).subspan(offset));
    } else if (!m_hasDroppedEntry) {
        m_hasDroppedEntry = true;
        m_warnings.push_back(
            base::phrase("The history is incomplete: some data exceeds the size limits."));
    }
}

bool SessionWriter::isSegmentDue() const {
    if (!m_encoder || m_now >= m_segmentStart + kSegmentDuration) {
        return true;
    }
    const std::size_t memberCount = m_lastView ? m_lastView->rows.size() : 0;
    return m_segment.size() > kMaxWrittenSegmentBytes ||
           m_encoder->expansion() > findMaxExpansion(memberCount);
}

void SessionWriter::beginSegment(base::Instant at) {
    Keyframe keyframe = makeKeyframe(m_digest);
    std::erase_if(keyframe.context, [this](const events::EventRecord& record) {
        const bool isLogged = std::holds_alternative<app_protocols::AppEvent>(record.event) ||
                              std::holds_alternative<events::MessageRef>(record.event) ||
                              std::holds_alternative<swim::Event>(record.event);
        return isLogged && record.wallTime + kContextMessageAge < m_now;
    });
    m_encoder = std::make_unique<SegmentEncoder>(m_settings.includePayloads);
    m_segment.clear();
    m_segmentStart = m_now;
    m_hasDroppedEntry = false;
    m_store->beginSegment(m_now);
    // A segment without its context is still readable.
    if (!m_encoder->encode({at, m_now, std::move(keyframe)}, m_segment)) {
        m_encoder->encode({at, m_now, Keyframe{}}, m_segment);
    }
    m_store->append(m_segment);
    for (const Entry& entry : std::exchange(m_waitingEntries, {})) {
        encode(entry);
        m_store->summarize(
            {0, entry.at, std::min(entry.wallTime, m_now), *findJournalEntry(entry)});
    }
}

std::optional<events::JournalHistory> SessionWriter::takeJournalHistory() {
    const std::pair source(m_state.location, m_state.generation);
    if (m_state.location.empty() || source == m_journalSource) {
        return std::nullopt;
    }
    m_journalSource = source;
    const auto reader = StoreReader::open(m_state.location);
    const auto history =
        reader ? (*reader)->readJournal(m_journalStart.value_or(m_now)) : reader.error();
    return history ? *history : events::JournalHistory();
}

void SessionWriter::handleInput(const diagnosis::Input& input) {
    updateLocalName(m_localName, input);
    bool requiresEncryption = false;
    if (const auto* history = std::get_if<diagnosis::HistoryRestored>(&input)) {
        requiresEncryption = history->requiresEncryption;
    } else if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&input);
               fetched && fetched->view) {
        requiresEncryption = provesEncryption(*fetched->view);
        handleView(fetched->view);
    }
    if (requiresEncryption && !m_requiresEncryption) {
        m_requiresEncryption = true;
        m_isConnectionStored = false;
    }
}

void SessionWriter::handleView(const poller::MemberViewRef& view) {
    const IdentifyingNodes list = listIdentifyingNodes(*view, m_localName);
    if (m_cluster && hasProgramNodes(list) && !m_cluster->handleList(view->receivedAt, list)) {
        if (m_settings.file.empty() || !m_cluster->isSilent(view->receivedAt)) {
            return;
        }
        m_cluster->replaceWith(list);
    }
    m_lastView = view;
    identifyCluster();
}

void SessionWriter::identifyCluster() {
    if (m_isIdentified || !m_lastView) {
        return;
    }
    const IdentifyingNodes list = listIdentifyingNodes(*m_lastView, m_localName);
    if (list.empty()) {
        return;
    }
    m_isIdentified = true;
    m_knownPath.clear();
    FoundHistory found = findHistory(m_settings, list);
    if (m_path.empty() && !m_settings.folder.empty()) {
        m_path = found.path.empty() ? makeHistoryPath(m_settings, list, m_now) : found.path;
    }
    // A program that joins a cluster of Swimscope nodes replaces all its identifying nodes.
    if (!m_cluster && hasProgramNodes(list)) {
        m_cluster = std::move(found.nodes);
        m_cluster->add(list);
    }
}

void SessionWriter::handleStatus(const diagnosis::ClusterStatus& status) {
    if (m_cluster) {
        m_cluster->handleStatus(status);
        m_exceptions = m_cluster->listExceptions(status);
    }
    if (m_store) {
        m_store->setExceptions(m_exceptions);
    }
    if (status.isPaused && m_store && m_encoder) {
        m_store->beginGap(m_now);
    }
    if (!m_path.empty() && !m_state.isPersistent && m_now >= m_nextAttempt) {
        openPersistent();
    }
    if (m_isIdentified && m_store && !m_isConnectionStored) {
        m_isConnectionStored = true;
        m_store->setConnection({m_settings.profileId, m_settings.seeds, m_requiresEncryption});
    }
}

void SessionWriter::openPersistent() {
    base::Status opened =
        m_settings.folder.empty() ? base::Status() : createHistoryFolder(m_settings.folder);
    if (opened) {
        opened = open(m_path);
        if (!opened && setAside(m_path, opened.error())) {
            opened = open(m_path);
        }
    }
    const bool isLocked = !opened && opened.error().code == base::ErrorCode::Locked;
    const bool isSavedElsewhere = isLocked && m_settings.file.empty();
    if (isSavedElsewhere) {
        opened = storage::makeSharedHistoryError();
    }
    if (opened) {
        m_state.isPersistent = true;
        m_state.error = {};
    } else if (m_store) {
        setError(opened.error());
    } else {
        openInMemory(opened.error());
    }
    m_state.isSavedElsewhere = isSavedElsewhere;
}

void SessionWriter::openInMemory(const base::Error& error) {
    m_store.reset();
    m_state.isPersistent = false;
    setError(error);
    if (const base::Status opened = open(makeMemoryLocation()); !opened) {
        setError(opened.error());
    }
}

void SessionWriter::setError(const base::Error& error) {
    if (error.text.empty()) {
        m_nextAttempt = m_now;
    } else if (error.code == base::ErrorCode::InvalidContent) {
        // A retry cannot repair the file.
        m_nextAttempt = base::WallTime::max();
    } else {
        m_nextAttempt = m_now + kReopenInterval;
    }
    m_state.error = error.text.phrase();
    m_state.isSavedElsewhere = false;
}

bool SessionWriter::setAside(const std::string& path, const base::Error& error) {
    if (error.code != base::ErrorCode::InvalidContent || !canSetAside(path)) {
        return false;
    }
    const base::Result<std::string> target = setHistoryAside(path);
    if (target) {
        m_warnings.push_back(base::phrase(
            "The history continues in a new file. The previous file was moved to {0}. {1}", *target,
            error.text));
    }
    return static_cast<bool>(target);
}

base::Status SessionWriter::open(const std::string& location) {
    auto store = StoreWriter::open(location, m_settings.clusterName, m_settings.includePayloads);
    if (!store) {
        return store.error();
    }
    (*store)->setExceptions(m_exceptions);
    if (m_settings.isLiveCopy) {
        (*store)->continueLastPeriod();
    }
    if (m_encoder) {
        const base::Status rewound = rewindIfAhead(**store, location);
        if (base::Status copied = rewound ? carryOver(**store) : rewound; !copied) {
            return copied;
        }
    }
    m_store = *std::move(store);
    m_location = location;
    m_isConnectionStored = false;
    ++m_generation;
    m_lastRetention = {};
    return {};
}

base::Status SessionWriter::carryOver(StoreWriter& store) {
    // If the store already covers the start of the segment, a replay would repeat that time.
    const base::WallTime end = store.endTime();
    const bool overlaps = m_segmentStart < end && end <= m_now;
    const base::WallTime start = overlaps ? end : m_segmentStart;
    auto encoder = std::make_unique<SegmentEncoder>(m_settings.includePayloads);
    base::Bytes rest = overlaps ? cutSegment(m_segment, start, *encoder) : base::Bytes();
    store.beginSegment(start);
    store.append(overlaps ? rest : m_segment);
    summarizeSegment(overlaps ? rest : m_segment, /*continuesPeriod=*/overlaps, store);
    base::Status stored = store.commit(m_now);
    if (stored && overlaps) {
        m_encoder = std::move(encoder);
        m_segment = std::move(rest);
        m_segmentStart = start;
    }
    return stored;
}

void SessionWriter::commit() {
    if (!m_store || !m_encoder) {
        return;
    }
    base::Status stored = m_store->commit(m_now);
    if (stored && m_now >= m_lastRetention + kRetentionInterval) {
        const bool isNewHour = std::chrono::floor<std::chrono::hours>(m_now) > m_lastRetention;
        if (isNewHour && m_state.isPersistent && m_settings.file.empty()) {
            deleteExpiredHistories(m_settings.folder, m_store->confirmedTime(m_settings.retention),
                                   m_settings.retention);
        }
        m_lastRetention = m_now;
        stored =
            m_store->applyRetention(m_state.isPersistent ? m_settings.retention : kMemoryRetention);
    }
    if (stored) {
        m_state.location = m_knownPath.empty() ? m_location : m_knownPath;
        m_state.generation = m_generation;
        m_state.sizeBytes = m_store->sizeBytes();
    } else {
        const std::string failed = m_location;
        openInMemory(stored.error());
        if (setAside(failed, stored.error())) {
            m_nextAttempt = m_now + kReopenInterval;
        }
    }
}

}  // namespace swimscope::recording
