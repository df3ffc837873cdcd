#include "gui/pages/history/history_dialogs.h"

#include <QCheckBox>
#include <QDateTimeEdit>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/history/history_model.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kHistoryDialogWidth = 460;

QLabel* makeHistoryNote(QDialog& dialog, const char* name, const QString& text,
                        const char* tone = "secondary") {
    QLabel* note = makeParagraph(&dialog, QLatin1String(name), FontRole::Body, tone);
    note->setText(text);
    return note;
}

QPushButton* makeHistoryButton(QDialog& dialog, const char* name, const QString& text,
                               const char* kind = nullptr) {
    QPushButton* button = makeButton(&dialog, QLatin1String(name), kind);
    button->setText(text);
    return button;
}

QFormLayout* makeHistoryForm(std::initializer_list<std::pair<QString, QWidget*>> rows) {
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);
    for (const auto& [label, field] : rows) {
        form->addRow(label, field);
        field->setAccessibleName(label);
    }
    return form;
}

/// Lays out `content` above a row with `extra`, Cancel and the default button, which it returns.
QPushButton* layOutHistoryDialog(QDialog& dialog, const QString& title,
                                 std::initializer_list<LayoutItem> content, QPushButton* extra,
                                 const QString& acceptText) {
    dialog.setWindowTitle(title);
    dialog.setAccessibleName(title);
    QPushButton* cancel =
        makeHistoryButton(dialog, "historyCancel", HistorySettingsDialog::tr("Cancel"));
    QPushButton* accept = makeHistoryButton(dialog, "historyAccept", acceptText, "primary");
    accept->setDefault(true);
    QObject::connect(cancel, &QPushButton::clicked, &dialog, &QDialog::reject);
    QObject::connect(accept, &QPushButton::clicked, &dialog, &QDialog::accept);
    QVBoxLayout* column =
        makeColumnLayout(&dialog, content, {.margins = {20, 16, 20, 16}, .spacing = 12});
    column->addLayout(makeRowLayout(nullptr, {extra, Stretch{}, cancel, accept}, {.spacing = 8}));
    column->addStrut(scaled(kHistoryDialogWidth));
    column->setSizeConstraint(QLayout::SetFixedSize);
    setTabOrderFromLayout(dialog);
    return accept;
}

QDateTimeEdit* makeTimeEdit(QDialog& dialog, const char* name, base::WallTime time = {}) {
    auto* edit = makeWidget<QDateTimeEdit>(&dialog, QLatin1String(name));
    edit->setDisplayFormat(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
    edit->setDateTime(QDateTime::fromSecsSinceEpoch(base::toUnixMilliseconds(time) / 1000));
    return edit;
}

/// Returns the entered range within `extent`, including the whole last second.
recording::TimeRange readTimeRange(const QDateTimeEdit& from, const QDateTimeEdit& until,
                                   const recording::TimeRange& extent) {
    return {std::max(fromDateTime(from.dateTime()), extent.from),
            std::min(fromDateTime(until.dateTime().addMSecs(999)), extent.until)};
}

/// Disables `accept` while the entered range has no instant within `extent`.
void requireValidRange(QDateTimeEdit* from, QDateTimeEdit* until, recording::TimeRange extent,
                       QPushButton* accept) {
    for (QDateTimeEdit* edit : {from, until}) {
        QObject::connect(edit, &QDateTimeEdit::dateTimeChanged, accept, [=] {
            const recording::TimeRange range = readTimeRange(*from, *until, extent);
            QString reason;
            if (range.from > range.until) {
                reason = ExportRecordingDialog::tr("Select a time range within the history");
            }
            setDisabledReason(*accept, reason);
        });
    }
}

struct TimeRangeText {
    Q_DECLARE_TR_FUNCTIONS(TimeRangeText)
};

}  // namespace

void openTimeRangeDialog(HistoryModel& history, QWidget* parent) {
    auto* dialog = makeWidget<QDialog>(parent, QStringLiteral("timeRangeDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const recording::TimeRange extent = history.info().extent.value_or(history.range());
    QDateTimeEdit* from = makeTimeEdit(*dialog, "rangeFrom", history.range().from);
    QDateTimeEdit* until = makeTimeEdit(*dialog, "rangeUntil", history.range().until);
    QPushButton* reset = makeHistoryButton(*dialog, "rangeReset", TimeRangeText::tr("Reset"));
    const QString note =
        TimeRangeText::tr(
            "The Timeline and the Console show this range. The history covers %1 to %2.")
            .arg(TextFormat::dayAndTime(extent.from), TextFormat::dayAndTime(extent.until));
    QPushButton* accept = layOutHistoryDialog(
        *dialog, TimeRangeText::tr("Time range"),
        {makeHistoryForm({{TimeRangeText::tr("From"), from}, {TimeRangeText::tr("To"), until}}),
         makeHistoryNote(*dialog, "rangeExtent", note)},
        reset, TimeRangeText::tr("Apply"));
    requireValidRange(from, until, extent, accept);
    QObject::connect(reset, &QPushButton::clicked, &history, [dialog, &history] {
        history.setRangeLength({});
        dialog->reject();
    });
    QObject::connect(dialog, &QDialog::accepted, &history, [=, &history] {
        recording::TimeRange range = readTimeRange(*from, *until, extent);
        // The recording has grown while the dialog was open.
        if (range.until == extent.until) {
            range.until = history.info().extent.value_or(extent).until;
        }
        history.setRange(range);
    });
    dialog->open();
}

HistorySettingsDialog::HistorySettingsDialog(const HistoryPreferences& preferences, QWidget* parent)
    : QDialog(parent) {
    setObjectName(QStringLiteral("historySettingsDialog"));
    const auto makeCheckBox = [this](const char* name, const QString& text, bool isChecked) {
        auto* box = makeWidget<QCheckBox>(this, QLatin1String(name));
        box->setText(text);
        box->setChecked(isChecked);
        return box;
    };
    const auto makeLimit = [this](const char* name, int minimum, int maximum, int value) {
        auto* box = makeWidget<QSpinBox>(this, QLatin1String(name));
        box->setRange(minimum, maximum);
        box->setValue(value);
        box->setMinimumWidth(scaled(100));
        box->setEnabled(m_enabled->isChecked());
        connect(m_enabled, &QCheckBox::toggled, box, &QWidget::setEnabled);
        return box;
    };
    m_enabled = makeCheckBox("historyEnabled", tr("Save the history of each cluster"),
                             preferences.isEnabled);
    m_days = makeLimit("historyDays", 1, HistoryPreferences::kMaxDays, preferences.days);
    m_megabytes = makeLimit("historyMegabytes", HistoryPreferences::kMinMegabytes,
                            HistoryPreferences::kMaxMegabytes, preferences.megabytes);
    m_payloads =
        makeCheckBox("historyPayloads", tr("Store message payloads"), preferences.includePayloads);
    m_size = makeLabel(this, QStringLiteral("historySize"));
    m_size->setText(tr("Loading…"));
    m_location = makeHistoryNote(*this, "historyLocation", {});
    m_location->setTextInteractionFlags(Qt::TextSelectableByMouse);
    QPushButton* clear = makeHistoryButton(*this, "historyClear", tr("Clear history…"));
    connect(clear, &QPushButton::clicked, this, &HistorySettingsDialog::confirmClear);
    layOutHistoryDialog(
        *this, tr("History settings"),
        {m_enabled,
         makeHistoryForm({{tr("Maximum age (days)"), m_days},
                          {tr("Maximum size per cluster (MB)"), m_megabytes}}),
         m_payloads,
         makeHistoryNote(
             *this, "historyNote",
             tr("The history contains node names, addresses and tags. The gossip keys that "
                "Swimscope uses are masked. Data beyond either limit is deleted, oldest first. "
                "If saving is off, a session's history stays in memory until Swimscope "
                "quits or connects again.")),
         makeHairline(this), makeColumnLayout(nullptr, {m_size, m_location}, {.spacing = 4})},
        clear, tr("Save"));
}

HistoryPreferences HistorySettingsDialog::preferences() const {
    return {m_enabled->isChecked(), m_days->value(), m_megabytes->value(), m_payloads->isChecked()};
}

void HistorySettingsDialog::setStorage(const QString& folder, int clusters, qint64 bytes) {
    if (clusters == 0) {
        m_size->setText(tr("No history is saved."));
    } else {
        m_size->setText(tr("The history of %n cluster(s) takes %1.", nullptr, clusters)
                            .arg(TextFormat::byteSize(bytes)));
    }
    setTextOrHide(*m_location, folder.isEmpty() ? QString() : tr("Location: %1").arg(folder));
}

void HistorySettingsDialog::confirmClear() {
    if (ConfirmDialog::confirm({tr("Clear history"),
                                tr("Delete the history of all clusters?"),
                                tr("This cannot be undone. Exported recordings are not affected."),
                                tr("Delete history"),
                                {}},
                               this)) {
        Q_EMIT clearRequested();
    }
}

ExportRecordingDialog::ExportRecordingDialog(const recording::RecordingInfo& info,
                                             recording::TimeRange initial, std::size_t payloadCount,
                                             QWidget* parent)
    : QDialog(parent), m_extent(*info.extent) {
    setObjectName(QStringLiteral("exportRecordingDialog"));
    m_from = makeTimeEdit(*this, "exportFrom");
    m_until = makeTimeEdit(*this, "exportUntil");
    QPushButton* all = makeHistoryButton(*this, "exportAll", tr("Select all"));
    connect(all, &QPushButton::clicked, this, [this] { setRange(m_extent); });
    m_payloads = makeWidget<QCheckBox>(this, QStringLiteral("exportAddPayloads"));
    m_payloads->setText(tr("Include the message payloads that are still in memory (%1)")
                            .arg(TextFormat::number(static_cast<qint64>(payloadCount))));
    m_payloads->setVisible(payloadCount > 0);
    QLabel* payloadNote = makeHistoryNote(*this, "exportPayloads", {}, nullptr);
    const auto describePayloads = [this, payloadNote, isRecorded = info.hasPayloads] {
        const bool hasPayloads = isRecorded || includesPayloads();
        payloadNote->setText(hasPayloads ? tr("The file can contain message payloads.")
                                         : tr("The file contains no message payloads."));
        setStyleProperty(*payloadNote, "tone", QLatin1String(hasPayloads ? "warning" : ""));
    };
    connect(m_payloads, &QCheckBox::toggled, this, describePayloads);
    describePayloads();
    QPushButton* accept = layOutHistoryDialog(
        *this, tr("Export recording"),
        {makeHistoryForm({{tr("From"), m_from}, {tr("To"), m_until}}),
         makeHistoryNote(*this, "exportExtent",
                         tr("The history covers %1 to %2. The file can extend up to 10 minutes "
                            "beyond the selected range.")
                             .arg(TextFormat::dayAndTime(m_extent.from),
                                  TextFormat::dayAndTime(m_extent.until))),
         makeHistoryNote(
             *this, "exportContents",
             tr("The file contains the names, addresses, tags and metadata of the "
                "nodes, their member lists, and the RTTs, events and findings. For Alertmanager, "
                "it contains the matchers of silences and the start of their comments. The gossip "
                "keys that Swimscope used are masked, but tags can contain other secrets."),
             nullptr),
         m_payloads, payloadNote,
         makeHistoryNote(*this, "exportPermissions",
                         tr("Only you can read a new file. A replaced file keeps its permissions."),
                         nullptr)},
        all, tr("Export…"));
    requireValidRange(m_from, m_until, m_extent, accept);
    setRange({std::max(initial.from, m_extent.from), std::min(initial.until, m_extent.until)});
}

bool ExportRecordingDialog::includesPayloads() const {
    return m_payloads->isChecked();
}

void ExportRecordingDialog::setRange(recording::TimeRange range) {
    m_from->setDateTime(QDateTime::fromSecsSinceEpoch(base::toUnixMilliseconds(range.from) / 1000));
    m_until->setDateTime(
        QDateTime::fromSecsSinceEpoch(base::toUnixMilliseconds(range.until) / 1000));
}

recording::TimeRange ExportRecordingDialog::range() const {
    return readTimeRange(*m_from, *m_until, m_extent);
}

}  // namespace swimscope::gui

#include "moc_history_dialogs.cpp"
