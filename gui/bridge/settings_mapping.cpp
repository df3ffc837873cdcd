#include "gui/bridge/settings_mapping.h"

#include <QCoreApplication>
#include <algorithm>
#include <optional>

#include "engine/session/settings.h"
#include "gui/models/engine_text.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

/// A killed member is suspect for a few seconds only, even in a small LAN cluster.
constexpr base::Duration kWatchInterval = std::chrono::seconds(1);

struct Mapping {
    Q_DECLARE_TR_FUNCTIONS(Mapping)
};

std::optional<swim::Timing> timingOf(const QString& word) {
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

sim::Link linkOf(const LabRequest& request) {
    const std::chrono::milliseconds latency(std::max(0, request.latencyMs));
    sim::Link link;
    link.latency = sim::Latency::uniform(latency * 2 / 3, latency * 4 / 3);
    link.loss = request.lossPercent / 100;
    link.duplicate = request.duplicatePercent / 100;
    link.reorder = request.reorderPercent / 100;
    return link;
}

base::Error unknownTiming(const QString& word) {
    return {base::verbatim(
        Mapping::tr("“%1” is no timing; there are lan, wan and local").arg(word).toStdString())};
}

std::string plain(const QString& text) {
    return text.trimmed().toStdString();
}

std::vector<std::string> seedsOf(const ConnectionSettings& settings) {
    std::vector<std::string> seeds;
    for (const QString& seed : settings.seeds) {
        if (!seed.trimmed().isEmpty()) {
            seeds.push_back(plain(seed));
        }
    }
    return seeds;
}

std::vector<base::Bytes> keysOf(const ConnectionSettings& settings) {
    std::vector<base::Bytes> keys;
    for (const QByteArray& key : settings.keys) {
        keys.push_back(base::toBytes(viewOf(key)));
    }
    return keys;
}

}  // namespace

base::Result<session::LiveSettings> toLiveSettings(const ConnectionSettings& settings) {
    const auto timing = timingOf(settings.timing);
    if (!timing) {
        return unknownTiming(settings.timing);
    }
    session::LiveSettings mapped;
    mapped.contact = settings.contact;
    mapped.name = plain(settings.name);
    mapped.bind = plain(settings.bind);
    mapped.advertise = plain(settings.advertise);
    mapped.label = settings.label.toStdString();
    mapped.timing = *timing;
    mapped.dialect = settings.dialect.toStdString();
    if (!settings.meta.isEmpty()) {
        mapped.meta = base::toBytes(viewOf(settings.meta.toUtf8()));
    }
    mapped.demoNodes = static_cast<std::size_t>(std::max(0, settings.demoNodes));
    mapped.seeds = seedsOf(settings);
    mapped.merges = settings.merges;
    mapped.keys = keysOf(settings);
    mapped.every = kWatchInterval;
    mapped.recordFile = settings.recordFile.toStdString();
    mapped.unheardFolder = settings.unheardFolder.toStdString();
    mapped.allowServerTags = settings.allowServerTags;
    for (auto tag = settings.tags.begin(); tag != settings.tags.end(); ++tag) {
        mapped.tags.emplace(tag.key().toStdString(), tag.value().toStdString());
    }
    return mapped;
}

bool actsAsServer(const ConnectionSettings& settings) {
    const auto mapped = toLiveSettings(settings);
    return mapped && mapped->contact == ContactLevel::Join &&
           session::serverTags(*mapped, mapped->tags).has_value();
}

QString joinWarning(const ConnectionSettings& settings) {
    const auto mapped = toLiveSettings(settings);
    const auto warning = mapped ? session::catalogWarning(*mapped) : std::nullopt;
    return warning ? engineText(*warning) : QString();
}

base::Result<session::LabSettings> toLabSettings(const LabRequest& request) {
    const auto timing = timingOf(request.timing);
    if (!timing) {
        return unknownTiming(request.timing);
    }
    session::LabSettings mapped;
    if (request.nodes > 0) {
        mapped.nodes = static_cast<std::size_t>(request.nodes);
    }
    if (request.seed > 0) {
        mapped.seed = request.seed;
    }
    mapped.timing = *timing;
    for (auto option = request.options.begin(); option != request.options.end(); ++option) {
        mapped.options.emplace(option.key().toStdString(), option.value().toStdString());
    }
    mapped.link = linkOf(request);
    mapped.script = request.script.toStdString();
    mapped.savedRun = request.savedRun.toStdString();
    mapped.running = request.running;
    mapped.live = request.live;
    if (request.live) {
        mapped.bind = request.bind.toStdString();
        mapped.label = request.label.toStdString();
    }
    mapped.dialect = request.dialect.toStdString();
    return mapped;
}

}  // namespace swimscope::gui
