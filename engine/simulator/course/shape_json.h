#pragma once

#include <vector>

#include "engine/common/json/json.h"
#include "engine/simulator/lab/picture/shape.h"

namespace swimscope::course {

/// Returns {width, height, shapes} for resources/course/picture.js. A shape has its `type` and the
/// fields of its struct. A point is [x, y], a segment [x1, y1, x2, y2], and a rectangle
/// [left, top, width, height]. A color is the name of a custom property in course.css.
json::Value writePicture(lab::Size size, const std::vector<lab::Shape>& shapes);

}  // namespace swimscope::course
