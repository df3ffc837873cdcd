#include "engine/cli/terminal/key_reader.h"

#include <array>
#include <climits>
#include <utility>

namespace swimscope::cli {

namespace {

constexpr auto kInvalidCharacter = static_cast<std::size_t>(-1);

std::wstring decodeCharacters(std::string_view bytes, std::mbstate_t& state) {
    std::wstring text;
    for (const char byte : bytes) {
        wchar_t character = 0;
        const std::size_t result = std::mbrtowc(&character, &byte, 1, &state);
        if (result == 1) {
            text += character;
        } else if (result == kInvalidCharacter) {
            state = {};
        }
    }
    return text;
}

bool isCompleteKey(std::wstring_view key) {
    // A control sequence ends with a character from "@" upward (ECMA-48, section 5.4).
    if (key.starts_with(L"\033[") || key.starts_with(L"\033O")) {
        return key.size() > 2 && key.back() >= L'@';
    }
    return key != L"\033";
}

}  // namespace

std::wstring toWideText(std::string_view text) {
    std::mbstate_t state{};
    return decodeCharacters(text, state);
}

std::string toUtf8Text(std::wstring_view text) {
    std::string bytes;
    for (const wchar_t character : text) {
        std::array<char, MB_LEN_MAX> encoded{};
        std::mbstate_t state{};
        const std::size_t size = std::wcrtomb(encoded.data(), character, &state);
        if (size != kInvalidCharacter) {
            bytes.append(encoded.data(), size);
        }
    }
    return bytes;
}

void KeyReader::feed(std::string_view bytes) {
    for (const wchar_t character : decodeCharacters(bytes, m_state)) {
        // A control character cancels a sequence, so that Enter works after a stray Escape.
        if (character < L' ') {
            m_incomplete.clear();
        }
        m_incomplete += character;
        if (isCompleteKey(m_incomplete)) {
            m_keys.push_back(std::exchange(m_incomplete, {}));
        }
    }
}

std::optional<std::wstring> KeyReader::next() {
    if (m_keys.empty()) {
        return std::nullopt;
    }
    std::wstring key = std::move(m_keys.front());
    m_keys.pop_front();
    return key;
}

}  // namespace swimscope::cli
