#include "engine/payload/invalid_source.h"

#include <string>

namespace swimscope::payload {

bool hasNotationFragments(const PayloadSource& source) {
    const bool hasCall = source.text.contains("(\"");
    const bool hasContainer = source.text.find_first_of("{[") != std::string::npos;
    const bool wasDecoded = !source.sample.empty();
    return hasCall || (wasDecoded && hasContainer);
}

}  // namespace swimscope::payload
