#pragma once

#include <QDialog>
#include <array>
#include <optional>

#include "gui/models/history/difference_model.h"
#include "gui/models/history/history_model.h"

class QGridLayout;
class QLabel;

namespace swimscope::gui {

/// Lists what changed between two instants. Each instant is the cursor of a separate HistoryModel,
/// which the owner connects to the recording.
class CompareDialog final : public QDialog {
    Q_OBJECT

public:
    enum Side { Before, After };

    explicit CompareDialog(QWidget* parent = nullptr);

    HistoryModel& history(Side side) { return *m_instants[side].history; }
    /// Sets the cluster status at one cursor. If it is null, `error` may give the reason.
    void setStatus(Side side, diagnosis::ClusterStatusRef status, const QString& error);

Q_SIGNALS:
    /// Emitted to move one cursor to the next or previous event.
    void stepRequested(swimscope::gui::CompareDialog::Side side, bool forward);

private:
    struct Instant {
        HistoryModel* history = nullptr;
        /// Unset until the first replay has finished.
        std::optional<diagnosis::ClusterStatusRef> status;
        QString error;
    };

    void addInstant(Side side, const QString& title, QGridLayout& grid);
    void refresh();

    std::array<Instant, 2> m_instants;
    DifferenceModel* m_differences;
    QLabel* m_note;
    QLabel* m_count;
    QLabel* m_empty;
};

}  // namespace swimscope::gui
