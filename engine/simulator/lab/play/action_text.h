#pragma once

#include <string>

#include "engine/simulator/lab/lesson/locale.h"
#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/sim/cluster/fault.h"

namespace swimscope::lab {

/// Returns the command for a button or a menu, such as "Kill n3". A fault that only scripts offer
/// is in script syntax.
std::string nameAction(const sim::Fault& fault, const Scene& scene,
                       const TranslateFunction& translate);

/// Returns "SWIM subset", "memberlist" or "memberlist with Lifeguard".
base::Phrase nameProtocol(sim::Protocol protocol);

}  // namespace swimscope::lab
