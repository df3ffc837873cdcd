#pragma once

#include <string>
#include <vector>

#include "engine/base/localized_text.h"
#include "engine/base/phrase.h"
#include "engine/base/time.h"

namespace swimscope::session {

/// When to ask seeds that did not answer again: after 1, 2 and then 4 seconds, until one has.
class SeedRetry {
public:
    explicit SeedRetry(std::vector<std::string> seeds);

    const std::vector<std::string>& seeds() const { return m_seeds; }
    /// There are seeds and none has answered yet.
    bool shouldRetry() const { return !m_seeds.empty() && !m_answered; }
    void markAnswered() { m_answered = true; }
    /// How long to wait now.
    base::Duration nextDelay();

private:
    std::vector<std::string> m_seeds;
    base::Duration m_next;
    bool m_answered = false;
};

}  // namespace swimscope::session
