#pragma once

#include <QFrame>
#include <QList>
#include <QString>
#include <optional>

#include "engine/sim/frame/lab_frame.h"

class QLabel;

namespace swimscope::gui {

/// How soon a suspicion ends in death as things stand, and how much sooner with every further node
/// that agrees, as bars. Hidden without a suspicion.
class DeadlineCard final : public QFrame {
    Q_OBJECT

public:
    explicit DeadlineCard(QWidget* parent = nullptr);
    void show(const std::optional<sim::LabSuspicion>& suspicion, base::Instant now);
    QString summaryText() const;

private:
    struct Row {
        QLabel* label;
        QWidget* bar;
        QLabel* timeLeft;
    };

    void addRow();
    void refresh();
    static QString formatConfirmations(std::uint32_t confirmations);

    std::optional<sim::LabSuspicion> m_suspicion;
    base::Instant m_now{};
    QLabel* m_title;
    QLabel* m_summary;
    QList<Row> m_rows;
};

}  // namespace swimscope::gui
