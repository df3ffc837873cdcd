#pragma once

#include <QWidget>
#include <optional>

#include "engine/monitor/session/settings/setting_table.h"

class QLabel;
class QLineEdit;

namespace swimscope::gui {

/// A text field for one row of the settings table, above a line for a hint or an error. The row
/// parses and formats the text, and an empty field selects the default. The object names of the
/// parts start with the row's key.
class SettingField final : public QWidget {
public:
    enum class Syntax {
        Trimmed,
        /// Leading and trailing spaces belong to the value.
        Verbatim,
        /// A list, as base::splitAddresses() accepts it.
        Addresses,
        /// A list, separated by spaces or commas.
        Words,
    };
    struct Description {
        /// A session::Setting::key.
        const char* key;
        QString label;
        QString placeholder{};
        Syntax syntax = Syntax::Trimmed;
    };

    SettingField(const Description& description, QWidget* parent);

    const session::Setting& setting() const { return m_setting; }
    /// Returns the label, which the parent adds to its layout.
    QLabel& label() const { return *m_label; }
    QLineEdit& lineEdit() const { return *m_lineEdit; }
    /// Adds a widget to the right of the text.
    void addButton(QWidget* button);
    /// Shows the setting's entry of `values`, or clears the field if there is none.
    void load(const session::SettingValues& values);
    /// Returns nullopt for the default. While the text is unchanged, this is the loaded value, even
    /// one that cannot be typed, such as a tag with a space.
    std::optional<session::SettingValue> value() const;
    /// Stores the value. The setting must apply to the source of `settings`.
    base::Status apply(session::LiveSettings& settings) const;
    /// Returns why a session with the source and application of `entered` would reject the value,
    /// or an empty string.
    QString findError(const session::LiveSettings& entered) const;
    /// Shows `error`, or else `hint`.
    void showStatus(const QString& error, const QString& hint);

private:
    const session::Setting& m_setting;
    const Syntax m_syntax;
    QLabel* m_label;
    QLineEdit* m_lineEdit;
    QLayout* m_editRow;
    QLabel* m_hint;
    std::optional<session::SettingValue> m_loadedValue;
    QString m_loadedText;
};

/// Height of a line of a form, in pixels before zooming.
inline constexpr int kFormLineHeight = 28;
/// Creates the label of `field`, and gives the field its accessible name.
QLabel* makeFormLabel(QWidget* parent, const QString& text, QWidget& field);

}  // namespace swimscope::gui
