#pragma once

#include <array>

namespace swimscope::gui {

/// The pages of a session, in the order of the toolbar.
enum class Tab { Cluster, Timeline, Compare, Packets };
inline constexpr std::array kTabs{Tab::Cluster, Tab::Timeline, Tab::Compare, Tab::Packets};

}  // namespace swimscope::gui
