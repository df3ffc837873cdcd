#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <QVector>

#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Saved connection settings for a cluster. Encryption keys are stored separately, in KeyStore.
struct ClusterProfile {
    /// Permanent ID assigned by the store, so that renaming a profile does not lose its keys.
    QString id;
    QString name;
    /// Accent color as "#rrggbb". Empty uses the theme's color.
    QString color;
    /// Production clusters require more confirmation before sending.
    bool production = false;
    /// Connection settings, without keys.
    ConnectionSettings settings;
};

/// Returns a profile with default settings. It uses TCP-only Observe mode, which leaves no trace in
/// the cluster; joining must be an explicit choice.
ClusterProfile makeDefaultProfile();

/// Returns the profile's name, falling back to the cluster of its service, its label and then its
/// first seed.
QString profileDisplayName(const ClusterProfile& cluster);

/// Returns the details of a connection for a tooltip: the seeds and the command.
QStringList describeTarget(const ConnectionSettings& settings);

/// Returns true if a gossip key is in a setting that profileToJson() writes, such as a tag.
bool hasMisplacedKey(const ConnectionSettings& settings);

/// Serializes a profile, without its keys, its ID and any approval.
QByteArray profileToJson(const ClusterProfile& profile);
/// Parses the output of profileToJson(), or the format of Swimscope 0.2. Sets `error` to a message
/// on failure and clears it on success. The profile's command is never approved.
ClusterProfile profileFromJson(const QByteArray& text, QString& error);

/// Stores profiles in a directory, one JSON file each. Files are written atomically. An unreadable
/// file is listed in loadErrors() and left unchanged. Operations return an error message, or an
/// empty string on success.
///
/// The approval of a command and the consent to a join are stored in the application's settings, by
/// profile ID. A file that is imported, copied into the directory or edited therefore has neither.
class ProfileStore final : public QObject {
    Q_OBJECT

public:
    explicit ProfileStore(QString directory, QObject* parent = nullptr);
    /// Returns the profile directory next to the settings file.
    static QString defaultDirectory();

    /// Returns the profiles, sorted by name.
    const QVector<ClusterProfile>& profiles() const { return m_profiles; }
    const ClusterProfile* find(const QString& id) const;
    /// Finds a profile by its name, ignoring case. If there is none, sets `error` to the reason why
    /// the file of that profile cannot be loaded, or else to "not found".
    const ClusterProfile* findByName(const QString& name, QString& error) const;
    /// Returns one message for each file that could not be loaded.
    const QStringList& loadErrors() const { return m_loadErrors; }

    void reload();
    /// Saves a profile. A profile without an ID is added and assigned one; otherwise the existing
    /// profile is replaced. The approval of its command is stored too. Fails on a setting that
    /// could not be loaded again.
    QString save(ClusterProfile& profile);
    /// Stores the approval of `command`, if that is the saved command of the profile.
    void approveCommand(const QString& id, const QString& command);
    /// Stores the consent for a saved profile. It ends when the profile's target, label, tags or
    /// metadata change.
    void saveJoinConsent(const ClusterProfile& profile, const JoinConsent& consent);
    std::optional<JoinConsent> findJoinConsent(const ClusterProfile& profile) const;
    void removeJoinConsent(const QString& id);
    /// Duplicates a profile under a unique name. Keys are not copied.
    QString copy(const QString& id, QString& newId);
    QString remove(const QString& id);
    QString importFile(const QString& path, QString& newId);
    QString exportFile(const QString& id, const QString& path) const;

Q_SIGNALS:
    void changed();

private:
    QString profilePath(const QString& id) const;
    QString makeUniqueName(const QString& request) const;

    QString m_directory;
    QVector<ClusterProfile> m_profiles;
    QStringList m_loadErrors;
    /// The name of the profile that each load error refers to.
    QStringList m_invalidNames;
};

}  // namespace swimscope::gui
