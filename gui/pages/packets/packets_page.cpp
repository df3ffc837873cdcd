#include "gui/pages/packets/packets_page.h"

#include <QCheckBox>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/pages/packets/packet_inspector.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

using Capture = PacketLogModel::Capture;

/// Paints the summary in the color of the packet's kind, and labels measurements. Rows with gossip
/// or an error are also tinted, so that they stand out among the periodic traffic.
class PacketDelegate final : public RowDelegate {
public:
    PacketDelegate(const PacketLogModel& model, QObject* parent)
        : RowDelegate(parent), m_model(model) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        constexpr float kTintOpacity = 0.1F;
        RowDelegate::paint(painter, option, index);
        const capture::PacketKind kind = m_model.packet(index.row()).summary.kind;
        const bool isPeriodic = kind <= capture::PacketKind::PushPull;
        if (!isPeriodic && !option.state.testFlag(QStyle::State_Selected)) {
            QColor tint = packetColor(kind);
            tint.setAlphaF(kTintOpacity);
            painter->fillRect(option.rect, tint);
        }
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        TextRun run{index.data().toString(), theme().text2, fontForRole(FontRole::Body)};
        if (index.column() == PacketLogModel::Bytes) {
            paintRunsRightAligned(painter, content, {run});
            return;
        }
        const LoggedPacket& logged = m_model.packet(index.row());
        QRect textRect = content;
        if (index.column() == PacketLogModel::From || index.column() == PacketLogModel::To) {
            run.color = theme().text;
        } else if (index.column() == PacketLogModel::Summary) {
            run.color = packetColor(logged.summary.kind);
            const TextRun label{PacketLogModel::tr("measurement"), theme().text3,
                                fontForRole(FontRole::Small)};
            const int labelWidth = textCellSize(label.text, label.font).width();
            // In a narrow column, the summary has priority.
            if (logged.packet.isMeasurement && content.width() > 3 * labelWidth) {
                paintRunsRightAligned(painter, content, {label});
                textRect.adjust(0, 0, -labelWidth, 0);
            }
            run.text =
                QFontMetrics(run.font).elidedText(run.text, Qt::ElideRight, textRect.width());
        }
        paintRuns(painter, textRect, {run});
    }

private:
    const PacketLogModel& m_model;
};

QString explainPacket(const capture::Packet& packet) {
    if (packet.hasOnlySize()) {
        return PacketsPage::tr("Large TCP messages are captured only after this page is opened.");
    }
    if (!packet.isMeasurement) {
        return {};
    }
    if (packet.isTcp) {
        return PacketsPage::tr("Measurement: Swimscope polls or checks the node.");
    }
    return PacketsPage::tr(
        "Measurement: part of a probe by Swimscope. A ping-req for swimscope-pulse-N "
        "normally ends with a nack.");
}

}  // namespace

PacketsPage::PacketsPage(PacketLogModel& model, QWidget* parent)
    : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("packetsView"));
    setAccessibleName(tr("Packets"));
    makeFilterBar();
    makeScopeBar();
    auto* splitter = makeWidget<QSplitter>(this, QStringLiteral("packetsSplitter"));
    splitter->setOrientation(Qt::Vertical);
    splitter->addWidget(makeList());
    QFrame* details = makePanel(splitter, QStringLiteral("packetDetails"), "foot");
    m_counterpart = makeButton(details, QStringLiteral("packetCounterpart"), "link");
    m_inspector = new PacketInspector(details);
    m_explanation =
        makeParagraph(details, QStringLiteral("packetExplanation"), FontRole::Small, "secondary");
    // The footer has a constant height, so that a selection never moves the tree.
    auto* footer = makeWidget<QWidget>(details, QStringLiteral("packetFooter"));
    setScaledHeight(*footer, 34);
    makeRowLayout(footer, {{m_counterpart, 0, Qt::AlignLeft}, {m_explanation, 1}},
                  {.margins = {4, 0, 4, 0}, .spacing = 12});
    makeColumnLayout(details, {{m_inspector, 1}, footer}, {.margins = {12, 8, 12, 0}});
    splitter->setHandleWidth(0);
    splitter->setChildrenCollapsible(false);
    splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    // The sizes act as weights.
    splitter->setSizes({5800, 4200});
    makeColumnLayout(this, {m_filter, m_scopeBar, {splitter, 1}});

    connect(&model, &PacketLogModel::stateChanged, this, &PacketsPage::refresh);
    connect(m_counterpart, &QPushButton::clicked, this, &PacketsPage::showCounterpart);
    refresh();
    inspectSelection();
    setTraits({.mainView = m_table, .filterBar = m_filter});
}

/// Deletes the table first, because its signals must not reach a partly destroyed page.
PacketsPage::~PacketsPage() {
    delete m_table;
}

void PacketsPage::makeFilterBar() {
    m_filter = new FilterBar(this);
    m_filter->setObjectName(QStringLiteral("packetFilterBar"));
    m_filter->setPlaceholder(tr("Filter, e.g. type:suspect from:db-1"));
    m_filter->setFields(&PacketLogModel::filterFields);
    m_measurements = makeWidget<QCheckBox>(m_filter, QStringLiteral("packetMeasurements"));
    m_measurements->setText(tr("Measurements"));
    m_measurements->setToolTip(
        tr("Show the polls and probes with which Swimscope measures the cluster"));
    m_filter->addTrailingWidget(m_measurements);
    connect(m_measurements, &QCheckBox::clicked, &m_model, &PacketLogModel::setMeasurementsShown);
    m_pause = makeButton(m_filter, QStringLiteral("packetPause"));
    m_filter->addTrailingWidget(m_pause);
    connect(m_filter, &FilterBar::filterChanged, this,
            [this](const QString& text) { m_filter->setError(m_model.setFilter(text)); });
    connect(m_pause, &QPushButton::clicked, this, [this] {
        m_isFollowing = m_model.capture() == Capture::Paused;
        m_model.setCapture(m_isFollowing ? Capture::Running : Capture::Paused);
    });
}

void PacketsPage::makeScopeBar() {
    m_scopeBar = makePanel(this, QStringLiteral("packetScopeBar"), "bar");
    m_scope =
        makeParagraph(m_scopeBar, QStringLiteral("packetScope"), FontRole::Small, "secondary");
    m_showAll = makeButton(m_scopeBar, QStringLiteral("packetShowAll"), "link");
    m_showAll->setText(tr("Show all packets"));
    makeRowLayout(m_scopeBar, {{m_scope, 1}, m_showAll}, {.margins = {12, 4, 12, 4}, .spacing = 8});
    connect(m_showAll, &QPushButton::clicked, this, [this] {
        const int row = selectedRow();
        if (row >= 0 && m_model.packet(row).packet.isMeasurement) {
            m_model.setMeasurementsShown(true);
        }
        m_model.clearMessage();
        m_model.finishSearch();
        // The view defers its layout, and the old scroll range would limit the position.
        m_table->doItemsLayout();
        m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtCenter);
    });
}

QWidget* PacketsPage::makeList() {
    m_table = new QTableView(this);
    m_table->setAccessibleName(tr("Packets, oldest first"));
    setUpTable(*m_table, QStringLiteral("packetTable"));
    m_table->setModel(&m_model);
    m_table->setItemDelegate(new PacketDelegate(m_model, m_table));
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    new ColumnFitter(*m_table, [](int column) { return column == PacketLogModel::Summary; });
    m_empty = makePlaceholderLabel(*m_table, QStringLiteral("packetsEmpty"));
    connect(m_filter, &FilterBar::escapePressed, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        m_isFollowing = selectedRow() < 0;
        inspectSelection();
    });
    // A reset clears the selection without a signal.
    connect(&m_model, &QAbstractItemModel::modelReset, this, [this] { m_isFollowing = true; });
    // Without this, the view would select the next row each time that the oldest one is dropped.
    connect(&m_model, &QAbstractItemModel::rowsAboutToBeRemoved, m_table,
            [this](const QModelIndex&, int, int last) {
                if (m_table->currentIndex().row() <= last + 1) {
                    m_table->selectionModel()->clear();
                }
            });
    QScrollBar* bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { m_isFollowing = bar->sliderPosition() >= bar->maximum(); });
    onRowActivated(*m_table, [this] { showCounterpart(); });
    return m_table;
}

ExportTable PacketsPage::exportRows(RowScope which) const {
    m_model.finishSearch();
    return m_model.exportRows(rowIndexes(*m_table, which));
}

TablePage::RowContext PacketsPage::rowContext() const {
    const QModelIndex cell = m_table->currentIndex();
    NodeNames members;
    if (cell.isValid()) {
        const LoggedPacket& logged = m_model.packet(cell.row());
        const bool isRecipient = logged.packet.isBetweenPeers()
                                     ? cell.column() == PacketLogModel::To
                                     : logged.packet.isOutgoing();
        if (const std::optional<NodeName>& node = isRecipient ? logged.toName : logged.fromName) {
            members << *node;
        }
    }
    return {members, cell.data(PacketLogModel::FilterRole).toString()};
}

void PacketsPage::showPacketsOf(const events::MessageRecord& message) {
    m_filter->setText({});
    m_model.setMessage(message);
    m_table->selectRow(0);
    m_table->scrollToTop();
}

void PacketsPage::showEvent(QShowEvent* event) {
    TablePage::showEvent(event);
    refresh();
}

int PacketsPage::selectedRow() const {
    return m_table->selectionModel()->selectedRows().value(0).row();
}

void PacketsPage::inspectSelection() {
    const int row = selectedRow();
    const std::uint64_t number = row < 0 ? 0 : m_model.packet(row).packet.number;
    if (m_inspected != number) {
        m_inspected = number;
        const capture::Field root = row < 0 ? capture::Field() : m_model.describe(row);
        m_inspector->setPacket(row < 0 ? nullptr : &root);
    }
    setTextOrHide(*m_explanation, row < 0 ? QString() : explainPacket(m_model.packet(row).packet));
    const LoggedPacket* other = row < 0 ? nullptr : m_model.findCounterpart(row);
    m_counterpart->setVisible(other != nullptr);
    if (other != nullptr) {
        const base::Duration delay = other->packet.time - m_model.packet(row).packet.time;
        const QString length = TextFormat::rtt(std::chrono::abs(delay));
        m_counterpart->setText((other->packet.number > number ? tr("Show the response (%1 later)")
                                                              : tr("Show the ping (%1 earlier)"))
                                   .arg(length));
    }
}

void PacketsPage::showCounterpart() {
    const LoggedPacket* other =
        selectedRow() < 0 ? nullptr : m_model.findCounterpart(selectedRow());
    if (other == nullptr) {
        return;
    }
    const std::uint64_t number = other->packet.number;
    if (m_model.findRow(number) < 0) {
        m_filter->setText({});
        m_model.clearMessage();
    }
    if (m_model.findRow(number) < 0) {
        m_model.setMeasurementsShown(true);
    }
    m_table->selectRow(m_model.findRow(number));
}

QString PacketsPage::describeEmptyList() const {
    if (m_model.totalCount() > 0 && !m_filter->text().isEmpty()) {
        return m_model.areMeasurementsShown()
                   ? tr("No packets match the filter.")
                   : tr("No packets match the filter. Measurements are hidden.");
    }
    if (m_model.messageTime() && m_model.availability() == PacketLogModel::Availability::Inherent) {
        return tr("The packets of this message were discarded to make room for newer ones.");
    }
    if (m_model.messageTime() && m_model.availability() != PacketLogModel::Availability::None) {
        return tr(
            "No captured packet carries this message. The message may be older than the capture, "
            "too large, or part of a push/pull.");
    }
    if (m_model.totalCount() > 0) {
        return tr("All packets are measurements, which are hidden.");
    }
    if (m_model.availability() == PacketLogModel::Availability::Inherent) {
        return tr("No gossip packets were decoded.");
    }
    if (!m_model.isLive()) {
        return tr(
            "Packets are captured only while Swimscope observes or joins a cluster. A recording "
            "and a service do not provide them.");
    }
    return m_model.capture() == Capture::Paused ? tr("The capture is paused.")
                                                : tr("Waiting for packets.");
}

QString PacketsPage::describeScope() const {
    QStringList lines;
    if (const std::optional<base::WallTime> time = m_model.messageTime()) {
        lines << tr("Only the packets of the message at %1 are listed.")
                     .arg(TextFormat::timeOfDay(*time, /*withMilliseconds=*/true));
    }
    if (m_model.hasDiscardedPackets()) {
        lines << tr("Older packets discarded to limit the memory use: %1. Routine traffic is "
                    "discarded first.")
                     .arg(TextFormat::number(static_cast<qint64>(m_model.discardedCount())));
    } else if (m_model.availability() == PacketLogModel::Availability::OnRequest) {
        lines << tr("A remote session captures packets only after this page is opened.");
    }
    return lines.join(u' ');
}

void PacketsPage::refresh() {
    m_pause->setText(m_model.capture() == Capture::Paused ? tr("Resume") : tr("Pause"));
    setDisabledReason(*m_pause, reasonIf(!m_model.isLive(), tr("No capture is running")));
    if (!isVisible()) {
        return;
    }
    if (m_model.capture() == Capture::NotRequested) {
        m_model.setCapture(Capture::Running);
    }
    const bool hasMessage = m_model.messageTime().has_value();
    m_measurements->setChecked(m_model.areMeasurementsShown());
    const bool canControl = m_model.availability() != PacketLogModel::Availability::Inherent &&
                            m_model.availability() != PacketLogModel::Availability::None;
    m_pause->setVisible(canControl);
    m_measurements->setVisible(!hasMessage && canControl);
    m_showAll->setVisible(hasMessage);
    m_scope->setText(describeScope());
    m_scopeBar->setVisible(!m_scope->text().isEmpty());
    const int total = m_model.totalCount();
    QString count = m_model.rowCount() == total
                        ? tr("%n packet(s)", nullptr, total)
                        : tr("%1 of %n packet(s)", nullptr, total).arg(m_model.rowCount());
    if (m_model.droppedCount() > 0) {
        count = tr("%1, %2 dropped")
                    .arg(count, TextFormat::number(static_cast<qint64>(m_model.droppedCount())));
    }
    m_filter->setCountText(m_model.isSearching() ? tr("Searching…") : count);
    m_empty->setText(describeEmptyList());
    m_empty->setVisible(m_model.rowCount() == 0 && !m_model.isSearching());
    if (m_isFollowing) {
        m_table->scrollToBottom();
    }
    inspectSelection();
}

}  // namespace swimscope::gui

#include "moc_packets_page.cpp"
