#pragma once

#include <QList>
#include <QObject>
#include <QString>

#include "engine/base/time.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

class ProfileStore;

/// An entry in the list of recently used clusters.
struct RecentCluster {
    /// Profile ID. Empty if the connection was never saved, in which case only `settings` (without
    /// keys) is available.
    QString profile;
    QString name;
    /// The profile's accent color and production flag; see ClusterProfile.
    QString color;
    bool production = false;
    ConnectionSettings settings;
    /// Time of the last connection, or nullopt for never.
    std::optional<base::WallTime> lastUsedAt;
};

/// List of recently used clusters, most recent first.
class RecentClusters final : public QObject {
    Q_OBJECT

public:
    explicit RecentClusters(const ProfileStore& store, QObject* parent = nullptr);

    QList<RecentCluster> list(int maxCount) const;
    /// Returns all saved profiles, with recently used ones first.
    QList<RecentCluster> savedClusters() const;
    void add(const QString& profile, const ConnectionSettings& settings, base::WallTime now);
    /// Loads the list from the SettingsFile, or saves it there. Keys are never included.
    void restore();
    void save() const;

Q_SIGNALS:
    void changed();

private:
    const ProfileStore& m_store;
    QList<RecentCluster> m_recent;
};

/// Returns "just now", "5 min ago", "3 h ago", or the date after a day. Empty if `time` is unset.
QString formatTimeAgo(std::optional<base::WallTime> time, base::WallTime now);
/// Returns the translated name of an access mode.
QString accessModeLabel(AccessMode mode);
/// Like the overload above, but returns "Attach" for the settings of an attached session.
QString accessModeLabel(const ConnectionSettings& settings);

}  // namespace swimscope::gui
