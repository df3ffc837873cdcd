#include "engine/products/products.h"

#include "engine/products/product_api.h"

namespace swimscope::products {

const ProductList& all() {
    static const ProductList kList({
#define SWIMSCOPE_PRODUCT(name) &get##name##Product(),
#include "engine/products/product_list.inc"
#undef SWIMSCOPE_PRODUCT
    });
    return kList;
}

}  // namespace swimscope::products
