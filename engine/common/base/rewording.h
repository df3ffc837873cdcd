#pragma once

#include <string>
#include <vector>

/// Adapts the English text of phrases to the running program. A template names a setting as the GUI
/// does, and the CLI replaces the whole template. Keys, recordings and translations are not
/// affected. All functions are thread-safe.
namespace swimscope::base {

struct Rewording {
    /// A whole template.
    std::string from;
    /// May contain only the placeholders of `from`.
    std::string to;
};

/// Replaces the rewordings of the process. Initially, there are none.
void setRewordings(std::vector<Rewording> rewordings);
/// Applies the first rewording that matches the template `text`.
std::string reword(std::string text);

}  // namespace swimscope::base
