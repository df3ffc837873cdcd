#pragma once

namespace swimscope::gui {

enum class ClusterPane { Nodes, Map, Console };

}  // namespace swimscope::gui
