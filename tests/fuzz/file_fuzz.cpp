#include "engine/common/base/bytes.h"
#include "engine/common/base/key_parser.h"
#include "engine/monitor/session/agent/agent_description.h"
#include "engine/programs/cli/terminal/console.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/run/saved_run.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

/// Fuzzes the text parsers for lab scripts, saved runs, keys, agent configurations and console
/// commands. Each must succeed or return an error message.
namespace swimscope::fuzz {
namespace {

template <typename Read>
void requireValueOrError(const Read& read) {
    require(read || !read.error().text.empty());
}

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(file) {
    using namespace swimscope;
    const std::string_view text = base::asText({data, size});
    fuzz::requireValueOrError(lab::readLesson(text));
    fuzz::requireValueOrError(lab::readRun(text));
    fuzz::requireValueOrError(base::parseKeys(text));
    fuzz::requireValueOrError(session::parseAgentConfig({std::string(text)}, {}));
    fuzz::requireValueOrError(cli::parseConsoleLine(text.substr(0, text.find('\n'))));
    return 0;
}
