#pragma once

#include <vector>

#include "engine/simulator/lab/experiment/experiment.h"
#include "engine/simulator/lab/picture/picture.h"

namespace swimscope::lab {

/// Returns the plot of the results so far, with the mean and the range of each point. `size` is in
/// pixels. A number that would cover another is omitted. Uses only the callbacks of `options`.
std::vector<Shape> buildPlot(const Experiment& experiment, Size size, Font font,
                             const PictureOptions& options);

}  // namespace swimscope::lab
