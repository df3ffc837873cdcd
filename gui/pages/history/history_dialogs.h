#pragma once

#include <QDialog>

#include "engine/monitor/recording/summary.h"
#include "gui/models/history/history_preferences.h"

class QCheckBox;
class QDateTimeEdit;
class QLabel;
class QSpinBox;

namespace swimscope::gui {

class HistoryModel;

/// Opens a window-modal dialog that sets the start and the end of HistoryModel::range().
void openTimeRangeDialog(HistoryModel& history, QWidget* parent);

/// Edits the history preferences, and shows where the history is stored.
class HistorySettingsDialog final : public QDialog {
    Q_OBJECT

public:
    explicit HistorySettingsDialog(const HistoryPreferences& preferences,
                                   QWidget* parent = nullptr);
    HistoryPreferences preferences() const;
    /// Shows the history folder and the total size of its `clusters` databases.
    void setStorage(const QString& folder, int clusters, qint64 bytes);

Q_SIGNALS:
    /// Emitted after the user has confirmed the deletion.
    void clearRequested();

private:
    void confirmClear();

    QCheckBox* m_enabled;
    QSpinBox* m_days;
    QSpinBox* m_megabytes;
    QCheckBox* m_payloads;
    QLabel* m_location;
    QLabel* m_size;
};

/// Asks for the time range of an exported recording, and describes what the file contains.
class ExportRecordingDialog final : public QDialog {
    Q_OBJECT

public:
    /// `info` must have an extent. `initial` is clamped to that extent. `payloadCount` is the
    /// number of payloads in memory that the export can add.
    ExportRecordingDialog(const recording::RecordingInfo& info, recording::TimeRange initial,
                          std::size_t payloadCount, QWidget* parent = nullptr);
    recording::TimeRange range() const;
    bool includesPayloads() const;

private:
    void setRange(recording::TimeRange range);

    const recording::TimeRange m_extent;
    QDateTimeEdit* m_from;
    QDateTimeEdit* m_until;
    QCheckBox* m_payloads;
};

}  // namespace swimscope::gui
