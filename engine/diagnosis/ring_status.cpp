#include "engine/diagnosis/ring_status.h"

#include <algorithm>
#include <set>

namespace swimscope::diagnosis {

bool RingStatus::isIngesterRing() const {
    return name() == "ingester";
}

std::string_view RingStatus::name() const {
    // Mimir's rulers use the same key as the ingesters of all products, with another prefix.
    if (key.starts_with("rulers/")) {
        return "ruler";
    }
    const std::string_view last = std::string_view(key).substr(key.rfind('/') + 1);
    return last == "ring" ? "ingester" : last;
}

std::size_t RingStatus::healthyCount() const {
    return static_cast<std::size_t>(std::ranges::count(rows, true, &RingRow::isHealthy));
}

base::Phrase RingStatus::summary() const {
    std::set<std::string_view> zones;
    for (const RingRow& row : rows) {
        if (row.isHealthy && !row.entry.zone.empty()) {
            zones.insert(row.entry.zone);
        }
    }
    const base::Phrase count =
        isIngesterRing()
            ? base::phrase("{0} of {1} ingesters healthy", healthyCount(), rows.size())
            : base::phrase("{0} of {1} {2} instances healthy", healthyCount(), rows.size(), name());
    return zones.empty() ? count
                         : base::plural(zones.size(), "{0}, in {1} zone", "{0}, in {1} zones",
                                        count, zones.size());
}

}  // namespace swimscope::diagnosis
