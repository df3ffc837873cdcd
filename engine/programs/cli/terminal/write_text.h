#pragma once

#include <string>
#include <string_view>

#include "engine/programs/cli/output/text_style.h"

namespace swimscope::cli {

/// File descriptors for the program's input and output. Tests substitute pipes.
struct Stdio {
    int input = 0;
    int output = 1;
    int errors = 2;
};

/// Returns the width of the terminal, and enables color unless NO_COLOR is set or TERM is "dumb".
/// Returns the plain style if `descriptor` is not a terminal.
TextStyle detectTextStyle(int descriptor, payload::SchemaRef schema = {});

/// Writes all of `text` to a descriptor, blocking for a slow reader. Returns 0 on success or if the
/// reader has closed its end, and otherwise the errno value.
int writeText(int descriptor, std::string_view text);
/// Returns the program name and the escaped message as one line, with keys masked.
std::string formatErrorLine(std::string_view message);
/// Writes the result of formatErrorLine().
void printError(int descriptor, std::string_view message);

/// Returns `code` if `error` is 0 or means that the reader has closed its end. Otherwise prints the
/// write error to the `errors` descriptor and returns `failure`.
int exitCodeAfterWrite(int error, int errors, int code, int failure = 1);

}  // namespace swimscope::cli
