#include "engine/common/base/text_file.h"

#include <algorithm>
#include <filesystem>

#include "engine/common/base/bytes.h"
#include "engine/common/platform/file.h"

namespace swimscope::base {

namespace {

/// Returns true for printable UTF-8. Carriage returns are allowed for Windows line endings.
bool isText(std::string text) {
    std::replace(text.begin(), text.end(), '\r', '\n');
    return isPrintableUtf8(asBytes(text));
}

}  // namespace

std::optional<Phrase> fileTypeError(const std::string& path) {
    std::error_code ignored;
    switch (std::filesystem::status(path, ignored).type()) {
        case std::filesystem::file_type::directory:
            return phrase("{0} is a directory", path);
        case std::filesystem::file_type::character:
        case std::filesystem::file_type::block:
            return phrase("{0} is a device file", path);
        default:
            return std::nullopt;
    }
}

Result<std::string> readFile(const std::string& path, std::size_t maxBytes) {
    if (auto other = fileTypeError(path)) {
        return Error{*std::move(other)};
    }
    std::string text;
    const std::error_code error = platform::readFile(path, maxBytes, text);
    if (error == std::errc::file_too_large) {
        return Error{phrase("{0} is larger than {1} bytes", path, maxBytes)};
    }
    if (error == std::errc::broken_pipe) {
        return Error{phrase("{0} is a pipe with no writer", path)};
    }
    if (error) {
        return Error{phrase("Cannot read {0}: {1}", path, error.message())};
    }
    return text;
}

Result<std::string> readTextFile(const std::string& path, std::size_t maxBytes) {
    auto text = readFile(path, maxBytes);
    if (text && !isText(*text)) {
        return Error{phrase("{0} is not a text file", path)};
    }
    return text;
}

}  // namespace swimscope::base
