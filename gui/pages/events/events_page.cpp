#include "gui/pages/events/events_page.h"

#include <QCheckBox>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QToolButton>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/event_log_model.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kEventGlyphSize = 14;

Glyph rowGlyph(const QModelIndex& index) {
    const QVariant state = index.data(EventLogModel::StateRole);
    if (state.isValid()) {
        return severityGlyph(static_cast<swim::State>(state.toInt()));
    }
    switch (static_cast<EventLogModel::Severity>(index.data(EventLogModel::SeverityRole).toInt())) {
        case EventLogModel::Severity::Error:
            return Glyph::Error;
        case EventLogModel::Severity::Warning:
            return Glyph::Warning;
        case EventLogModel::Severity::Notice:
            return Glyph::Info;
        default:
            return Glyph::Notice;
    }
}

/// Paints an event row: the kind with its glyph, the node name in bold, and time and source dimmed.
class EventDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        if (index.column() == EventLogModel::Node) {
            return textCellSize(index.data().toString(), fontForRole(FontRole::BodyStrong));
        }
        const int glyph = index.column() == EventLogModel::Kind ? kEventGlyphSize + 6 : 0;
        return RowDelegate::sizeHint(option, index) + QSize(glyph, 0);
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const QString text = index.data(Qt::DisplayRole).toString();
        QRect textRect = content;
        TextRun run{text, theme().text2, fontForRole(FontRole::Body)};
        if (index.column() == EventLogModel::Kind) {
            paintGlyph(painter,
                       QRectF(content.left(), content.center().y() - kEventGlyphSize / 2.0 + 1,
                              kEventGlyphSize, kEventGlyphSize),
                       rowGlyph(index));
            textRect.adjust(kEventGlyphSize + 6, 0, 0, 0);
            run.color = theme().text;
        } else if (index.column() == EventLogModel::Node) {
            run.color = theme().text;
            run.font = fontForRole(FontRole::BodyStrong);
        } else if (index.column() == EventLogModel::Detail) {
            run.color = theme().text;
        }
        paintRuns(painter, textRect, {run});
    }
};

}  // namespace

EventsPage::EventsPage(EventLogModel& model, QWidget* parent) : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("eventsView"));
    m_filter = new FilterBar(this);
    m_filter->setObjectName(QStringLiteral("eventFilterBar"));
    m_filter->setPlaceholder(tr("Filter, e.g. node:db-1"));
    m_filter->setFields(&EventLogModel::filterFields);
    addCategoryButtons();
    m_table = new QTableView(this);
    m_table->setAccessibleName(tr("Events, oldest first"));
    setUpTable(*m_table, QStringLiteral("eventTable"));
    m_table->setModel(&model);
    m_table->setItemDelegate(new EventDelegate(m_table));
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    new ColumnFitter(*m_table, [](int column) { return column == EventLogModel::Detail; });
    m_empty = makePlaceholderLabel(*m_table, QStringLiteral("eventsEmpty"));
    m_empty->setAccessibleName(tr("No rows to show"));
    m_newEventsButton = makeButton(this, QStringLiteral("newEventsButton"), nullptr,
                                   QStringLiteral("chevron-down"));
    m_newEventsButton->hide();
    m_historyNote =
        makeLabel(this, QStringLiteral("eventsHistoryNote"), FontRole::Small, "secondary");
    m_historyNote->setContentsMargins(12, 4, 12, 4);
    m_historyNote->setWordWrap(true);
    makeColumnLayout(this, {m_filter, m_historyNote, {m_table, 1}});

    connect(m_filter, &FilterBar::filterChanged, this,
            [this](const QString& text) { m_filter->setError(m_model.setFilter(text)); });
    connect(&model, &QAbstractItemModel::layoutChanged, this, &EventsPage::refresh);
    connect(&model, &EventLogModel::filterChanged, this, [this] {
        if (m_table->currentIndex().isValid()) {
            m_table->scrollTo(m_table->currentIndex());
        }
    });
    connect(m_filter, &FilterBar::escapePressed, m_table, qOverload<>(&QWidget::setFocus));
    connect(&model, &QAbstractItemModel::rowsAboutToBeInserted, this,
            [this] { m_inserting = true; });
    connect(&model, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex&, int first, int last) { onRowsInserted(last - first + 1); });
    connect(&model, &QAbstractItemModel::modelReset, this, &EventsPage::followTail);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, &EventsPage::onScrolled);
    // The table is laid out only when it becomes visible.
    connect(m_table->verticalScrollBar(), &QScrollBar::rangeChanged, this,
            [this](int, int maximum) {
                if (m_followingTail) {
                    m_table->verticalScrollBar()->setValue(maximum);
                }
            });
    connect(m_newEventsButton, &QPushButton::clicked, this, &EventsPage::followTail);
    onRowActivated(*m_table, [this] {
        const QModelIndex index = m_table->currentIndex();
        const base::WallTime time =
            index.data(EventLogModel::ReportedAtRole).value<base::WallTime>();
        if (index.data(EventLogModel::GroupRole).toInt() == EventLogModel::Findings) {
            Q_EMIT findingsRequested();
        } else {
            Q_EMIT nodeActivated(
                firstNode(index.data(EventLogModel::MembersRole).value<NodeNames>()));
        }
        Q_EMIT timeRequested(time);
    });
    setAccessibleName(tr("Events"));
    const QStringList groups{tr("All"), tr("Nodes"), tr("Findings"), tr("Messages")};
    for (int group = 0; group < m_groups.size(); ++group) {
        m_groups[group]->setText(groups[group]);
        m_groups[group]->setAccessibleName(tr("Show: %1").arg(groups[group]));
    }
    refresh();
    setTraits({.mainView = m_table, .filterBar = m_filter, .showsSelectedNode = true});
}

/// Deletes the table first, because it emits a scroll signal during destruction that must not reach
/// a partly destroyed page.
EventsPage::~EventsPage() {
    delete m_table;
}

void EventsPage::addCategoryButtons() {
    auto* groups = makeWidget<QWidget>(m_filter, QStringLiteral("eventGroups"));
    auto* row = makeRowLayout(groups);
    m_groups = makeSegmentButtons(groups, QStringLiteral("eventGroup"), 4);
    for (int group = 0; group < m_groups.size(); ++group) {
        row->addWidget(m_groups[group]);
        connect(m_groups[group], &QToolButton::toggled, this, [this, group](bool selected) {
            if (selected) {
                m_model.setGroup(static_cast<EventLogModel::Group>(group));
            }
        });
    }
    m_filter->addTrailingWidget(groups);
    auto* routine = makeWidget<QCheckBox>(m_filter, QStringLiteral("showRoutine"));
    routine->setText(tr("Routine"));
    routine->setToolTip(
        tr("Show periodic push/pulls, health scores, repeated poll failures and duplicate gossip"));
    routine->setAccessibleName(routine->toolTip());
    connect(routine, &QCheckBox::toggled, &m_model, &EventLogModel::setRoutineVisible);
    m_filter->addTrailingWidget(routine);
}

ExportTable EventsPage::exportRows(RowScope which) const {
    return m_model.exportRows(rowIndexes(*m_table, which));
}

TablePage::RowContext EventsPage::rowContext() const {
    const QModelIndex cell = m_table->currentIndex();
    return {cell.data(EventLogModel::MembersRole).value<NodeNames>(),
            cell.data(EventLogModel::FilterRole).toString()};
}

void EventsPage::onRowsInserted(int count) {
    m_inserting = false;
    if (m_followingTail) {
        m_table->scrollToBottom();
    } else {
        m_unseen = addSaturating(m_unseen, static_cast<std::size_t>(count));
    }
    refresh();
}

void EventsPage::onScrolled() {
    if (m_inserting) {
        return;
    }
    const QScrollBar* bar = m_table->verticalScrollBar();
    m_followingTail = bar->value() >= bar->maximum();
    if (m_followingTail) {
        m_unseen = 0;
    }
    refresh();
}

void EventsPage::followTail() {
    m_followingTail = true;
    m_unseen = 0;
    m_table->scrollToBottom();
    refresh();
}

void EventsPage::refresh() {
    const int visibleCount = m_model.rowCount();
    const int total = m_model.totalCount();
    const bool hasAllEvents = !m_model.hasDroppedLines();
    if (visibleCount == total) {
        m_filter->setCountText(hasAllEvents ? tr("%n event(s)", nullptr, total)
                                            : tr("Last %n event(s)", nullptr, total));
    } else {
        m_filter->setCountText((hasAllEvents ? tr("%1 of %n event(s)", nullptr, total)
                                             : tr("%1 of the last %n event(s)", nullptr, total))
                                   .arg(visibleCount));
    }
    const std::optional<base::WallTime> recordedUntil = m_model.recordedUntil();
    m_historyNote->setVisible(recordedUntil.has_value());
    if (recordedUntil) {
        m_historyNote->setText(
            tr("Events until %1 are from the history, which lists only node changes and the start "
               "and end of findings. Replay that time to see gossip, polls and messages.")
                .arg(TextFormat::dayAndTime(*recordedUntil)));
    }
    m_empty->setText(total == 0 ? tr("No events yet.")
                                : tr("No events match the filter and the time range."));
    m_empty->setVisible(visibleCount == 0);
    m_newEventsButton->setText(tr("%n new", nullptr, m_unseen));
    m_newEventsButton->setAccessibleName(tr("Scroll to the latest event"));
    m_newEventsButton->setVisible(m_unseen > 0);
    m_newEventsButton->adjustSize();
    m_newEventsButton->move(width() - m_newEventsButton->width() - 24,
                            height() - m_newEventsButton->height() - 16);
    m_newEventsButton->raise();
}

void EventsPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    refresh();
}

}  // namespace swimscope::gui

#include "moc_events_page.cpp"
