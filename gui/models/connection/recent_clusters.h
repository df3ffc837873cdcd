#pragma once

#include <QList>
#include <QObject>
#include <QString>

#include "engine/common/base/time.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

class ProfileStore;

/// What the latest sessions with a cluster have found, and what the user has typed for it.
struct RecentDetails {
    /// The display name of the product.
    QString product{};
    /// Number of running nodes without the local node, or 0 if it is unknown.
    int nodeCount = 0;
    /// The name of the first node of a Swimscope cluster, escaped for display. Otherwise empty.
    QString founder{};
    /// The metadata from the join dialog. It only prefills that dialog, and is no consent.
    std::optional<base::Bytes> joinMeta{};
};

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
    RecentDetails details{};
};

/// List of recently used clusters, most recent first.
class RecentClusters final : public QObject {
    Q_OBJECT

public:
    explicit RecentClusters(const ProfileStore& store, QObject* parent = nullptr);

    QList<RecentCluster> list(int maxCount) const;
    /// Returns all saved profiles, with recently used ones first.
    QList<RecentCluster> savedClusters() const;
    /// Keeps the details of the entry that it replaces.
    void add(const QString& profile, const ConnectionSettings& settings, base::WallTime now);
    /// Returns empty details for a cluster that is not listed.
    RecentDetails findDetails(const QString& profile, const ConnectionSettings& settings) const;
    /// Returns the last settings of the unsaved connection to the same cluster, or the defaults.
    ConnectionSettings findSettings(const ConnectionSettings& settings) const;
    /// Returns the settings of the unsaved connections, newest first, that have reached one of
    /// these nodes by the same route. Each address is "IP:PORT".
    QList<ConnectionSettings> listSettingsOfNodes(const ConnectionSettings& settings,
                                                  const QStringList& addresses) const;
    /// Does nothing for a cluster that is not listed.
    void setDetails(const QString& profile, const ConnectionSettings& settings,
                    const RecentDetails& details);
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
/// Like the overload above, but returns "Attach" for an attached session and "Start" for a founder.
QString accessModeLabel(const ConnectionSettings& settings);

}  // namespace swimscope::gui
