#pragma once

#include <vector>

#include "engine/simulator/lab/play/playback.h"

namespace swimscope::lab {

/// Related actions of the free lab. nameAction() names each of them.
struct ActionGroup {
    /// The title of a submenu. Empty if the actions belong in the menu itself.
    base::Phrase title;
    /// Never empty.
    std::vector<sim::Fault> actions;
};

/// Returns the actions on the selected packet, or else those on the selected node. Returns none
/// without a selection. The desktop and the browser both offer this list.
std::vector<ActionGroup> listActions(const Playback& playback);

}  // namespace swimscope::lab
