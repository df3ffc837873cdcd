#pragma once

#include <set>
#include <string>

#include "engine/monitor/events/feed.h"

namespace swimscope::cli {

/// Shows a notice once during the first join on a terminal, where the question has already listed
/// the risks that the join then reports.
class ShownNotices {
public:
    void markRisksShown(const events::JoinPlan& plan);
    /// Returns false for a notice that has been shown. Must be called for every printed record.
    bool admit(const events::FeedRecord& record);

private:
    bool markShown(const std::string& notice);

    std::set<std::string> m_notices;
    bool m_isFirstJoin = true;
};

}  // namespace swimscope::cli
