#pragma once

#include <QCoreApplication>
#include <QString>
#include <QStringList>

#include "engine/diagnosis/cluster_status.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

/// The nodes to which an Acknowledge button applies.
struct DeadNodes {
    /// Display names.
    QStringList names;
    /// True if all of them are acknowledged, so that the button undoes the acknowledgment.
    bool acknowledged = false;
};
/// Returns the nodes among `nodes` whose verdict is dead.
DeadNodes findDeadNodes(const std::vector<std::string>& nodes,
                        const diagnosis::ClusterStatus& status);

/// The whole cluster in one sentence, for the line under the strip, the title and the tray. Its
/// words are in the window's language at the moment of asking. A value: copies share the status.
class ClusterHeadline {
    Q_DECLARE_TR_FUNCTIONS(ClusterHeadline)

public:
    enum class Level { Unknown, Healthy, Info, Warning, Critical };

    ClusterHeadline() = default;
    ClusterHeadline(diagnosis::ClusterStatusRef status, WallClock clock)
        : m_status(std::move(status)), m_clock(clock) {}

    /// False before the first conclusion, and where nothing concludes.
    bool isKnown() const { return m_status && !m_status->headline.text.empty(); }
    Level level() const;
    /// "Warning", "All is well": what the mark beside the sentence stands for.
    QString levelLabel() const;
    QString text() const;
    /// Nothing is concluded any more: it speaks of the last time that something was.
    void markEnded() { m_ended = true; }
    /// "since 03:12", or "as of 10:42" while nobody answers us and after the end; empty where no
    /// time is known.
    QString timeText() const;
    /// "2 dead", for a title; empty when nothing is wrong.
    QString shortText() const;
    diagnosis::Headline::Page targetPage() const;
    QStringList nodes() const;
    /// Returns the dead nodes among nodes(); none after the session has ended.
    DeadNodes deadNodes() const;

private:
    const diagnosis::Headline& headline() const { return m_status->headline; }

    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    bool m_ended = false;
};

}  // namespace swimscope::gui
