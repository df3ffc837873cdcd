#pragma once

#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "engine/common/base/text_file.h"

namespace swimscope::cli {

/// Returns the lines of one event. Fails for a name without a row in the JSON reference, because a
/// check for an absent line would otherwise pass after a rename.
inline std::vector<nlohmann::json> selectLines(const std::string& output,
                                               const std::string& event) {
    static const std::string reference =
        *base::readFile(SWIMSCOPE_VECTORS "/../../docs/reference/json.md", 1'000'000);
    EXPECT_NE(reference.find("\n| `" + event + "` |"), std::string::npos)
        << "unknown event " << event;
    std::vector<nlohmann::json> lines;
    std::istringstream in(output);
    for (std::string line; std::getline(in, line);) {
        EXPECT_TRUE(line.starts_with(R"({"schema":4,"event":")")) << line;
        if (line.starts_with(R"({"schema":4,"event":")" + event + '"')) {
            lines.push_back(nlohmann::json::parse(line));
        }
    }
    return lines;
}

}  // namespace swimscope::cli
