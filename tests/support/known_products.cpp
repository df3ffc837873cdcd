// Passes all products to the monitor of each test program that links this file.

#include "engine/products/products.h"

namespace {

[[maybe_unused]] const bool kAreProductsKnown = [] {
    swimscope::diagnosis::useProducts(swimscope::products::all);
    return true;
}();

}  // namespace
