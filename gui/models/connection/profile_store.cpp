#include "gui/models/connection/profile_store.h"

#include <QColor>
#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSaveFile>
#include <QSettings>
#include <QUrl>
#include <QUuid>
#include <algorithm>
#include <limits>

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

constexpr int kFormat = 1;
/// A profile is a few hundred bytes, so a larger file than this is rejected.
constexpr qint64 kMaxFileBytes = 256 * 1024;
constexpr int kMaxProfiles = 1000;
constexpr int kMaxNameChars = 100;

/// Reads typed values from a JSON object and records the first invalid field.
class ProfileReader {
public:
    ProfileReader(QJsonObject object, QString& error)
        : m_object(std::move(object)), m_error(error) {}

    QString readString(const char* field) {
        const QJsonValue value = lookup(field);
        return value.isUndefined() || checkField(value.isString(), field) ? value.toString()
                                                                          : QString();
    }
    bool readBool(const char* field) {
        const QJsonValue value = lookup(field);
        return !value.isUndefined() && checkField(value.isBool(), field) && value.toBool();
    }
    quint32 readCount(const char* field) {
        const QJsonValue value = lookup(field);
        return !value.isUndefined() && checkField(value.toInt(-1) >= 0, field)
                   ? static_cast<quint32>(value.toInt())
                   : 0;
    }
    QString readChoice(const char* field, const QStringList& choices) {
        const QString choice = readString(field);
        if (choice.isEmpty()) {
            return choices.first();
        }
        return checkField(choices.contains(choice), field) ? choice : choices.first();
    }
    QStringList readList(const char* field) {
        const QJsonValue value = lookup(field);
        QStringList texts;
        if (value.isUndefined() || !checkField(value.isArray(), field)) {
            return texts;
        }
        for (const QJsonValue item : value.toArray()) {
            if (checkField(item.isString(), field)) {
                texts << item.toString();
            }
        }
        return texts;
    }
    QMap<QString, QString> readMap(const char* field) {
        const QJsonValue value = lookup(field);
        QMap<QString, QString> texts;
        if (value.isUndefined() || !checkField(value.isObject(), field)) {
            return texts;
        }
        const QJsonObject object = value.toObject();
        for (auto item = object.begin(); item != object.end(); ++item) {
            if (checkField(item.value().isString(), field)) {
                texts.insert(item.key(), item.value().toString());
            }
        }
        return texts;
    }
    std::optional<session::AttachSettings> readAttach(const char* field) {
        const QJsonValue value = lookup(field);
        if (value.isUndefined() || !checkField(value.isObject(), field)) {
            return std::nullopt;
        }
        ProfileReader read(value.toObject(), m_error);
        session::AttachSettings attach;
        attach.cluster = read.readString("cluster").toStdString();
        if (const QString socket = read.readString("socket"); !socket.isEmpty()) {
            attach.socket = socket.toStdString();
        }
        if (const QJsonValue history = read.lookup("historySeconds"); !history.isUndefined()) {
            checkField(history.toInt(-1) >= 0, "historySeconds");
            attach.history = std::chrono::seconds(history.toInt());
        }
        return attach;
    }
    std::optional<session::KubeSettings> readKube(const char* field) {
        if (lookup(field).isUndefined()) {
            return std::nullopt;
        }
        const QMap<QString, QString> values = readMap(field);
        checkField(!values["target"].isEmpty(), field);
        return session::KubeSettings{values["target"].toStdString(),
                                     values["context"].toStdString(),
                                     values["image"].toStdString()};
    }
    bool checkField(bool valid, const char* field) {
        if (!valid && m_error.isEmpty()) {
            m_error = ProfileStore::tr("invalid value for field “%1”").arg(QLatin1String(field));
        }
        return valid;
    }

private:
    QJsonValue lookup(const char* field) const { return m_object.value(QLatin1String(field)); }

    QJsonObject m_object;
    QString& m_error;
};

constexpr QFile::Permissions kOwnerOnly = QFile::ReadOwner | QFile::WriteOwner;

QString readProfileFile(const QString& path, QByteArray& text) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return file.errorString();
    }
    // Limit the read instead of checking the size, because a device file has no size and may be
    // endless.
    text = file.read(kMaxFileBytes + 1);
    return text.size() > kMaxFileBytes ? ProfileStore::tr("file is too large") : QString();
}

QString writeProfileFile(const QString& path, const QByteArray& text) {
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || !file.setPermissions(kOwnerOnly) ||
        file.write(text) != text.size() || !file.commit()) {
        return ProfileStore::tr("Cannot write %1: %2").arg(path, file.errorString());
    }
    return {};
}

QJsonObject attachToJson(const session::AttachSettings& attach) {
    const qint64 seconds = std::chrono::ceil<std::chrono::seconds>(attach.history).count();
    return {{"cluster", QString::fromStdString(attach.cluster)},
            {"socket", QString::fromStdString(attach.socket)},
            {"historySeconds", std::min<qint64>(seconds, std::numeric_limits<int>::max())}};
}

/// Percent-encodes the ID, which can be any file name, because QSettings interprets backslashes.
QString profileKey(const char* group, const QString& id) {
    return QLatin1String(group) + u'/' + QString::fromLatin1(QUrl::toPercentEncoding(id));
}

QString approvalKey(const QString& id) {
    return profileKey("approvedCommands", id);
}

QString joinConsentKey(const QString& id) {
    return profileKey("joinConsents", id);
}

/// Returns a digest of the settings that a JoinConsent refers to.
QByteArray digestJoinTarget(const ConnectionSettings& settings) {
    ClusterProfile target;
    target.settings.seeds = settings.seeds;
    target.settings.via = settings.via;
    target.settings.kube = settings.kube;
    target.settings.label = settings.label;
    target.settings.tags = settings.tags;
    target.settings.meta = settings.meta;
    return QCryptographicHash::hash(profileToJson(target), QCryptographicHash::Sha256);
}

bool isSameName(const QString& a, const QString& b) {
    return a.compare(b, Qt::CaseInsensitive) == 0;
}

}  // namespace

ClusterProfile makeDefaultProfile() {
    ClusterProfile cluster;
    cluster.settings.mode = AccessMode::Observe;
    return cluster;
}

QString profileDisplayName(const ClusterProfile& cluster) {
    const ConnectionSettings& settings = cluster.settings;
    if (cluster.name.isEmpty() && settings.attach) {
        return settings.attach->cluster.empty() ? ProfileStore::tr("Service")
                                                : TextFormat::nodeName(settings.attach->cluster);
    }
    if (!cluster.name.isEmpty()) {
        return cluster.name;
    }
    if (!settings.label.isEmpty()) {
        return settings.label;
    }
    return settings.kube ? TextFormat::nodeName(settings.kube->target) : settings.seeds.value(0);
}

QStringList describeTarget(const ConnectionSettings& settings) {
    QStringList lines = settings.attach ? QStringList{TextFormat::nodeName(settings.attach->socket)}
                                        : settings.seeds;
    if (settings.kube) {
        lines << TextFormat::nodeName(settings.kube->target);
    }
    if (settings.isRemote()) {
        lines << ProfileStore::tr("via %1").arg(settings.routeText());
    }
    return lines;
}

QByteArray profileToJson(const ClusterProfile& profile) {
    const ConnectionSettings& s = profile.settings;
    QJsonObject tags;
    for (auto tag = s.tags.begin(); tag != s.tags.end(); ++tag) {
        tags.insert(tag.key(), tag.value());
    }
    QJsonObject object{
        {"swimscopeProfile", kFormat},
        {"name", profile.name},
        {"color", profile.color},
        {"production", profile.production},
        {"mode", QLatin1String(events::accessModeName(s.mode))},
        {"seeds", QJsonArray::fromStringList(s.seeds)},
        {"nodeName", s.name},
        {"bind", s.bind},
        {"advertise", s.advertise},
        {"label", s.label},
        {"encrypted", s.encrypted || !s.keys.isEmpty()},
        {"timing", s.timing},
        {"app", s.app},
        {"expectedNodes", qint64{s.expectedNodes}},
        {"tags", tags},
        {"metadata", s.meta},
        {"via", s.via.text()},
        {"remoteKeyFile", s.remoteKeyFile},
    };
    if (s.attach) {
        object.insert(QLatin1String("attach"), attachToJson(*s.attach));
    }
    if (s.kube) {
        object.insert(QLatin1String("kube"), QJsonObject{{"target", s.kube->target.c_str()},
                                                         {"context", s.kube->context.c_str()},
                                                         {"image", s.kube->image.c_str()}});
    }
    return QJsonDocument(object).toJson();
}

ClusterProfile profileFromJson(const QByteArray& text, QString& error) {
    error.clear();
    QJsonParseError parsed{};
    const QJsonDocument document = QJsonDocument::fromJson(text, &parsed);
    if (parsed.error != QJsonParseError::NoError) {
        error = ProfileStore::tr("invalid JSON (%1)").arg(parsed.errorString());
        return {};
    }
    const QJsonValue format = document.object().value(QLatin1String("swimscopeProfile"));
    if (!format.isDouble()) {
        error = ProfileStore::tr("not a Swimscope profile");
        return {};
    }
    if (format.toInt() != kFormat) {
        error = ProfileStore::tr("created by a newer version of Swimscope");
        return {};
    }
    ProfileReader read(document.object(), error);
    ClusterProfile profile;
    profile.name = read.readString("name").simplified().left(kMaxNameChars);
    read.checkField(!profile.name.isEmpty(), "name");
    profile.color = read.readString("color");
    read.checkField(profile.color.isEmpty() || QColor::isValidColorName(profile.color), "color");
    profile.production = read.readBool("production");
    ConnectionSettings& s = profile.settings;
    const QStringList modes{QStringLiteral("observe"), QStringLiteral("observe-tcp"),
                            QStringLiteral("join")};
    s.mode = events::parseAccessMode(read.readChoice("mode", modes).toStdString())
                 .value_or(AccessMode::Observe);
    s.seeds = read.readList("seeds");
    s.name = read.readString("nodeName");
    s.bind = read.readString("bind");
    s.advertise = read.readString("advertise");
    s.label = read.readString("label");
    s.encrypted = read.readBool("encrypted");
    s.timing = read.readChoice("timing", {QStringLiteral("auto"), QStringLiteral("lan"),
                                          QStringLiteral("wan"), QStringLiteral("local")});
    s.app = read.readChoice(
        "app", {QStringLiteral("auto"), QStringLiteral("plain"), QStringLiteral("serf"),
                QStringLiteral("alertmanager"), QStringLiteral("dskit")});
    s.expectedNodes = read.readCount("expectedNodes");
    s.tags = read.readMap("tags");
    s.meta = read.readString("metadata");
    s.via = RemoteCommand::unapproved(read.readString("via"));
    read.checkField(s.via.text().size() <= RemoteCommand::kMaxLength, "via");
    s.attach = read.readAttach("attach");
    s.kube = read.readKube("kube");
    read.checkField(!s.kube || (s.seeds.isEmpty() && s.via.isEmpty() && !s.attach), "kube");
    s.remoteKeyFile = s.isRemote() ? read.readString("remoteKeyFile") : QString();
    if (s.attach) {
        s.mode = AccessMode::Observe;
    }
    return profile;
}

ProfileStore::ProfileStore(QString directory, QObject* parent)
    : QObject(parent), m_directory(std::move(directory)) {
    reload();
}

QString ProfileStore::defaultDirectory() {
    return QFileInfo(QSettings().fileName()).dir().filePath(QStringLiteral("profiles"));
}

const ClusterProfile* ProfileStore::find(const QString& id) const {
    const auto found =
        std::find_if(m_profiles.begin(), m_profiles.end(),
                     [&id](const ClusterProfile& profile) { return profile.id == id; });
    return found == m_profiles.end() ? nullptr : &*found;
}

void ProfileStore::reload() {
    m_profiles.clear();
    m_loadErrors.clear();
    const QFileInfoList files =
        QDir(m_directory).entryInfoList({QStringLiteral("*.json")}, QDir::Files, QDir::Name);
    for (const QFileInfo& file : files.mid(0, kMaxProfiles)) {
        // The target of a link is outside the store, and other users may need to read it.
        if (!file.isSymLink()) {
            QFile::setPermissions(file.filePath(), file.permissions() & kOwnerOnly);
        }
        QByteArray text;
        QString error = readProfileFile(file.filePath(), text);
        ClusterProfile profile = error.isEmpty() ? profileFromJson(text, error) : ClusterProfile{};
        if (!error.isEmpty()) {
            m_loadErrors << tr("Cannot load profile %1: %2. The file was not modified.")
                                .arg(file.fileName(), error);
            continue;
        }
        profile.id = file.completeBaseName();
        if (RemoteCommand& via = profile.settings.via;
            via.needsApproval() && QSettings().value(approvalKey(profile.id)) == via.text()) {
            via = RemoteCommand::approved(via.text());
        }
        m_profiles << profile;
    }
    std::sort(m_profiles.begin(), m_profiles.end(),
              [](const ClusterProfile& a, const ClusterProfile& b) {
                  return a.name.localeAwareCompare(b.name) < 0;
              });
    Q_EMIT changed();
}

QString ProfileStore::save(ClusterProfile& profile) {
    profile.name = profile.name.simplified().left(kMaxNameChars);
    if (profile.name.isEmpty()) {
        return tr("Enter a profile name");
    }
    for (const ClusterProfile& other : m_profiles) {
        if (other.id != profile.id && isSameName(other.name, profile.name)) {
            return tr("A profile named “%1” already exists").arg(other.name);
        }
    }
    if (profile.id.isEmpty() && m_profiles.size() >= kMaxProfiles) {
        return tr("Cannot save more than %1 profiles").arg(m_profiles.size());
    }
    if (!QDir().mkpath(m_directory)) {
        return tr("Cannot create directory %1").arg(m_directory);
    }
    const bool isNew = profile.id.isEmpty();
    if (isNew) {
        profile.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    }
    profile.settings.clearKeys();
    profile.settings.isDemo = false;
    QString error = writeProfileFile(profilePath(profile.id), profileToJson(profile));
    if (!error.isEmpty()) {
        if (isNew) {
            profile.id.clear();
        }
        return error;
    }
    if (const RemoteCommand& via = profile.settings.via; via.isEmpty() || via.needsApproval()) {
        QSettings().remove(approvalKey(profile.id));
    } else {
        QSettings().setValue(approvalKey(profile.id), via.text());
    }
    reload();
    return {};
}

void ProfileStore::approveCommand(const QString& id, const QString& command) {
    if (const ClusterProfile* profile = find(id);
        profile != nullptr && profile->settings.via.text() == command) {
        QSettings().setValue(approvalKey(id), command);
        reload();
    }
}

void ProfileStore::saveJoinConsent(const ClusterProfile& profile, const JoinConsent& consent) {
    if (find(profile.id) == nullptr) {
        return;
    }
    QVariantMap stored{{"target", digestJoinTarget(profile.settings)}};
    if (consent.meta) {
        stored.insert("meta", toByteArray(*consent.meta));
    }
    if (consent.ackPayload) {
        stored.insert("ackPayload", toByteArray(*consent.ackPayload));
    }
    QSettings().setValue(joinConsentKey(profile.id), stored);
}

std::optional<JoinConsent> ProfileStore::findJoinConsent(const ClusterProfile& profile) const {
    const QVariantMap stored = QSettings().value(joinConsentKey(profile.id)).toMap();
    if (stored.value("target").toByteArray() != digestJoinTarget(profile.settings)) {
        return std::nullopt;
    }
    const auto read = [&stored](const char* key) -> std::optional<base::Bytes> {
        if (!stored.contains(key)) {
            return std::nullopt;
        }
        return base::toBytes(toBytesView(stored.value(key).toByteArray()));
    };
    return JoinConsent{read("meta"), read("ackPayload")};
}

QString ProfileStore::copy(const QString& id, QString& newId) {
    const ClusterProfile* found = find(id);
    if (!found) {
        return tr("Profile not found");
    }
    ClusterProfile profile = *found;
    profile.id.clear();
    profile.name = makeUniqueName(profile.name);
    QString error = save(profile);
    newId = profile.id;
    return error;
}

QString ProfileStore::remove(const QString& id) {
    if (!find(id)) {
        return tr("Profile not found");
    }
    QFile file(profilePath(id));
    if (!file.remove()) {
        return tr("Cannot delete %1: %2").arg(file.fileName(), file.errorString());
    }
    QSettings().remove(approvalKey(id));
    QSettings().remove(joinConsentKey(id));
    reload();
    return {};
}

QString ProfileStore::importFile(const QString& path, QString& newId) {
    QByteArray text;
    QString error = readProfileFile(path, text);
    ClusterProfile profile = error.isEmpty() ? profileFromJson(text, error) : ClusterProfile{};
    if (!error.isEmpty()) {
        return tr("Cannot import %1: %2").arg(QFileInfo(path).fileName(), error);
    }
    profile.name = makeUniqueName(profile.name);
    error = save(profile);
    newId = profile.id;
    return error;
}

QString ProfileStore::exportFile(const QString& id, const QString& path) const {
    const ClusterProfile* profile = find(id);
    return profile ? writeProfileFile(path, profileToJson(*profile)) : tr("Profile not found");
}

QString ProfileStore::profilePath(const QString& id) const {
    return QDir(m_directory).filePath(id + QStringLiteral(".json"));
}

QString ProfileStore::makeUniqueName(const QString& request) const {
    const auto taken = [this](const QString& name) {
        return std::any_of(
            m_profiles.begin(), m_profiles.end(),
            [&name](const ClusterProfile& profile) { return isSameName(profile.name, name); });
    };
    QString name = request;
    for (int number = 2; taken(name); ++number) {
        name = QStringLiteral("%1 %2").arg(request.left(kMaxNameChars - 5)).arg(number);
    }
    return name;
}

}  // namespace swimscope::gui

#include "moc_profile_store.cpp"
