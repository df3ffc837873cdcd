#pragma once

#include <QWidget>
#include <optional>
#include <vector>

#include "engine/base/time.h"

class QLabel;
class QListWidget;
class QListWidgetItem;
class QPushButton;

namespace swimscope::gui {

class SuspicionChart;
class LabModel;
class SpaceTimeChart;
class SpaceTimeLegend;

/// Beside a space-time diagram: what happens in it step by step, how the doubt spreads, the key.
class SpaceTimeSidePanel final : public QWidget {
    Q_OBJECT

public:
    static constexpr int kMaxSteps = 100;

    SpaceTimeSidePanel(LabModel& model, SpaceTimeChart& chart, QWidget* parent = nullptr);
    /// The diagram shows something else.
    void onDigest();
    void onFrame();
    /// When the subject came to be doubted last, as far as the run is known.
    std::optional<base::Instant> lastSuspicionTime() const;

Q_SIGNALS:
    /// To see the last doubt.
    void lastSuspicionRequested();

private:
    /// One line of the list.
    struct Step {
        base::Instant at{};
        QString text;
        /// Of the digest's arrows; -1 for a moment.
        int arrow = -1;
    };
    std::vector<Step> collectSteps() const;
    void updateStepList();
    void retranslate();

    LabModel& m_model;
    SpaceTimeChart& m_chart;
    QLabel* m_summary;
    QPushButton* m_lastSuspicionButton;
    QListWidget* m_list;
    QLabel* m_chartTitle;
    QLabel* m_count;
    SuspicionChart* m_suspicionChart;
    QLabel* m_legendTitle;
    SpaceTimeLegend* m_legend;
    std::vector<Step> m_steps;
};

}  // namespace swimscope::gui
