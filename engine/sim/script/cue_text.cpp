#include "engine/sim/script/cue_text.h"

#include <string>
#include <string_view>
#include <utility>

#include "engine/sim/script/script_values.h"

namespace swimscope::sim {

namespace {

ShowViewCue::View readView(TokenReader& reader) {
    using View = ShowViewCue::View;
    static constexpr std::pair<std::string_view, View> kViews[] = {
        {"map", View::Map},
        {"space-time", View::SpaceTime},
        {"compare", View::Compare},
        {"dissemination", View::Dissemination},
        {"member-views", View::MemberViews}};
    for (const auto& [word, view] : kViews) {
        if (reader.tryConsume(word)) {
            return view;
        }
    }
    reader.fail(base::phrase(
        "invalid view: expected map, space-time, compare, dissemination or member-views"));
    return View::Map;
}

double readSpeed(TokenReader& reader) {
    const std::string_view text = reader.readToken(base::phrase("a speed"));
    const auto thousandths = parseScriptDuration(std::string(text) + "s");
    const double speed = thousandths ? base::toSeconds(*thousandths) : 0;
    if (speed < 0.1 || speed > 100) {
        reader.fail(base::phrase("invalid speed: expected a number from 0.1 to 100"));
    }
    return speed;
}

}  // namespace

std::optional<Cue> readCue(TokenReader& reader) {
    if (reader.tryConsume("select")) {
        return SelectNodeCue{reader.readHost()};
    }
    if (reader.tryConsume("viewpoint")) {
        return ViewpointCue{reader.tryConsume("all") ? kNoHost : reader.readHost()};
    }
    if (reader.tryConsume("view")) {
        return ShowViewCue{readView(reader)};
    }
    if (reader.tryConsume("speed")) {
        return SpeedCue{readSpeed(reader)};
    }
    if (reader.tryConsume("highlight")) {
        return HighlightCue{reader.readHost()};
    }
    // A bare "pause" pauses playback in the GUI. Followed by node names, it is a fault that
    // suspends those processes, and is parsed elsewhere.
    if (reader.remaining() == 1 && reader.tryConsume("pause")) {
        return PauseCue{};
    }
    return std::nullopt;
}

CueTrigger readTrigger(TokenReader& reader) {
    const HostId host = reader.readHost();
    const auto state = reader.readState();
    if (!state) {
        reader.fail(base::phrase(
            "invalid trigger: expected a node followed by alive, suspect, dead or left"));
    }
    return {host, state.value_or(swim::State::Suspect)};
}

}  // namespace swimscope::sim
