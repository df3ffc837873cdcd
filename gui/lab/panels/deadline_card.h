#pragma once

#include <QFrame>
#include <QList>
#include <QString>
#include <optional>

#include "engine/sim/frame/lab_frame.h"

class QLabel;

namespace swimscope::gui {

/// Shows the time until a suspect node is declared dead, with bars showing how each further
/// confirmation would shorten it. Hidden if there is no suspicion.
class DeadlineCard final : public QFrame {
    Q_OBJECT

public:
    explicit DeadlineCard(QWidget* parent = nullptr);
    void show(const std::optional<sim::LabSuspicion>& suspicion, base::Instant now);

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
