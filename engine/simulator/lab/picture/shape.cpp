#include "engine/simulator/lab/picture/shape.h"

namespace swimscope::lab {

SWIMSCOPE_DEFINE_VARIANT(Shape);

}  // namespace swimscope::lab
