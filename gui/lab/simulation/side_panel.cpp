#include "gui/lab/simulation/side_panel.h"

#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QTreeWidget>
#include <algorithm>
#include <ranges>

#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/player_driver.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// Returns true if all nodes had the entry from the start, as after an undetected restart.
bool isAlreadyListed(const lab::Spread& spread) {
    const bool isComplete = spread.nodeCount > 1 && spread.receipts.size() == spread.nodeCount;
    return isComplete && std::ranges::all_of(spread.receipts, [&spread](const auto& receipt) {
               return receipt.second.at == spread.start;
           });
}

}  // namespace

SidePanel::SidePanel(PlayerDriver& driver, QWidget* parent) : QFrame(parent), m_driver(driver) {
    setObjectName(QStringLiteral("labSidePanel"));
    setProperty("panel", QStringLiteral("side"));
    m_title = makeParagraph(this, QStringLiteral("labPanelTitle"), FontRole::BodyStrong);
    m_summary = makeParagraph(this, QStringLiteral("labPanelSummary"), FontRole::Body, "secondary");
    m_entries = makeWidget<QTreeWidget>(this, QStringLiteral("labEntries"));
    m_entries->setHeaderLabels({tr("Node"), tr("State"), tr("Incarnation"), tr("Timer")});
    m_entries->setRootIsDecorated(false);
    m_entries->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_entries->setUniformRowHeights(true);
    m_entries->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_entries->header()->setMinimumSectionSize(0);
    m_decisionsTitle = makeLabel(this, QStringLiteral("labDecisionsTitle"), FontRole::BodyStrong);
    m_decisionsTitle->setText(tr("Decision log"));
    m_decisions = makeWidget<QListWidget>(this, QStringLiteral("labDecisions"));
    m_decisions->setAccessibleName(m_decisionsTitle->text());
    m_decisions->setFrameShape(QFrame::NoFrame);
    m_decisions->setWordWrap(true);
    m_decisions->setSpacing(2);
    m_decisions->setTextElideMode(Qt::ElideNone);
    m_decisions->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_decisions->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    for (QWidget* view : std::initializer_list<QWidget*>{m_entries, m_decisions}) {
        view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    }
    m_spreadText = makeParagraph(this, QStringLiteral("labSpreadText"), FontRole::BodyStrong);
    m_spread = makeWidget<TimeSeriesChart>(this, QStringLiteral("labSpread"));
    m_spread->setAccessibleName(tr("Spread of the latest update"));
    m_spread->setFixedHeight(m_spread->minimumSizeHint().height());
    m_drop = makeButton(this, QStringLiteral("labDrop"));
    m_drop->setText(SceneLabels::nameAction(sim::DropPacket{}, {}));
    makeColumnLayout(this,
                     {m_title,
                      m_summary,
                      {m_drop, 0, Qt::AlignLeft},
                      {m_entries, 100},
                      m_decisionsTitle,
                      {m_decisions, 100},
                      m_spreadText,
                      m_spread,
                      {Stretch{}, 1}},
                     {.margins = {12, 8, 8, 4}, .spacing = 4});

    connect(m_drop, &QPushButton::clicked, this, [this] {
        if (const lab::Packet* packet =
                m_driver.playback().scene().findPacket(m_driver.playback().selection().packet)) {
            m_driver.apply(sim::DropPacket{packet->serial});
        }
    });
    connect(&driver, &PlayerDriver::changed, this, &SidePanel::refresh);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &SidePanel::refresh);
    onWidgetEvents(*this, {QEvent::Show}, [this] { refresh(); });
}

void SidePanel::refresh() {
    if (!isVisible()) {
        return;
    }
    const lab::Scene& scene = m_driver.playback().scene();
    const lab::HostId host = m_driver.playback().inspectedNode();
    const lab::Packet* packet = scene.findPacket(m_driver.playback().selection().packet);
    const bool showsNode = !packet && host != lab::kNoHost;
    if (packet) {
        showPacket(*packet);
    } else if (showsNode) {
        showNode(host);
    } else {
        m_title->setText(tr("No selection"));
        m_summary->setText(
            tr("Click a node to see its member list and decisions, or click a packet to see its "
               "contents."));
        showEntries({});
    }
    m_drop->setVisible(packet && packet->serial != 0);
    m_decisionsTitle->setVisible(showsNode);
    m_decisions->setVisible(showsNode);
    const lab::Node* subject =
        showsNode ? &scene.node(m_driver.playback().selection().node) : nullptr;
    const bool hasSpread = subject && subject->spread && !isAlreadyListed(*subject->spread);
    if (hasSpread) {
        showSpread(*subject->spread);
    }
    m_spreadText->setVisible(hasSpread);
    m_spread->setVisible(hasSpread);
}

void SidePanel::showNode(lab::HostId host) {
    const lab::Scene& scene = m_driver.playback().scene();
    const lab::Node& node = scene.node(host);
    const QString title = tr("Member list of %1").arg(QString::fromStdString(node.name));
    const bool isNewNode = title != m_title->text();
    m_title->setText(title);
    m_entries->setAccessibleName(m_title->text());
    QString summary;
    if (!node.hasProcess()) {
        summary = tr("The node is not running.");
    } else if (scene.protocol == sim::Protocol::Lifeguard) {
        summary = tr("Health score: %1").arg(node.health);
    }
    setTextOrHide(*m_summary, summary);
    std::vector<lab::Entry> entries;
    for (const auto& [subject, entry] : node.entries) {
        entries.push_back(entry);
    }
    showEntries(entries);
    if (isNewNode) {
        const auto subject =
            std::ranges::find(entries, m_driver.playback().selection().node, &lab::Entry::subject);
        m_entries->scrollToItem(
            m_entries->topLevelItem(static_cast<int>(subject - entries.begin())),
            QAbstractItemView::PositionAtCenter);
    }
    showDecisions(host);
}

void SidePanel::showPacket(const lab::Packet& packet) {
    const lab::Display display;
    const lab::PictureLabels labels(m_driver.playback().scene(), display, translateToUtf8);
    m_title->setText(tr("%1, from %2 to %3")
                         .arg(QString::fromStdString(labels.describeKind(packet)),
                              QString::fromStdString(labels.nameOf(packet.from)),
                              QString::fromStdString(labels.nameOf(packet.to))));
    m_entries->setAccessibleName(tr("Updates in the packet"));
    QStringList lines{
        tr("Sent: %1").arg(SceneLabels::formatSeconds(packet.sent.time_since_epoch(), 3)),
        tr("Arrival: %1")
            .arg(packet.lostAt ? tr("lost")
                               : SceneLabels::formatSeconds(packet.arrival.time_since_epoch(), 3)),
        tr("Size: %1").arg(TextFormat::byteSize(static_cast<qint64>(packet.size)))};
    for (const lab::DataRecord& record : packet.data) {
        lines << tr("Data: %1").arg(QString::fromStdString(record.pair));
    }
    if (!packet.ackPayload.empty()) {
        lines << tr("Payload: %1").arg(QString::fromStdString(packet.ackPayload));
    }
    if (!packet.isTcp) {
        lines << tr("Updates: %1").arg(packet.updates.size());
    }
    setTextOrHide(*m_summary, lines.join(QLatin1Char('\n')));
    showEntries(packet.updates);
}

void SidePanel::showEntries(const std::vector<lab::Entry>& entries) {
    const lab::Display display;
    const lab::PictureLabels labels(m_driver.playback().scene(), display, translateToUtf8);
    m_entries->setVisible(!entries.empty());
    while (m_entries->topLevelItemCount() > std::ssize(entries)) {
        delete m_entries->topLevelItem(m_entries->topLevelItemCount() - 1);
    }
    int row = 0;
    for (const lab::Entry& entry : entries) {
        QTreeWidgetItem* item = m_entries->topLevelItem(row++);
        if (!item) {
            item = new QTreeWidgetItem(m_entries);
        }
        item->setText(0, QString::fromStdString(labels.nameOf(entry.subject)));
        item->setText(1, TextFormat::stateLabel(entry.state));
        const StateColors colors = stateColors(toMemberState(entry.state));
        item->setForeground(1, colors.text);
        item->setText(2, QString::number(entry.incarnation));
        item->setText(3, QString::fromStdString(labels.formatTimer(entry)));
    }
}

void SidePanel::showDecisions(lab::HostId host) {
    const auto& decisions = m_driver.playback().run().recorder().decisions(host);
    std::string key;
    for (const lab::Decision& decision : decisions) {
        key += std::to_string(decision.at.time_since_epoch().count()) + decision.text.english();
    }
    if (m_decisionsKey == key) {
        return;
    }
    m_decisionsKey = key;
    // The items are reused, so that the list keeps its scroll position.
    while (m_decisions->count() > std::ssize(decisions)) {
        delete m_decisions->item(m_decisions->count() - 1);
    }
    int row = 0;
    for (const lab::Decision& decision : std::views::reverse(decisions)) {
        QListWidgetItem* item = m_decisions->item(row++);
        if (!item) {
            item = new QListWidgetItem(m_decisions);
        }
        item->setText(tr("%1: %2").arg(SceneLabels::formatSeconds(decision.at.time_since_epoch()),
                                       translatePhrase(decision.text)));
    }
    m_decisions->doItemsLayout();
}

void SidePanel::showSpread(const lab::Spread& spread) {
    std::vector<base::Duration> delays;
    for (const auto& [host, receipt] : spread.receipts) {
        delays.push_back(receipt.at - spread.start);
    }
    std::ranges::sort(delays);
    TimeSeries series{.name = tr("Nodes"), .kind = TimeSeries::Kind::Steps};
    for (const base::Duration delay : delays) {
        series.points.push_back(
            {base::toSeconds(delay), static_cast<double>(series.points.size() + 1)});
    }
    const base::Duration last = delays.empty() ? base::Duration() : delays.back();
    QString update = QString::fromStdString(spread.text);
    if (spread.entry) {
        const lab::Display display;
        update =
            tr("%1: %2").arg(QString::fromStdString(lab::PictureLabels(m_driver.playback().scene(),
                                                                       display, translateToUtf8)
                                                        .nameOf(spread.entry->subject)),
                             TextFormat::stateLabel(spread.entry->state));
    }
    m_spreadText->setText(tr("“%1” reached %2 of %3 nodes in %4")
                              .arg(update, QString::number(delays.size()),
                                   QString::number(spread.nodeCount),
                                   SceneLabels::formatSeconds(last, 2)));
    m_spread->setValueAxis([](double value) { return QLocale().toString(value); },
                           static_cast<double>(spread.nodeCount));
    m_spread->setSeries({std::move(series)}, 0, std::ceil(base::toSeconds(last) + 0.01));
}

}  // namespace swimscope::gui

#include "moc_side_panel.cpp"
