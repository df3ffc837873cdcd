#pragma once

#include "engine/node/library/cluster.h"
#include "engine/node/swim/options.h"

namespace swimscope::library {

/// Copies the vetoes of `config` to `options`, whose name must be set. An exception from a veto
/// becomes a rejection.
void installVetoes(const Config& config, swim::Options& options);

/// Throws std::logic_error if the calling thread is running a veto.
void throwIfInVeto();

}  // namespace swimscope::library
