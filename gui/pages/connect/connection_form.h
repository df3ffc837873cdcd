#pragma once

#include <QVector>
#include <QWidget>
#include <array>

#include "gui/models/connection/profile_store.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace swimscope::gui {

class ModeSelector;
class KeyStore;

/// All that a saved connection says, as fields; beside each stands what is wrong with it.
class ConnectionForm final : public QWidget {
    Q_OBJECT

public:
    enum class Field { Seeds, Name, Label, Keys, Bind, Advertise, Tags, Metadata };

    explicit ConnectionForm(KeyStore& vault, QWidget* parent = nullptr);
    /// Without its id.
    void fill(const ClusterProfile& profile);
    void fillKeys(const QVector<QByteArray>& keys);
    /// It stands in a file by now, under this name.
    void onSaved(const QString& name);
    /// As it stands in the fields, keys included and without an id.
    ClusterProfile profile() const;
    ConnectionSettings settings() const;
    /// The first thing that is wrong, empty when one can connect.
    const QString& validationError() const { return m_validationError; }
    /// Somebody typed into the keys since they were filled in.
    bool areKeysEdited() const { return m_keys.edited; }
    void setKeysEdited(bool edited) { m_keys.edited = edited; }
    QLineEdit& edit(Field field) const { return *m_fields[static_cast<std::size_t>(field)].edit; }
    void validate();

Q_SIGNALS:
    /// How the cluster is contacted.
    void settingsEdited();
    /// Only what the saved connection is called and looks like.
    void identityEdited();

private:
    struct Row {
        QLabel* label = nullptr;
        QLineEdit* edit = nullptr;
        QLabel* hint = nullptr;
    };
    struct Choice {
        QLabel* label = nullptr;
        QComboBox* box = nullptr;
    };
    struct Identity {
        QLabel* label = nullptr;
        QLineEdit* name = nullptr;
        QComboBox* color = nullptr;
        QCheckBox* production = nullptr;
    };

    void addIdentity();
    void addModeSelector();
    void addField(Field field, const QString& objectName);
    Choice addChoice(const QString& objectName, const QStringList& values);
    void addKeysTools();
    void addAdvanced();
    void changed();
    bool setFieldStatus(Field field, const QString& error, const QString& hint = {});
    /// What only a member needs is off while the session is to read only.
    void updateModeFields();
    void fillColor(const QString& color);
    void fillAppChoices();
    void setAdvancedVisible(bool visible);
    void retranslate();
    void retranslateIdentity();

    KeyStore& m_vault;
    struct Keys {
        bool edited = false;
        /// The connection had some, and nobody has taken them away by hand.
        bool required = false;
    };
    Keys m_keys;
    bool m_filling = false;
    QString m_validationError;

    QFormLayout* m_form;
    Identity m_identity;
    QLabel* m_modeLabel;
    ModeSelector* m_modeSelector;
    std::array<Row, 8> m_fields;
    QLabel* m_keyringWarning;
    Choice m_app;
    /// What was chosen last; a contact level that cannot have it shows another one meanwhile.
    QString m_requestedApp;
    QPushButton* m_advanced;
    bool m_advancedVisible = true;
    Choice m_timing;
};

}  // namespace swimscope::gui
