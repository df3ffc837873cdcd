#include "gui/pages/history/compare_dialog.h"

#include <QDateTimeEdit>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QTableView>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/pages/history/history_slider.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr QSize kCompareDialogSize(920, 540);
constexpr int kInstantRowHeight = 44;

/// Marks findings with the glyph of their severity.
class DifferenceDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return RowDelegate::sizeHint(option, index) +
               QSize(index.column() == DifferenceModel::Change ? kIndent : 0, 0);
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        if (index.column() != DifferenceModel::Change) {
            return RowDelegate::paintContent(painter, content, index);
        }
        const recording::Difference& difference =
            static_cast<const DifferenceModel*>(index.model())->differenceAt(index.row());
        if (difference.kind <= recording::Difference::Kind::FindingResolved) {
            paintGlyph(painter,
                       QRectF(content.left(), content.center().y() - kGlyphSide / 2.0 + 1,
                              kGlyphSide, kGlyphSide),
                       severityGlyph(difference.severity));
        }
        RowDelegate::paintContent(painter, content.adjusted(kIndent, 0, 0, 0), index);
    }

private:
    static constexpr int kGlyphSide = 12;
    static constexpr int kIndent = kGlyphSide + 6;
};

/// Returns true if the cursor is between two observed periods.
bool isCursorInGap(const HistoryModel& history) {
    const std::vector<recording::TimeRange>& periods = history.outline()->observed;
    const auto next = std::ranges::partition_point(
        periods,
        [&](const recording::TimeRange& period) { return period.until < history.cursor(); });
    return next != periods.begin() && next != periods.end() && history.cursor() < next->from;
}

}  // namespace

CompareDialog::CompareDialog(QWidget* parent)
    : QDialog(parent),
      m_differences(new DifferenceModel(this)),
      m_note(makeParagraph(this, QStringLiteral("compareNote"), FontRole::Body, "warning")),
      m_count(makeLabel(this, QStringLiteral("compareCount"), FontRole::Body, "secondary")) {
    setObjectName(QStringLiteral("compareDialog"));
    setWindowTitle(tr("Changes"));
    setAccessibleName(windowTitle());
    auto* instants = new QGridLayout;
    instants->setHorizontalSpacing(12);
    instants->setVerticalSpacing(0);
    instants->setColumnStretch(2, 1);
    addInstant(Before, tr("Before"), *instants);
    addInstant(After, tr("After"), *instants);

    auto* table = new QTableView(this);
    setUpTable(*table, QStringLiteral("compareTable"));
    table->setAccessibleName(tr("Differences"));
    table->setModel(m_differences);
    table->setItemDelegate(new DifferenceDelegate(table));
    new ColumnFitter(*table, [](int column) { return column >= DifferenceModel::Before; });
    m_empty = makePlaceholderLabel(*table, QStringLiteral("compareEmpty"));

    QPushButton* close = makeButton(this, QStringLiteral("compareClose"));
    close->setText(tr("Close"));
    // Enter confirms a typed time and must not close the dialog.
    close->setAutoDefault(false);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    makeColumnLayout(
        this, {instants, m_note, {table, 1}, makeRowLayout(nullptr, {m_count, Stretch{}, close})},
        {.margins = {20, 12, 20, 16}, .spacing = 12});
    setTabOrderFromLayout(*this);
    const QSize size(scaled(kCompareDialogSize.width()), scaled(kCompareDialogSize.height()));
    resize(parent ? size.boundedTo(parent->size()) : size);
    refresh();
}

void CompareDialog::addInstant(Side side, const QString& title, QGridLayout& grid) {
    auto* model = m_instants[side].history = new HistoryModel(this);
    auto* edit = makeWidget<QDateTimeEdit>(
        this, side == Before ? QStringLiteral("compareBefore") : QStringLiteral("compareAfter"));
    edit->setDisplayFormat(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
    edit->setCurrentSection(QDateTimeEdit::SecondSection);
    edit->setKeyboardTracking(false);
    edit->setAccessibleName(title);
    auto* slider = makeHistorySlider(
        *model, [this, side](bool forward) { Q_EMIT stepRequested(side, forward); }, this);
    slider->setAccessibleName(title);
    setScaledHeight(*slider, kInstantRowHeight);
    QLabel* label = makeLabel(this, edit->objectName() + QStringLiteral("Label"));
    label->setText(title);
    label->setBuddy(edit);
    grid.addWidget(label, side, 0);
    grid.addWidget(edit, side, 1);
    grid.addWidget(slider, side, 2);

    const auto showCursor = [model, edit] {
        const QSignalBlocker blocker(edit);
        edit->setDateTime(QDateTime::fromSecsSinceEpoch(
            toEpochTime(model->cursor().value_or(recording::WallTime{})) / 1000));
    };
    connect(model, &HistoryModel::cursorChanged, edit, showCursor);
    connect(edit, &QDateTimeEdit::dateTimeChanged, model, [=](const QDateTime& time) {
        model->seek(fromEpochTime(time.toMSecsSinceEpoch()));
        // The model clamps the time to the recording.
        showCursor();
    });
}

void CompareDialog::setStatus(Side side, diagnosis::ClusterStatusRef status, const QString& error) {
    m_instants[side].status = std::move(status);
    m_instants[side].error = error;
    refresh();
}

void CompareDialog::refresh() {
    const auto& [before, after] = m_instants;
    const bool isLoaded = before.status && after.status;
    const bool hasBoth = isLoaded && *before.status && *after.status;
    m_differences->setDifferences(hasBoth
                                      ? recording::compareStatuses(**before.status, **after.status)
                                      : std::vector<recording::Difference>());
    const int count = m_differences->rowCount();
    m_count->setText(hasBoth ? tr("%n difference(s)", nullptr, count) : QString());
    const QString error = before.error.isEmpty() ? after.error : before.error;
    if (count > 0) {
        setTextOrHide(*m_empty, QString());
    } else if (hasBoth) {
        setTextOrHide(*m_empty, tr("The cluster is the same at both instants."));
    } else if (!error.isEmpty()) {
        setTextOrHide(*m_empty, error);
    } else if (isLoaded) {
        setTextOrHide(*m_empty, tr("No status was recorded at one of the instants."));
    } else {
        setTextOrHide(*m_empty, tr("Loading…"));
    }
    QStringList notes;
    for (const Instant& instant : m_instants) {
        if (isCursorInGap(*instant.history)) {
            notes << tr("The cluster was not observed at %1, so the last earlier status is used.")
                         .arg(TextFormat::dayAndTime(toEpochTime(*instant.history->cursor())));
        }
    }
    setTextOrHide(*m_note, notes.join(QLatin1Char('\n')));
}

}  // namespace swimscope::gui

#include "moc_compare_dialog.cpp"
