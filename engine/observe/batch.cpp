#include "engine/observe/batch.h"

#include <algorithm>
#include <utility>

namespace swimscope::observe {

namespace {

const diagnosis::Change* newcomersIn(const Report& report) {
    const auto* change = std::get_if<diagnosis::Change>(&report.event);
    return change != nullptr && !change->newcomers.empty() ? change : nullptr;
}

}  // namespace

const swim::Arrived* arrivedIn(const Report& report) {
    return std::get_if<swim::Arrived>(std::get_if<swim::Event>(&report.event));
}

void tellOneByOne(std::vector<Report>& reports) {
    const auto isBulk = [](const Report& report) {
        return arrivedIn(report) || newcomersIn(report);
    };
    if (std::none_of(reports.begin(), reports.end(), isBulk)) {
        return;
    }
    std::vector<Report> all;
    for (Report& report : reports) {
        const auto tell = [&](Event event) {
            all.push_back({report.observer, report.instant, report.wall, std::move(event)});
        };
        if (const swim::Arrived* arrived = arrivedIn(report)) {
            for (const swim::Member& member : arrived->members) {
                tell(swim::Event(swim::Joined{member}));
            }
        } else if (const diagnosis::Change* change = newcomersIn(report)) {
            for (const wire::IdentityRef& newcomer : change->newcomers) {
                tell(diagnosis::arrivalOf(*newcomer, change->at));
            }
        } else {
            all.push_back(std::move(report));
        }
    }
    reports = std::move(all);
}

}  // namespace swimscope::observe
