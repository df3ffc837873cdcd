#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/common/base/rewording.h"

namespace swimscope::options {

/// What the user of one command can enter.
struct Vocabulary {
    /// The command's name for each setting that it accepts, by the name of the option.
    std::map<std::string, std::string> settings;
    bool hasConsole = false;
};

/// Returns the rewordings whose options and console commands are all in `vocabulary`.
std::vector<base::Rewording> selectRewordings(const Vocabulary& vocabulary);

/// Returns the vocabulary of the service, whose settings are the keys of its file.
Vocabulary makeServiceVocabulary();

}  // namespace swimscope::options
