#include <cstdio>
#include <utility>

#include "engine/session/lab/lab_config.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"
#include "engine/sim/lesson/lesson_stage.h"
#include "engine/sim/script/fault_text.h"

namespace swimscope::session {

namespace {

std::string formatPercent(double share) {
    char text[32];
    std::snprintf(text, sizeof text, "%.9g%%", share * 100);
    return text;
}

std::string formatLinkLines(const sim::Link& link) {
    std::string text = "link latency " + sim::formatLatency(link.latency) + "\n";
    if (link.loss > 0) {
        text += "link loss " + formatPercent(link.loss) + "\n";
    }
    if (link.duplicate > 0) {
        text += "link duplicate " + formatPercent(link.duplicate) + "\n";
    }
    if (link.reorder > 0) {
        text += "link reorder " + formatPercent(link.reorder) + " by " +
                sim::formatScriptDuration(link.reorderBy) + "\n";
    }
    return text;
}

}  // namespace

std::string makeLabScript(const LabSettings& settings) {
    if (!settings.script.empty()) {
        return settings.script;
    }
    std::string text = "nodes " + std::to_string(settings.nodes.value_or(50)) + "\n";
    text += "seed " + std::to_string(settings.seed.value_or(1)) + "\n";
    text += std::string("timing ") + timingName(settings.timing) + "\n";
    for (const base::Bytes& key : settings.keys) {
        text += "gossip-key " + base::toHex(key) + "\n";
    }
    if (!settings.label.empty()) {
        text += "label " + settings.label + "\n";
    }
    text += settings.converged ? "start converged\n" : "start cold\n";
    text += formatLinkLines(settings.link);
    for (const auto& [name, value] : settings.options) {
        text += "option " + name + " " + value + "\n";
    }
    return text;
}

namespace {

/// Rejects settings that a live lab does not support. Runs before the script is parsed.
base::Status validateLiveLabSettings(const LabSettings& settings) {
    if (!settings.savedRun.empty()) {
        return base::Error{
            base::phrase("a saved run can be replayed only in a simulation, not in a live lab")};
    }
    if (settings.app != "plain" && settings.app != "serf") {
        return base::Error{base::phrase(
            "invalid application \"{0}\": a live lab supports plain or serf", settings.app)};
    }
    const auto address = base::IpAddress::parse(settings.bind);
    if (!address || address->isUnspecified()) {
        return base::Error{
            base::phrase("invalid bind address \"{0}\": expected a specific IP address of this "
                         "host, such as 10.0.0.5",
                         settings.bind)};
    }
    return {};
}

base::Status validateLiveLabSettings(const sim::Script& script) {
    if (!script.entries.empty() || !script.steps.empty() || !script.finalAssertions.empty()) {
        return base::Error{
            base::phrase("a live lab script can contain only setup statements; timed statements "
                         "and assertions require a simulation")};
    }
    if (script.cluster.nodes > kMaxLiveNodes) {
        return base::Error{base::phrase(
            "a live lab supports at most {0} nodes, excluding external nodes", kMaxLiveNodes)};
    }
    return {};
}

/// Removes the simulated default latency, because real sockets have their own. An explicitly
/// configured latency is kept.
void removeDefaultLatency(sim::Script& script) {
    if (script.cluster.link.latency == sim::Link{}.latency) {
        script.cluster.link.latency = {};
    }
}

}  // namespace

base::Result<LabConfig> parseLabConfig(LabSettings settings) {
    LabConfig checked;
    if (settings.live) {
        if (auto status = validateLiveLabSettings(settings); !status) {
            return base::Error{status.error()};
        }
        if (settings.script.empty() && !settings.nodes) {
            settings.nodes = kDefaultLiveNodes;
        }
    }
    if (settings.savedRun.empty()) {
        checked.run.script = makeLabScript(settings);
        checked.run.overrides = {settings.nodes, settings.seed};
    } else {
        auto run = sim::readRun(settings.savedRun);
        if (!run) {
            return base::Error{run.error()};
        }
        checked.run = *std::move(run);
    }
    auto script = sim::parseSavedScript(checked.run);
    if (!script) {
        return base::Error{script.error()};
    }
    if ((*script)->cluster.nodes > kMaxLabNodes) {
        return base::Error{base::phrase("a lab supports at most {0} nodes", kMaxLabNodes)};
    }
    if (settings.live) {
        if (auto status = validateLiveLabSettings(**script); !status) {
            return base::Error{status.error()};
        }
        auto real = std::make_shared<sim::Script>(**script);
        removeDefaultLatency(*real);
        script = std::shared_ptr<const sim::Script>(std::move(real));
    } else if (!(*script)->steps.empty()) {
        auto lesson = std::make_shared<sim::Script>(**script);
        // A saved run opens in the lab, because the user's actions are not part of the lesson.
        if (!settings.savedRun.empty()) {
            lesson->steps.clear();
        }
        if (auto status = sim::stageLesson(*lesson); !status) {
            return base::Error{status.error()};
        }
        script = std::shared_ptr<const sim::Script>(std::move(lesson));
    }
    checked.script = *std::move(script);
    checked.settings = std::move(settings);
    return checked;
}

base::Status validateLab(const LabSettings& settings) {
    const auto checked = parseLabConfig(settings);
    return checked ? base::Status() : base::Error{checked.error()};
}

}  // namespace swimscope::session
