#include "gui/models/connection/profile_store.h"

#include <QColor>
#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>
#include <QUuid>
#include <algorithm>

#include "engine/common/base/redactor.h"
#include "engine/common/base/text_file.h"
#include "engine/common/json/json.h"
#include "engine/monitor/session/settings/setting_table.h"
#include "engine/monitor/session/settings/setting_values.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/storage/files.h"
#include "gui/models/storage/settings_file.h"

namespace swimscope::gui {

namespace {

constexpr int kFormat = 2;
/// A profile is a few hundred bytes, so a larger file than this is rejected.
constexpr qint64 kMaxFileBytes = 256 * 1024;
constexpr int kMaxProfiles = 1000;
constexpr int kMaxNameChars = 100;
constexpr std::size_t kMaxProfileDepth = 8;

constexpr auto kProfileRoute = session::SettingRoute::Profile;

QString describeInvalidField(const std::string& field) {
    return ProfileStore::tr("invalid value for field “%1”")
        .arg(TextFormat::escapeName(field.substr(0, kMaxNameChars)));
}

std::optional<json::Value> parseProfileText(const QByteArray& text) {
    return json::parse(text.toStdString(), kMaxProfileDepth);
}

json::Value settingToJson(session::Setting::Type type, const session::SettingValue& texts) {
    using Type = session::Setting::Type;
    if (type == Type::List) {
        json::Value list{json::Type::Array};
        for (const std::string& text : texts) {
            list.children.push_back(json::makeString(text));
        }
        return list;
    }
    const std::string text = texts.empty() ? std::string() : texts.front();
    if (type == Type::Flag) {
        return json::makeBool(text == "true");
    }
    return type == Type::Integer ? json::makeNumber(text) : json::makeString(text);
}

json::Value settingsToJson(const session::LiveSettings& settings) {
    json::Value object{json::Type::Object};
    for (const auto& [key, texts] :
         session::listSettings(settings, kProfileRoute, makeDefaultProfile().settings)) {
        object.add(key, settingToJson(session::findSetting(key)->codec.type, texts));
    }
    return object;
}

/// Returns an error message, or an empty string.
QString settingsFromJson(const json::Value& object, session::LiveSettings& settings) {
    using enum json::Type;
    session::SettingValues values;
    for (const json::Value& value : object.children) {
        session::SettingValue& texts = values[value.key] = {};
        const session::Setting* setting = session::findSetting(value.key);
        if (setting == nullptr) {
            continue;
        }
        const bool isList = value.type == Array;
        if (isList != (setting->codec.type == session::Setting::Type::List)) {
            return describeInvalidField(value.key);
        }
        for (const json::Value& element :
             isList ? std::span(value.children) : std::span(&value, 1)) {
            if (element.type != String && element.type != Number && element.type != Bool) {
                return describeInvalidField(value.key);
            }
            texts.push_back(element.text);
        }
    }
    const base::Status status = session::applySettings(values, kProfileRoute, settings);
    return status ? QString() : translatePhrase(status.error().phrase());
}

/// Converts a profile of Swimscope 0.2, which has every setting at the top level.
json::Value upgradeFormat1(const json::Value& old) {
    json::Value settings{json::Type::Object};
    const auto copy = [&settings](const json::Value& value, const char* key) {
        if (!value.text.empty() || !value.children.empty()) {
            settings.add(key, value);
        }
    };
    copy(old.at("via"), "via");
    if (old.at("attach").type == json::Type::Object) {
        settings.add("attach", json::makeString(old.at("attach/cluster").text));
        copy(old.at("attach/socket"), "socket");
        if (const json::Value& seconds = old.at("attach/historySeconds");
            seconds.type == json::Type::Number) {
            const std::int64_t count = seconds.toInteger().value_or(-1);
            copy(json::makeString(count % 3600 == 0 ? std::to_string(count / 3600) + 'h'
                                                    : std::to_string(count) + 's'),
                 "history");
        }
    } else {
        for (const char* key : {"mode", "seeds", "bind", "advertise", "label", "timing", "app"}) {
            copy(old.at(key), key);
        }
        copy(old.at("nodeName"), "name");
        copy(old.at("expectedNodes"), "expect");
        copy(old.at("metadata"), "meta");
        copy(old.at("remoteKeyFile"), "remote_key_file");
        copy(old.at("kube/target"), "kube");
        copy(old.at("kube/context"), "kube_context");
        copy(old.at("kube/image"), "kube_image");
        json::Value tags{json::Type::Array};
        for (const json::Value& tag : old.at("tags").children) {
            tags.children.push_back(json::makeString(tag.key + '=' + tag.text));
        }
        copy(tags, "tags");
    }
    json::Value upgraded{json::Type::Object};
    upgraded.add("settings", std::move(settings));
    for (const char* key : {"name", "color", "production", "encrypted"}) {
        if (old.at(key).type != json::Type::Null) {
            upgraded.add(key, old.at(key));
        }
    }
    return upgraded;
}

/// Returns the name of the profile in a file that may not be valid JSON, or an empty string.
QString guessProfileName(const QByteArray& text) {
    static const QRegularExpression field(QStringLiteral("\"name\"\\s*:\\s*\"([^\"]*)\""));
    const std::string parsed = parseProfileText(text).value_or(json::Value()).at("name").text;
    return parsed.empty() ? field.match(QString::fromUtf8(text)).captured(1)
                          : QString::fromStdString(parsed);
}

QString readProfileFile(const QString& path, QByteArray& text) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return file.errorString();
    }
    // Limit the read instead of checking the size, because a device file has no size and may be
    // endless.
    text = file.read(kMaxFileBytes + 1);
    if (text.size() > kMaxFileBytes) {
        return ProfileStore::tr("file is too large");
    }
    const base::Result<std::string> decoded = base::decodeText(text.toStdString());
    if (!decoded) {
        return translatePhrase(decoded.error().phrase());
    }
    text = QByteArray::fromStdString(*decoded);
    return {};
}

QString writeProfileFile(const QString& path, const ClusterProfile& profile) {
    return writeFile(path, profileToJson(profile), base::NewFileMode::Private);
}

/// Percent-encodes the ID, which can be any file name, because QSettings interprets backslashes.
QString profileKey(const char* group, const QString& id) {
    return QLatin1String(group) + u'/' + QString::fromLatin1(QUrl::toPercentEncoding(id));
}

QString approvalKey(const QString& id) {
    return profileKey("approvedCommands", id);
}

QString raftUrlKey(const QString& id) {
    return profileKey("approvedRaftUrls", id);
}

/// Resets a URL that the user has not entered, because a file could direct the requests to any
/// service that trusts this host.
void dropUnapprovedRaftUrl(ConnectionSettings& settings, const QString& approvedUrl) {
    if (settings.hasRaftUrl() && settings.raftApi != approvedUrl.toStdString()) {
        settings.raftApi = session::kRaftApiAuto;
    }
}

QString joinConsentKey(const QString& id) {
    return profileKey("joinConsents", id);
}

/// Returns a digest of the settings that a JoinConsent refers to.
QByteArray digestJoinTarget(const ConnectionSettings& settings) {
    ClusterProfile target;
    target.settings.seeds = settings.seeds;
    target.settings.source = settings.source;
    target.settings.label = settings.label;
    target.settings.tags = settings.tags;
    target.settings.meta = settings.meta;
    return QCryptographicHash::hash(profileToJson(target), QCryptographicHash::Sha256);
}

/// Returns an error message unless the file of `profile` would load with the same settings. For
/// example, JSON cannot store metadata that is not valid UTF-8.
QString checkRoundTrip(const ClusterProfile& profile) {
    const QByteArray text = profileToJson(profile);
    if (text.size() > kMaxFileBytes) {
        return ProfileStore::tr("file is too large");
    }
    QString error;
    const ClusterProfile loaded = profileFromJson(text, error);
    if (!error.isEmpty()) {
        return error;
    }
    for (const auto& [key, texts] : session::listSettings(profile.settings, kProfileRoute)) {
        if (session::findSetting(key)->codec.format(loaded.settings) != texts) {
            return describeInvalidField(key);
        }
    }
    return {};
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
    if (!cluster.name.isEmpty()) {
        return cluster.name;
    }
    if (const session::AttachSource* attach = settings.attach()) {
        return attach->cluster.empty() ? ProfileStore::tr("Service")
                                       : TextFormat::escapeName(attach->cluster);
    }
    if (!settings.label.empty()) {
        return QString::fromStdString(settings.label);
    }
    if (settings.kube()) {
        return TextFormat::escapeName(settings.kube()->target);
    }
    if (settings.startsCluster()) {
        return TextFormat::escapeName(settings.name);
    }
    return settings.seeds.empty() ? QString() : QString::fromStdString(settings.seeds.front());
}

QStringList describeTarget(const ConnectionSettings& settings) {
    QStringList lines;
    if (settings.attach()) {
        lines << TextFormat::escapeName(settings.attach()->socket);
    } else if (settings.kube()) {
        lines << TextFormat::escapeName(settings.kube()->target);
    } else {
        lines = TextFormat::escapeNames(settings.seeds);
    }
    if (settings.isRemote()) {
        lines << ProfileStore::tr("via %1").arg(settings.routeText());
    }
    return lines;
}

bool hasMisplacedKey(const ConnectionSettings& settings) {
    // A profile can be saved before any session has used its keys.
    base::registerKeys(settings.keys);
    for (const auto& [name, texts] : session::listSettings(settings, kProfileRoute)) {
        if (std::ranges::any_of(texts, base::containsKnownKey)) {
            return true;
        }
    }
    return std::ranges::any_of(settings.seeds, base::hasKeyAsHost);
}

QByteArray profileToJson(const ClusterProfile& profile) {
    json::Value object{json::Type::Object};
    object.add("swimscopeProfile", json::makeNumber(std::to_string(kFormat)));
    object.add("name", json::makeString(profile.name.toStdString()));
    object.add("color", json::makeString(profile.color.toStdString()));
    object.add("production", json::makeBool(profile.production));
    object.add("encrypted",
               json::makeBool(profile.settings.encrypted || !profile.settings.keys.empty()));
    object.add("settings", settingsToJson(profile.settings));
    return QByteArray::fromStdString(json::write(object, json::Layout::Indented) + '\n');
}

ClusterProfile profileFromJson(const QByteArray& text, QString& error) {
    std::optional<json::Value> parsed = parseProfileText(text);
    if (!parsed) {
        error = ProfileStore::tr("invalid JSON");
        return {};
    }
    json::Value object = *std::move(parsed);
    const std::int64_t format = object.at("swimscopeProfile").toInteger().value_or(0);
    if (format < 1) {
        error = ProfileStore::tr("not a Swimscope profile");
        return {};
    }
    if (format > kFormat) {
        error = ProfileStore::tr("created by a newer version of Swimscope");
        return {};
    }
    if (format == 1) {
        object = upgradeFormat1(object);
    }
    static const std::map<std::string, json::Type> kFieldTypes{
        {"swimscopeProfile", json::Type::Number},
        {"name", json::Type::String},
        {"color", json::Type::String},
        {"production", json::Type::Bool},
        {"encrypted", json::Type::Bool},
        {"settings", json::Type::Object}};
    for (const json::Value& field : object.children) {
        const auto expected = kFieldTypes.find(field.key);
        if (expected == kFieldTypes.end() || field.type != expected->second) {
            error = describeInvalidField(field.key);
            return {};
        }
    }
    ClusterProfile profile = makeDefaultProfile();
    profile.name = QString::fromStdString(object.at("name").text).simplified().left(kMaxNameChars);
    profile.color = QString::fromStdString(object.at("color").text);
    profile.production = object.at("production").text == "true";
    profile.settings.encrypted = object.at("encrypted").text == "true";
    if (profile.name.isEmpty()) {
        error = describeInvalidField("name");
    } else if (!profile.color.isEmpty() && !QColor::isValidColorName(profile.color)) {
        error = describeInvalidField("color");
    } else {
        error = settingsFromJson(object.at("settings"), profile.settings);
    }
    return profile;
}

ProfileStore::ProfileStore(QString directory, QObject* parent)
    : QObject(parent), m_directory(std::move(directory)) {
    reload();
}

QString ProfileStore::defaultDirectory() {
    return QFileInfo(SettingsFile::path()).dir().filePath(QStringLiteral("profiles"));
}

const ClusterProfile* ProfileStore::find(const QString& id) const {
    const auto found =
        std::find_if(m_profiles.begin(), m_profiles.end(),
                     [&id](const ClusterProfile& profile) { return profile.id == id; });
    return found == m_profiles.end() ? nullptr : &*found;
}

const ClusterProfile* ProfileStore::findByName(const QString& name, QString& error) const {
    for (const ClusterProfile& profile : m_profiles) {
        if (isSameName(profile.name, name)) {
            return &profile;
        }
    }
    error = tr("Profile “%1” not found").arg(name);
    for (qsizetype i = 0; i < m_invalidNames.size(); ++i) {
        if (isSameName(m_invalidNames[i], name)) {
            error = m_loadErrors[i];
        }
    }
    return nullptr;
}

void ProfileStore::reload() {
    m_profiles.clear();
    m_loadErrors.clear();
    m_invalidNames.clear();
    const QFileInfoList files =
        QDir(m_directory).entryInfoList({QStringLiteral("*.json")}, QDir::Files, QDir::Name);
    for (const QFileInfo& file : files.mid(0, kMaxProfiles)) {
        restrictToOwner(file);
        QByteArray text;
        QString error = readProfileFile(file.filePath(), text);
        ClusterProfile profile = error.isEmpty() ? profileFromJson(text, error) : ClusterProfile{};
        if (!error.isEmpty()) {
            m_loadErrors << tr("Cannot load profile %1: %2. The file was not modified.")
                                .arg(file.fileName(), error);
            const QString name = guessProfileName(text).simplified();
            m_invalidNames << (name.isEmpty() ? file.completeBaseName() : name);
            continue;
        }
        profile.id = file.completeBaseName();
        profile.settings.approvedCommand =
            SettingsFile::value(approvalKey(profile.id)).toString().toStdString();
        dropUnapprovedRaftUrl(profile.settings,
                              SettingsFile::value(raftUrlKey(profile.id)).toString());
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
    if (profile.settings.isDemo()) {
        profile.settings.source = session::DirectSource{};
    }
    if (hasMisplacedKey(profile.settings) || base::containsKnownKey(profile.name.toStdString())) {
        return tr("Cannot save the profile: a field other than the keys contains a gossip key");
    }
    QString error = checkRoundTrip(profile);
    if (!error.isEmpty()) {
        return error;
    }
    const bool isNew = profile.id.isEmpty();
    if (isNew) {
        profile.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    }
    profile.settings.clearKeys();
    error = writeProfileFile(profilePath(profile.id), profile);
    if (!error.isEmpty()) {
        if (isNew) {
            profile.id.clear();
        }
        return error;
    }
    // The profile is saved even if this fails. The user must then approve these values again.
    SettingsFile::change([&profile](QVariantMap& values) {
        const ConnectionSettings& settings = profile.settings;
        values.remove(raftUrlKey(profile.id));
        values.remove(approvalKey(profile.id));
        if (settings.hasRaftUrl()) {
            values[raftUrlKey(profile.id)] = QString::fromStdString(settings.raftApi);
        }
        if (!settings.remoteCommand().empty() && !settings.needsApproval()) {
            values[approvalKey(profile.id)] = QString::fromStdString(settings.remoteCommand());
        }
    });
    reload();
    return {};
}

void ProfileStore::approveCommand(const QString& id, const QString& command) {
    if (const ClusterProfile* profile = find(id);
        profile != nullptr && profile->settings.remoteCommand() == command.toStdString()) {
        SettingsFile::setValue(approvalKey(id), command);
        reload();
    }
}

void ProfileStore::saveJoinConsent(const ClusterProfile& profile, const JoinConsent& consent) {
    if (find(profile.id) == nullptr) {
        return;
    }
    for (const auto& bytes : {consent.meta, consent.ackPayload}) {
        if (bytes && base::containsKnownKey(base::asText(*bytes))) {
            return;
        }
    }
    QVariantList risks;
    for (const events::JoinRisk::Kind risk : consent.risks) {
        risks << static_cast<int>(risk);
    }
    QVariantList fields;
    for (const std::string& field : consent.fields) {
        if (base::containsKnownKey(field)) {
            return;
        }
        fields << QByteArray::fromStdString(field);
    }
    QVariantMap stored{
        {"target", digestJoinTarget(profile.settings)}, {"risks", risks}, {"fields", fields}};
    if (consent.meta) {
        stored.insert("meta", toByteArray(*consent.meta));
    }
    if (consent.ackPayload) {
        stored.insert("ackPayload", toByteArray(*consent.ackPayload));
    }
    SettingsFile::setValue(joinConsentKey(profile.id), stored);
}

std::optional<JoinConsent> ProfileStore::findJoinConsent(const ClusterProfile& profile) const {
    const QVariantMap stored = SettingsFile::value(joinConsentKey(profile.id)).toMap();
    if (stored.value("target").toByteArray() != digestJoinTarget(profile.settings)) {
        return std::nullopt;
    }
    const auto read = [&stored](const char* key) -> std::optional<base::Bytes> {
        if (!stored.contains(key)) {
            return std::nullopt;
        }
        return base::toBytes(toBytesView(stored.value(key).toByteArray()));
    };
    JoinConsent consent{read("meta"), read("ackPayload")};
    // Version 0.5.0 did not store the risks, so its consents ask once more.
    const QVariantList risks = stored.value("risks").toList();
    for (const events::JoinRisk::Kind risk : events::listProgramRisks()) {
        if (risks.contains(static_cast<int>(risk))) {
            consent.risks.insert(risk);
        }
    }
    for (const QVariant& field : stored.value("fields").toList()) {
        consent.fields.push_back(field.toByteArray().toStdString());
    }
    return consent;
}

void ProfileStore::removeJoinConsent(const QString& id) {
    if (find(id) != nullptr) {
        SettingsFile::remove(joinConsentKey(id));
    }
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
    SettingsFile::change([&id](QVariantMap& values) {
        values.remove(approvalKey(id));
        values.remove(raftUrlKey(id));
        values.remove(joinConsentKey(id));
    });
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
    dropUnapprovedRaftUrl(profile.settings, /*approvedUrl=*/{});
    profile.name = makeUniqueName(profile.name);
    error = save(profile);
    newId = profile.id;
    return error;
}

QString ProfileStore::exportFile(const QString& id, const QString& path) const {
    const ClusterProfile* profile = find(id);
    return profile ? writeProfileFile(path, *profile) : tr("Profile not found");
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
