#include "gui/pages/payload/field_plot_dialog.h"

#include <QElapsedTimer>
#include <QLabel>
#include <QListWidget>
#include <QLocale>
#include <algorithm>
#include <chrono>
#include <cmath>
#include <iterator>
#include <limits>
#include <utility>

#include "engine/monitor/filter/message_filter.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/payload/field_cell.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// A new sender is plotted until each color is in use.
constexpr QColor Theme::* kSenderColors[] = {&Theme::series1, &Theme::series2, &Theme::series3,
                                             &Theme::series5, &Theme::series6};
/// The pause after an update is this multiple of its duration, and at least the minimum.
constexpr int kPlotPauseFactor = 4;
constexpr std::chrono::milliseconds kMinPlotPause{500};
constexpr std::chrono::seconds kMinPlotRange{10};
/// In pixels at 100% zoom.
constexpr QSize kPlotDialogSize(900, 420);
constexpr int kSenderListWidth = 200;

/// Returns an empty string for Swimscope, and otherwise "@" and the name or the address.
std::string identifyPlottedSender(const events::MessageRecord& message) {
    if (message.isOutgoing()) {
        return {};
    }
    // Each TCP connection has another source port.
    const bool hasOnlySourcePort = message.delivery == events::Delivery::Reliable &&
                                   !message.senders.empty() &&
                                   message.origin() == message.senders.front().address.toString();
    return '@' +
           (hasOnlySourcePort ? message.senders.front().address.ip.toString() : message.origin());
}

}  // namespace

FieldPlotDialog::FieldPlotDialog(const ConsoleModel& console, payload::FieldPath path,
                                 QWidget* parent)
    : QDialog(parent), m_console(console), m_path(std::move(path)) {
    setObjectName(QStringLiteral("fieldPlotDialog"));
    setWindowTitle(tr("Plot of %1").arg(formatFieldPath(m_path)));
    setAccessibleName(windowTitle());
    m_chart = makeWidget<TimeSeriesChart>(this, QStringLiteral("fieldPlot"));
    m_chart->setTitle(formatFieldPath(m_path));
    m_chart->setValueAxis([](double value) { return QLocale().toString(value, 'g', 10); }, 0);
    m_senders = makeWidget<QListWidget>(this, QStringLiteral("plotSenders"));
    m_senders->setAccessibleName(tr("Senders"));
    m_senders->setFixedWidth(scaled(kSenderListWidth));
    m_senders->setTextElideMode(Qt::ElideMiddle);
    m_senders->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QLabel* heading =
        makeLabel(this, QStringLiteral("plotSendersTitle"), FontRole::SmallStrong, "secondary");
    heading->setText(m_senders->accessibleName());
    m_note = makeParagraph(this, QStringLiteral("plotNote"), FontRole::Small, "secondary");
    QLayout* senders = makeColumnLayout(nullptr, {heading, {m_senders, 1}}, {.spacing = 4});
    makeColumnLayout(
        this, {{makeRowLayout(nullptr, {{m_chart, 1}, senders}, {.spacing = 12}), 1}, m_note},
        {.margins = {16, 12, 16, 12}, .spacing = 8});
    resize(scaled(kPlotDialogSize.width()), scaled(kPlotDialogSize.height()));

    connect(m_senders, &QListWidget::itemChanged, this, &FieldPlotDialog::showSeries);
    connect(&console, &ConsoleModel::messagesChanged, this, &FieldPlotDialog::requestUpdate);
    connect(&console, &ConsoleModel::searchProgressed, this, &FieldPlotDialog::requestUpdate);
    connect(&console, &ConsoleModel::layoutChanged, this, &FieldPlotDialog::requestUpdate);
    connect(&console, &ConsoleModel::modelReset, this, &FieldPlotDialog::requestUpdate);
    startUpdate();
}

FieldPlotDialog::Samples FieldPlotDialog::readSamples(
    const std::vector<events::MessageRef>& messages, const payload::FieldPath& path,
    const payload::SchemaRef& schema) {
    Samples samples;
    for (const events::MessageRef& message : messages) {
        const FieldCell cell = filter::MessageMatcher(*message, schema).readField(path);
        if (!cell) {
            ++samples.unreadCount;
            continue;
        }
        // Several values in one message are a range.
        TimeSeries::Point point{recording::toEpochSeconds(message->time)};
        for (const payload::FieldValue& value : *cell) {
            if (const std::optional<double> number =
                    value.number.and_then(&payload::ExactNumber::toDouble)) {
                point.value = std::min(point.value.value_or(*number), *number);
                point.bound = std::max(point.bound.value_or(*number), *number);
            }
        }
        if (point.value) {
            ++samples.plottedCount;
            samples.senders[identifyPlottedSender(*message)].push_back(point);
        }
    }
    for (auto& [sender, points] : samples.senders) {
        std::ranges::stable_sort(points, {}, &TimeSeries::Point::seconds);
    }
    return samples;
}

void FieldPlotDialog::requestUpdate() {
    m_isOutdated = true;
    startUpdate();
}

void FieldPlotDialog::startUpdate() {
    if (!m_isOutdated || m_isUpdating) {
        return;
    }
    m_isOutdated = false;
    m_isUpdating = true;
    m_worker.start([this, messages = m_console.listShownMessages(), schema = m_console.schema()] {
        QElapsedTimer timer;
        timer.start();
        Samples samples = readSamples(messages, m_path, schema);
        const auto pause =
            std::max(kMinPlotPause, std::chrono::milliseconds(kPlotPauseFactor * timer.elapsed()));
        QMetaObject::invokeMethod(this, [this, pause, read = std::move(samples)]() mutable {
            setSamples(std::move(read));
            QTimer::singleShot(pause, this, [this] {
                m_isUpdating = false;
                startUpdate();
            });
        });
    });
}

void FieldPlotDialog::setSamples(Samples samples) {
    m_samples = std::move(samples);
    const QSignalBlocker blocker(m_senders);
    QSet<QByteArray> listed;
    for (int row = 0; row < m_senders->count(); ++row) {
        listed << m_senders->item(row)->data(Qt::UserRole).toByteArray();
    }
    for (const auto& [sender, points] : m_samples.senders) {
        if (listed.contains(QByteArray::fromStdString(sender))) {
            continue;
        }
        QString name = QStringLiteral("Swimscope");
        if (!sender.empty()) {
            name = sender.size() > 1 ? m_console.nodeLabel(sender.substr(1)) : tr("Unknown sender");
        }
        auto* item = new QListWidgetItem(name, m_senders);
        item->setData(Qt::UserRole, QByteArray::fromStdString(sender));
        item->setToolTip(TextFormat::toolTip(name));
        item->setCheckState(m_senders->count() <= std::ssize(kSenderColors) ? Qt::Checked
                                                                            : Qt::Unchecked);
    }
    QStringList notes{tr("Messages in the Console with a number in this field: %1.")
                          .arg(TextFormat::number(m_samples.plottedCount))};
    if (m_samples.unreadCount > 0) {
        notes
            << tr("Too large or not recorded: %1.").arg(TextFormat::number(m_samples.unreadCount));
    }
    notes << tr("The sender of a broadcast is the node from which it was first seen.");
    m_note->setText(notes.join(u' '));
    showSeries();
}

void FieldPlotDialog::showSeries() {
    std::vector<TimeSeries> series;
    double from = std::numeric_limits<double>::max();
    double until = 0;
    for (int row = 0; row < m_senders->count(); ++row) {
        const QListWidgetItem& item = *m_senders->item(row);
        const auto points =
            m_samples.senders.find(item.data(Qt::UserRole).toByteArray().toStdString());
        if (item.checkState() != Qt::Checked || points == m_samples.senders.end()) {
            continue;
        }
        series.push_back({item.text(), points->second, TimeSeries::Kind::Samples,
                          kSenderColors[series.size() % std::size(kSenderColors)]});
        from = std::min(from, points->second.front().seconds);
        until = std::max(until, points->second.back().seconds);
    }
    if (series.empty()) {
        m_chart->setSeries({}, 0, 1);
        return;
    }
    const auto toTime = [](double seconds) {
        return base::fromUnixMilliseconds(std::llround(1000 * seconds));
    };
    const base::WallTime end = toTime(until);
    m_chart->setSeries(std::move(series),
                       {std::min<base::WallTime>(toTime(from), end - kMinPlotRange), end}, {});
}

}  // namespace swimscope::gui

#include "moc_field_plot_dialog.cpp"
