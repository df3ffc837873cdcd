#pragma once

#include <functional>
#include <map>
#include <string>

#include "engine/common/base/phrase.h"

namespace swimscope::lab {

/// A text keyed by language: "" is English and "zh_CN" is Simplified Chinese.
using Translations = std::map<std::string, std::string>;

/// Returns a phrase as UTF-8 text in the language of the user.
using TranslateFunction = std::function<std::string(const base::Phrase&)>;

/// The language of the user.
struct Locale {
    /// A name such as "zh_CN". Empty for English.
    std::string language;
    TranslateFunction translate;

    /// Returns the text for the language, or for the language without its region, or else in
    /// English. All variants of Chinese fall back to "zh_CN".
    std::string localize(const Translations& texts) const;
};

}  // namespace swimscope::lab
