#include "gui/pages/connect/welcome_page.h"

#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>
#include <algorithm>
#include <utility>

#include "engine/common/base/bytes.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/profile_store.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/illustration.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kContentWidth = 1040;
constexpr int kEntrySpacing = 16;
constexpr int kEntryControlHeight = 32;
/// The illustrations take this share of the window's height, up to a maximum.
constexpr double kIllustrationShare = 0.21;
constexpr int kMaxIllustrationHeight = 176;
constexpr int kWelcomeMarkSize = 48;
constexpr int kRecentHeight = 34;
constexpr int kRecentNameWidth = 180;
constexpr int kMinRecentNameWidth = 60;
constexpr int kMinRecentRows = 2;
constexpr int kMaxListenerRows = 5;

QPushButton* makeEntryButton(QWidget* parent, const char* name, const char* kind,
                             const QString& text) {
    QPushButton* button = makeButton(parent, QLatin1String(name), kind);
    button->setText(text);
    return button;
}

/// Label that shrinks to leave space for its neighbors. It elides the middle of the text, because
/// names usually differ at the start or the end.
class ElidedNameLabel final : public QLabel {
public:
    using QLabel::QLabel;
    QSize sizeHint() const override {
        const int full = fontMetrics().horizontalAdvance(text()) + 1;
        return {qMin(full, gui::scaled(kRecentNameWidth)), QLabel::sizeHint().height()};
    }
    QSize minimumSizeHint() const override {
        return {qMin(sizeHint().width(), gui::scaled(kMinRecentNameWidth)), sizeHint().height()};
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setPen(palette().color(foregroundRole()));
        painter.drawText(rect(), Qt::AlignLeft | Qt::AlignVCenter,
                         elideMiddle(text(), font(), width()));
    }
};

/// A label for secondary text. If the text does not fit, the label draws nothing instead of
/// clipping it.
class AutoHideLabel final : public QLabel {
public:
    using QLabel::QLabel;

protected:
    void paintEvent(QPaintEvent* event) override {
        if (sizeHint().width() <= width()) {
            QLabel::paintEvent(event);
        }
    }
};

/// Returns the first seed unless it is the cluster's name, and the number of further seeds.
QString describeSeeds(const RecentCluster& recent) {
    const QStringList seeds = TextFormat::escapeNames(recent.settings.seeds);
    QString first = seeds.value(0) == recent.name ? QString() : seeds.value(0);
    if (seeds.size() < 2) {
        return first;
    }
    return QStringLiteral("%1 +%2").arg(first, TextFormat::number(seeds.size() - 1)).trimmed();
}

/// Returns a text such as "Consul, 6 nodes", or an empty string if the size is unknown.
QString describeRecentDetails(const RecentDetails& details) {
    if (details.nodeCount <= 0) {
        return {};
    }
    const QString nodes = WelcomePage::tr("%n node(s)", nullptr, details.nodeCount);
    return details.product.isEmpty() ? nodes
                                     : WelcomePage::tr("%1, %2").arg(details.product, nodes);
}

/// Creates a row of the recent clusters. WelcomePage::tick() fills in its mode and time.
QWidget* makeRecentRow(QWidget* parent, const RecentCluster& recent) {
    auto* row = makeWidget<QWidget>(parent, QStringLiteral("recentRow"));
    row->setAttribute(Qt::WA_TransparentForMouseEvents);
    QLabel* swatch = makeLabel(row, QStringLiteral("recentSwatch"));
    swatch->setPixmap(clusterSwatch(clusterColor(recent.color), 10));
    swatch->setAccessibleName(recent.name);
    auto* name = new ElidedNameLabel(row);
    name->setObjectName(QStringLiteral("recentName"));
    name->setFont(fontForRole(FontRole::BodyStrong));
    name->setTextFormat(Qt::PlainText);
    name->setText(recent.name);
    auto* address = new AutoHideLabel(row);
    address->setObjectName(QStringLiteral("recentAddress"));
    address->setFont(fontForRole(FontRole::Small));
    address->setTextFormat(Qt::PlainText);
    address->setProperty("tone", "secondary");
    const QString seed = TextFormat::escapeNames(recent.settings.seeds).value(0);
    // The same private address can belong to different clusters behind different hosts.
    if (recent.settings.kube()) {
        address->setText(QString::fromStdString(recent.settings.kube()->context));
    } else if (recent.settings.isRemote()) {
        address->setText(describeTarget(recent.settings).last());
    } else {
        address->setText(describeSeeds(recent));
    }
    address->setAccessibleName(seed);
    address->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QLabel* when = makeLabel(row, QStringLiteral("recentTime"), FontRole::Small, "secondary");
    name->setAccessibleName(recent.name);
    auto* details = makeWidget<ElidedNameLabel>(row, QStringLiteral("recentDetails"));
    details->setFont(fontForRole(FontRole::Small));
    details->setTextFormat(Qt::PlainText);
    details->setProperty("tone", "secondary");
    setTextOrHide(*details, describeRecentDetails(recent.details));
    auto* line = makeRowLayout(row, {swatch, name, details, {address, 1}}, {.spacing = 8});
    if (recent.production) {
        QLabel* badge = makeLabel(row, QStringLiteral("recentBadge"), FontRole::Tiny, "production");
        badge->setText(WelcomePage::tr("production"));
        line->addWidget(badge);
    }
    line->addWidget(when);
    return row;
}

QWidget* makeListenerRow(QWidget* parent, const QString& program, const QString& address) {
    auto* row = makeWidget<QWidget>(parent, QStringLiteral("listenerRow"));
    row->setAttribute(Qt::WA_TransparentForMouseEvents);
    auto* name = makeWidget<ElidedNameLabel>(row, QStringLiteral("listenerName"));
    name->setFont(fontForRole(FontRole::BodyStrong));
    name->setTextFormat(Qt::PlainText);
    name->setText(program);
    QLabel* where = makeLabel(row, QStringLiteral("listenerAddress"), FontRole::Small, "secondary");
    where->setText(address);
    QLabel* mode = makeLabel(row, QStringLiteral("listenerMode"), FontRole::Small, "secondary");
    mode->setText(WelcomePage::tr("Observe"));
    makeRowLayout(row, {name, {where, 1}, mode}, {.spacing = 8});
    return row;
}

QListWidget* makeClusterList(QWidget* parent, const QString& name) {
    auto* list = makeWidget<QListWidget>(parent, name);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    // QListWidget lays out its rows again after a resize only if word wrap is on. Without it, rows
    // would keep their initial width.
    list->setWordWrap(true);
    return list;
}

/// Sizes the list for `rows` rows, and hides its card if there are none.
void fitClusterList(QListWidget& list, int rows) {
    // In a short window, let the list shrink and scroll so that other widgets do not overlap it.
    list.setMinimumHeight(scaled(kRecentHeight) * qMin(rows, kMinRecentRows));
    list.setMaximumHeight(scaled(kRecentHeight) * rows);
    list.parentWidget()->setVisible(rows > 0);
}

}  // namespace

struct WelcomePage::Entry {
    /// Names the illustration and the widgets.
    QString name;
    QColor Theme::* tint;
    QString title;
    QString text;
    QLayout* controls;
    QPushButton* link;
};

WelcomePage::WelcomePage(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("welcomeView"));
    auto* middle = makeWidget<QWidget>(this, QStringLiteral("welcomeContent"));
    middle->setMaximumWidth(scaled(kContentWidth));
    connect(&Zoom::instance(), &Zoom::changed, middle,
            [middle] { middle->setMaximumWidth(scaled(kContentWidth)); });
    QWidget* header = makeHeader();
    auto* cards =
        makeRowLayout(nullptr, {{makeConnectCard(), 1}, {makeDemoCard(), 1}, {makeLearnCard(), 1}},
                      {.spacing = kEntrySpacing});
    auto* lists = makeRowLayout(nullptr, {{makeListenerCard(), 1}, {makeRecentCard(), 1}},
                                {.spacing = kEntrySpacing});
    makeColumnLayout(middle, {header, cards, lists}, {.spacing = kEntrySpacing});
    auto* center = makeRowLayout(nullptr, {Stretch{}, {middle, 1000}, Stretch{}},
                                 {.spacing = kInheritedSpacing});
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 12, 16, 12);
    column->addStretch(2);
    column->addLayout(center);
    column->addStretch(3);
    setFocusProxy(m_seed);
    setAccessibleName(tr("Welcome"));
    populateRecentList();
}

QWidget* WelcomePage::makeHeader() {
    auto* header = makeWidget<QWidget>(this, QStringLiteral("welcomeHead"));
    QLabel* mark = makeLabel(header, QStringLiteral("welcomeMark"));
    mark->setPixmap(iconPixmap(QStringLiteral("swimscope"), theme().text, kWelcomeMarkSize, 2.0));
    QLabel* name = makeLabel(header, QStringLiteral("welcomeName"), FontRole::Page);
    name->setText(QStringLiteral("Swimscope"));
    QLabel* slogan =
        makeLabel(header, QStringLiteral("welcomeSlogan"), FontRole::Body, "secondary");
    mark->setAccessibleName(tr("Swimscope logo"));
    slogan->setText(tr("Monitor and diagnose memberlist (SWIM) clusters"));
    auto* textLayout = makeColumnLayout(nullptr, {name, slogan});
    makeRowLayout(header, {mark, {textLayout, 1}}, {.spacing = 14});
    return header;
}

QWidget* WelcomePage::makeCard(const Entry& entry) {
    QFrame* card = makePanel(this, entry.name + QStringLiteral("Card"), "card");
    auto* picture = new Illustration(QStringLiteral("start-") + entry.name, entry.tint, card);
    onWidgetEvents(*this, {QEvent::Resize}, [this, picture] {
        picture->setFixedHeight(std::min(qRound(window()->height() * kIllustrationShare),
                                         scaled(kMaxIllustrationHeight)));
    });
    QLabel* title = makeLabel(card, entry.name + QStringLiteral("Title"), FontRole::Title);
    title->setText(entry.title);
    QLabel* text =
        makeParagraph(card, entry.name + QStringLiteral("Text"), FontRole::Body, "secondary");
    text->setText(entry.text);
    text->setAlignment(Qt::AlignTop);
    QLayout* body = makeColumnLayout(
        nullptr, {title, {text, 1}, Spacing{2}, entry.controls, {entry.link, 0, Qt::AlignHCenter}},
        {.margins = {10, 10, 10, 2}, .spacing = 6});
    makeColumnLayout(card, {picture, body}, {.margins = {6, 6, 6, 6}});
    return card;
}

QWidget* WelcomePage::makeConnectCard() {
    m_seed = makeWidget<QLineEdit>(this, QStringLiteral("welcomeSeed"));
    setScaledHeight(*m_seed, kEntryControlHeight);
    m_seed->setPlaceholderText(tr("host:port"));
    m_seed->setAccessibleName(tr("Address of any node"));
    connect(m_seed, &QLineEdit::textEdited, this, [this] { setError({}); });
    m_error = makeParagraph(this, QStringLiteral("welcomeProblem"), FontRole::Small, "error");
    m_error->hide();

    QPushButton* more = makeEntryButton(this, "welcomeMore", "link", tr("Options…"));
    more->setAccessibleName(tr("More connection options"));
    more->setToolTip(tr("Set keys or a label, or connect through SSH or Kubernetes"));
    connect(more, &QPushButton::clicked, this,
            [this] { Q_EMIT connectRequested(m_seed->text().trimmed()); });
    QPushButton* observe = makeEntryButton(this, "welcomeObserve", "primary", tr("Observe"));
    observe->setAccessibleName(tr("Observe the cluster at this address"));
    connect(observe, &QPushButton::clicked, this, [this] { requestSession(AccessMode::Observe); });
    connect(m_seed, &QLineEdit::returnPressed, observe, &QPushButton::click);
    QPushButton* join = makeEntryButton(this, "welcomeJoin", nullptr, tr("Join"));
    join->setAccessibleName(tr("Join the cluster at this address"));
    connect(join, &QPushButton::clicked, this, [this] { requestSession(AccessMode::Join); });
    QPushButton* create =
        makeEntryButton(this, "welcomeCreate", "link", tr("Start a new cluster…"));
    connect(create, &QPushButton::clicked, this, &WelcomePage::newClusterRequested);

    QLayout* address = makeRowLayout(nullptr, {{m_seed, 1}, more}, {.spacing = 8});
    QLayout* buttons = makeRowLayout(nullptr, {{observe, 1}, {join, 1}}, {.spacing = 8});
    return makeCard(
        {.name = QStringLiteral("connect"),
         .tint = &Theme::series1,
         .title = tr("Connect"),
         .text = tr("Enter the address of any node. Observe its cluster from outside, or join it."),
         .controls = makeColumnLayout(nullptr, {address, m_error, buttons}, {.spacing = 8}),
         .link = create});
}

QWidget* WelcomePage::makeDemoCard() {
    QPushButton* start = makeEntryButton(this, "welcomeDemo", "primary", tr("Start demo cluster"));
    connect(start, &QPushButton::clicked, this, &WelcomePage::demoRequested);
    QPushButton* open =
        makeEntryButton(this, "welcomeOpen", "link", tr("Open a recording or capture…"));
    connect(open, &QPushButton::clicked, this, &WelcomePage::openFileRequested);
    return makeCard(
        {.name = QStringLiteral("demo"),
         .tint = &Theme::aliveFill,
         .title = tr("Demo"),
         .text = tr("Run a cluster of real nodes on this host, without any setup. Kill a node, "
                    "cause a partition or send a broadcast, and watch the gossip."),
         .controls = makeRowLayout(nullptr, {start}),
         .link = open});
}

QWidget* WelcomePage::makeLearnCard() {
    QPushButton* lessons = makeEntryButton(this, "welcomeLessons", "primary", tr("Open lessons"));
    connect(lessons, &QPushButton::clicked, this, &WelcomePage::lessonsRequested);
    QPushButton* lab = makeEntryButton(this, "welcomeSimulation", "link", tr("Open free lab"));
    connect(lab, &QPushButton::clicked, this, &WelcomePage::simulationRequested);
    return makeCard({.name = QStringLiteral("learn"),
                     .tint = &Theme::series3,
                     .title = tr("Learn"),
                     .text = tr("Step through SWIM one packet at a time. Short lessons with "
                                "exercises explain probes, suspicion, gossip and partitions."),
                     .controls = makeRowLayout(nullptr, {lessons}),
                     .link = lab});
}

QWidget* WelcomePage::makeRecentCard() {
    QFrame* card = makePanel(this, QStringLiteral("recentCard"), "card");
    m_recentTitle = makeLabel(card, QStringLiteral("recentTitle"), FontRole::Small, "secondary");
    m_recentTitle->setIndent(8);
    m_recent = makeClusterList(card, QStringLiteral("recentList"));
    m_recentTitle->setBuddy(m_recent);
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated}) {
        connect(m_recent, signal, this,
                [this](QListWidgetItem* item) { openRecentCluster(m_recent->row(item)); });
    }
    makeColumnLayout(card, {m_recentTitle, {m_recent, 1000}, Stretch{}},
                     {.margins = {8, 8, 8, 6}, .spacing = 2});
    return card;
}

QWidget* WelcomePage::makeListenerCard() {
    QFrame* card = makePanel(this, QStringLiteral("listenerCard"), "card");
    QLabel* title =
        makeParagraph(card, QStringLiteral("listenerTitle"), FontRole::Small, "secondary");
    title->setIndent(8);
    title->setText(tr("Possible nodes on this host"));
    title->setToolTip(
        tr("Programs that listen on the same TCP and UDP port. The list omits containers, Loki, "
           "Mimir and Tempo."));
    m_listenerList = makeClusterList(card, QStringLiteral("listenerList"));
    m_listenerList->setAccessibleName(title->text());
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated}) {
        connect(m_listenerList, signal, this, [this](const QListWidgetItem* item) {
            Q_EMIT sessionRequested(item->data(Qt::UserRole).toString(), AccessMode::Observe);
        });
    }
    makeColumnLayout(card, {title, {m_listenerList, 1000}, Stretch{}},
                     {.margins = {8, 8, 8, 6}, .spacing = 2});
    card->hide();
    return card;
}

void WelcomePage::setListeners(const QList<Listener>& listeners) {
    // The click that activates the window also causes an update, and must not lose its row.
    if (listeners == m_listeners) {
        return;
    }
    m_listeners = listeners;
    m_listenerList->clear();
    for (const Listener& listener : listeners) {
        const QString address = QString::fromStdString(listener.address);
        const QString program = listener.program.empty()
                                    ? tr("Unknown program")
                                    : QString::fromStdString(base::printable(listener.program));
        auto* item = new QListWidgetItem(m_listenerList);
        item->setSizeHint({0, scaled(kRecentHeight)});
        item->setData(Qt::UserRole, address);
        item->setData(Qt::AccessibleTextRole, tr("%1, %2").arg(program, address));
        m_listenerList->setItemWidget(item, makeListenerRow(m_listenerList, program, address));
    }
    fitClusterList(*m_listenerList, qMin(m_listenerList->count(), kMaxListenerRows));
}

void WelcomePage::requestSession(AccessMode mode) {
    const QString seed = m_seed->text().trimmed();
    if (seed.isEmpty()) {
        setError(tr("Enter the address of any node in the cluster"));
        return;
    }
    Q_EMIT sessionRequested(seed, mode);
}

void WelcomePage::setError(const QString& message) {
    setTextOrHide(*m_error, message);
}

void WelcomePage::setRecentClusters(const QList<RecentCluster>& recent, base::WallTime now) {
    m_recents = recent;
    populateRecentList();
    tick(now);
}

void WelcomePage::tick(base::WallTime now) {
    for (int row = 0; row < m_recents.size(); ++row) {
        const RecentCluster& recent = m_recents[row];
        const QString when = formatTimeAgo(recent.lastUsedAt, now);
        const QString mode = accessModeLabel(recent.settings);
        const QString last = when.isEmpty() ? mode : tr("%1, %2").arg(mode, when);
        QListWidgetItem* item = m_recent->item(row);
        item->setData(Qt::AccessibleTextRole, tr("%1, %2").arg(recent.name, last));
        item->setData(Qt::AccessibleDescriptionRole, describeRecentDetails(recent.details));
        auto* label = m_recent->itemWidget(item)->findChild<QLabel*>(QStringLiteral("recentTime"));
        label->setText(last);
        label->setAccessibleName(last);
    }
}

void WelcomePage::populateRecentList() {
    const bool allUsed =
        std::all_of(m_recents.begin(), m_recents.end(),
                    [](const RecentCluster& recent) { return recent.lastUsedAt.has_value(); });
    m_recentTitle->setText(allUsed ? tr("Recent") : tr("Recent and saved"));
    m_recent->setAccessibleName(allUsed ? tr("Recent clusters") : tr("Recent and saved clusters"));
    m_recent->clear();
    const int height = scaled(kRecentHeight);
    for (const RecentCluster& recent : std::as_const(m_recents)) {
        auto* item = new QListWidgetItem(m_recent);
        item->setSizeHint({0, height});
        item->setToolTip(TextFormat::toolTip(
            (QStringList{recent.name} + describeTarget(recent.settings)).join(QLatin1Char('\n'))));
        m_recent->setItemWidget(item, makeRecentRow(m_recent, recent));
    }
    fitClusterList(*m_recent, m_recent->count());
}

void WelcomePage::openRecentCluster(int row) {
    if (row >= 0 && row < m_recents.size()) {
        // Pass a copy to the signal, because a connected slot may rebuild m_recents and invalidate
        // a reference.
        const RecentCluster selected = m_recents[row];
        Q_EMIT recentClusterRequested(selected);
    }
}

}  // namespace swimscope::gui

#include "moc_welcome_page.cpp"
