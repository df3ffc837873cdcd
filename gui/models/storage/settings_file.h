#pragma once

#include <QObject>
#include <QVariantMap>
#include <functional>

namespace swimscope::gui {

/// The settings of the GUI, in swimscope.ini. QSettings reads the file, but writeFile() writes it,
/// because QSettings replaces a device, and in Qt 6.4 truncates the file on a full disk. A key has
/// the form "group/name". Use this class only on the GUI thread.
class SettingsFile : public QObject {
    Q_OBJECT

public:
    static SettingsFile& instance();
    static QString path();
    static QVariant value(const QString& key, const QVariant& fallback = {});

    /// Applies `edit` to the current contents of the file and writes them at once, so the changes
    /// of other processes are kept. Returns a translated error, or an empty string.
    static QString change(const std::function<void(QVariantMap& values)>& edit);
    static QString setValue(const QString& key, const QVariant& value);
    static QString remove(const QString& key);

Q_SIGNALS:
    /// Emitted for every failed change, because most changes are side effects of another action.
    void writeFailed(const QString& error);

private:
    SettingsFile() = default;
};

/// Removes the keys that start with "`group`/".
void removeSettingsGroup(QVariantMap& values, const QString& group);

}  // namespace swimscope::gui
