#include "gui/lab/runs/detection_table.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <algorithm>

#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kDetectionColumns = 5;
constexpr int kDetectionRowHeight = 26;

/// Indents cells to align them with the header text, which the style sheet pads.
class IndentDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        QStyleOptionViewItem moved = option;
        moved.rect.adjust(scaled(5), 0, 0, 0);
        moved.state.setFlag(QStyle::State_HasFocus, false);
        QStyledItemDelegate::paint(painter, moved, index);
    }
};

QString formatTime(std::optional<base::Duration> time) {
    return time ? TimeText::formatPreciseDuration(*time) : TextFormat::placeholder();
}

const sim::KillDetection* findMatchingDetection(const std::vector<sim::KillDetection>& all,
                                                const sim::KillDetection& target) {
    const auto found = std::find_if(all.begin(), all.end(), [&target](const auto& detection) {
        return detection.host == target.host && detection.killed == target.killed;
    });
    return found == all.end() ? nullptr : &*found;
}

}  // namespace

DetectionTable::DetectionTable(QWidget* parent) : QTableWidget(0, kDetectionColumns, parent) {
    setObjectName(QStringLiteral("discoveryTable"));
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setTabKeyNavigation(false);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(scaled(kDetectionRowHeight));
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    for (const int narrow : {0, 1}) {
        horizontalHeader()->setSectionResizeMode(narrow, QHeaderView::ResizeToContents);
    }
    setItemDelegate(new IndentDelegate(this));
    setAccessibleName(tr("Failure detection times in both runs"));
    setHorizontalHeaderLabels({tr("Node"), tr("Killed at"), tr("First suspicion"),
                               tr("First detection"), tr("Detection by all")});
}

QString DetectionTable::formatFullDetectionTime(const sim::KillDetection& detection) const {
    if (detection.restarted && detection.detectedBy < detection.peerCount) {
        return tr("restarted first");
    }
    return detection.detectedBy >= detection.peerCount
               ? formatTime(detection.lastDead)
               : tr("%1 of %2").arg(detection.detectedBy).arg(detection.peerCount);
}

QString DetectionTable::formatBaselineVsVariant(std::optional<base::Duration> baseline,
                                                std::optional<base::Duration> variant) const {
    return tr("%1 vs. %2").arg(formatTime(baseline), formatTime(variant));
}

void DetectionTable::showDetections(const LabModel& model, const sim::LabComparison& comparison) {
    if (comparison.baseline.detections == m_baseline &&
        comparison.variant.detections == m_variant) {
        return;
    }
    m_baseline = comparison.baseline.detections;
    m_variant = comparison.variant.detections;
    setRowCount(static_cast<int>(m_baseline.size()));
    const sim::KillDetection empty;
    for (int row = 0; row < rowCount(); ++row) {
        const sim::KillDetection& baseline = m_baseline[static_cast<std::size_t>(row)];
        const sim::KillDetection* other = findMatchingDetection(m_variant, baseline);
        const sim::KillDetection& variant = other ? *other : empty;
        const QStringList texts = {
            model.nodeName(baseline.host),
            TimeText::formatPreciseDuration(baseline.killed.time_since_epoch()),
            formatBaselineVsVariant(baseline.suspected, variant.suspected),
            formatBaselineVsVariant(baseline.firstDead, variant.firstDead),
            tr("%1 vs. %2")
                .arg(formatFullDetectionTime(baseline),
                     other ? formatFullDetectionTime(variant) : TextFormat::placeholder()),
        };
        for (int column = 0; column < kDetectionColumns; ++column) {
            setItem(row, column, new QTableWidgetItem(texts[column]));
        }
    }
    setFixedHeight(horizontalHeader()->sizeHint().height() +
                   rowCount() * verticalHeader()->defaultSectionSize() + 2);
}

}  // namespace swimscope::gui

#include "moc_detection_table.cpp"
