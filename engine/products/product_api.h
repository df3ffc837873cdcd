#pragma once

#include "engine/monitor/diagnosis/product/product.h"
#include "engine/monitor/diagnosis/product/product_tracker.h"
#include "engine/monitor/diagnosis/product/state_table.h"
#include "engine/monitor/diagnosis/rules/rule.h"

/// The interfaces that a product implements. See products.md.
namespace swimscope::products {

// A product extends the diagnosis, so its code uses the same names as a built-in rule.
using namespace diagnosis;

#define SWIMSCOPE_PRODUCT(name) const Product& get##name##Product();
#include "engine/products/product_list.inc"
#undef SWIMSCOPE_PRODUCT

}  // namespace swimscope::products
