#include "gui/models/connection/recent_clusters.h"

#include <QLocale>
#include <algorithm>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/connection/profile_store.h"
#include "gui/models/storage/settings_file.h"

namespace swimscope::gui {

namespace {

constexpr qsizetype kMaxRecent = 12;

/// Returns the key of a field in the layout of a QSettings array, which counts from 1.
QString recentKey(int index, const char* field) {
    return QStringLiteral("recent/%1/%2").arg(index + 1).arg(QLatin1String(field));
}

void copyProfileFields(RecentCluster& recent, const ClusterProfile& profile) {
    recent.name = profile.name;
    recent.color = profile.color;
    recent.production = profile.production;
    recent.settings = profile.settings;
}

bool isSameCluster(const RecentCluster& a, const RecentCluster& b) {
    if (!a.profile.isEmpty() || !b.profile.isEmpty()) {
        return a.profile == b.profile;
    }
    if (a.settings.attach() && a.name != b.name) {
        return false;
    }
    if (a.settings.startsCluster() && a.settings.name != b.settings.name) {
        return false;
    }
    return describeTarget(a.settings) == describeTarget(b.settings);
}

RecentCluster makeRecentCluster(const QString& profile, const ConnectionSettings& settings) {
    RecentCluster recent;
    recent.profile = profile;
    recent.settings = settings;
    recent.settings.clearKeys();
    recent.settings.clearPermissions();
    recent.settings.joinConsent.reset();
    ClusterProfile unnamed;
    unnamed.settings = settings;
    recent.name = profileDisplayName(unnamed);
    return recent;
}

}  // namespace

RecentClusters::RecentClusters(const ProfileStore& store, QObject* parent)
    : QObject(parent), m_store(store) {
    connect(&store, &ProfileStore::changed, this, &RecentClusters::changed);
}

QList<RecentCluster> RecentClusters::list(int maxCount) const {
    QList<RecentCluster> all;
    for (RecentCluster recent : m_recent) {
        if (!recent.profile.isEmpty()) {
            const ClusterProfile* profile = m_store.find(recent.profile);
            if (!profile) {
                continue;
            }
            copyProfileFields(recent, *profile);
        } else if (!recent.details.founder.isEmpty()) {
            recent.name = recent.details.founder;
        }
        all << recent;
    }
    return all.mid(0, maxCount);
}

QList<RecentCluster> RecentClusters::savedClusters() const {
    QList<RecentCluster> all = list(kMaxRecent);
    all.removeIf([](const RecentCluster& recent) { return recent.profile.isEmpty(); });
    for (const ClusterProfile& profile : m_store.profiles()) {
        RecentCluster unused;
        unused.profile = profile.id;
        copyProfileFields(unused, profile);
        const bool used = std::any_of(all.begin(), all.end(), [&](const RecentCluster& other) {
            return isSameCluster(other, unused);
        });
        if (!used) {
            all << unused;
        }
    }
    return all;
}

void RecentClusters::add(const QString& profile, const ConnectionSettings& settings,
                         base::WallTime now) {
    RecentCluster recent = makeRecentCluster(profile, settings);
    recent.details = findDetails(profile, settings);
    recent.lastUsedAt = now;
    // A profile also replaces the entry from before the connection was saved.
    RecentCluster unsaved = recent;
    unsaved.profile.clear();
    m_recent.removeIf([&](const RecentCluster& other) {
        return isSameCluster(other, recent) || isSameCluster(other, unsaved);
    });
    m_recent.prepend(recent);
    m_recent = m_recent.mid(0, kMaxRecent);
    Q_EMIT changed();
}

RecentDetails RecentClusters::findDetails(const QString& profile,
                                          const ConnectionSettings& settings) const {
    const RecentCluster wanted = makeRecentCluster(profile, settings);
    for (const RecentCluster& recent : m_recent) {
        // A profile that now has other addresses can be another cluster.
        if (isSameCluster(recent, wanted) && recent.settings.seeds == settings.seeds) {
            return recent.details;
        }
    }
    return {};
}

ConnectionSettings RecentClusters::findSettings(const ConnectionSettings& settings) const {
    const RecentCluster wanted = makeRecentCluster({}, settings);
    const auto recent = std::ranges::find_if(
        m_recent, [&wanted](const RecentCluster& other) { return isSameCluster(other, wanted); });
    return recent == m_recent.end() ? ConnectionSettings() : recent->settings;
}

QList<ConnectionSettings> RecentClusters::listSettingsOfNodes(const ConnectionSettings& settings,
                                                              const QStringList& addresses) const {
    const auto isNode = [&addresses](const std::string& seed) {
        const QString text = QString::fromStdString(seed);
        return addresses.contains(text) || addresses.contains(text + QLatin1String(":7946"));
    };
    QList<ConnectionSettings> found;
    for (const RecentCluster& recent : m_recent) {
        const ConnectionSettings& other = recent.settings;
        const bool hasSameRoute =
            other.routeText() == settings.routeText() && other.label == settings.label;
        if (recent.profile.isEmpty() && hasSameRoute && std::ranges::any_of(other.seeds, isNode)) {
            found << other;
        }
    }
    return found;
}

void RecentClusters::setDetails(const QString& profile, const ConnectionSettings& settings,
                                const RecentDetails& details) {
    const RecentCluster wanted = makeRecentCluster(profile, settings);
    for (RecentCluster& recent : m_recent) {
        if (isSameCluster(recent, wanted)) {
            recent.details = details;
        }
    }
    Q_EMIT changed();
}

void RecentClusters::restore() {
    m_recent.clear();
    const int count = SettingsFile::value(QStringLiteral("recent/size")).toInt();
    for (int i = 0; i < std::min<int>(count, kMaxRecent); ++i) {
        RecentCluster recent;
        recent.profile = SettingsFile::value(recentKey(i, "profile")).toString();
        if (const qint64 at = SettingsFile::value(recentKey(i, "at")).toLongLong(); at != 0) {
            recent.lastUsedAt = base::fromUnixMilliseconds(at);
        }
        QString error;
        const ClusterProfile stored =
            profileFromJson(SettingsFile::value(recentKey(i, "settings")).toByteArray(), error);
        recent.name = stored.name;
        recent.settings = stored.settings;
        if (SettingsFile::value(recentKey(i, "commandApproved")).toBool()) {
            recent.settings.approveCommand();
        }
        recent.details.product = SettingsFile::value(recentKey(i, "product")).toString();
        recent.details.founder = SettingsFile::value(recentKey(i, "founder")).toString();
        recent.details.nodeCount = SettingsFile::value(recentKey(i, "nodes")).toInt();
        if (const QVariant meta = SettingsFile::value(recentKey(i, "joinMeta")); meta.isValid()) {
            recent.details.joinMeta = base::toBytes(toBytesView(meta.toByteArray()));
        }
        if (error.isEmpty()) {
            m_recent << recent;
        }
    }
    Q_EMIT changed();
}

void RecentClusters::save() const {
    QList<RecentCluster> storable = m_recent;
    storable.removeIf([](const RecentCluster& recent) { return hasMisplacedKey(recent.settings); });
    SettingsFile::change([&storable](QVariantMap& values) {
        removeSettingsGroup(values, QStringLiteral("recent"));
        values[QStringLiteral("recent/size")] = storable.size();
        for (int i = 0; i < storable.size(); ++i) {
            const RecentCluster& recent = storable[i];
            values[recentKey(i, "profile")] = recent.profile;
            const qint64 at = recent.lastUsedAt ? base::toUnixMilliseconds(*recent.lastUsedAt) : 0;
            values[recentKey(i, "at")] = at;
            ClusterProfile stored;
            stored.name = recent.name;
            stored.settings = recent.settings;
            values[recentKey(i, "settings")] = profileToJson(stored);
            values[recentKey(i, "commandApproved")] = !recent.settings.needsApproval();
            values[recentKey(i, "product")] = recent.details.product;
            values[recentKey(i, "nodes")] = recent.details.nodeCount;
            if (!recent.details.founder.isEmpty()) {
                values[recentKey(i, "founder")] = recent.details.founder;
            }
            if (recent.details.joinMeta) {
                values[recentKey(i, "joinMeta")] = toByteArray(*recent.details.joinMeta);
            }
        }
    });
}

QString formatTimeAgo(std::optional<base::WallTime> time, base::WallTime now) {
    if (!time) {
        return {};
    }
    const base::Duration age = timeBetween(*time, now);
    if (age < std::chrono::minutes(1)) {
        return RecentClusters::tr("just now");
    }
    if (age < std::chrono::days(1)) {
        return RecentClusters::tr("%1 ago").arg(
            TextFormat::duration(age, base::DurationStyle::OneUnit));
    }
    return QLocale().toString(toDateTime(*time).date(), QLocale::ShortFormat);
}

QString accessModeLabel(AccessMode mode) {
    switch (mode) {
        case AccessMode::ObserveTcp:
            return RecentClusters::tr("Observe (TCP only)");
        case AccessMode::Observe:
            return RecentClusters::tr("Observe");
        case AccessMode::Join:
            break;
    }
    return RecentClusters::tr("Join");
}

QString accessModeLabel(const ConnectionSettings& settings) {
    if (settings.startsCluster()) {
        return RecentClusters::tr("Start");
    }
    return settings.attach() ? RecentClusters::tr("Attach") : accessModeLabel(settings.mode);
}

}  // namespace swimscope::gui

#include "moc_recent_clusters.cpp"
