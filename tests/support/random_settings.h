#pragma once

#include <iterator>
#include <string>

#include "engine/common/base/random.h"
#include "engine/monitor/session/settings/setting_table.h"
#include "engine/monitor/session/settings/setting_values.h"

namespace swimscope::test {

/// Returns a text that is valid for some rows of the settings table.
inline std::string drawSettingText(base::Random& random) {
    const auto draw = [&random](const auto& choices) {
        return choices[random.nextBelow(std::size(choices))];
    };
    const char* const kWords[] = {"true", "false", "wan",   "serf", "join",  "always",     "merge",
                                  "",     "svc/b", "ssh a", "a=",   "a=b=c", "10.0.0.9:70"};
    const char* const kUnits[] = {"", "", "ns", "us", "ms", "s", "m", "h", "k", "M", "G"};
    const char* const kPieces[] = {"a",  "=",  " ",    "\"",     "\\",   "\\x41",
                                   "\n", "\t", "节点", "\u202e", "\x7f", "\xff"};
    std::string text;
    switch (random.nextBelow(3)) {
        case 0:
            return draw(kWords);
        case 1:
            text = std::to_string(random.next() >> (12 + random.nextBelow(52)));
            if (random.nextBelow(3) == 0) {
                text += "." + std::to_string(random.nextBelow(1'000'000'000));
            }
            return text + draw(kUnits);
        default:
            for (std::uint64_t count = random.nextBelow(6); count > 0; --count) {
                text += draw(kPieces);
            }
            return text;
    }
}

/// Gives about half of the rows of `route` a random value that the row accepts.
inline void randomizeSettings(session::LiveSettings& settings, session::SettingRoute route,
                              base::Random& random) {
    for (const session::Setting& row : session::settingTable()) {
        if (!row.isAcceptedBy(route) || random.nextBelow(2) == 0) {
            continue;
        }
        for (int attempt = 0; attempt < 20; ++attempt) {
            session::SettingValue value{drawSettingText(random)};
            if (row.codec.type == session::Setting::Type::List && random.nextBelow(2) == 0) {
                value.push_back(drawSettingText(random));
            }
            session::LiveSettings changed = settings;
            if (session::applySettings({{row.key, value}}, route, changed)) {
                settings = changed;
                break;
            }
        }
    }
}

}  // namespace swimscope::test
