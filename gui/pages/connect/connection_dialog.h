#pragma once

#include <QDialog>
#include <QMap>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"
#include "gui/models/connection/profile_store.h"

class QLabel;
class QPushButton;
class QScrollArea;

namespace swimscope::gui {

class ConnectionCheck;
class ConnectionForm;
class KeyStore;
class ProfileList;

/// Asks how to be in touch with a cluster, and keeps that as a profile if requested. Every field is
/// judged while it is typed; a button that cannot be pressed says why. Keys go to the vault only.
class ConnectionDialog final : public QDialog {
    Q_OBJECT

public:
    ConnectionDialog(ProfileStore& store, KeyStore& vault, QWidget* parent = nullptr);
    /// Without an id it was never saved. The keys of one with an id come from the vault, unless it
    /// brings some.
    void editProfile(const ClusterProfile& profile);
    /// As it stands in the fields, keys included.
    ClusterProfile profile() const;
    ConnectionSettings settings() const;
    /// The first thing that is wrong, empty when one can connect.
    QString validationError() const;
    /// What went wrong when it was tried; shown above the buttons until something is edited.
    void setFailure(const QString& message);

    /// Of the test that testRequested() asked for.
    void showProgress(int done, int total);
    void showFindings(const diagnosis::EndpointDiagnoses& findings);
    void showTestError(const QString& message);

Q_SIGNALS:
    void testRequested();
    void testCancelled();

protected:
    void done(int result) override;

private:
    QWidget* makeFormPanel();
    QWidget* makeFooter();
    void connectSignals();
    void selectProfile(const QString& id);
    void saveDraft();
    void onKeysLoaded(const QString& id, const QVector<QByteArray>& keys);
    void save();
    void copyProfile();
    void deleteProfile();
    void importProfile();
    void exportProfile();
    void onSettingsEdited();
    void validate();
    void updateSaveButton();
    bool isModified() const;
    void retranslate();

    ProfileStore& m_store;
    KeyStore& m_vault;
    /// What has been typed into other profiles since the dialog was opened, by id.
    QMap<QString, ClusterProfile> m_drafts;
    /// As it was opened or saved: what differs from it is not saved yet.
    ClusterProfile m_baseline;

    ProfileList* m_profiles;
    ConnectionForm* m_form;
    ConnectionCheck* m_check;
    QScrollArea* m_scroll;
    QLabel* m_failure;
    QPushButton* m_cancel;
    QPushButton* m_save;
    QPushButton* m_connect;
};

}  // namespace swimscope::gui
