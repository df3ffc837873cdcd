#pragma once

#include <map>
#include <string>

#include "engine/common/base/phrase.h"
#include "engine/common/json/json.h"

namespace swimscope::course {

/// Translates phrases without Qt. Supports English, and languages with one plural form.
class Catalog {
public:
    /// `messages` is an object that maps Phrase::key() to a translated template.
    explicit Catalog(const json::Value& messages = {});

    /// Returns UTF-8 text. A template without a translation stays in English.
    std::string translate(const base::Phrase& phrase) const;
    /// Returns an object with the fixed texts of the page, keyed by their `data-text` attribute.
    json::Value listPageTexts() const;

private:
    std::map<std::string, std::string> m_templates;
};

}  // namespace swimscope::course
