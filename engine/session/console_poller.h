#pragma once

#include "engine/base/result.h"
#include "engine/poller/command.h"
#include "engine/session/console_tokenizer.h"

/// Parsers for the console commands that are executed by the poller, which inspects a cluster
/// without joining it. An error states what was expected.
namespace swimscope::session {

base::Result<poller::PollerCommand> parseFetch(Arguments& arguments);
base::Result<poller::PollerCommand> parsePoll(Arguments& arguments);
base::Result<poller::PollerCommand> parseSampleGossip(Arguments& arguments);
base::Result<poller::PollerCommand> parseDoctor(Arguments& arguments);
base::Result<poller::PollerCommand> parseStop(Arguments& arguments);

}  // namespace swimscope::session
