#pragma once

#include <QDialog>
#include <QThreadPool>
#include <QTimer>
#include <map>
#include <string>
#include <vector>

#include "engine/monitor/events/message_record.h"
#include "engine/payload/field_path.h"
#include "gui/widgets/charts/time_series.h"

class QLabel;
class QListWidget;

namespace swimscope::gui {

class ConsoleModel;
class TimeSeriesChart;

/// Plots a numeric field of the Console's messages over time, with one line per sender. It follows
/// the Console and its filter, and reads the payloads on a worker thread.
class FieldPlotDialog final : public QDialog {
    Q_OBJECT

public:
    FieldPlotDialog(const ConsoleModel& console, payload::FieldPath path, QWidget* parent);

private:
    struct Samples {
        /// The key is empty for Swimscope, and otherwise "@" and MessageRecord::origin().
        std::map<std::string, std::vector<TimeSeries::Point>> senders;
        int plottedCount = 0;
        int unreadCount = 0;
    };

    static Samples readSamples(const std::vector<events::MessageRef>& messages,
                               const payload::FieldPath& path, const payload::SchemaRef& schema);
    void requestUpdate();
    void startUpdate();
    void setSamples(Samples samples);
    void showSeries();

    const ConsoleModel& m_console;
    const payload::FieldPath m_path;
    TimeSeriesChart* m_chart;
    QListWidget* m_senders;
    QLabel* m_note;
    Samples m_samples;
    bool m_isOutdated = true;
    bool m_isUpdating = false;
    /// Declared last, so that its destructor waits for the worker first.
    QThreadPool m_worker;
};

}  // namespace swimscope::gui
