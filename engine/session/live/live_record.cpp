#include "engine/session/live/live_record.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

LiveRecord::LiveRecord(net::Loop& loop, const std::string& file, Tell tell)
    : m_loop(loop),
      m_file(file),
      m_tell(std::move(tell)),
      m_status(std::make_shared<const diagnosis::ClusterStatus>()),
      m_clocks(readClocks(loop.now())) {}

void LiveRecord::start() {
    m_record.wall(m_loop.now(), std::chrono::system_clock::now());
    restore();
    // The watcher asks at once whom an earlier start knew.
    judge();
}

void LiveRecord::restore() {
    const auto members = m_file.read();
    if (!members) {
        m_tell(observe::Notice{observe::Notice::Severity::Warning, members.error().sentence()});
    } else if (!members->empty()) {
        m_record.restore(m_loop.now(), *members);
    }
}

bool LiveRecord::acknowledge(const std::string& member, bool acknowledged) {
    const bool accepted = m_record.acknowledge(member, acknowledged);
    judge();
    return accepted;
}

void LiveRecord::judgeSoon() {
    if (std::exchange(m_planned, true)) {
        return;
    }
    m_loop.after(std::clamp(kJudgePause * m_took, m_pause, kMaxJudgeDelay),
                 [weak = std::weak_ptr<LiveRecord*>(m_alive)] {
                     if (const auto alive = weak.lock()) {
                         (*alive)->judge();
                     }
                 });
}

void LiveRecord::judge() {
    m_planned = false;
    if (m_closed) {
        return;
    }
    const base::Duration before = threadTime();
    diagnosis::ClusterStatusRef status = m_record.conclude(lookAtClocks(m_loop.now()));
    std::vector<diagnosis::Change> changes = m_record.takeChanges();
    std::vector<diagnosis::Accused> accusations = m_record.takeAccused();
    const bool idle = std::exchange(m_heard, false) && changes.empty() && accusations.empty();
    m_pause = idle ? std::min(2 * m_pause, kTrafficInterval) : kJudgeDelay;
    for (diagnosis::Change& change : changes) {
        m_tell(std::move(change));
    }
    for (diagnosis::Accused& accused : accusations) {
        m_tell(std::move(accused));
    }
    if (status != m_status) {
        m_status = std::move(status);
        m_tell(observe::Concluded{m_status});
    }
    m_took = threadTime() - before;
}

void LiveRecord::look() {
    if (m_closed) {
        return;
    }
    if (!m_status->headline.healthy) {
        judgeSoon();
    } else if (m_loop.now() >= m_status->at + kHealthyInterval) {
        // Where all is well, only that somebody does not answer for long can follow from silence.
        judge();
    }
    if (m_loop.now() - m_saved >= kSaveInterval) {
        m_saved = m_loop.now();
        save();
    }
}

base::Instant LiveRecord::lookAtClocks(base::Instant now) {
    m_now = std::max(m_now, now);
    const ClockReading reading = readClocks(m_now);
    if (m_clocks.slept(reading)) {
        m_record.slept(m_now);
    }
    if (m_clocks.wallMoved(reading)) {
        m_record.wall(m_now, reading.wall);
    }
    return m_now;
}

void LiveRecord::close() {
    if (!m_closed) {
        judge();
        save();
        m_closed = true;
    }
}

void LiveRecord::save() {
    if (!m_file.wanted()) {
        return;
    }
    const base::Status written = m_file.write(m_record.save());
    if (!written && !std::exchange(m_unwritable, true)) {
        m_tell(observe::Notice{observe::Notice::Severity::Warning, written.error().sentence()});
    }
}

}  // namespace swimscope::session
