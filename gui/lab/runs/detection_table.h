#pragma once

#include <QTableWidget>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// Table of killed nodes that shows, for both compared runs, when each was first suspected, first
/// declared dead and known to be dead by all nodes.
class DetectionTable final : public QTableWidget {
    Q_OBJECT

public:
    explicit DetectionTable(QWidget* parent = nullptr);
    void showDetections(const LabModel& model, const sim::LabComparison& comparison);

private:
    QString formatBaselineVsVariant(std::optional<base::Duration> baseline,
                                    std::optional<base::Duration> variant) const;
    QString formatFullDetectionTime(const sim::KillDetection& detection) const;

    std::vector<sim::KillDetection> m_baseline;
    std::vector<sim::KillDetection> m_variant;
};

}  // namespace swimscope::gui
