#pragma once

#include <string>
#include <vector>

#include "engine/base/localized_text.h"
#include "engine/base/phrase.h"
#include "engine/base/time.h"

namespace swimscope::session {

/// Backoff for unresponsive seeds: retries after 1, 2 and then every 4 seconds until a seed
/// responds.
class SeedRetry {
public:
    explicit SeedRetry(std::vector<std::string> seeds);

    const std::vector<std::string>& seeds() const { return m_seeds; }
    /// Returns true if there are seeds and none has responded yet.
    bool shouldRetry() const { return !m_seeds.empty() && !m_answered; }
    void markAnswered() { m_answered = true; }
    /// Records a failed attempt and returns the delay before the next one.
    base::Duration nextDelay();

private:
    std::vector<std::string> m_seeds;
    base::Duration m_next;
    bool m_answered = false;
};

}  // namespace swimscope::session
