#include "gui/pages/connect/profile_list.h"

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSignalBlocker>
#include <QToolButton>

#include "gui/models/common/text_format.h"
#include "gui/models/connection/profile_store.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kProfilesWidth = 208;
constexpr int kSwatchSize = 10;

/// Creates the item widget for a profile. A widget is needed to right-align the production badge.
QWidget* makeProfileRow(QWidget* parent, const ClusterProfile& profile, const QString& badgeText) {
    auto* row = makeWidget<QWidget>(parent, QStringLiteral("profileRow"));
    row->setAttribute(Qt::WA_TransparentForMouseEvents);
    QLabel* swatch = makeLabel(row, QStringLiteral("profileSwatch"));
    swatch->setPixmap(clusterSwatch(clusterColor(profile.color), kSwatchSize));
    swatch->setAccessibleName(profile.name);
    QLabel* name = makeLabel(row, QStringLiteral("profileRowName"));
    name->setText(profile.name);
    name->setAccessibleName(profile.name);
    name->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* line = makeRowLayout(row, {swatch, {name, 1}}, {.margins = {8, 0, 8, 0}, .spacing = 8});
    if (profile.production) {
        QLabel* badge =
            makeLabel(row, QStringLiteral("profileBadge"), FontRole::Tiny, "production");
        badge->setText(badgeText);
        line->addWidget(badge);
    }
    return row;
}

}  // namespace

ProfileList::ProfileList(const ProfileStore& store, QWidget* parent)
    : QFrame(parent), m_store(store) {
    setObjectName(QStringLiteral("profileSide"));
    setProperty("panel", QStringLiteral("profiles"));
    setFixedWidth(kProfilesWidth);
    m_title = makeLabel(this, QStringLiteral("profilesTitle"), FontRole::Small, "secondary");
    m_list = makeWidget<QListWidget>(this, QStringLiteral("profileList"));
    m_list->setUniformItemSizes(true);
    m_list->setIconSize({12, 12});
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_title->setBuddy(m_list);
    m_empty = makeParagraph(this, QStringLiteral("profilesEmpty"), FontRole::Small, "hint");
    m_loadErrorLabel =
        makeParagraph(this, QStringLiteral("profileProblems"), FontRole::Small, "warning");
    m_loadErrorLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeColumnLayout(this, {m_title, {m_list, 1}, m_empty, m_loadErrorLabel, makeButtonBar()},
                     {.margins = {12, 14, 12, 12}, .spacing = 8});
    connect(m_list, &QListWidget::currentItemChanged, this, [this](QListWidgetItem* item) {
        if (item && item->data(Qt::UserRole).toString() != m_selectedId) {
            m_selectedId = item->data(Qt::UserRole).toString();
            updateControls();
            Q_EMIT profileSelected(QString(m_selectedId));
        }
    });
    connect(&store, &ProfileStore::changed, this, &ProfileList::rebuild);
    rebuild();
}

QWidget* ProfileList::makeButtonBar() {
    auto* tools = makeWidget<QWidget>(this, QStringLiteral("profileTools"));
    m_copy = makeIconButton(tools, QStringLiteral("copyProfile"), QStringLiteral("copy"));
    m_delete = makeIconButton(tools, QStringLiteral("deleteProfile"), QStringLiteral("minus"));
    m_import = makeButton(tools, QStringLiteral("importProfile"), "link");
    m_export = makeButton(tools, QStringLiteral("exportProfile"), "link");
    auto* line = makeRowLayout(nullptr, {m_copy, m_delete, Stretch{}}, {.spacing = 2});
    auto* files = makeRowLayout(nullptr, {m_import, m_export, Stretch{}}, {.spacing = 12});
    makeColumnLayout(tools, {line, files}, {.spacing = 4});
    connect(m_copy, &QToolButton::clicked, this, &ProfileList::copyRequested);
    connect(m_delete, &QToolButton::clicked, this, &ProfileList::deleteRequested);
    connect(m_import, &QPushButton::clicked, this, &ProfileList::importRequested);
    connect(m_export, &QPushButton::clicked, this, &ProfileList::exportRequested);
    return tools;
}

void ProfileList::setSelectedId(const QString& id) {
    // Rebuild only if the selection changed. This function may be called from the list's own
    // selection signal, and a rebuild would delete the items while that signal is being handled.
    if (m_selectedId != id) {
        m_selectedId = id;
        rebuild();
    }
}

void ProfileList::rebuild() {
    const QSignalBlocker blocker(m_list);
    m_list->clear();
    const int height = fontMetrics().height() + 14;
    auto* newItem = new QListWidgetItem(icon(QStringLiteral("plus"), IconTone::Secondary),
                                        tr("New connection"), m_list);
    newItem->setData(Qt::UserRole, QString());
    newItem->setToolTip(newItem->text());
    newItem->setSizeHint({0, height});
    m_list->setCurrentItem(newItem);
    for (const ClusterProfile& profile : m_store.profiles()) {
        // The row widget paints the name, so the item carries only the text for screen readers.
        auto* item = new QListWidgetItem(m_list);
        item->setData(Qt::UserRole, profile.id);
        item->setData(Qt::AccessibleTextRole,
                      profile.production ? tr("%1, production").arg(profile.name) : profile.name);
        item->setToolTip(
            TextFormat::toolTip((QStringList{profile.name} + describeTarget(profile.settings))
                                    .join(QLatin1Char('\n'))));
        item->setSizeHint({0, height});
        m_list->setItemWidget(item, makeProfileRow(m_list, profile, tr("prod")));
        if (profile.id == m_selectedId) {
            m_list->setCurrentItem(item);
        }
    }
    updateControls();
}

void ProfileList::updateControls() {
    m_title->setText(tr("Profiles"));
    m_list->setAccessibleName(m_title->text());
    m_empty->setText(tr("No saved profiles. Click Save to create one."));
    m_empty->setVisible(m_store.profiles().isEmpty());
    const QStringList& problems = m_store.loadErrors();
    m_loadErrorLabel->setVisible(!problems.isEmpty());
    m_loadErrorLabel->setText(problems.value(0));
    m_loadErrorLabel->setToolTip(problems.join(QLatin1Char('\n')));
    const bool any = !m_selectedId.isEmpty();
    const QString none = tr("Select a profile first");
    const auto setUpButton = [&](QWidget& button, const QString& label, bool needsProfile) {
        button.setEnabled(any || !needsProfile);
        button.setToolTip(any || !needsProfile ? label : none);
        button.setAccessibleName(label);
        button.setAccessibleDescription(any || !needsProfile ? QString() : none);
    };
    setUpButton(*m_copy, tr("Duplicate profile (without keys)"), true);
    setUpButton(*m_delete, tr("Delete profile…"), true);
    m_import->setText(tr("Import…"));
    m_export->setText(tr("Export…"));
    setUpButton(*m_import, tr("Import a profile from a file"), false);
    setUpButton(*m_export, tr("Export the profile to a file (without keys)"), true);
}

}  // namespace swimscope::gui

#include "moc_profile_list.cpp"
