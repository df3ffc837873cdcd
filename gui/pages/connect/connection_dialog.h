#pragma once

#include <QDialog>
#include <QMap>

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "gui/models/connection/profile_store.h"
#include "gui/pages/connect/connection_form.h"

class QLabel;
class QPushButton;
class QScrollArea;

namespace swimscope::gui {

class ConnectionCheck;
class KeyStore;
class ProfileList;

/// Dialog for entering connection settings and optionally saving them as a profile. Fields are
/// validated as the user types, and disabled buttons explain the reason. Keys are stored only in
/// the KeyStore.
class ConnectionDialog final : public QDialog {
    Q_OBJECT

public:
    ConnectionDialog(ProfileStore& store, KeyStore& keyStore, QWidget* parent = nullptr);
    /// Loads a profile into the form. A profile without an ID is unsaved. If a saved profile
    /// carries no keys, they are fetched from the KeyStore.
    void editProfile(const ClusterProfile& profile);
    /// Returns the profile as currently entered, including keys.
    ClusterProfile profile() const;
    ConnectionSettings settings() const;
    /// Returns the first validation error, or an empty string if the settings are valid.
    QString validationError() const;
    /// Marks the entered command as approved, after the user has confirmed it.
    void approveCommand();
    /// Shows a connection error above the buttons until the next edit.
    void showConnectionError(const QString& message);
    void focusField(ConnectionForm::Field field);
    void setKubeContext(const QString& context);

    /// Shows the progress of the connection test that was started in response to testRequested().
    void showProgress(int done, int total);
    void showDiagnoses(const diagnosis::EndpointDiagnoses& findings);
    void showTestError(const QString& message);
    ConnectionCheck& check() { return *m_check; }

Q_SIGNALS:
    /// Emitted before the form is saved as a profile, so that a slot can complete the form.
    void aboutToSave();
    void testRequested();
    void testCancelled();

protected:
    void done(int result) override;

private:
    QWidget* makeFormPanel();
    QWidget* makeFooter();
    void connectSignals();
    /// Makes the dialog as tall as the form, as far as the screen allows.
    void fitHeight();
    void selectProfile(const QString& id);
    void saveDraft();
    void onKeysLoaded(const QString& id, const QVector<QByteArray>& stored);
    void save();
    void copyProfile();
    void deleteProfile();
    void importProfile();
    void exportProfile();
    void onSettingsEdited();
    void validate();
    void updateSaveButton();
    bool isModified() const;

    ProfileStore& m_store;
    KeyStore& m_keyStore;
    struct Draft {
        ClusterProfile profile;
        bool keysEdited = false;
    };
    /// Unsaved edits to other profiles since the dialog was opened, by profile ID.
    QMap<QString, Draft> m_drafts;
    /// The profile as last loaded or saved, used to detect unsaved changes.
    ClusterProfile m_baseline;

    ProfileList* m_profiles;
    ConnectionForm* m_form;
    ConnectionCheck* m_check;
    QScrollArea* m_scroll;
    QWidget* m_footer;
    QLabel* m_failure;
    QPushButton* m_cancel;
    QPushButton* m_save;
    QPushButton* m_connect;
};

}  // namespace swimscope::gui
