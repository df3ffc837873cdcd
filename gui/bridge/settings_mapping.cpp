#include "gui/bridge/settings_mapping.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QProcess>
#include <algorithm>
#include <optional>

#include "engine/recording/store/store_reader.h"
#include "engine/session/console.h"
#include "engine/session/sent_message.h"
#include "engine/session/settings.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

struct Mapping {
    Q_DECLARE_TR_FUNCTIONS(Mapping)
};

std::optional<swim::Timing> parseTiming(const QString& word) {
    if (word == QLatin1String("lan")) {
        return swim::Timing::Lan;
    }
    if (word == QLatin1String("wan")) {
        return swim::Timing::Wan;
    }
    if (word == QLatin1String("local")) {
        return swim::Timing::Local;
    }
    return std::nullopt;
}

base::Error unknownTimingError(const QString& word) {
    return {base::verbatim(Mapping::tr("Invalid timing preset “%1”: expected lan, wan or local")
                               .arg(word)
                               .toStdString())};
}

std::string toTrimmedString(const QString& text) {
    return text.trimmed().toStdString();
}

std::vector<std::string> collectSeeds(const ConnectionSettings& settings) {
    std::vector<std::string> seeds;
    for (const QString& seed : settings.seeds) {
        if (!seed.trimmed().isEmpty()) {
            seeds.push_back(toTrimmedString(seed));
        }
    }
    return seeds;
}

std::vector<base::Bytes> collectKeys(const ConnectionSettings& settings) {
    std::vector<base::Bytes> keys;
    for (const QByteArray& key : settings.keys) {
        keys.push_back(base::toBytes(toBytesView(key)));
    }
    return keys;
}

void mapJoinConsent(const ConnectionSettings& settings, session::LiveSettings& mapped) {
    using Risk = events::JoinRisk::Kind;
    mapped.joinConfirmation = settings.isProduction ? session::JoinConfirmation::Always
                                                    : session::JoinConfirmation::Products;
    const bool isExplicitJoin = settings.mode == AccessMode::Join && !settings.isOneClick;
    if (isExplicitJoin && !settings.isProduction && !session::consulCatalogWarning(mapped)) {
        mapped.acceptedRisks.insert(Risk::Membership);
    }
    if (const auto& consent = settings.joinConsent) {
        mapped.acceptedRisks.insert(Risk::UnknownProgram);
        mapped.ackPayload = consent->ackPayload;
        if (consent->meta) {
            mapped.meta = consent->meta;
            mapped.tags.clear();
        }
    }
}

/// Maps all settings except those of a remote engine.
base::Result<session::LiveSettings> mapClusterSettings(const ConnectionSettings& settings) {
    const auto timing = parseTiming(settings.timing);
    if (!timing && settings.timing != QLatin1String("auto")) {
        return unknownTimingError(settings.timing);
    }
    session::LiveSettings mapped;
    mapped.mode = settings.mode;
    mapped.name = toTrimmedString(settings.name);
    mapped.bind = toTrimmedString(settings.bind);
    mapped.advertise = toTrimmedString(settings.advertise);
    mapped.label = settings.label.toStdString();
    mapped.timing = timing;
    mapped.app = settings.app.toStdString();
    if (!settings.meta.isEmpty()) {
        mapped.meta = base::toBytes(toBytesView(settings.meta.toUtf8()));
    }
    mapped.seeds = collectSeeds(settings);
    mapped.allowMerge = settings.allowMerge;
    mapped.keys = collectKeys(settings);
    mapped.keyFile = settings.keyFile.toStdString();
    mapped.rateLimit = settings.rateLimit.value_or(mapped.rateLimit);
    mapped.expectedNodes = settings.expectedNodes;
    mapped.recording = settings.recording;
    mapped.allowServerTags = settings.allowServerTags;
    for (auto tag = settings.tags.begin(); tag != settings.tags.end(); ++tag) {
        mapped.tags.emplace(tag.key().toStdString(), tag.value().toStdString());
    }
    mapJoinConsent(settings, mapped);
    return mapped;
}

}  // namespace

session::RemoteSettings toRemoteSettings(const ConnectionSettings& settings) {
    session::RemoteSettings remote;
    remote.via = settings.via.text().toStdString();
    remote.kube = settings.kube;
    remote.allowUpload = settings.allowUpload;
    remote.keyFile = settings.remoteKeyFile.toStdString();
    remote.attach = settings.attach;
    remote.askpassEnvironment = settings.askpassEnvironment;
    return remote;
}

void resolveKubeContext(ConnectionSettings& settings) {
    constexpr int kTimeoutMs = 5000;
    if (!settings.kube || !settings.kube->context.empty()) {
        return;
    }
    // This command reads only local files. If it fails, the session reports the reason.
    QProcess kubectl;
    kubectl.start(QStringLiteral("kubectl"), {"config", "current-context"});
    if (kubectl.waitForFinished(kTimeoutMs) && kubectl.exitCode() == 0) {
        settings.kube->context = kubectl.readAllStandardOutput().trimmed().toStdString();
    }
}

base::Result<session::LiveSettings> toLiveSettings(const ConnectionSettings& settings) {
    if (settings.via.needsApproval()) {
        return base::Error{base::verbatim(
            Mapping::tr("Cannot connect: the command has not been approved").toStdString())};
    }
    auto mapped = mapClusterSettings(settings);
    if (mapped) {
        mapped->remote = toRemoteSettings(settings);
    }
    return mapped;
}

bool hasUnconfirmedServerRole(const ConnectionSettings& settings) {
    const auto mapped = mapClusterSettings(settings);
    return mapped && mapped->mode == AccessMode::Join &&
           session::checkServerTags(*mapped, mapped->tags).has_value();
}

QString checkRecordingFile(const QString& path) {
    const auto store = recording::StoreReader::open(
        QFile::encodeName(QFileInfo(path).absoluteFilePath()).toStdString());
    const auto info = store ? (*store)->readInfo() : base::Error{store.error()};
    if (!info) {
        return translatePhrase(info.error().phrase());
    }
    return info->extent ? QString()
                        : Mapping::tr("Cannot open %1: the recording is empty").arg(path);
}

QStringList selectStorableLines(QStringList lines, const HistoryPreferences& preferences) {
    if (!preferences.isEnabled) {
        return {};
    }
    if (!preferences.includePayloads) {
        lines.removeIf([](const QString& line) {
            const auto parsed = session::parseConsoleLine(line.toStdString());
            const auto* command = parsed ? std::get_if<session::SessionCommand>(&*parsed) : nullptr;
            return !parsed || (command != nullptr && session::describeSentMessage(0, *command));
        });
    }
    return lines;
}

}  // namespace swimscope::gui
