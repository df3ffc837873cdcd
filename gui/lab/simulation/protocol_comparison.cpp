#include "gui/lab/simulation/protocol_comparison.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTableWidget>

#include "gui/lab/picture/scene_labels.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ProtocolComparisonDialog::ProtocolComparisonDialog(const lab::Run& run, QWidget* parent)
    : QDialog(parent), m_comparison(run) {
    setObjectName(QStringLiteral("protocolComparison"));
    setWindowTitle(tr("Compare protocols"));
    m_summary = makeParagraph(this, QStringLiteral("compareSummary"));
    m_summary->setText(tr("Repeating the run with each protocol…"));
    const QStringList rows{tr("Suspicions"), tr("Running nodes declared dead"),
                           tr("Healthy nodes declared dead"),
                           tr("Time from crash to dead (median)"), tr("Packets")};
    QStringList columns;
    for (const sim::Protocol protocol : sim::kProtocols) {
        columns << SceneLabels::nameProtocol(protocol);
    }
    m_table = makeWidget<QTableWidget>(this, QStringLiteral("compareTable"));
    m_table->setAccessibleName(windowTitle());
    m_table->setRowCount(static_cast<int>(rows.size()));
    m_table->setColumnCount(static_cast<int>(columns.size()));
    m_table->setVerticalHeaderLabels(rows);
    m_table->setHorizontalHeaderLabels(columns);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setTabKeyNavigation(false);
    m_table->setCornerButtonEnabled(false);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    QLabel* note = makeParagraph(this, QStringLiteral("compareNote"), FontRole::Small, "secondary");
    note->setText(
        tr("A suspicion or death counts once for each node that lists it. A healthy node is a "
           "running node without any fault. A dropped packet applies only to the current "
           "protocol."));
    QPushButton* close = makeButton(this, QStringLiteral("compareClose"));
    close->setText(tr("Close"));
    close->setDefault(true);
    makeColumnLayout(this, {m_summary, {m_table, 1}, note, {close, 0, Qt::AlignRight}},
                     {.margins = {16, 16, 16, 16}, .spacing = 12});
    fitToTable();
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(&m_timer, &QTimer::timeout, this, &ProtocolComparisonDialog::advance);
    m_timer.start(0);
}

void ProtocolComparisonDialog::advance() {
    constexpr std::uint64_t kEventsPerSlice = 5'000;
    if (m_comparison.advance(kEventsPerSlice)) {
        m_timer.stop();
        showResults();
    }
}

void ProtocolComparisonDialog::showResults() {
    m_summary->setText(tr("The first %1 of this run, with the same faults at the same times:")
                           .arg(SceneLabels::formatSeconds(m_comparison.end().time_since_epoch())));
    const auto count = [](std::uint64_t value) {
        return TextFormat::number(static_cast<qint64>(value));
    };
    int column = 0;
    for (const lab::ProtocolResult& result : m_comparison.results()) {
        const QString detection = result.detectionTime
                                      ? SceneLabels::formatSeconds(*result.detectionTime)
                                      : tr("none detected");
        int row = 0;
        for (const QString& text :
             {count(result.suspicions), count(result.falsePositives),
              count(result.healthyFalsePositives), detection, count(result.packets)}) {
            auto* item = new QTableWidgetItem(text);
            item->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
            m_table->setItem(row++, column, item);
        }
        ++column;
    }
    fitToTable();
}

/// A dialog does not follow the size hint of a table that is filled later, but it does follow the
/// minimum size.
void ProtocolComparisonDialog::fitToTable() {
    m_table->resizeColumnsToContents();
    m_table->resizeRowsToContents();
    const int frame = 2 * m_table->frameWidth();
    m_table->setMinimumSize(m_table->verticalHeader()->sizeHint().width() +
                                m_table->horizontalHeader()->length() + frame,
                            m_table->horizontalHeader()->sizeHint().height() +
                                m_table->verticalHeader()->length() + frame);
}

}  // namespace swimscope::gui

#include "moc_protocol_comparison.cpp"
