#include "gui/models/connection/recent_clusters.h"

#include <QLocale>
#include <QSettings>
#include <algorithm>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/connection/profile_store.h"

namespace swimscope::gui {

namespace {

constexpr qsizetype kMaxRecent = 12;

QString settingsKey(const char* name) {
    return QLatin1String(name);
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
    return describeTarget(a.settings) == describeTarget(b.settings);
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
    RecentCluster recent;
    recent.profile = profile;
    recent.settings = settings;
    recent.settings.clearKeys();
    recent.settings.clearPermissions();
    recent.settings.joinConsent.reset();
    ClusterProfile unnamed;
    unnamed.settings = settings;
    recent.name = profileDisplayName(unnamed);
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

void RecentClusters::restore() {
    m_recent.clear();
    QSettings settings;
    const int count = settings.beginReadArray(settingsKey("recent"));
    for (int i = 0; i < std::min<int>(count, kMaxRecent); ++i) {
        settings.setArrayIndex(i);
        RecentCluster recent;
        recent.profile = settings.value(settingsKey("profile")).toString();
        if (const qint64 at = settings.value(settingsKey("at")).toLongLong(); at != 0) {
            recent.lastUsedAt = base::fromUnixMilliseconds(at);
        }
        QString error;
        const ClusterProfile stored =
            profileFromJson(settings.value(settingsKey("settings")).toByteArray(), error);
        recent.name = stored.name;
        recent.settings = stored.settings;
        if (settings.value(settingsKey("commandApproved")).toBool()) {
            recent.settings.approveCommand();
        }
        if (error.isEmpty()) {
            m_recent << recent;
        }
    }
    settings.endArray();
    Q_EMIT changed();
}

void RecentClusters::save() const {
    QSettings settings;
    settings.remove(settingsKey("recent"));
    QList<RecentCluster> storable = m_recent;
    storable.removeIf([](const RecentCluster& recent) { return hasMisplacedKey(recent.settings); });
    settings.beginWriteArray(settingsKey("recent"), static_cast<int>(storable.size()));
    for (int i = 0; i < storable.size(); ++i) {
        settings.setArrayIndex(i);
        const RecentCluster& recent = storable[i];
        settings.setValue(settingsKey("profile"), recent.profile);
        const qint64 at = recent.lastUsedAt ? base::toUnixMilliseconds(*recent.lastUsedAt) : 0;
        settings.setValue(settingsKey("at"), at);
        ClusterProfile stored;
        stored.name = recent.name;
        stored.settings = recent.settings;
        settings.setValue(settingsKey("settings"), profileToJson(stored));
        settings.setValue(settingsKey("commandApproved"), !recent.settings.needsApproval());
    }
    settings.endArray();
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
    return settings.attach() ? RecentClusters::tr("Attach") : accessModeLabel(settings.mode);
}

}  // namespace swimscope::gui

#include "moc_recent_clusters.cpp"
