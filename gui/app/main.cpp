#include "engine/products/products.h"
#include "gui/app/application.h"

int main(int argc, char** argv) {
    swimscope::diagnosis::useProducts(swimscope::products::all);
    return swimscope::gui::runApplication(argc, argv);
}
