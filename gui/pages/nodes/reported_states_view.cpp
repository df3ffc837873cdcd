#include "gui/pages/nodes/reported_states_view.h"

#include <QEvent>
#include <QFontMetrics>
#include <QKeyEvent>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QPushButton>
#include <QStyledItemDelegate>
#include <utility>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kReportRowHeight = 24;
constexpr int kReportGlyphSize = 12;
constexpr int kReportIndent = 20;
constexpr int kReportGap = 8;
constexpr int kMaxVisibleRows = 8;

/// Paints a row: the glyph, the observer's name, a remark or the age, and the reported state.
class ReportedStateDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const auto* report = static_cast<const ReportedStateRow*>(
            index.data(ReportedStateModel::EntryRole).value<const void*>());
        if (report == nullptr) {
            return;
        }
        painter->save();
        paintReportBackground(*painter, option);
        const MemberState state =
            report->listed ? toMemberState(report->state) : MemberState::Unknown;
        const QRect row = option.rect.adjusted(1, 0, -1, 0);
        paintGlyph(*painter,
                   QRectF(row.left(), row.center().y() - kReportGlyphSize / 2.0, kReportGlyphSize,
                          kReportGlyphSize),
                   severityGlyph(state), /*stale=*/!report->isResponding);
        const QFont body = fontForRole(FontRole::Body);
        const QFont small = fontForRole(FontRole::Small);
        const QRect texts = row.adjusted(kReportIndent, 0, 0, 0);
        const QString stateLabel = index.data(ReportedStateModel::StateTextRole).toString();
        paintRunsRightAligned(
            *painter, texts,
            {{stateLabel, report->isResponding ? stateColors(state).text : theme().text3, body}});
        const QRect rest =
            texts.adjusted(0, 0, -QFontMetrics(body).horizontalAdvance(stateLabel) - kReportGap, 0);
        paintRuns(*painter, rest,
                  {{report->label, report->isResponding ? theme().text : theme().text3, body}});
        QString remark = index.data(ReportedStateModel::RemarkRole).toString();
        if (remark.isEmpty() && report->differsFromMajority) {
            remark = index.data(ReportedStateModel::AgeRole).toString();
        }
        // Omit the remark if it does not fit completely; the tooltip shows it in full.
        const int spare =
            rest.width() - QFontMetrics(body).horizontalAdvance(report->label) - kReportGap;
        if (QFontMetrics(small).horizontalAdvance(remark) <= spare) {
            paintRunsRightAligned(
                *painter, rest,
                {{remark, report->metadataDiffers ? theme().disputedText : theme().text3, small}});
        }
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {100, gui::scaled(kReportRowHeight)};
    }

private:
    static void paintReportBackground(QPainter& painter, const QStyleOptionViewItem& option) {
        const bool focused = option.state.testFlag(QStyle::State_HasFocus);
        if (option.state.testFlag(QStyle::State_MouseOver)) {
            painter.fillRect(option.rect, theme().hover);
        }
        if (focused) {
            painter.setPen(QPen(theme().focus, 1));
            painter.drawRect(option.rect.adjusted(0, 0, -1, -1));
        }
    }
};

}  // namespace

ReportedStatesView::ReportedStatesView(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("reportedBy"));
    m_title =
        makeLabel(this, QStringLiteral("reportedByTitle"), FontRole::SmallStrong, "secondary");
    m_title->setText(tr("Reported state"));
    m_all = makeButton(this, QStringLiteral("reportedByAll"), "link");
    m_all->setText(tr("Compare"));
    m_all->setAccessibleName(tr("Show this node on the Compare tab"));
    // Let these widgets shrink, because the list does not scroll horizontally.
    m_title->setMinimumWidth(1);
    m_all->setMinimumWidth(1);
    m_list = makeWidget<QListView>(this, QStringLiteral("reportedByList"));
    m_list->setModel(&m_model);
    m_list->setItemDelegate(new ReportedStateDelegate(m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformItemSizes(true);
    m_list->setMouseTracking(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setAccessibleName(tr("State reported by each node"));
    m_list->setToolTip(tr("Click a row to show that entry on the Compare tab"));
    m_list->viewport()->setAutoFillBackground(false);
    m_list->viewport()->setCursor(Qt::PointingHandCursor);
    m_list->installEventFilter(this);
    auto* header =
        makeRowLayout(nullptr, {m_title, Stretch{}, m_all}, {.spacing = kInheritedSpacing});
    makeColumnLayout(this, {header, m_list}, {.spacing = 2});
    connect(m_list, &QListView::clicked, this, &ReportedStatesView::activateRow);
    connect(m_all, &QPushButton::clicked, this, [this] { Q_EMIT observerSelected(std::nullopt); });
    setAccessibleName(tr("Reported state"));
}

void ReportedStatesView::setReportedStates(std::vector<ReportedStateRow> reports,
                                           base::WallTime now) {
    m_model.setEntries(std::move(reports), now);
    const int rows = m_model.rowCount();
    setVisible(rows > 0);
    m_list->setFixedHeight(qMin(rows, kMaxVisibleRows) * scaled(kReportRowHeight));
}

void ReportedStatesView::activateRow(const QModelIndex& index) {
    if (index.isValid()) {
        Q_EMIT observerSelected(index.data(ReportedStateModel::ObserverRole).value<NodeName>());
    }
}

bool ReportedStatesView::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_list && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space) {
            activateRow(m_list->currentIndex());
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace swimscope::gui

#include "moc_reported_states_view.cpp"
