#include "engine/diagnosis/formatting.h"

#include "engine/diagnosis/member_conversion.h"

namespace swimscope::diagnosis {

Phrase formatState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return phrase("alive");
        case swim::State::Suspect:
            return phrase("suspect");
        case swim::State::Dead:
            return phrase("dead");
        case swim::State::Left:
            break;
    }
    return phrase("left");
}

Phrase formatReportedState(poller::ReportedState state) {
    return state == poller::ReportedState::Unknown ? phrase("unknown")
                                                   : formatState(toState(state));
}

Phrase formatVerdict(Verdict verdict) {
    switch (verdict) {
        case Verdict::Unknown:
            return phrase("unknown");
        case Verdict::Alive:
            return phrase("alive");
        case Verdict::Suspect:
            return phrase("suspect");
        case Verdict::Dead:
            return phrase("dead");
        case Verdict::Left:
            break;
    }
    return phrase("left");
}

Phrase formatReport(const std::string& reporter, const poller::ViewRow& row) {
    return formatReport({reporter}, row.state, row.incarnation);
}

Phrase formatReport(const std::vector<std::string>& reporters, poller::ReportedState state,
                    std::uint32_t incarnation) {
    return phrase("Reported as {1} by {0} at incarnation {2}", formatList(reporters, 8),
                  formatReportedState(state), incarnation);
}

Phrase formatLabeledNames(const Phrase& description, const std::vector<std::string>& names) {
    return phrase("{0}: {1}", description, formatList(names, 16));
}

Phrase formatPartition(const std::vector<std::vector<std::string>>& groups) {
    constexpr std::size_t kMaxGroups = 6;
    std::string sizes = std::to_string(groups[0].size());
    for (std::size_t i = 1; i < groups.size() && i < kMaxGroups; ++i) {
        sizes += " + " + std::to_string(groups[i].size());
    }
    if (groups.size() > kMaxGroups) {
        sizes += " + ...";
    }
    return phrase("Network partition: {0} groups ({1} nodes)", groups.size(), sizes);
}

Phrase formatObserverCount(std::size_t count) {
    return counted(count, "{0} node", "{0} nodes");
}

}  // namespace swimscope::diagnosis
