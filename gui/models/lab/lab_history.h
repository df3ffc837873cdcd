#pragma once

#include <QByteArray>
#include <QObject>
#include <deque>

#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

/// Records a lab's counters over virtual time for CSV export. A sample is taken about every 0.5
/// virtual seconds, or less often if the simulation runs fast. After a rewind or a switch to
/// another timeline branch, rows that are not part of the current timeline are dropped. A new
/// cluster clears all rows. GUI thread only.
class LabHistory final : public QObject {
    Q_OBJECT

public:
    /// When this count is exceeded, every second row is dropped.
    static constexpr std::size_t kMaxRows = 20000;

    explicit LabHistory(LabModel& model, QObject* parent = nullptr);

    std::size_t rowCount() const { return m_rows.size(); }
    /// Returns CSV with a header line. Numbers use the C locale, and times are in virtual seconds.
    QByteArray toCsv() const;

private:
    struct Row {
        base::Instant at{};
        sim::BranchId branch = sim::kNoBranch;
        sim::HostId viewpoint = sim::kNoHost;
        std::array<std::uint32_t, 5> states{};
        sim::MessageKindCounts counts;
        sim::Traffic traffic;
        std::uint64_t falseDeaths = 0;
        std::uint64_t suspicions = 0;
        std::uint64_t refutations = 0;
    };

    void recordSample();
    /// Removes rows that are no longer part of the timeline after a rewind or a switch to another
    /// branch.
    void dropRewoundRows();
    void downsample();

    LabModel& m_model;
    std::deque<Row> m_rows;
    base::Duration m_interval;
};

}  // namespace swimscope::gui
