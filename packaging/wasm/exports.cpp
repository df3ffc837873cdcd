// The functions that resources/course/engine.js calls.

#include "packaging/wasm/exports.h"

namespace {

/// Contains the request before handle(), and the response afterward. Both are UTF-8.
std::string buffer;

}  // namespace

[[clang::export_name("resizeBuffer")]] void resizeBuffer(std::size_t size) {
    buffer.resize(size);
}

[[clang::export_name("bufferAddress")]] char* bufferAddress() {
    return buffer.data();
}

/// Returns the size of the response in bytes.
[[clang::export_name("handle")]] std::size_t handle() {
    buffer = swimscope::wasm::handleRequest(buffer);
    return buffer.size();
}
