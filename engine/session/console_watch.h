#pragma once

#include "engine/base/result.h"
#include "engine/session/console_words.h"
#include "engine/watch/command.h"

/// The words of the console that only a watching session obeys. An error says what was expected.
namespace swimscope::session {

base::Result<watch::PollerCommand> parseFetch(Arguments& arguments);
base::Result<watch::PollerCommand> parsePoll(Arguments& arguments);
base::Result<watch::PollerCommand> parseSampleGossip(Arguments& arguments);
base::Result<watch::PollerCommand> parseDoctor(Arguments& arguments);
base::Result<watch::PollerCommand> parseStop(Arguments& arguments);

}  // namespace swimscope::session
