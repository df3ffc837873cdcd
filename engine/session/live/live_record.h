#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_record.h"
#include "engine/net/loop.h"
#include "engine/observe/report.h"
#include "engine/session/limits.h"
#include "engine/session/live/clock_steps.h"
#include "engine/session/live/record_file.h"

namespace swimscope::session {

/// The record of a live cluster on the engine thread. News that come together are judged together;
/// what follows is told; and a file keeps who was known from one start to the next.
class LiveRecord {
public:
    using Tell = std::function<void(observe::Event)>;

    /// As LiveSettings::recordFile.
    LiveRecord(net::Loop& loop, const std::string& file, Tell tell);

    void start();
    /// From the start on, as ClusterWatch::look: silence is no event, so what follows from it is
    /// looked for in a rhythm.
    void look();
    /// `Event` is a watcher's or a node's.
    template <typename Event>
    void hear(base::Instant now, const Event& event) {
        if (m_record.hear(lookAtClocks(now), event)) {
            m_heard = true;
            judgeSoon();
        }
    }
    /// As ClusterRecord.
    void joinedAs(std::string name) { m_record.joinedAs(std::move(name)); }
    void left(std::string_view address) { m_record.left(address); }
    void reached(bool byDatagram) { m_record.reached(byDatagram); }
    void liveAt(const std::vector<base::IpAddress>& ours) { m_record.liveAt(ours); }
    /// After start().
    void endedUnheard(std::vector<diagnosis::UnheardNode> nodes) {
        m_record.endedUnheard(std::move(nodes));
    }
    /// See ClusterRecord::acknowledge(). Reports the new status at once.
    bool acknowledge(const std::string& member, bool acknowledged);
    /// Tells now what follows from everything that was heard.
    void judge();
    /// The same, when anything was heard since.
    void judgeNews() { m_heard ? judge() : void(); }
    /// Of the last judgement; never nothing.
    const diagnosis::ClusterStatus& status() const { return *m_status; }
    /// The same for whoever reads it across a call that may judge anew.
    diagnosis::ClusterStatusRef heldStatus() const { return m_status; }
    /// Nothing is asked any more: what is known now is the last word, and stands in the file.
    void close();

private:
    void judgeSoon();
    /// Before anything is heard or judged; gives the instant at which that is.
    base::Instant lookAtClocks(base::Instant now);
    void restore();
    void save();

    net::Loop& m_loop;
    RecordFile m_file;
    Tell m_tell;
    diagnosis::ClusterRecord m_record;
    diagnosis::ClusterStatusRef m_status;
    ClockSteps m_clocks;
    /// The record's time never goes back, though events are handed on a little late.
    base::Instant m_now{};
    base::Instant m_saved{};
    /// By the last judgement.
    base::Duration m_took{};
    /// Until news are judged: longer while they go on coming and nothing follows from them.
    base::Duration m_pause = kJudgeDelay;
    bool m_heard = false;
    bool m_planned = false;
    bool m_closed = false;
    /// A file that can not be written is told about once.
    bool m_unwritable = false;
    /// Expires with the record, for what is still planned then.
    std::shared_ptr<LiveRecord*> m_alive = std::make_shared<LiveRecord*>(this);
};

}  // namespace swimscope::session
