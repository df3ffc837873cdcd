#pragma once

#include "engine/monitor/diagnosis/product/product_list.h"

namespace swimscope::products {

/// Returns the products in product_list.inc. Callable from any thread.
const diagnosis::ProductList& all();

}  // namespace swimscope::products
