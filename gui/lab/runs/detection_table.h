#pragma once

#include <QTableWidget>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// Each killed node with when it was first suspected, first declared dead and known to all, in this
/// run and in the other.
class DetectionTable final : public QTableWidget {
    Q_OBJECT

public:
    explicit DetectionTable(QWidget* parent = nullptr);
    void showKills(const LabModel& model, const sim::LabComparison& comparison);

private:
    void retranslate();
    QString formatPair(std::optional<base::Duration> baseline,
                       std::optional<base::Duration> variant) const;
    QString formatKnownToAll(const sim::KillDetection& detection) const;

    std::vector<sim::KillDetection> m_baseline;
    std::vector<sim::KillDetection> m_variant;
};

}  // namespace swimscope::gui
