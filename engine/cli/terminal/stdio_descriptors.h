#pragma once

namespace swimscope::cli {

/// File descriptors for the program's input and output. Tests substitute pipes.
struct Stdio {
    int input = 0;
    int output = 1;
    int errors = 2;
    /// A signalfd that becomes readable when the program should leave and exit, or -1 for none.
    int signals = -1;
};

}  // namespace swimscope::cli
