#include "gui/models/connection/saved_messages.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/payload/gossip_keys.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_tree.h"
#include "gui/models/common/text_format.h"
#include "gui/models/storage/files.h"
#include "gui/models/storage/settings_file.h"

namespace swimscope::gui {
namespace {

/// A file without a version has version 1, which Swimscope 0.7 and 0.8 wrote. It identifies the
/// cluster of its recipients only by the entered address.
/// Version 3 adds the input with `now()`.
constexpr int kSavedMessageVersion = 3;
/// Room for the largest payload and the nodes of the largest cluster.
constexpr qint64 kMaxSavedMessageBytes = 32 << 20;

constexpr events::Delivery kSavedDeliveries[] = {
    events::Delivery::Reliable, events::Delivery::BestEffort, events::Delivery::Broadcast,
    events::Delivery::UserEvent, events::Delivery::Query};

/// The kind is stored, so that the name of a node that is gone is never read as a filter.
constexpr std::pair<RecipientEntry::Kind, const char*> kRecipientKeys[] = {
    {RecipientEntry::Kind::Node, "node"},
    {RecipientEntry::Kind::Filter, "filter"},
    {RecipientEntry::Kind::All, "all"}};

QJsonArray encodeRecipients(const QList<RecipientEntry>& recipients) {
    QJsonArray array;
    for (const RecipientEntry& entry : recipients) {
        for (const auto& [kind, key] : kRecipientKeys) {
            if (kind == entry.kind) {
                array.append(QJsonObject{{key, entry.text}});
            }
        }
    }
    return array;
}

/// Returns no recipients if one is invalid. An empty filter would select every node.
QList<RecipientEntry> decodeRecipients(const QJsonArray& array) {
    QList<RecipientEntry> recipients;
    for (const auto& value : array) {
        const QJsonObject entry = value.toObject();
        for (const auto& [kind, key] : kRecipientKeys) {
            if (const QString text = entry[key].toString(); !text.trimmed().isEmpty()) {
                recipients.append({kind, text});
                break;
            }
        }
    }
    return recipients.size() == array.size() ? recipients : QList<RecipientEntry>();
}

/// A node name may contain any bytes.
QJsonObject encodeScope(const RecipientScope& scope) {
    QJsonArray nodes;
    for (const recording::RunningNode& node : scope.nodes) {
        const QByteArray name = QByteArray::fromStdString(node.name).toPercentEncoding();
        nodes.append(QJsonObject{{"name", QString::fromLatin1(name)},
                                 {"address", QString::fromStdString(node.address.toString())}});
    }
    return {{"profile", scope.profile}, {"route", scope.route}, {"nodes", nodes}};
}

/// Returns no nodes if one is invalid, because the remaining ones could match another cluster.
RecipientScope decodeScope(const QJsonObject& object) {
    RecipientScope scope{object["profile"].toString(), object["route"].toString()};
    for (const auto& value : object["nodes"].toArray()) {
        const QJsonObject node = value.toObject();
        const QByteArray name = QByteArray::fromPercentEncoding(node["name"].toString().toUtf8());
        const auto address = base::Endpoint::parse(node["address"].toString().toStdString());
        if (!address) {
            scope.nodes.clear();
            break;
        }
        scope.nodes.push_back({name.toStdString(), *address});
    }
    return scope;
}

QJsonObject encodeSavedInput(const payload::PayloadSource& input) {
    QJsonObject object{
        {"format", QString::fromStdString(std::string(payload::syntaxName(input.syntax)))},
        {"text", QString::fromStdString(input.text)},
        {"sampleBase64", QString::fromLatin1(toByteArray(input.sample).toBase64())}};
    if (input.typeByte) {
        object["typeByte"] = *input.typeByte;
    }
    return object;
}

std::optional<payload::PayloadSource> decodeSavedInput(const QJsonObject& object) {
    const auto syntax = payload::parseSyntaxName(object["format"].toString().toStdString());
    payload::PayloadSource input{.text = object["text"].toString().toStdString()};
    const int typeByte = object.contains("typeByte") ? object["typeByte"].toInt(-1) : 0;
    const bool hasSample =
        base::fromBase64(object["sampleBase64"].toString().toStdString(), input.sample);
    const bool hasText = syntax && !input.text.empty();
    if (!hasText || !hasSample || !std::in_range<std::uint8_t>(typeByte)) {
        return std::nullopt;
    }
    input.syntax = *syntax;
    if (object.contains("typeByte")) {
        input.typeByte = static_cast<std::uint8_t>(typeByte);
    }
    return input;
}

QByteArray encodeSavedMessage(const SavedMessage& saved) {
    const OutgoingMessage& message = saved.message;
    QJsonObject object{{"version", kSavedMessageVersion},
                       {"name", saved.name},
                       {"delivery", events::deliveryName(message.delivery)},
                       {"base64", QString::fromLatin1(message.payload.toBase64())}};
    if (message.delivery == events::Delivery::UserEvent) {
        object["serfName"] = message.name;
        object["coalesce"] = message.coalesce;
    } else if (message.delivery == events::Delivery::Query) {
        object["serfName"] = message.name;
        object["timeoutSeconds"] = static_cast<int>(base::toSeconds(message.timeout));
    }
    if (saved.input) {
        object["input"] = encodeSavedInput(*saved.input);
    }
    if (!saved.recipients.isEmpty()) {
        object["recipients"] = encodeRecipients(saved.recipients);
        object["cluster"] = encodeScope(saved.scope);
    }
    return QJsonDocument(object).toJson();
}

std::optional<SavedMessage> readSavedMessage(const QString& path) {
    QFile file(path);
    // Opening a FIFO would block the GUI.
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) {
        return std::nullopt;
    }
    const QJsonObject object = QJsonDocument::fromJson(file.read(kMaxSavedMessageBytes)).object();
    const int version = object.contains("version") ? object["version"].toInt() : 1;
    if (version < 1 || version > kSavedMessageVersion) {
        return std::nullopt;
    }
    const auto payload = QByteArray::fromBase64Encoding(object["base64"].toString().toLatin1(),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    const auto delivery = std::ranges::find_if(kSavedDeliveries, [&object](events::Delivery each) {
        return object["delivery"].toString() == QLatin1String(events::deliveryName(each));
    });
    const QString name = object["name"].toString();
    const bool hasPayload = object["base64"].isString() && payload;
    if (name.isEmpty() || !hasPayload || delivery == std::end(kSavedDeliveries)) {
        return std::nullopt;
    }
    OutgoingMessage message{.payload = *payload,
                            .delivery = *delivery,
                            .name = object["serfName"].toString(),
                            .coalesce = object["coalesce"].toBool()};
    if (const int seconds = object["timeoutSeconds"].toInt(); seconds > 0) {
        message.timeout = std::chrono::seconds(seconds);
    }
    const std::optional<payload::PayloadSource> input =
        decodeSavedInput(object["input"].toObject());
    if (object.contains("input") && !input) {
        return std::nullopt;
    }
    return SavedMessage{name, message, decodeRecipients(object["recipients"].toArray()),
                        decodeScope(object["cluster"].toObject()), input};
}

}  // namespace

bool RecipientScope::matches(const RecipientScope& current) const {
    const bool isOtherProfile =
        !profile.isEmpty() && !current.profile.isEmpty() && profile != current.profile;
    return !isOtherProfile && route == current.route &&
           recording::isSameCluster(nodes, current.nodes);
}

QString SavedMessages::defaultDirectory() {
    return QFileInfo(SettingsFile::path()).dir().filePath(QStringLiteral("messages"));
}

QString SavedMessages::checkMessage(const OutgoingMessage& message) {
    const base::BytesView payload = toBytesView(message.payload);
    if (message.payload.size() > kMaxPayloadBytes) {
        return tr("The payload is larger than 1 MiB. Send it from a file instead.");
    }
    if (payload::containsKeys(payload) || payload::containsKnownKeyInFields(payload) ||
        base::containsKnownKey(message.name.toStdString())) {
        return tr("The message contains a gossip key.");
    }
    if (payload::containsKeyMask(base::asText(payload))) {
        return tr("The payload contains a row of asterisks, which is how a gossip key is masked.");
    }
    return {};
}

/// A hash allows any name on any file system.
QString SavedMessages::findPath(const QString& name) const {
    const QByteArray hash = QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256);
    return QDir(m_directory).filePath(QString::fromLatin1(hash.toHex().left(32) + ".json"));
}

SavedMessages::Listing SavedMessages::list() const {
    Listing listing;
    const QDir directory(m_directory);
    for (const QString& fileName : directory.entryList({QStringLiteral("*.json")}, QDir::Files)) {
        const QString path = directory.filePath(fileName);
        const std::optional<SavedMessage> saved = readSavedMessage(path);
        if (saved && findPath(saved->name) == path) {
            listing.messages << *saved;
        } else {
            listing.damagedFiles << path;
        }
    }
    std::ranges::sort(listing.messages, [](const SavedMessage& a, const SavedMessage& b) {
        return a.name.compare(b.name, Qt::CaseInsensitive) < 0;
    });
    return listing;
}

bool SavedMessages::contains(const QString& name) const {
    return QFileInfo::exists(findPath(name));
}

QString SavedMessages::save(const SavedMessage& saved) const {
    if (saved.name.isEmpty() || saved.name.size() > kMaxNameLength) {
        return tr("Invalid name: expected 1 to %1 characters.").arg(kMaxNameLength);
    }
    const auto hasKey = [](const QString& text) {
        return base::containsKnownKey(text.toStdString());
    };
    const auto nameHasKey = [](const recording::RunningNode& node) {
        return base::containsKnownKey(node.name);
    };
    const bool storesNodeWithKey =
        !saved.recipients.isEmpty() && std::ranges::any_of(saved.scope.nodes, nameHasKey);
    const bool storesInputWithKey =
        saved.input && (base::containsKnownKey(saved.input->text) ||
                        payload::containsKnownKeyInFields(saved.input->sample));
    const bool namesKey =
        hasKey(saved.name) || std::ranges::any_of(saved.recipients, hasKey, &RecipientEntry::text);
    if (namesKey || storesNodeWithKey || storesInputWithKey) {
        return tr("The message contains a gossip key.");
    }
    if (QString reason = checkMessage(saved.message); !reason.isEmpty()) {
        return reason;
    }
    const QString path = findPath(saved.name);
    if (contains(saved.name) && !readSavedMessage(path)) {
        return tr("The file %1 of this name is damaged or from a newer Swimscope. Choose another "
                  "name, or remove the file.")
            .arg(path);
    }
    const QByteArray text = encodeSavedMessage(saved);
    if (text.size() > kMaxSavedMessageBytes) {
        return tr("The names of the cluster's nodes are too long. Remove the recipients.");
    }
    if (QString error = createFolder(m_directory); !error.isEmpty()) {
        return error;
    }
    return writeFile(path, text, base::NewFileMode::Private);
}

QString SavedMessages::rename(const QString& name, const QString& newName) const {
    const QFileInfo file(findPath(name));
    std::optional<SavedMessage> saved = readSavedMessage(file.filePath());
    if (!saved) {
        return tr("The message no longer exists.");
    }
    if (newName == name) {
        return {};
    }
    if (contains(newName)) {
        return tr("Another message has this name.");
    }
    if (file.isSymLink()) {
        std::error_code failure;
        std::filesystem::copy_symlink(file.filesystemFilePath(),
                                      QFileInfo(findPath(newName)).filesystemFilePath(), failure);
        if (failure) {
            return QString::fromStdString(failure.message());
        }
    }
    saved->name = newName;
    if (QString error = save(*saved); !error.isEmpty()) {
        if (file.isSymLink()) {
            remove(newName);
        }
        return error;
    }
    return remove(name);
}

QString SavedMessages::remove(const QString& name) const {
    QFile file(findPath(name));
    if (file.exists() && !file.remove()) {
        return tr("Cannot delete %1: %2").arg(file.fileName(), file.errorString());
    }
    return {};
}

}  // namespace swimscope::gui
