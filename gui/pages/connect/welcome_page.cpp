#include "gui/pages/connect/welcome_page.h"

#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>
#include <algorithm>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/connection/profile_store.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kContentWidth = 940;
constexpr int kWelcomeMarkSize = 48;
constexpr int kRecentHeight = 34;
constexpr int kRecentNameWidth = 180;
constexpr int kMinRecentNameWidth = 60;
constexpr int kMinRecentRows = 2;

/// Creates a card's icon as a non-interactive button. Button icons follow the theme's color
/// automatically, whereas a QLabel would need a subclass for that.
QPushButton* makeCardIcon(QWidget* parent, const QString& name) {
    auto* button = makeButton(parent, name + QStringLiteral("CardIcon"), "flat");
    button->setIcon(icon(name, IconTone::Accent));
    button->setIconSize({20, 20});
    button->setFocusPolicy(Qt::NoFocus);
    button->setAttribute(Qt::WA_TransparentForMouseEvents);
    button->setFixedSize(24, 28);
    button->setStyleSheet(QStringLiteral("padding: 0; border: none;"));
    return button;
}

QHBoxLayout* makeTitleRow(QWidget* iconWidget, QLabel* title) {
    return makeRowLayout(nullptr, {iconWidget, {title, 1}}, {.spacing = 8});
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

QWidget* makeRecentRow(QWidget* parent, const RecentCluster& recent, const QString& last) {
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
    } else if (seed == recent.name) {
        address->clear();
    } else {
        address->setText(seed);
    }
    address->setAccessibleName(seed);
    address->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QLabel* when = makeLabel(row, QStringLiteral("recentTime"), FontRole::Small, "secondary");
    when->setText(last);
    name->setAccessibleName(recent.name);
    when->setAccessibleName(last);
    auto* line = makeRowLayout(row, {swatch, name, {address, 1}}, {.spacing = 8});
    if (recent.production) {
        QLabel* badge = makeLabel(row, QStringLiteral("recentBadge"), FontRole::Tiny, "production");
        badge->setText(WelcomePage::tr("production"));
        line->addWidget(badge);
    }
    line->addWidget(when);
    return row;
}

}  // namespace

WelcomePage::WelcomePage(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("welcomeView"));
    auto* middle = makeWidget<QWidget>(this, QStringLiteral("welcomeContent"));
    middle->setMaximumWidth(kContentWidth);
    QWidget* header = makeHeader();
    auto* cards =
        makeRowLayout(nullptr, {{makeObserveCard(), 11}, {makeLabCard(), 10}}, {.spacing = 20});
    makeColumnLayout(middle, {header, cards}, {.spacing = 24});
    auto* center = makeRowLayout(nullptr, {Stretch{}, {middle, 1000}, Stretch{}},
                                 {.spacing = kInheritedSpacing});
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 24, 24, 24);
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

QWidget* WelcomePage::makeObserveCard() {
    QFrame* card = makePanel(this, QStringLiteral("observeCard"), "card");
    QLabel* title = makeLabel(card, QStringLiteral("observeTitle"), FontRole::Title);
    QLabel* text = makeParagraph(card, QStringLiteral("observeText"), FontRole::Body, "secondary");
    title->setText(tr("Connect to a cluster"));
    text->setText(tr("Observe the cluster from outside, or join it as a member."));
    m_seed = makeWidget<QLineEdit>(card, QStringLiteral("welcomeSeed"));
    m_seed->setMinimumHeight(32);
    m_seed->setPlaceholderText(tr("e.g. 10.0.1.50:7946"));
    m_seed->setAccessibleName(tr("Address of any node"));
    m_observeButton = makeButton(card, QStringLiteral("welcomeObserve"), "primary");
    m_observeButton->setMinimumHeight(32);
    m_observeButton->setText(tr("Observe"));
    m_observeButton->setAccessibleName(tr("Observe the cluster at this address"));
    m_joinButton = makeButton(card, QStringLiteral("welcomeJoin"));
    m_joinButton->setMinimumHeight(32);
    m_joinButton->setText(tr("Join…"));
    m_joinButton->setAccessibleName(tr("Join the cluster at this address"));
    m_error = makeParagraph(card, QStringLiteral("welcomeProblem"), FontRole::Small, "error");
    m_error->hide();
    m_recentTitle = makeLabel(card, QStringLiteral("recentTitle"), FontRole::Small, "secondary");
    m_recent = makeWidget<QListWidget>(card, QStringLiteral("recentList"));
    m_recent->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    // QListWidget lays out its rows again after a resize only if word wrap is on. Without it, rows
    // would keep their initial width.
    m_recent->setWordWrap(true);
    m_recentTitle->setBuddy(m_recent);
    m_noRecent = makeParagraph(card, QStringLiteral("noRecent"), FontRole::Small, "hint");
    m_noRecent->setText(tr("No recent clusters."));
    m_more = makeButton(card, QStringLiteral("welcomeMore"), "link");
    m_more->setText(tr("More connection options…"));
    m_more->setAccessibleName(tr("More connection options"));
    auto* line =
        makeRowLayout(nullptr, {{m_seed, 1}, m_observeButton, m_joinButton}, {.spacing = 8});
    makeColumnLayout(card,
                     {makeTitleRow(makeCardIcon(card, QStringLiteral("observe")), title),
                      text,
                      Spacing{6},
                      line,
                      m_error,
                      m_recentTitle,
                      m_noRecent,
                      m_recent,
                      {m_more, 0, Qt::AlignLeft},
                      Stretch{}},
                     {.margins = {20, 16, 20, 16}, .spacing = 8});
    const auto observe = [this] { requestSession(AccessMode::Observe); };
    connect(m_observeButton, &QPushButton::clicked, this, observe);
    connect(m_joinButton, &QPushButton::clicked, this,
            [this] { requestSession(AccessMode::Join); });
    connect(m_seed, &QLineEdit::returnPressed, this, observe);
    connect(m_seed, &QLineEdit::textEdited, this, [this] { setError({}); });
    connect(m_more, &QPushButton::clicked, this,
            [this] { Q_EMIT connectRequested(m_seed->text().trimmed()); });
    connect(m_recent, &QListWidget::itemClicked, this,
            [this](QListWidgetItem* item) { openRecentCluster(m_recent->row(item)); });
    connect(m_recent, &QListWidget::itemActivated, this,
            [this](QListWidgetItem* item) { openRecentCluster(m_recent->row(item)); });
    return card;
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
    m_now = now;
    populateRecentList();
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
        const QString when = formatTimeAgo(recent.lastUsedAt, m_now);
        const QString mode = accessModeLabel(recent.settings);
        const QString last = when.isEmpty() ? mode : tr("%1, %2").arg(mode, when);
        auto* item = new QListWidgetItem(m_recent);
        item->setSizeHint({0, height});
        item->setData(Qt::AccessibleTextRole, tr("%1, %2").arg(recent.name, last));
        item->setToolTip(TextFormat::toolTip(
            (QStringList{recent.name} + describeTarget(recent.settings)).join(QLatin1Char('\n'))));
        m_recent->setItemWidget(item, makeRecentRow(m_recent, recent, last));
    }
    // In a short window, let the list shrink and scroll so that other widgets do not overlap it.
    const int rows = static_cast<int>(m_recents.size());
    m_recent->setMinimumHeight(height * qMin(rows, kMinRecentRows));
    m_recent->setMaximumHeight(height * rows);
    m_recent->setVisible(!m_recents.isEmpty());
    m_noRecent->setVisible(m_recents.isEmpty());
}

void WelcomePage::openRecentCluster(int row) {
    if (row >= 0 && row < m_recents.size()) {
        // Pass a copy to the signal, because a connected slot may rebuild m_recents and invalidate
        // a reference.
        const RecentCluster selected = m_recents[row];
        Q_EMIT recentClusterRequested(selected);
    }
}

QWidget* WelcomePage::makeLabCard() {
    QFrame* card = makePanel(this, QStringLiteral("labCard"), "card");
    QLabel* title = makeLabel(card, QStringLiteral("labTitle"), FontRole::Title);
    title->setText(tr("Try it without a cluster"));
    const auto makeOffer = [&](const QString& name, const QString& text, const QString& description,
                               void (WelcomePage::*request)()) {
        QPushButton* button = makeButton(card, name);
        button->setMinimumHeight(32);
        button->setText(text);
        connect(button, &QPushButton::clicked, this, request);
        QLabel* label =
            makeParagraph(card, name + QStringLiteral("Text"), FontRole::Small, "secondary");
        label->setText(description);
        return makeColumnLayout(nullptr, {button, {label, 1, Qt::AlignTop}}, {.spacing = 4});
    };
    QLayout* demo =
        makeOffer(QStringLiteral("welcomeDemo"), tr("Start demo cluster"),
                  tr("Monitor real nodes that run on this host."), &WelcomePage::demoRequested);
    QLayout* simulation = makeOffer(QStringLiteral("welcomeSimulation"), tr("Open free lab"),
                                    tr("Step through the protocol in virtual time."),
                                    &WelcomePage::simulationRequested);
    QPushButton* lessons = makeButton(card, QStringLiteral("welcomeLessons"), "link");
    lessons->setText(tr("Learn SWIM in short lessons"));
    connect(lessons, &QPushButton::clicked, this, &WelcomePage::lessonsRequested);
    QPushButton* open = makeButton(card, QStringLiteral("welcomeOpen"), "link");
    open->setText(tr("Open file…"));
    connect(open, &QPushButton::clicked, this, &WelcomePage::openFileRequested);
    makeColumnLayout(
        card,
        {makeTitleRow(makeCardIcon(card, QStringLiteral("lab")), title), Spacing{4},
         makeRowLayout(nullptr, {{demo, 1}, {simulation, 1}}, {.spacing = 12}), Spacing{4},
         makeRowLayout(nullptr, {lessons, open, Stretch{}}, {.spacing = 16}), Stretch{}},
        {.margins = {20, 16, 20, 16}, .spacing = 8});
    return card;
}

}  // namespace swimscope::gui

#include "moc_welcome_page.cpp"
