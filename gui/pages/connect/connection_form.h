#pragma once

#include <QWidget>
#include <string_view>
#include <vector>

#include "gui/models/connection/profile_store.h"
#include "gui/pages/connect/setting_field.h"

class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace swimscope::gui {

class ModeSelector;
class KeyStore;

/// Form with all settings of a connection profile. It starts with the address, mode, key and label,
/// and the rest is under More. The settings table decides which fields apply to the entered source.
class ConnectionForm final : public QWidget {
    Q_OBJECT

public:
    /// The fields that other classes focus or fill.
    enum class Field { Seeds, Label, Keys, Via, Kube, KubeContext };

    explicit ConnectionForm(KeyStore& keyStore, QWidget* parent = nullptr);
    /// Fills the fields from `profile`. The profile's ID is ignored.
    void loadProfile(const ClusterProfile& profile);
    /// Fills the fields from the configuration file or folder of an agent, and shows the
    /// result or the error. Keeps a field for which there is no value. Ignores an empty path.
    void loadAgentConfig(const QString& path);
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
    QLineEdit& lineEdit(Field which) const;
    void validate();

Q_SIGNALS:
    /// Emitted when a setting that affects the connection changes.
    void settingsEdited();
    /// Emitted when the profile's name, color or production flag changes.
    void profileInfoEdited();
    /// Emitted after the part under More has been expanded or collapsed.
    void moreToggled();

private:
    struct ProfileInfoFields {
        QLineEdit* name = nullptr;
        QComboBox* color = nullptr;
        QCheckBox* production = nullptr;
    };

    void addMainRows(QGridLayout& grid);
    void addMoreRows(QGridLayout& grid);
    void addField(QGridLayout& grid, const SettingField::Description& description);
    QComboBox* addChoice(QGridLayout& grid, const QString& objectName, const QString& label);
    void addProfileInfoFields(QGridLayout& grid);
    void addAgentConfigControls();
    void addKeyControls();
    void alignLabels();
    /// Returns null if the setting has no text field.
    SettingField* findField(std::string_view key) const;
    /// Returns the selected source, without its options.
    session::Source enteredSource() const;
    QString describeField(std::string_view key, const ConnectionSettings& entered) const;
    /// Shows, enables and validates `field`. Returns its error, or an empty string.
    QString updateField(SettingField& field, const ConnectionSettings& entered);
    void selectColor(const QString& color);
    void fillAppChoices();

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
    session::SettingValues m_loaded;
    /// The agent of the last configuration that was read. A profile does not store it.
    diagnosis::ConfiguredAgent m_agent;
    QString m_validationError;

    std::vector<SettingField*> m_fields;
    ModeSelector* m_modeSelector;
    QLabel* m_agentSummary;
    QLabel* m_agentError;
    QLabel* m_keyringWarning;
    QPushButton* m_moreButton;
    QWidget* m_more;
    ProfileInfoFields m_profileInfo;
    QCheckBox* m_attach;
    QComboBox* m_app;
    /// The application protocol that the user selected last. It is stored so that the choice
    /// survives a switch to a mode that does not support it.
    QString m_requestedApp;
    QComboBox* m_timing;
};

}  // namespace swimscope::gui
