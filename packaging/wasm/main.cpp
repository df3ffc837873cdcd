#include "engine/simulator/course/course.h"
#include "packaging/wasm/exports.h"

namespace swimscope::wasm {

/// Returns the width of UTF-8 text in CSS pixels.
[[clang::import_module("page"), clang::import_name("measureText")]]
double measureText(const char* text, std::size_t size, int pixelSize, int weight);

std::string handleRequest(std::string_view request) {
    static course::Course course([](const std::string& text, lab::Font font) {
        return measureText(text.data(), text.size(), font.pixelSize, font.weight);
    });
    return course.handle(request);
}

}  // namespace swimscope::wasm
