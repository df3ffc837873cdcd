#include "gui/pages/findings/findings_page.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/findings/checks_panel.h"
#include "gui/pages/findings/finding_card.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kListWidth = 360;
constexpr int kMinFindingListWidth = 200;
/// Width that the buttons of the card need. On a narrow page, the list shrinks first.
constexpr int kMinFindingCardWidth = 370;
constexpr int kFindingBarHeight = 40;
constexpr int kFindingGlyphSize = 16;
constexpr int kTextLeft = 42;
constexpr int kDividerHeight = 34;

/// Paints an incident's glyph and heading, with the summary lines below. A section header precedes
/// the first resolved incident.
class FindingDelegate final : public QStyledItemDelegate {
public:
    FindingDelegate(const FindingsModel& model, QObject* parent)
        : QStyledItemDelegate(parent), m_model(model) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const bool resolved = isResolved(index);
        const QRect row = option.rect.adjusted(0, dividerHeight(index), 0, 0);
        if (row.top() > option.rect.top()) {
            paintDivider(*painter, option.rect);
        }
        const bool selected = option.state.testFlag(QStyle::State_Selected);
        const bool hovered = option.state.testFlag(QStyle::State_MouseOver);
        if (selected) {
            painter->fillRect(row, theme().selection);
        } else if (hovered) {
            painter->fillRect(row, theme().hover);
        } else {
            painter->fillRect(row, theme().surface);
        }
        if (selected) {
            painter->fillRect(QRect(row.topLeft(), QSize(3, row.height())), theme().accent);
        }
        painter->setPen(theme().border);
        painter->drawLine(row.bottomLeft(), row.bottomRight());
        paintGlyph(*painter,
                   QRectF(row.left() + 14, row.top() + 11, kFindingGlyphSize, kFindingGlyphSize),
                   findingGlyph(m_model.incidentAt(index.row()).severity, resolved));
        const QRect text = row.adjusted(kTextLeft, 10, -14, -10);
        painter->setFont(fontForRole(selected ? FontRole::BodyStrong : FontRole::Body));
        painter->setPen(resolved ? theme().text2 : theme().text);
        painter->drawText(text, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap,
                          index.data().toString());
        painter->setFont(fontForRole(FontRole::Small));
        painter->setPen(resolved ? theme().text3 : theme().text2);
        painter->drawText(text, Qt::AlignLeft | Qt::AlignBottom | Qt::TextWordWrap,
                          index.data(FindingsModel::SummaryRole).toString());
    }

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto* list = qobject_cast<const QListView*>(option.widget);
        const int width = list != nullptr ? list->viewport()->width() : kListWidth;
        const QRect bounds(0, 0, width - kTextLeft - 14, 1000);
        const auto measure = [&](FontRole font, int role) {
            return QFontMetrics(fontForRole(font))
                .boundingRect(bounds, Qt::AlignLeft | Qt::TextWordWrap, index.data(role).toString())
                .height();
        };
        return {width, dividerHeight(index) + measure(FontRole::BodyStrong, Qt::DisplayRole) +
                           measure(FontRole::Small, FindingsModel::SummaryRole) + 24};
    }

private:
    bool isResolved(const QModelIndex& index) const { return index.row() >= m_model.activeCount(); }
    int dividerHeight(const QModelIndex& index) const {
        return index.row() == m_model.activeCount() ? scaled(kDividerHeight) : 0;
    }
    static void paintDivider(QPainter& painter, const QRect& rect) {
        const QRect title(rect.left(), rect.top(), rect.width(), scaled(kDividerHeight));
        painter.fillRect(title, theme().sunken);
        painter.setPen(theme().border);
        painter.drawLine(title.bottomLeft(), title.bottomRight());
        painter.setPen(theme().text2);
        painter.setFont(fontForRole(FontRole::SmallStrong));
        painter.drawText(title.adjusted(14, 0, -14, 0), Qt::AlignLeft | Qt::AlignVCenter,
                         FindingsPage::tr("Resolved"));
    }

    const FindingsModel& m_model;
};

}  // namespace

FindingsPage::FindingsPage(FindingsModel& model, QWidget* parent)
    : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("findingsView"));
    m_list = makeWidget<QListView>(this, QStringLiteral("findingsList"));
    m_list->setModel(&model);
    m_list->setItemDelegate(new FindingDelegate(model, m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setMouseTracking(true);
    onWidgetEvents(*this, {QEvent::Resize}, [this] {
        m_list->setFixedWidth(
            std::clamp(width() - kMinFindingCardWidth, kMinFindingListWidth, kListWidth));
    });
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setResizeMode(QListView::Adjust);
    m_list->setAccessibleName(tr("Incidents, most severe first"));
    m_checks = new ChecksPanel(this);
    m_card = new FindingCard(this);
    auto* row = makeRowLayout(nullptr, {m_list, {m_card, 1}, {m_checks, 1}});
    makeColumnLayout(this, {makeToolBar(), {row, 1}});
    connect(&model, &FindingsModel::rowsUpdated, this, &FindingsPage::refresh);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &FindingsPage::showSelectedIncident);
    // The model looks up every hidden row again, and applyFilter() follows anyway.
    connect(&model, &QAbstractItemModel::layoutAboutToBeChanged, this, [this] {
        for (int at = 0; at < m_model.rowCount(); ++at) {
            m_list->setRowHidden(at, false);
        }
    });
    const auto requestStart = [this] {
        if (selectedRow() >= 0) {
            m_replayedId = m_card->findingId();
            Q_EMIT startRequested(m_replayedId.value_or(QString()));
        }
    };
    onRowActivated(*m_list, requestStart);
    connect(m_card, &FindingCard::displayChanged, this, &FindingsPage::showSelectedIncident);
    connect(m_card, &FindingCard::startRequested, this, requestStart);
    connect(m_card, &FindingCard::nodesRequested, this, &FindingsPage::nodesRequested);
    connect(m_card, &FindingCard::pollRequested, this, &FindingsPage::pollRequested);
    connect(m_card, &FindingCard::measureRequested, this, &FindingsPage::measureRequested);
    connect(m_card, &FindingCard::acknowledgeRequested, this, &FindingsPage::acknowledgeRequested);
    connect(m_card, &FindingCard::copyRequested, this,
            [this] { QApplication::clipboard()->setText(selectedText()); });
    setAccessibleName(tr("Findings"));
    refresh();
    setTraits({.mainView = m_list});
}

QWidget* FindingsPage::makeToolBar() {
    auto* bar = makePanel(this, QStringLiteral("findingsBar"), "bar");
    setScaledHeight(*bar, kFindingBarHeight);
    auto* row = makeRowLayout(bar, {}, {.margins = {12, 0, 12, 0}});
    m_filterButtons = makeSegmentButtons(bar, QStringLiteral("findingsShown"), 4);
    for (QToolButton* segment : std::as_const(m_filterButtons)) {
        row->addWidget(segment);
        connect(segment, &QToolButton::toggled, this, &FindingsPage::applyFilter);
    }
    row->addSpacing(16);
    for (const auto severity :
         {diagnosis::Severity::Critical, diagnosis::Severity::Warning, diagnosis::Severity::Info}) {
        row->addWidget(new GlyphLabel(severityGlyph(severity), 14, bar));
        row->addSpacing(6);
        m_counts << makeLabel(bar, QStringLiteral("findingCount%1").arg(m_counts.size()));
        row->addWidget(m_counts.last());
        row->addSpacing(14);
    }
    m_checked = makeLabel(bar, QStringLiteral("findingsChecked"), FontRole::Small, "secondary");
    row->addStretch(1);
    row->addWidget(m_checked);
    return bar;
}

int FindingsPage::selectedRow() const {
    return m_list->currentIndex().row();
}

void FindingsPage::select(int row) {
    if (m_list->isRowHidden(row)) {
        m_filterButtons[All]->click();
    }
    m_list->setCurrentIndex(m_model.index(row));
}

void FindingsPage::showChecks() {
    m_filterButtons[Checks]->click();
}

ExportTable FindingsPage::exportRows(RowScope which) const {
    QList<int> rows = allRows(m_model.rowCount());
    rows.removeIf([this, which](int row) {
        return which == RowScope::Selected ? row != selectedRow() : m_list->isRowHidden(row);
    });
    return m_model.exportRows(rows);
}

TablePage::RowContext FindingsPage::rowContext() const {
    if (selectedRow() < 0) {
        return {};
    }
    return {toNodeNames(m_model.incidentAt(selectedRow()).nodes), {}};
}

QString FindingsPage::selectedText() const {
    return selectedRow() < 0 ? QString() : m_model.toPlainText(selectedRow());
}

void FindingsPage::tick(base::WallTime now) {
    if (const auto updatedAt = m_model.updatedAt()) {
        m_now = std::max(now, *updatedAt);
        m_checked->setText(
            tr("Updated %1 ago")
                .arg(TextFormat::duration(timeBetween(m_model.observedAt(), m_now))));
    } else {
        m_now = now;
        m_checked->setText({});
    }
    showSelectedIncident();
}

void FindingsPage::setPollEnabled(bool enabled) {
    m_card->setPollEnabled(enabled);
}

void FindingsPage::setAcknowledgeDisabledReason(const QString& reason) {
    m_card->setAcknowledgeDisabledReason(reason);
}

void FindingsPage::refresh() {
    const int activeCount = m_model.activeCount();
    m_filterButtons[All]->setText(tr("All"));
    m_filterButtons[Active]->setText(tr("Active (%1)").arg(activeCount));
    m_filterButtons[Resolved]->setText(tr("Resolved (%1)").arg(m_model.rowCount() - activeCount));
    m_filterButtons[Checks]->setText(tr("Checks"));
    const diagnosis::Severity severities[] = {
        diagnosis::Severity::Critical, diagnosis::Severity::Warning, diagnosis::Severity::Info};
    for (int i = 0; i < std::ssize(severities); ++i) {
        const int count = m_model.countBySeverity(severities[i]);
        m_counts[i]->setText(TextFormat::number(count));
        m_counts[i]->setAccessibleName(
            QStringLiteral("%1: %2").arg(FindingsModel::severityLabel(severities[i])).arg(count));
        m_counts[i]->setToolTip(m_counts[i]->accessibleName());
    }
    applyFilter();
    tick(m_now);
}

/// Hides the rows that do not match the status filter. If the selected row is hidden, selects the
/// first visible one.
void FindingsPage::applyFilter() {
    const int activeCount = m_model.activeCount();
    int first = -1;
    for (int row = 0; row < m_model.rowCount(); ++row) {
        const bool hidden = m_filterButtons[Checks]->isChecked() ||
                            m_filterButtons[row < activeCount ? Resolved : Active]->isChecked();
        if (hidden != m_list->isRowHidden(row)) {
            m_list->setRowHidden(row, hidden);
        }
        if (first < 0 && !hidden) {
            first = row;
        }
    }
    const diagnosis::ClusterStatus* status = m_model.status().get();
    QString note;
    const bool hasResponse =
        status != nullptr && (!status->members.empty() || status->headline.isHealthy());
    if (!hasResponse && activeCount == 0) {
        note = tr("Findings will appear here once nodes start responding.");
    } else if (m_filterButtons[Resolved]->isChecked()) {
        note = tr("No resolved incidents in this time range.");
    } else if (activeCount == 0 && status->counts.suspect > 0) {
        note = tr("No findings yet, but at least one node is suspect.");
    } else if (activeCount == 0) {
        note = status->headline.isHealthy() ? tr("No issues detected.")
                                            : tr("No issues detected so far.");
    }
    m_checks->showStatus(note, status);
    m_list->setVisible(first >= 0);
    m_card->setVisible(first >= 0);
    m_checks->setVisible(first < 0);
    if (const int row = m_replayedId ? m_model.findRow(*m_replayedId) : -1;
        row >= 0 && row < activeCount) {
        m_replayedId.reset();
        select(row);
    }
    if (first >= 0 && (selectedRow() < 0 || m_list->isRowHidden(selectedRow()))) {
        select(first);
    }
}

void FindingsPage::showSelectedIncident() {
    const int row = selectedRow();
    if (row < 0) {
        return;
    }
    m_card->showIncident(m_model.incidentAt(row), m_model.acknowledgmentAt(row), m_now);
}

/// Selects the first active incident if a resolved one or the checks were shown, because a
/// returning user most likely wants the current problems.
void FindingsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (m_filterButtons[Checks]->isChecked()) {
        m_filterButtons[All]->click();
    }
    if (selectedRow() >= m_model.activeCount() && m_model.activeCount() > 0 &&
        !m_filterButtons[Resolved]->isChecked()) {
        select(0);
    }
}

}  // namespace swimscope::gui

#include "moc_findings_page.cpp"
