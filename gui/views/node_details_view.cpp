#include "gui/views/node_details_view.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>

#include "gui/models/node_row.h"
#include "gui/models/node_table_model.h"
#include "gui/models/text_format.h"
#include "gui/views/node_facts.h"
#include "gui/views/node_sentence.h"
#include "gui/views/round_trip_section.h"
#include "gui/views/state_glyph.h"
#include "gui/views/state_strip.h"
#include "gui/views/who_says_list.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kNameGlyph = 18;

QHBoxLayout* headingRow(QLabel* title, QLabel* numbers) {
    auto* row = new QHBoxLayout;
    row->addWidget(title);
    row->addStretch(1);
    row->addWidget(numbers);
    // The details cannot be scrolled sideways.
    numbers->setMinimumWidth(1);
    return row;
}

}  // namespace

NodeDetailsView::NodeDetailsView(const NodeTableModel& model, QWidget* parent)
    : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("nodeDetails"));
    setProperty("panel", QStringLiteral("surface"));
    m_body = new QWidget;
    m_body->setObjectName(QStringLiteral("nodeDetailsBody"));
    auto* sections = new QVBoxLayout(m_body);
    sections->setContentsMargins(12, 12, 12, 12);
    sections->setSpacing(16);
    sections->addWidget(makeHead());
    m_roundTrip = new RoundTripSection(m_body);
    sections->addWidget(m_roundTrip);
    sections->addWidget(makeHistorySection());
    m_whoSays = new WhoSaysList(m_body);
    sections->addWidget(m_whoSays);
    connect(m_whoSays, &WhoSaysList::observerChosen, this,
            [this](const QString& observer) { Q_EMIT beliefRequested(QString(m_node), observer); });
    m_facts = new NodeFacts(m_body);
    sections->addWidget(m_facts);
    sections->addStretch(1);
    QScrollArea* scroll = makeScroll(this, QStringLiteral("nodeDetailsScroll"), m_body);
    m_empty = makeLabel(this, QStringLiteral("nodeDetailsEmpty"), TypeRole::Body, "secondary");
    m_empty->setWordWrap(true);
    m_empty->setContentsMargins(12, 12, 12, 12);
    auto* column = makeColumn(this);
    column->addWidget(m_empty);
    column->addWidget(scroll, 1);
    column->addWidget(makeFoot());
    connect(&model, &NodeTableModel::nodeChanged, this, [this](const QString& name) {
        if (name == m_node) {
            tick(m_model.clock());
        }
    });
    followLanguage(*this, [this] { retranslate(); });
}

QWidget* NodeDetailsView::makeHead() {
    auto* head = new QWidget(this);
    head->setObjectName(QStringLiteral("nodeHead"));
    m_glyph = new GlyphLabel(Glyph::Unknown, kNameGlyph, head);
    m_name = makeLabel(head, QStringLiteral("nodeName"), TypeRole::Page);
    m_name->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_summary = makeLabel(head, QStringLiteral("nodeSummary"), TypeRole::Small, "secondary");
    m_summary->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_summary->setWordWrap(true);
    auto* banner = new QFrame(head);
    banner->setObjectName(QStringLiteral("nodeBanner"));
    m_sentence = makeLabel(banner, QStringLiteral("nodeSentence"));
    m_sentence->setTextFormat(Qt::RichText);
    m_sentence->setWordWrap(true);
    auto* inside = new QVBoxLayout(banner);
    inside->setContentsMargins(10, 8, 10, 8);
    inside->addWidget(m_sentence);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_glyph);
    row->addWidget(m_name, 1);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addLayout(row);
    column->addWidget(m_summary);
    column->addSpacing(6);
    column->addWidget(banner);
    return head;
}

QWidget* NodeDetailsView::makeHistorySection() {
    auto* section = new QWidget(this);
    section->setObjectName(QStringLiteral("historySection"));
    QLabel* title = makeLabel(section, QStringLiteral("historyTitle"), TypeRole::Heading);
    followLanguage(*title, [title] { title->setText(tr("State")); });
    m_historyNumbers =
        makeLabel(section, QStringLiteral("historyNumbers"), TypeRole::Small, "secondary");
    m_strip = new StateStrip(section);
    auto* column = new QVBoxLayout(section);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    column->addLayout(headingRow(title, m_historyNumbers));
    column->addWidget(m_strip);
    return section;
}

QWidget* NodeDetailsView::makeFoot() {
    QFrame* foot = makePanel(this, QStringLiteral("nodeFoot"), "foot");
    m_ping = makeButton(foot, QStringLiteral("pingButton"), nullptr, QStringLiteral("send"));
    m_message = makeButton(foot, QStringLiteral("messageButton"));
    m_kill = makeButton(foot, QStringLiteral("killButton"), nullptr, QStringLiteral("kill"));
    m_why = makeLabel(foot, QStringLiteral("nodeFootWhy"), TypeRole::Small, "secondary");
    m_why->setWordWrap(true);
    auto* column = new QVBoxLayout(foot);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(6);
    auto* row = new QHBoxLayout;
    row->setSpacing(6);
    column->addLayout(row);
    column->addWidget(m_why);
    row->addWidget(m_ping);
    row->addWidget(m_message);
    row->addWidget(m_kill);
    row->addStretch(1);
    connect(m_ping, &QPushButton::clicked, this, [this] { Q_EMIT pingRequested(QString(m_node)); });
    connect(m_message, &QPushButton::clicked, this,
            [this] { Q_EMIT messageRequested(QString(m_node)); });
    connect(m_kill, &QPushButton::clicked, this, [this] {
        const NodeRecord* record = m_model.record(m_node);
        const bool isUp = record != nullptr && record->running;
        isUp ? Q_EMIT killRequested(QString(m_node)) : Q_EMIT restartRequested(QString(m_node));
    });
    return foot;
}

void NodeDetailsView::setNode(const QString& name) {
    m_node = name;
    tick(m_model.clock());
}

void NodeDetailsView::tick(qint64 now) {
    m_now = now;
    const NodeRecord* record = m_node.isEmpty() ? nullptr : m_model.record(m_node);
    m_body->setVisible(record != nullptr);
    m_empty->setVisible(record == nullptr);
    m_ping->parentWidget()->setVisible(record != nullptr);
    if (record != nullptr) {
        showRecord(*record);
    }
}

void NodeDetailsView::showRecord(const NodeRecord& record) {
    m_glyph->setGlyph(glyphOf(record.state()));
    m_glyph->setAccessibleName(TextFormat::stateWord(record.state()));
    m_name->setText(record.name);
    m_name->setToolTip(TextFormat::toolTip(record.name));
    QStringList summary{record.address.isEmpty() ? tr("address not known") : record.address,
                        stateText(record)};
    if (!record.onlyNamed()) {
        summary << tr("incarnation %1").arg(record.incarnation);
    }
    if (record.self) {
        summary << tr("this is us");
    }
    const std::vector<WhoSays> words = m_model.whoSays(record.name);
    const bool isListed = std::any_of(words.begin(), words.end(), [](const WhoSays& word) {
        return word.present && word.listed;
    });
    if (record.observers() > 0) {
        // To list it no more is to hold it for gone, and reads like the contrary of agreeing.
        summary
            << (isListed
                    ? tr("%1 of %2 observers agree").arg(record.agreeing()).arg(record.observers())
                    : tr("no observer lists it any more"));
    }
    if (const auto blind = m_model.blindSince()) {
        summary << tr("as of %1, nobody has answered since").arg(TextFormat::moment(*blind));
    }
    m_summary->setText(summary.join(QStringLiteral("  ·  ")));
    showBanner(record);
    m_roundTrip->show(record, m_now);
    m_strip->setHistory(record.history, m_now);
    // What one of many doubts is no state of its history.
    const int doubted = m_strip->suspicions();
    m_historyNumbers->setText(doubted > 0 ? tr("%n suspicion(s)", nullptr, doubted) : QString());
    m_facts->show(record);
    m_whoSays->setWords(words, m_now);
    // A screen reader says a label's name in place of its text, so the name is the text.
    for (QLabel* label : {m_name, m_summary}) {
        label->setAccessibleName(label->text());
    }
    const bool watched = record.read;
    const QString reason = !m_noSession.isEmpty() ? m_noSession
                           : record.self          ? tr("This is our own node")
                           : watched ? tr("This session only reads: it sends nothing by hand")
                                     : QString();
    for (QPushButton* button : {m_ping, m_message}) {
        const QString& why = button == m_ping && reason.isEmpty() ? m_noPing : reason;
        button->setEnabled(why.isEmpty());
        button->setToolTip(why);
        button->setAccessibleDescription(why);
    }
    m_why->setText(reason.isEmpty() ? m_noPing : reason);
    m_why->setVisible(!m_why->text().isEmpty());
    m_kill->setVisible(record.demo);
    m_kill->setText(record.running ? tr("Kill") : tr("Restart"));
    m_kill->setIcon(icon(record.running ? QStringLiteral("kill") : QStringLiteral("restart")));
    m_kill->setAccessibleName(record.running ? tr("Kill this demo node")
                                             : tr("Restart this demo node"));
}

void NodeDetailsView::showBanner(const NodeRecord& record) {
    const QString sentence = nodeSentence(record, m_now);
    setLook(*m_sentence->parentWidget(), "banner",
            QString::fromLatin1(memberStateName(record.state())));
    m_sentence->setText(sentence);
    m_sentence->setAccessibleName(sentence);
    m_sentence->parentWidget()->setVisible(!sentence.isEmpty());
}

void NodeDetailsView::retranslate() {
    setAccessibleName(tr("Node details"));
    m_empty->setText(tr("Select a node to see its round trips, history and metadata."));
    for (QWidget* widget : QList<QWidget*>{m_name, m_summary, m_kill}) {
        widget->setAccessibleName(accessibleName());
    }
    m_ping->setText(tr("Ping now"));
    m_ping->setAccessibleName(tr("Ping this node now"));
    m_message->setText(tr("Message…"));
    m_message->setAccessibleName(tr("Send a message to this node"));
    tick(m_model.clock());
}

}  // namespace swimscope::gui

#include "moc_node_details_view.cpp"
