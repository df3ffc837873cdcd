#include "engine/monitor/session/outbox/recorder.h"

#include <algorithm>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

Recorder::Recorder(recording::RecordingSettings settings)
    : m_thread(&Recorder::run, this, std::move(settings)) {}

Recorder::~Recorder() {
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_wakeUp.notify_one();
    m_thread.join();
}

void Recorder::add(recording::Entry entry) {
    if (recording::SessionWriter::isIgnored(entry)) {
        return;
    }
    const std::lock_guard lock(m_mutex);
    if (std::get_if<diagnosis::Change>(std::get_if<events::SessionEvent>(&entry.content))) {
        m_hasChange = true;
        m_wakeUp.notify_one();
    }
    m_queue.push(std::move(entry));
    if (m_queue.bytes() >= kEarlyCommitBytes) {
        m_wakeUp.notify_one();
    }
}

void Recorder::reconfigure(recording::RecordingSettings settings, bool clear) {
    const std::lock_guard lock(m_mutex);
    if (m_reconfiguration && m_reconfiguration->second) {
        clear = true;
    }
    m_reconfiguration.emplace(std::move(settings), clear);
    m_wakeUp.notify_one();
}

recording::RecordingState Recorder::state() const {
    const std::lock_guard lock(m_mutex);
    recording::RecordingState state = m_state;
    state.changeCommits = m_changeCommits;
    return state;
}

recording::RecordingState Recorder::flush() {
    std::unique_lock lock(m_mutex);
    std::future<recording::RecordingState> result = m_flushes.emplace_back().get_future();
    lock.unlock();
    m_wakeUp.notify_one();
    return result.get();
}

std::optional<events::SessionNotice> Recorder::takeNotice() {
    const std::lock_guard lock(m_mutex);
    if (m_notices.empty()) {
        return std::nullopt;
    }
    events::SessionNotice notice = std::move(m_notices.front());
    m_notices.pop_front();
    return notice;
}

std::optional<events::JournalHistory> Recorder::takeJournalHistory() {
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_journalHistory, std::nullopt);
}

void Recorder::publish(recording::SessionWriter& writer) {
    using Severity = events::SessionNotice::Severity;
    for (base::Phrase& warning : writer.takeWarnings()) {
        m_notices.push_back({Severity::Warning, std::move(warning)});
    }
    const bool isSameError = m_state.error == writer.state().error;
    m_state = writer.state();
    if (isSameError) {
        return;
    }
    // The history is still being saved, so this is no warning.
    if (m_state.isSavedElsewhere) {
        m_notices.push_back({Severity::Info, m_state.error});
        return;
    }
    const bool hasError = !m_state.error.empty();
    base::Phrase text = base::phrase("History is kept in memory only.");
    if (hasError) {
        text = base::phrase("History is not being saved. Monitoring continues. {0}", m_state.error);
    } else if (m_state.isPersistent) {
        text = base::phrase("History is being saved again.");
    }
    m_notices.push_back({hasError ? Severity::Warning : Severity::Info, text, /*persistent=*/true});
}

void Recorder::run(recording::RecordingSettings settings) {
    recording::SessionWriter writer(std::move(settings));
    const auto isUrgent = [this] {
        const bool hasRequest = m_isStopping || m_reconfiguration || !m_flushes.empty();
        return hasRequest || m_queue.bytes() >= kEarlyCommitBytes;
    };
    bool hasChange = false;
    // The first commit comes early, so that the history appears together with the first status.
    base::Duration delay = kCommitInterval / 8;
    for (bool isLast = false; !isLast; delay = std::min(2 * delay, kCommitInterval)) {
        std::optional<events::JournalHistory> history = writer.takeJournalHistory();
        std::unique_lock lock(m_mutex);
        if (history) {
            m_journalHistory = std::move(history);
        }
        publish(writer);
        if (hasChange) {
            ++m_changeCommits;
        }
        m_wakeUp.wait_for(lock, delay, [&] { return isUrgent() || m_hasChange; });
        if (m_hasChange) {
            m_wakeUp.wait_for(lock, kChangeCommitDelay, isUrgent);
        }
        hasChange = std::exchange(m_hasChange, false);
        const bool hasOverflowed = m_queue.hasOverflowed();
        if (hasOverflowed) {
            m_notices.push_back(
                {events::SessionNotice::Severity::Warning,
                 base::phrase(
                     "The history has a gap: data arrived faster than it could be saved.")});
        }
        std::vector<recording::Entry> entries = m_queue.take();
        auto reconfiguration = std::exchange(m_reconfiguration, std::nullopt);
        auto flushes = std::exchange(m_flushes, {});
        isLast = m_isStopping;
        lock.unlock();

        for (recording::Entry& entry : entries) {
            writer.add(std::move(entry));
        }
        if (reconfiguration) {
            writer.reconfigure(std::move(reconfiguration->first), reconfiguration->second);
        } else if (hasOverflowed) {
            writer.interrupt();
        } else if (!entries.empty()) {
            writer.commit();
        }
        for (auto& result : flushes) {
            writer.finish();
            result.set_value(writer.state());
        }
    }
    writer.finish();
}

}  // namespace swimscope::session
