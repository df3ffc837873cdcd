#include "engine/simulator/lab/lesson/locale.h"

namespace swimscope::lab {

std::string Locale::localize(const Translations& texts) const {
    const std::string withoutRegion = language.substr(0, language.find('_'));
    const std::string related = withoutRegion == "zh" ? "zh_CN" : "";
    for (const std::string& key : {language, withoutRegion, related, std::string()}) {
        if (const auto found = texts.find(key); found != texts.end()) {
            return found->second;
        }
    }
    return {};
}

}  // namespace swimscope::lab
