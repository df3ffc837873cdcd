#include "gui/pages/connectivity/connectivity_page.h"

#include <QLabel>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/pages/connectivity/connectivity_matrix.h"
#include "gui/widgets/property_grid.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kConnectivityBarHeight = 40;
/// Maximum width of a node name in the list of failed probes, so that an entry fits on one line.
constexpr int kFailureNameWidth = 100;
constexpr int kSideWidth = 292;
constexpr QMargins kLinkLegendMargins(12, 6, 12, 6);
constexpr QSize kHeatSize(168, 26);

/// Legend item that shows either the round-trip color scale or one of the other cell marks.
class LinkLegendIcon final : public QWidget {
public:
    enum Kind { Heat, Unreachable, NotMeasured, Unresponsive };
    LinkLegendIcon(Kind kind, QWidget* parent) : QWidget(parent), m_kind(kind) {
        setObjectName(QStringLiteral("linkKey"));
        setFixedSize(kind == Heat ? kHeatSize : QSize(16, 16));
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        if (m_kind == Heat) {
            paintColorScale(painter);
            return;
        }
        const QRectF box(2, 2, 12, 12);
        if (m_kind == Unreachable) {
            painter.fillRect(rect(), theme().danger);
            paintUnreachableIcon(painter, box.adjusted(1, 1, -1, -1));
        } else if (m_kind == Unresponsive) {
            painter.setFont(fontForRole(FontRole::TinyStrong));
            painter.setPen(theme().text2);
            painter.drawText(rect(), Qt::AlignCenter, QStringLiteral("?"));
        } else {
            painter.setPen(QPen(theme().borderStrong, 1, Qt::DotLine));
            painter.drawRect(box);
        }
    }

private:
    void paintColorScale(QPainter& painter) const {
        constexpr int steps = std::tuple_size_v<decltype(Theme::heat)>;
        for (int i = 0; i < steps; ++i) {
            const int left = width() * i / steps;
            painter.fillRect(QRect(left, 0, width() * (i + 1) / steps - left - 1, 10),
                             theme().heat[static_cast<std::size_t>(i)]);
        }
        painter.setFont(fontForRole(FontRole::Tiny));
        painter.setPen(theme().text2);
        for (int i = 1; i < steps; ++i) {
            painter.drawText(
                QRect(width() * i / steps - 25, 11, 50, 15), Qt::AlignCenter,
                QString::number(kHeatThresholds[static_cast<std::size_t>(i - 1)].count()));
        }
    }

    Kind m_kind;
};

QString formatDirection(const QString& from, const QString& to) {
    return QStringLiteral("%1 → %2").arg(from, to);
}

}  // namespace

ConnectivityPage::ConnectivityPage(ConnectivityModel& model, QWidget* parent)
    : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("linksView"));
    auto* left = makeWidget<QWidget>(this, QStringLiteral("linksLeft"));
    m_matrix = new ConnectivityMatrix(model, left);
    m_matrix->setAccessibleName(tr("Connectivity matrix (rows are targets, columns are sources)"));
    m_stack = makeWidget<QStackedWidget>(left, QStringLiteral("linksStack"));
    m_stack->addWidget(makeEmptyView());
    m_stack->addWidget(m_matrix);
    makeColumnLayout(left, {makeToolBar(), {m_stack, 1}});
    m_legend = makeLegend();
    auto* row = makeRowLayout(nullptr, {{left, 1}, makeSidePanel()});
    // In a small window, the legend needs the width of the whole page.
    makeColumnLayout(this, {{row, 1}, m_legend});
    connect(&model, &ConnectivityModel::layoutChanged, this, &ConnectivityPage::refresh);
    connect(m_matrix, &MatrixView::cellSelected, this, &ConnectivityPage::showLinkDetails);
    setAccessibleName(tr("Connectivity"));
    m_emptyMeasure->setAccessibleName(m_measure->accessibleName());
    updateMeasureButtons();
    m_failureTitle->setText(tr("Failed probes (%1)").arg(m_failureList->count()));
    m_failureList->setAccessibleName(tr("Failed probes"));
    showLinkDetails();
    refresh();
    setTraits({.mainView = m_matrix});
}

QWidget* ConnectivityPage::makeToolBar() {
    auto* bar = gui::makePanel(this, QStringLiteral("linksBar"), "bar");
    setScaledHeight(*bar, kConnectivityBarHeight);
    QLabel* note = makeLabel(bar, QStringLiteral("linksNote"), FontRole::Small, "secondary");
    note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    note->setText(tr("Measured with indirect probes."));
    m_progress = makeLabel(bar, QStringLiteral("linksProgress"), FontRole::Small, "secondary");
    m_measure =
        makeButton(bar, QStringLiteral("measureLinks"), nullptr, QStringLiteral("connectivity"));
    m_measure->setText(tr("Measure"));
    m_measure->setAccessibleName(tr("Measure connectivity between all nodes"));
    makeRowLayout(bar, {{note, 1}, m_progress, m_measure},
                  {.margins = {12, 0, 12, 0}, .spacing = 8});
    connect(m_measure, &QPushButton::clicked, this, &ConnectivityPage::measureRequested);
    return bar;
}

QWidget* ConnectivityPage::makeEmptyView() {
    const EmptyPage empty =
        makeEmptyPage(this, QStringLiteral("connectivity"), QStringLiteral("emptyMeasure"),
                      QStringLiteral("connectivity"));
    m_empty = empty.message;
    m_emptyMeasure = empty.button;
    m_emptyMeasure->setText(tr("Measure connectivity"));
    connect(m_emptyMeasure, &QPushButton::clicked, this, &ConnectivityPage::measureRequested);
    return empty.page;
}

QWidget* ConnectivityPage::makeSidePanel() {
    auto* panel = gui::makePanel(this, QStringLiteral("linksPanel"), "side");
    panel->setFixedWidth(kSideWidth);
    auto* bar = gui::makePanel(panel, QStringLiteral("linksPanelBar"), "dockTitle");
    setScaledHeight(*bar, 32);
    m_failureTitle = makeLabel(bar, QStringLiteral("failedProbesTitle"), FontRole::Heading);
    makeRowLayout(bar, {m_failureTitle}, {.margins = {12, 0, 12, 0}, .spacing = kInheritedSpacing});
    m_partitionNote = makeParagraph(panel, QStringLiteral("linksPartitionNote"));
    m_partitionNote->setContentsMargins(12, 8, 12, 8);
    m_partitionNote->setText(
        tr("Links between the partition groups may be missing here. Swimscope skips a pair unless "
           "a member list has both nodes alive, because a probe could merge separate clusters."));
    m_failureList = makeWidget<QListWidget>(panel, QStringLiteral("failedProbes"));
    m_failureList->setFrameShape(QFrame::NoFrame);
    m_failureList->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_failureList->setWordWrap(true);
    connect(m_failureList, &QListWidget::currentRowChanged, this, [this](int row) {
        if (row >= 0 && row < static_cast<int>(m_model.failedProbes().size())) {
            const FailedProbe& failure = m_model.failedProbes()[static_cast<std::size_t>(row)];
            selectPair(failure.from, failure.to);
        }
    });
    auto* body = makeWidget<QWidget>(panel, QStringLiteral("linkBody"));
    m_pair = makeParagraph(body, QStringLiteral("linkPair"), FontRole::Title);
    m_summary = makeParagraph(body, QStringLiteral("linkMessage"));
    m_grid = new PropertyGrid(body, QStringLiteral("linkFacts"),
                              {QStringLiteral("linkForward"), QStringLiteral("linkReverse"),
                               QStringLiteral("linkMeasured"), QStringLiteral("linkTimeout"),
                               QStringLiteral("linkDelivers")});
    makeColumnLayout(body, {m_pair, m_summary, m_grid, Stretch{}},
                     {.margins = {12, 12, 12, 12}, .spacing = 10});
    QScrollArea* scroll = makeScrollArea(panel, QStringLiteral("linkScroll"), body);
    makeColumnLayout(panel,
                     {bar, m_partitionNote, {m_failureList, 1}, makeHairline(panel), {scroll, 1}},
                     {.margins = {1, 0, 0, 0}});
    return panel;
}

QWidget* ConnectivityPage::makeLegend() {
    QFrame* legend = gui::makePanel(this, QStringLiteral("linksKey"), "foot");
    QLabel* title =
        makeLabel(legend, QStringLiteral("linksKeyTitle"), FontRole::Small, "secondary");
    auto* row =
        makeRowLayout(legend, {title, Spacing{4}, new LinkLegendIcon(LinkLegendIcon::Heat, legend)},
                      {.margins = kLinkLegendMargins, .spacing = 4});
    QList<QLabel*> labels;
    for (const auto kind :
         {LinkLegendIcon::Unreachable, LinkLegendIcon::Unresponsive, LinkLegendIcon::NotMeasured}) {
        labels << makeLabel(legend, QStringLiteral("linkKeyCaption"), FontRole::Small);
        row->addSpacing(8);
        row->addWidget(new LinkLegendIcon(kind, legend));
        // Let long translations shrink instead of overlapping.
        labels.last()->setMinimumWidth(1);
        row->addWidget(labels.last());
    }
    row->addStretch(1);
    title->setText(tr("RTT (ms)"));
    labels[0]->setText(tr("unreachable"));
    labels[1]->setText(tr("no response"));
    labels[2]->setText(tr("not measured"));
    return legend;
}

void ConnectivityPage::selectPair(const NodeName& from, const NodeName& to) {
    m_matrix->selectCell(m_model.findCell(to, from));
}

ExportTable ConnectivityPage::exportRows(RowScope which) const {
    return m_model.exportRows(rowIndexes(*m_matrix, which));
}

TablePage::RowContext ConnectivityPage::rowContext() const {
    return {selectedCellNodes(*m_matrix), {}};
}

void ConnectivityPage::tick(base::WallTime now) {
    m_now = now;
    showLinkDetails();
}

void ConnectivityPage::setUnavailableReason(const QString& reason) {
    m_unavailableReason = reason;
    updateMeasureButtons();
}

void ConnectivityPage::updateMeasureButtons() {
    const QString reason =
        m_model.isMeasuring() ? tr("A measurement is in progress.") : m_unavailableReason;
    m_measure->setEnabled(reason.isEmpty());
    m_measure->setToolTip(reason.isEmpty() ? m_measure->accessibleName() : reason);
    m_emptyMeasure->setVisible(reason.isEmpty());
    m_empty->setText(emptyStateText());
}

QString ConnectivityPage::emptyStateText() const {
    if (m_model.isMeasuring()) {
        return tr("Measuring connectivity between all nodes…");
    }
    if (!m_unavailableReason.isEmpty()) {
        return m_unavailableReason;
    }
    if (m_model.failureReason().empty()) {
        return tr(
            "Connectivity has not been measured yet. Swimscope uses indirect probes to "
            "have each node ping every other node. Measuring does not change cluster "
            "membership.");
    }
    return translateCapitalized(m_model.failureReason());
}

QString ConnectivityPage::progressText() const {
    const qint64 names = m_model.nodeCount();
    const QString pairs = tr("%1 of %2 pairs")
                              .arg(TextFormat::number(m_model.measuredPairCount()),
                                   TextFormat::number(names * (names - 1)));
    if (m_model.isMeasuring()) {
        return tr("Measuring: %1").arg(pairs);
    }
    const qint64 unanswered = m_model.untestedPairCount();
    const int newcomers = m_model.unmeasuredNodeCount();
    const QString progress =
        unanswered == 0
            ? pairs
            : tr("%1 (%2 could not be measured)").arg(pairs, TextFormat::number(unanswered));
    return newcomers == 0 ? progress
                          : tr("%1, %n new node(s) not measured", nullptr, newcomers).arg(progress);
}

void ConnectivityPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void ConnectivityPage::refresh() {
    if (!isVisible()) {
        return;
    }
    const bool any = m_model.nodeCount() > 0 && m_model.failureReason().empty();
    m_stack->setCurrentIndex(any ? 1 : 0);
    m_legend->setVisible(any);
    m_legend->findChild<QWidget*>(QStringLiteral("linkKey"))->update();
    m_progress->setText(any ? progressText() : QString());
    updateMeasureButtons();
    m_matrix->syncWithModel();
    updateFailureList();
    showLinkDetails();
}

void ConnectivityPage::updateFailureList() {
    QStringList texts;
    const auto elide = [this](const NodeName& name) {
        return elideMiddle(name.escaped(), m_failureList->font(), scaled(kFailureNameWidth));
    };
    for (const FailedProbe& failure : m_model.failedProbes()) {
        texts << formatDirection(elide(failure.from), elide(failure.to));
    }
    // A count would imply that the skipped links work.
    m_failureTitle->setText(m_model.isPartitioned() ? tr("Failed probes")
                                                    : tr("Failed probes (%1)").arg(texts.size()));
    m_partitionNote->setVisible(m_model.isPartitioned());
    QStringList current;
    for (int row = 0; row < m_failureList->count(); ++row) {
        current << m_failureList->item(row)->text();
    }
    if (current != texts) {
        const QSignalBlocker blocker(m_failureList);
        m_failureList->clear();
        m_failureList->addItems(texts);
        for (int row = 0; row < m_failureList->count(); ++row) {
            const FailedProbe& failure = m_model.failedProbes()[static_cast<std::size_t>(row)];
            m_failureList->item(row)->setToolTip(
                TextFormat::toolTip(formatDirection(failure.from.escaped(), failure.to.escaped())));
        }
    }
    if (m_matrix->selectedRow() < 0 && !m_model.failedProbes().empty()) {
        selectPair(m_model.failedProbes().front().from, m_model.failedProbes().front().to);
    }
}

void ConnectivityPage::showLinkDetails() {
    const int from = m_matrix->selectedColumn();
    const int to = m_matrix->selectedRow();
    m_grid->setVisible(from >= 0 && from != to);
    if (from < 0 || from == to) {
        m_pair->setText(from < 0 ? QString() : m_model.nodeNameAt(from).escaped());
        m_summary->setText(tr("Select a cell for details."));
        return;
    }
    const LinkMeasurement* forward = m_model.link(from, to);
    m_pair->setText(
        tr("%1 to %2").arg(m_model.nodeNameAt(from).escaped(), m_model.nodeNameAt(to).escaped()));
    m_summary->setText(tr("Status: %1").arg(m_matrix->describeLink(from, to)));
    m_grid->setRow(Forward, tr("Forward"), m_matrix->describeLink(from, to));
    m_grid->setRow(Reverse, tr("Reverse"), m_matrix->describeLink(to, from));
    QString measured;
    if (forward != nullptr) {
        measured = tr("%1 ago, via indirect probe")
                       .arg(TextFormat::duration(timeBetween(forward->at, m_now)));
    }
    m_grid->setRow(Measured, tr("Measured"), measured);
    QString timeout;
    if (forward != nullptr && forward->probeTimeout) {
        timeout = TextFormat::rtt(forward->probeTimeout);
    }
    m_grid->setRow(Timeout, tr("Probe timeout"), timeout);
    QString delivery;
    if (forward != nullptr && forward->delivers) {
        delivery = *forward->delivers ? tr("delivered") : tr("not delivered");
    }
    m_grid->setRow(Delivers, tr("UDP packets"), delivery);
}

}  // namespace swimscope::gui

#include "moc_connectivity_page.cpp"
