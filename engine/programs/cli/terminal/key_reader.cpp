#include "engine/programs/cli/terminal/key_reader.h"

#include <array>
#include <climits>
#include <cwchar>
#include <cwctype>
#include <utility>

namespace swimscope::cli {

namespace {

constexpr auto kInvalidCharacter = static_cast<std::size_t>(-1);
constexpr auto kIncompleteCharacter = static_cast<std::size_t>(-2);
constexpr wchar_t kFirstEscapedByte = 0xdc00;
constexpr std::wstring_view kPasteStart = L"\033[200~";
constexpr std::wstring_view kPasteEnd = L"\033[201~";

wchar_t escapeByte(char byte) {
    return static_cast<wchar_t>(kFirstEscapedByte + static_cast<unsigned char>(byte));
}

bool isEscapedByte(wchar_t character) {
    return character >= kFirstEscapedByte && character <= kFirstEscapedByte + UCHAR_MAX;
}

/// Decodes and removes `bytes`, except for an incomplete character at the end.
std::wstring takeCharacters(std::string& bytes) {
    std::wstring text;
    std::size_t offset = 0;
    while (offset < bytes.size()) {
        wchar_t character = 0;
        std::mbstate_t state{};
        std::size_t size = std::mbrtowc(&character, &bytes[offset], bytes.size() - offset, &state);
        if (size == kIncompleteCharacter) {
            break;
        }
        if (size == kInvalidCharacter || size == 0) {
            character = escapeByte(bytes[offset]);
            size = 1;
        }
        text += character;
        offset += size;
    }
    bytes.erase(0, offset);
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
    std::string rest(text);
    std::wstring decoded = takeCharacters(rest);
    for (const char byte : rest) {
        decoded += escapeByte(byte);
    }
    return decoded;
}

std::string toUtf8Text(std::wstring_view text) {
    std::string bytes;
    for (const wchar_t character : text) {
        if (isEscapedByte(character)) {
            bytes += static_cast<char>(character - kFirstEscapedByte);
            continue;
        }
        std::array<char, MB_LEN_MAX> encoded{};
        std::mbstate_t state{};
        const std::size_t size = std::wcrtomb(encoded.data(), character, &state);
        if (size != kInvalidCharacter) {
            bytes.append(encoded.data(), size);
        }
    }
    return bytes;
}

std::wstring toVisibleText(std::wstring text) {
    constexpr wchar_t kFirstControlPicture = 0x2400;
    constexpr wchar_t kReplacementCharacter = 0xfffd;
    for (wchar_t& character : text) {
        if (character < L' ') {
            character += kFirstControlPicture;
        } else if (isEscapedByte(character) || std::iswcntrl(character)) {
            character = kReplacementCharacter;
        }
    }
    return text;
}

void KeyReader::feed(std::string_view bytes) {
    m_undecoded += bytes;
    for (const wchar_t character : takeCharacters(m_undecoded)) {
        // A control character ends a sequence, so that Enter works after a stray Escape.
        if (character < L' ' && !m_incomplete.text.empty()) {
            finishKey();
        }
        m_incomplete.text += character;
        if (isCompleteKey(m_incomplete.text)) {
            finishKey();
        }
    }
}

void KeyReader::finishKey() {
    const std::wstring& text = m_incomplete.text;
    const bool isCtrlSpace = text.front() == escapeByte('\0');
    if (text == kPasteStart || text == kPasteEnd) {
        m_incomplete.isPasted = text == kPasteStart;
    } else if (m_incomplete.isPasted || (isCompleteKey(text) && !isCtrlSpace)) {
        m_keys.push_back(m_incomplete);
    }
    m_incomplete.text.clear();
}

std::optional<KeyReader::Key> KeyReader::next() {
    if (m_keys.empty()) {
        return std::nullopt;
    }
    Key key = std::move(m_keys.front());
    m_keys.pop_front();
    return key;
}

}  // namespace swimscope::cli
