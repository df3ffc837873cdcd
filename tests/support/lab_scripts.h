#pragma once

#include <memory>
#include <string_view>

#include <gtest/gtest.h>

#include "engine/sim/script/script.h"

namespace swimscope::sim {

/// Script for eight converged nodes with the fastest timing preset.
inline constexpr std::string_view kSmallLab = "nodes 8\nseed 7\ntiming local\nstart converged\n";

inline std::shared_ptr<const Script> parseLabScript(std::string_view text = kSmallLab) {
    auto script = readScript(text);
    EXPECT_TRUE(script) << (script ? std::string() : script.error().text());
    return std::make_shared<Script>(*std::move(script));
}

inline base::Instant atSecond(double seconds) {
    return base::Instant{
        std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds))};
}

inline constexpr std::uint64_t kNoLimit = UINT64_MAX;

}  // namespace swimscope::sim
