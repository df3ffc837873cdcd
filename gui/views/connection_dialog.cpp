#include "gui/views/connection_dialog.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>

#include "gui/models/key_vault.h"
#include "gui/views/confirm_dialog.h"
#include "gui/views/connection_check.h"
#include "gui/views/connection_form.h"
#include "gui/views/file_choice.h"
#include "gui/views/profile_list.h"
#include "gui/views/verdict_panel.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kScrollBarRoom = 16;
constexpr QSize kFirstSize(920, 660);

}  // namespace

ConnectionDialog::ConnectionDialog(ProfileStore& store, KeyVault& vault, QWidget* parent)
    : QDialog(parent), m_store(store), m_vault(vault) {
    setObjectName(QStringLiteral("connectionDialog"));
    m_profiles = new ProfileList(store, this);
    QWidget* sheet = makeSheet();
    m_scroll = makeScroll(this, QStringLiteral("connectionScroll"), sheet);
    auto* sides = new QHBoxLayout;
    sides->setSpacing(0);
    sides->addWidget(m_profiles);
    sides->addWidget(m_scroll, 1);
    auto* column = makeColumn(this);
    column->addLayout(sides, 1);
    column->addWidget(makeFoot());
    wire();
    retranslate();
    edit(newCluster());
    m_form->edit(ConnectionForm::Field::Seeds).setFocus();
    m_scroll->setMinimumWidth(sheet->minimumSizeHint().width() + kScrollBarRoom);
    resize(kFirstSize.boundedTo(screen()->availableGeometry().size() * 9 / 10));
    followChanges(*this, {QEvent::LanguageChange}, [this] {
        retranslate();
        judge();
    });
}

QWidget* ConnectionDialog::makeSheet() {
    QFrame* sheet = makePanel(this, QStringLiteral("connectionSheet"), "surface");
    m_form = new ConnectionForm(m_vault, sheet);
    m_check = new ConnectionCheck(*m_form, sheet);
    auto* inside = new QVBoxLayout(sheet);
    inside->setContentsMargins(20, 16, 20, 16);
    inside->setSpacing(14);
    inside->addWidget(m_form);
    inside->addWidget(&m_check->panel());
    inside->addStretch(1);
    return sheet;
}

QWidget* ConnectionDialog::makeFoot() {
    QFrame* foot = makePanel(this, QStringLiteral("connectionFoot"), "chrome");
    m_failure = makeLabel(foot, QStringLiteral("connectionFailure"), TypeRole::Body, "error");
    m_failure->setWordWrap(true);
    m_failure->hide();
    m_cancel = makeButton(foot, QStringLiteral("cancelButton"));
    m_save = makeButton(foot, QStringLiteral("saveButton"));
    m_connect = makeButton(foot, QStringLiteral("connectButton"), "primary");
    m_connect->setDefault(true);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(&m_check->button());
    row->addWidget(&m_check->note(), 1);
    row->addWidget(m_cancel);
    row->addWidget(m_save);
    row->addWidget(m_connect);
    auto* column = new QVBoxLayout(foot);
    column->setContentsMargins(20, 12, 20, 12);
    column->setSpacing(8);
    column->addWidget(m_failure);
    column->addLayout(row);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, &ConnectionDialog::save);
    connect(m_connect, &QPushButton::clicked, this, &QDialog::accept);
    return foot;
}

void ConnectionDialog::wire() {
    connect(m_profiles, &ProfileList::profileChosen, this, &ConnectionDialog::choose);
    connect(m_profiles, &ProfileList::copyRequested, this, &ConnectionDialog::copyProfile);
    connect(m_profiles, &ProfileList::deleteRequested, this, &ConnectionDialog::deleteProfile);
    connect(m_profiles, &ProfileList::importRequested, this, &ConnectionDialog::importProfile);
    connect(m_profiles, &ProfileList::exportRequested, this, &ConnectionDialog::exportProfile);
    connect(&m_vault, &KeyVault::fetched, this, &ConnectionDialog::onKeys);
    connect(m_form, &ConnectionForm::settingsEdited, this, &ConnectionDialog::onSettings);
    connect(m_form, &ConnectionForm::identityEdited, this, &ConnectionDialog::judge);
    connect(m_check, &ConnectionCheck::requested, this, &ConnectionDialog::testRequested);
    connect(m_check, &ConnectionCheck::cancelled, this, &ConnectionDialog::testCancelled);
    connect(m_check, &ConnectionCheck::pointsAt, this,
            [this](QWidget* widget) { m_scroll->ensureWidgetVisible(widget); });
}

void ConnectionDialog::edit(const ClusterProfile& profile) {
    m_base = profile;
    m_check->end();
    m_form->fill(profile);
    if (const ClusterProfile* saved = m_store.find(profile.id)) {
        // Measured against the file, so that changes brought along can be saved.
        const auto keys = profile.settings.keys;
        m_base = *saved;
        m_base.settings.keys = keys;
    } else {
        m_base = this->profile();
        m_base.id.clear();
    }
    m_profiles->setChosen(m_base.id);
    m_failure->hide();
    judge();
    if (!isVisible() && profile.settings.lacksKeys()) {
        m_form->edit(ConnectionForm::Field::Keys).setFocus();
    }
    if (!m_base.id.isEmpty() && profile.settings.keys.isEmpty()) {
        m_vault.fetch(m_base.id);
    }
}

ClusterProfile ConnectionDialog::profile() const {
    ClusterProfile profile = m_form->profile();
    profile.id = m_base.id;
    return profile;
}

ConnectionSettings ConnectionDialog::settings() const {
    return m_form->settings();
}

QString ConnectionDialog::problem() const {
    return m_form->problem();
}

void ConnectionDialog::setFailure(const QString& sentence) {
    m_failure->setText(sentence);
    m_failure->setAccessibleName(sentence);
    m_failure->setVisible(!sentence.isEmpty());
}

void ConnectionDialog::showProgress(int done, int all) {
    m_check->showProgress(done, all);
}

void ConnectionDialog::showFindings(const diagnosis::ContactFindings& findings) {
    m_check->showFindings(findings);
}

void ConnectionDialog::showTestError(const QString& sentence) {
    m_check->showError(sentence);
}

void ConnectionDialog::done(int result) {
    m_check->end();
    QDialog::done(result);
}

bool ConnectionDialog::isChanged() const {
    const ClusterProfile now = profile();
    return profileAsJson(now) != profileAsJson(m_base) || now.settings.keys != m_base.settings.keys;
}

void ConnectionDialog::choose(const QString& id) {
    keepDraft();
    if (m_drafts.contains(id)) {
        const ClusterProfile draft = m_drafts.take(id);
        edit(draft);
        m_form->setKeysTouched(true);
        judge();
    } else {
        const ClusterProfile* found = m_store.find(id);
        edit(found ? *found : newCluster());
    }
}

/// Looking at another connection loses nothing that was typed into this one.
void ConnectionDialog::keepDraft() {
    if (m_base.id.isEmpty() || isChanged()) {
        m_drafts[m_base.id] = profile();
    }
}

void ConnectionDialog::onKeys(const QString& id, const QVector<QByteArray>& keys) {
    if (id != m_base.id || m_form->areKeysTouched() || keys == m_base.settings.keys) {
        return;
    }
    m_base.settings.keys = keys;
    m_form->fillKeys(keys);
    judge();
}

void ConnectionDialog::save() {
    ClusterProfile saved = profile();
    const QVector<QByteArray> keys = saved.settings.keys;
    const bool isNew = saved.id.isEmpty();
    if (saved.name.isEmpty()) {
        saved.name = !saved.settings.label.isEmpty() ? saved.settings.label
                                                     : saved.settings.seeds.value(0, tr("Cluster"));
    }
    const QString error = m_store.save(saved);
    if (!error.isEmpty()) {
        return setFailure(error);
    }
    // Keys that a locked keyring did not give are not to be forgotten by it.
    if (m_form->areKeysTouched() || (isNew && !keys.isEmpty())) {
        m_vault.keep(saved.id, keys);
    }
    m_drafts.remove(saved.id);
    m_base = saved;
    m_base.settings.keys = keys;
    m_form->onSaved(saved.name);
    m_profiles->setChosen(saved.id);
    judge();
}

void ConnectionDialog::copyProfile() {
    QString copied;
    const QString error = m_store.copy(m_base.id, copied);
    if (!error.isEmpty()) {
        return setFailure(error);
    }
    choose(copied);
}

void ConnectionDialog::deleteProfile() {
    const ClusterProfile* found = m_store.find(m_base.id);
    if (!found) {
        return;
    }
    const QString id = m_base.id;
    const Confirmation question{tr("Delete a profile"),
                                tr("Delete the profile %1?").arg(found->name),
                                tr("Its keys are taken out of the keyring too. The cluster itself "
                                   "notices nothing."),
                                tr("Delete"),
                                {}};
    if (!ConfirmDialog::ask(question, this)) {
        return;
    }
    const QString error = m_store.remove(id);
    if (!error.isEmpty()) {
        return setFailure(error);
    }
    m_vault.forget(id);
    m_drafts.remove(id);
    edit(newCluster());
}

void ConnectionDialog::importProfile() {
    const QString path = chooseFileToOpen(*this, tr("Import a profile"),
                                          {tr("Profiles (*.json)"), tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    QString imported;
    const QString error = m_store.importFile(path, imported);
    if (!error.isEmpty()) {
        return setFailure(error);
    }
    choose(imported);
}

void ConnectionDialog::exportProfile() {
    const ClusterProfile* found = m_store.find(m_base.id);
    if (!found) {
        return;
    }
    const QString path = chooseFileToSave(*this, tr("Export the profile without its keys"),
                                          datedFileName({found->name}) + QStringLiteral(".json"),
                                          {tr("Profiles (*.json)"), tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    const QString error = m_store.exportFile(m_base.id, path);
    if (!error.isEmpty()) {
        setFailure(error);
    }
}

void ConnectionDialog::onSettings() {
    m_failure->hide();
    // What was tested is no longer what stands there.
    m_check->end();
    judge();
}

void ConnectionDialog::judge() {
    m_form->judge();
    const ConnectionSettings settings = m_form->settings();
    m_connect->setEnabled(problem().isEmpty());
    m_connect->setToolTip(problem());
    m_connect->setAccessibleDescription(problem());
    m_connect->setText(settings.contact != ContactLevel::Join ? tr("Watch the cluster")
                       : settings.seeds.isEmpty()             ? tr("Start alone")
                                                              : tr("Join the cluster"));
    m_connect->setAccessibleName(m_connect->text());
    judgeSave();
    m_check->judge();
}

void ConnectionDialog::judgeSave() {
    const QString reason = !problem().isEmpty() ? problem()
                           : !m_base.id.isEmpty() && !isChanged()
                               ? tr("Nothing has changed since it was saved")
                               : QString();
    m_save->setText(m_base.id.isEmpty() ? tr("Save") : tr("Save changes"));
    m_save->setAccessibleName(m_save->text());
    m_save->setEnabled(reason.isEmpty());
    m_save->setToolTip(reason);
    m_save->setAccessibleDescription(reason);
}

void ConnectionDialog::retranslate() {
    setWindowTitle(tr("Connect to a cluster"));
    setAccessibleName(windowTitle());
    m_cancel->setText(tr("Cancel"));
    m_cancel->setAccessibleName(m_cancel->text());
    m_check->retranslate();
}

}  // namespace swimscope::gui

#include "moc_connection_dialog.cpp"
