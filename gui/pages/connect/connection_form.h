#pragma once

#include <QWidget>
#include <array>

#include "gui/models/connection/profile_store.h"

class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace swimscope::gui {

class ModeSelector;
class KeyStore;

/// Form with all settings of a connection profile. Each field shows its own validation error.
class ConnectionForm final : public QWidget {
    Q_OBJECT

public:
    enum class Field {
        Seeds,
        Name,
        Label,
        Keys,
        ExpectedNodes,
        RateLimit,
        RaftApi,
        Bind,
        Advertise,
        Tags,
        Metadata,
        Via,
        Kube,
        KubeContext,
        KubeImage,
        RemoteKeyFile,
        Cluster,
        Socket,
        History
    };

    explicit ConnectionForm(KeyStore& keyStore, QWidget* parent = nullptr);
    /// Fills the fields from `profile`. The profile's ID is ignored.
    void loadProfile(const ClusterProfile& profile);
    void setKeys(const std::vector<base::Bytes>& keys);
    /// Updates the form after the profile has been saved under `name`.
    void onSaved(const QString& name);
    /// Marks the entered command as approved, after the user has confirmed it.
    void approveCommand() { m_isCommandApproved = true; }
    /// Returns the profile as currently entered, including keys but without an ID.
    ClusterProfile profile() const;
    ConnectionSettings settings() const;
    /// Returns the first validation error, or an empty string if the settings are valid.
    const QString& validationError() const { return m_validationError; }
    /// Returns whether the user has edited the keys since the form was filled.
    bool areKeysEdited() const { return m_keys.edited; }
    void setKeysEdited(bool edited) { m_keys.edited = edited; }
    QLineEdit& lineEdit(Field field) const {
        return *m_fields[static_cast<std::size_t>(field)].lineEdit;
    }
    void validate();

Q_SIGNALS:
    /// Emitted when a setting that affects the connection changes.
    void settingsEdited();
    /// Emitted when the profile's name, color or production flag changes.
    void profileInfoEdited();

private:
    struct Row {
        QLabel* label = nullptr;
        QLineEdit* lineEdit = nullptr;
        QLabel* hint = nullptr;
    };
    struct Choice {
        QLabel* label = nullptr;
        QComboBox* box = nullptr;
    };
    struct ProfileInfoFields {
        QLabel* label = nullptr;
        QLineEdit* name = nullptr;
        QComboBox* color = nullptr;
        QCheckBox* production = nullptr;
    };

    void addProfileInfoFields();
    void addField(Field field, const QString& objectName);
    Choice addChoice(const QString& objectName, const QStringList& values);
    void addKeyControls();
    void addAdvancedSection();
    void onFieldChanged();
    bool setFieldStatus(Field field, const QString& error, const QString& hint = {});
    session::Source enteredSource() const;
    std::string trimmedText(Field field) const;
    /// Parses a field with the row `key` of the settings table. An empty field selects the default.
    /// Returns an error message, or an empty string.
    QString parseField(Field field, const char* key, session::LiveSettings& settings) const;
    /// Disables the fields that apply only to Join mode when another mode is selected.
    void updateModeFields();
    void selectColor(const QString& color);
    void fillAppChoices();
    /// Shows the rows that apply to the selected mode, with or without the advanced settings.
    void updateRows(bool showsAdvanced);
    void labelFields();
    void labelProfileFields();

    KeyStore& m_keyStore;
    struct Keys {
        bool edited = false;
        /// True if the cluster needs encryption keys, because the loaded profile was encrypted and
        /// the user has not removed its keys.
        bool required = false;
    };
    Keys m_keys;
    /// False if the form was filled with a command that needs approval. Editing such a command does
    /// not approve it, because the field may show only a part of it.
    bool m_isCommandApproved = true;
    /// The stored settings of the loaded profile. Those without a field stay unchanged.
    session::LiveSettings m_loaded;
    bool m_filling = false;
    QString m_validationError;

    QGridLayout* m_form;
    ProfileInfoFields m_profileInfo;
    ModeSelector* m_modeSelector;
    std::array<Row, static_cast<std::size_t>(Field::History) + 1> m_fields;
    QLabel* m_keyringWarning;
    Choice m_app;
    /// The application protocol that the user selected last. It is stored so that the choice
    /// survives a switch to a mode that does not support it.
    QString m_requestedApp;
    QPushButton* m_advanced;
    bool m_advancedVisible = true;
    Choice m_timing;
};

}  // namespace swimscope::gui
