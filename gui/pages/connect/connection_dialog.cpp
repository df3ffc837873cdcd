#include "gui/pages/connect/connection_dialog.h"

#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <algorithm>

#include "gui/models/connection/key_store.h"
#include "gui/pages/connect/connection_check.h"
#include "gui/pages/connect/connection_form.h"
#include "gui/pages/connect/expander_button.h"
#include "gui/pages/connect/profile_list.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kScrollBarWidth = 16;
constexpr int kConnectionDialogWidth = 860;
/// Space below the form for the result of the connection test, in pixels.
constexpr int kTestResultHeight = 56;

}  // namespace

ConnectionDialog::ConnectionDialog(ProfileStore& store, KeyStore& keyStore, QWidget* parent)
    : QDialog(parent), m_store(store), m_keyStore(keyStore) {
    setObjectName(QStringLiteral("connectionDialog"));
    m_profiles = new ProfileList(store, this);
    QWidget* sheet = makeFormPanel();
    m_scroll = makeScrollArea(this, QStringLiteral("connectionScroll"), sheet);
    auto* sides = makeRowLayout(nullptr, {m_profiles, {m_scroll, 1}});
    m_footer = makeFooter();
    makeColumnLayout(this, {{sides, 1}, m_footer});
    connectSignals();
    setWindowTitle(tr("Connect to cluster"));
    setAccessibleName(windowTitle());
    editProfile(makeDefaultProfile());
    m_form->lineEdit(ConnectionForm::Field::Seeds).setFocus();
    m_scroll->setMinimumWidth(sheet->minimumSizeHint().width() + kScrollBarWidth);
    ensurePolished();
    const int maxWidth = screen()->availableGeometry().width() * 9 / 10;
    resize(std::max(minimumSizeHint().width(), std::min(kConnectionDialogWidth, maxWidth)), 0);
    fitHeight();
    connect(m_form, &ConnectionForm::moreToggled, this, &ConnectionDialog::fitHeight);
}

void ConnectionDialog::fitHeight() {
    const QRect available = screen()->availableGeometry();
    const int sheetWidth = width() - m_profiles->width() - kScrollBarWidth;
    m_form->layout()->activate();
    const int wanted = m_scroll->widget()->heightForWidth(sheetWidth) + kTestResultHeight +
                       m_footer->sizeHint().height();
    resize(width(), std::min(wanted, available.height() * 9 / 10));
    keepAboveScreenBottom(*this);
}

QWidget* ConnectionDialog::makeFormPanel() {
    QFrame* sheet = makePanel(this, QStringLiteral("connectionSheet"), "surface");
    m_form = new ConnectionForm(m_keyStore, sheet);
    m_check = new ConnectionCheck(*m_form, sheet);
    makeColumnLayout(sheet, {m_form, &m_check->panel(), Stretch{}},
                     {.margins = {20, 16, 20, 16}, .spacing = 14});
    return sheet;
}

QWidget* ConnectionDialog::makeFooter() {
    QFrame* footer = makePanel(this, QStringLiteral("connectionFooter"), "chrome");
    m_failure = makeParagraph(footer, QStringLiteral("connectionFailure"), FontRole::Body, "error");
    m_failure->hide();
    m_cancel = makeButton(footer, QStringLiteral("cancelButton"));
    m_cancel->setText(tr("Cancel"));
    m_save = makeButton(footer, QStringLiteral("saveButton"));
    m_connect = makeButton(footer, QStringLiteral("connectButton"), "primary");
    m_connect->setDefault(true);
    auto* row = makeRowLayout(
        nullptr,
        {&m_check->testButton(), {&m_check->statusLabel(), 1}, m_cancel, m_save, m_connect},
        {.spacing = 8});
    makeColumnLayout(footer, {m_failure, row}, {.margins = {20, 12, 20, 12}, .spacing = 8});
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, &ConnectionDialog::save);
    connect(m_connect, &QPushButton::clicked, this, &QDialog::accept);
    return footer;
}

void ConnectionDialog::connectSignals() {
    connect(m_profiles, &ProfileList::profileSelected, this, &ConnectionDialog::selectProfile);
    connect(m_profiles, &ProfileList::copyRequested, this, &ConnectionDialog::copyProfile);
    connect(m_profiles, &ProfileList::deleteRequested, this, &ConnectionDialog::deleteProfile);
    connect(m_profiles, &ProfileList::importRequested, this, &ConnectionDialog::importProfile);
    connect(m_profiles, &ProfileList::exportRequested, this, &ConnectionDialog::exportProfile);
    connect(&m_keyStore, &KeyStore::fetched, this, &ConnectionDialog::onKeysLoaded);
    connect(m_form, &ConnectionForm::settingsEdited, this, &ConnectionDialog::onSettingsEdited);
    connect(m_form, &ConnectionForm::profileInfoEdited, this, &ConnectionDialog::validate);
    connect(m_check, &ConnectionCheck::testRequested, this, &ConnectionDialog::testRequested);
    connect(m_check, &ConnectionCheck::testCancelled, this, &ConnectionDialog::testCancelled);
    connect(m_check, &ConnectionCheck::scrollRequested, this,
            [this](QWidget* widget) { m_scroll->ensureWidgetVisible(widget); });
}

void ConnectionDialog::editProfile(const ClusterProfile& profile) {
    m_baseline = profile;
    m_check->reset();
    m_form->loadProfile(profile);
    if (const ClusterProfile* saved = m_store.find(profile.id)) {
        // Use the stored profile as the baseline. Any changes that the caller made to `profile`
        // then count as unsaved edits and can be saved.
        const auto keys = profile.settings.keys;
        m_baseline = *saved;
        m_baseline.settings.keys = keys;
    } else {
        m_baseline = this->profile();
        m_baseline.id.clear();
    }
    m_profiles->setSelectedId(m_baseline.id);
    m_failure->hide();
    validate();
    if (!isVisible() && profile.settings.isMissingKeys()) {
        m_form->lineEdit(ConnectionForm::Field::Keys).setFocus();
    }
    if (!m_baseline.id.isEmpty() && profile.settings.keys.empty()) {
        m_keyStore.fetch(m_baseline.id);
    }
}

ClusterProfile ConnectionDialog::profile() const {
    ClusterProfile profile = m_form->profile();
    profile.id = m_baseline.id;
    return profile;
}

ConnectionSettings ConnectionDialog::settings() const {
    return m_form->settings();
}

QString ConnectionDialog::validationError() const {
    return m_form->validationError();
}

void ConnectionDialog::approveCommand() {
    m_form->approveCommand();
    validate();
}

void ConnectionDialog::showConnectionError(const QString& message) {
    setTextOrHide(*m_failure, message);
}

void ConnectionDialog::focusField(ConnectionForm::Field field) {
    m_form->lineEdit(field).setFocus();
}

void ConnectionDialog::setKubeContext(const QString& context) {
    m_form->lineEdit(ConnectionForm::Field::KubeContext).setText(context);
}

void ConnectionDialog::showProgress(int done, int total) {
    m_check->showProgress(done, total);
}

void ConnectionDialog::showDiagnoses(const diagnosis::EndpointDiagnoses& findings) {
    m_check->showDiagnoses(findings);
}

void ConnectionDialog::showTestError(const QString& message) {
    m_check->showError(message);
}

void ConnectionDialog::done(int result) {
    m_check->reset();
    QDialog::done(result);
}

bool ConnectionDialog::isModified() const {
    const ClusterProfile now = profile();
    return profileToJson(now) != profileToJson(m_baseline) ||
           now.settings.keys != m_baseline.settings.keys;
}

void ConnectionDialog::selectProfile(const QString& id) {
    saveDraft();
    if (m_drafts.contains(id)) {
        const Draft draft = m_drafts.take(id);
        editProfile(draft.profile);
        m_form->setKeysEdited(draft.keysEdited);
        validate();
    } else {
        const ClusterProfile* found = m_store.find(id);
        editProfile(found ? *found : makeDefaultProfile());
    }
}

/// Remembers unsaved edits so that switching to another profile does not lose them.
void ConnectionDialog::saveDraft() {
    if (m_baseline.id.isEmpty() || isModified()) {
        m_drafts[m_baseline.id] = {profile(), m_form->areKeysEdited()};
    }
}

void ConnectionDialog::onKeysLoaded(const QString& id, const QVector<QByteArray>& stored) {
    const std::vector<base::Bytes> keys = toSessionKeys(stored);
    if (id != m_baseline.id || m_form->areKeysEdited() || keys == m_baseline.settings.keys) {
        return;
    }
    m_baseline.settings.keys = keys;
    m_form->setKeys(keys);
    validate();
}

void ConnectionDialog::save() {
    Q_EMIT aboutToSave();
    ClusterProfile saved = profile();
    const std::vector<base::Bytes> keys = saved.settings.keys;
    const bool isNew = saved.id.isEmpty();
    if (saved.name.isEmpty()) {
        const QString derived = profileDisplayName(saved);
        saved.name = derived.isEmpty() ? tr("Cluster") : derived;
    }
    const QString error = m_store.save(saved);
    if (!error.isEmpty()) {
        showConnectionError(error);
        return;
    }
    // Store keys only if they were edited or are new. A locked keyring leaves the field empty,
    // which must not erase the stored keys.
    if (m_form->areKeysEdited() || (isNew && !keys.empty())) {
        m_keyStore.store(saved.id, toStoredKeys(keys));
    }
    m_drafts.remove(saved.id);
    m_baseline = saved;
    m_baseline.settings.keys = keys;
    m_form->onSaved(saved.name);
    m_profiles->setSelectedId(saved.id);
    // Disabling Save would pass the focus to the next button, where a space connects or joins.
    setFocus();
    validate();
}

void ConnectionDialog::copyProfile() {
    QString copied;
    const QString error = m_store.copy(m_baseline.id, copied);
    if (!error.isEmpty()) {
        showConnectionError(error);
        return;
    }
    selectProfile(copied);
}

void ConnectionDialog::deleteProfile() {
    const ClusterProfile* found = m_store.find(m_baseline.id);
    if (!found) {
        return;
    }
    const QString id = m_baseline.id;
    const Confirmation question{tr("Delete profile"),
                                tr("Delete profile “%1”?").arg(found->name),
                                tr("The profile's keys will also be removed from the system "
                                   "keyring. The cluster is not affected."),
                                tr("Delete"),
                                {}};
    if (!ConfirmDialog::confirm(question, this)) {
        return;
    }
    const QString error = m_store.remove(id);
    if (!error.isEmpty()) {
        showConnectionError(error);
        return;
    }
    m_keyStore.remove(id);
    m_drafts.remove(id);
    editProfile(makeDefaultProfile());
}

void ConnectionDialog::importProfile() {
    const QString path = chooseFileToOpen(*this, tr("Import profile"),
                                          {tr("Profiles (*.json)"), tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    QString imported;
    const QString error = m_store.importFile(path, imported);
    if (!error.isEmpty()) {
        showConnectionError(error);
        return;
    }
    selectProfile(imported);
}

void ConnectionDialog::exportProfile() {
    const ClusterProfile* found = m_store.find(m_baseline.id);
    if (!found) {
        return;
    }
    const QString path = chooseFileToSave(*this, tr("Export profile (without keys)"),
                                          datedFileName({found->name}) + QStringLiteral(".json"),
                                          {tr("Profiles (*.json)"), tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    const QString error = m_store.exportFile(m_baseline.id, path);
    if (!error.isEmpty()) {
        showConnectionError(error);
    }
}

void ConnectionDialog::onSettingsEdited() {
    m_failure->hide();
    // The test result no longer matches the form.
    m_check->reset();
    validate();
}

void ConnectionDialog::validate() {
    m_form->validate();
    const ConnectionSettings settings = m_form->settings();
    setDisabledReason(*m_connect, validationError());
    if (settings.attach()) {
        m_connect->setText(tr("Attach to service"));
    } else if (settings.mode != AccessMode::Join) {
        m_connect->setText(tr("Observe cluster"));
    } else {
        m_connect->setText(settings.hasSeeds() ? tr("Join cluster") : tr("Start new cluster"));
    }
    updateSaveButton();
    m_check->updateButton();
}

void ConnectionDialog::updateSaveButton() {
    const bool isSaved = !m_baseline.id.isEmpty() && !isModified();
    const QString reason =
        validationError().isEmpty() && isSaved ? tr("No unsaved changes") : validationError();
    m_save->setText(m_baseline.id.isEmpty() ? tr("Save") : tr("Save changes"));
    setDisabledReason(*m_save, reason);
}

}  // namespace swimscope::gui

#include "moc_connection_dialog.cpp"
