#include "engine/common/base/shell_quote.h"

#include <cstdio>
#include <string>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

/// Returns the arguments that /bin/sh passes to a program for `words`, each in brackets.
std::string expandInShell(const std::string& words) {
    // NOLINTNEXTLINE(bugprone-command-processor,cert-env33-c): the shell is under test.
    FILE* shell = ::popen(("printf '[%s]' " + words).c_str(), "r");
    std::string output(256, '\0');
    output.resize(std::fread(output.data(), 1, output.size(), shell));
    ::pclose(shell);
    return output;
}

TEST(PosixQuote, TheShellRestoresEveryArgument) {
    for (const std::string argument :
         {"", "/mnt/data", R"(/mnt/a\x2db)", "a\tb\nc", "it's $HOME; *", "\xff"}) {
        EXPECT_EQ(expandInShell(posixQuote(argument)), "[" + argument + "]");
    }
}

}  // namespace
}  // namespace swimscope::base
