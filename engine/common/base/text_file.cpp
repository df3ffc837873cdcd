#include "engine/common/base/text_file.h"

#include <algorithm>
#include <bit>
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

Result<std::string> decodeText(std::string_view bytes) {
    constexpr std::string_view kUtf8Mark = "\xef\xbb\xbf";
    const bool isBigEndian = bytes.starts_with("\xfe\xff");
    if (!isBigEndian && !bytes.starts_with("\xff\xfe")) {
        return std::string(bytes.substr(bytes.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0));
    }
    const Error invalid{phrase("Invalid text: expected UTF-16 after its byte order mark")};
    if (bytes.size() % 2 != 0) {
        return invalid;
    }
    std::u16string units;
    for (std::size_t i = 2; i < bytes.size(); i += 2) {
        const auto unit = static_cast<char16_t>(readBigEndian(asBytes(bytes.substr(i, 2))));
        units += isBigEndian ? unit : std::byteswap(unit);
    }
    try {
        // Unlike iconv(), this conversion loads no module, so it also works in the static CLI.
        return std::filesystem::path(units).string();
    } catch (const std::filesystem::filesystem_error&) {
        return invalid;
    }
}

Result<std::string> readTextFile(const std::string& path, std::size_t maxBytes) {
    const auto bytes = readFile(path, maxBytes);
    if (!bytes) {
        return bytes.error();
    }
    auto text = decodeText(*bytes);
    if (!text || !isText(*text)) {
        return Error{phrase("{0} is not a text file", path)};
    }
    return text;
}

}  // namespace swimscope::base
