#include "engine/programs/cli/terminal/write_text.h"

#include <cerrno>
#include <cstdlib>
#include <string>
#include <system_error>

#include "engine/common/base/bytes.h"
#include "engine/common/base/redactor.h"
#include "engine/common/logging/log.h"
#include "engine/common/platform/terminal.h"

namespace swimscope::cli {

namespace {

bool isReaderGone(int error) {
    return error == EPIPE || error == ECONNRESET;
}

std::string_view environmentValue(const char* name) {
    const char* const value = std::getenv(name);
    return value == nullptr ? "" : value;
}

}  // namespace

TextStyle detectTextStyle(int descriptor, payload::SchemaRef schema) {
    const bool allowsColor =
        environmentValue("NO_COLOR").empty() && environmentValue("TERM") != "dumb";
    // Verbose output is never truncated.
    return {logging::isVerbose() ? 0 : platform::terminalWidth(descriptor),
            platform::isTerminal(descriptor) && allowsColor, logging::isVerbose(),
            std::move(schema)};
}

int writeText(int descriptor, std::string_view text) {
    const int error = platform::writeAll(descriptor, text);
    return isReaderGone(error) ? 0 : error;
}

std::string formatErrorLine(std::string_view message) {
    return "swimscope-node: " + base::printable(base::maskPossibleKeys(message)) + "\n";
}

void printError(int descriptor, std::string_view message) {
    writeText(descriptor, formatErrorLine(message));
}

int exitCodeAfterWrite(int error, int errors, int code, int failure) {
    if (error == 0 || isReaderGone(error)) {
        return code;
    }
    printError(errors, "Cannot write output: " + std::generic_category().message(error));
    return failure;
}

}  // namespace swimscope::cli
