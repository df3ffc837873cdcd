#include "engine/programs/cli/output/connectivity_text.h"

#include <algorithm>
#include <set>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/common/base/natural_order.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/text_table.h"

namespace swimscope::cli {

namespace {

/// Maximum number of nodes in the matrix, and of failed links that are listed.
constexpr std::size_t kMaxMatrix = 16;
constexpr std::size_t kMaxPairs = 100;

using Verdict = events::LinkProbe::Verdict;

TableCell linkCell(const events::LinkProbe* link) {
    if (link == nullptr || link->verdict == Verdict::HelperUnresponsive) {
        return {"?", Color::Yellow};
    }
    if (link->verdict == Verdict::Unreachable) {
        return {link->oneWayDelivered.value_or(false) ? "no ack" : "FAIL", Color::Red};
    }
    return link->rtt ? base::formatFixed(base::toMilliseconds(*link->rtt), 1) : "ok";
}

const events::LinkProbe* findLink(const LinkMap& links, const std::string& from,
                                  const std::string& to) {
    const auto found = links.find({from, to});
    return found == links.end() ? nullptr : &found->second;
}

std::string matrixText(const LinkMap& links, std::vector<std::string> names,
                       const TextStyle& style) {
    std::ranges::sort(names, [](const std::string& a, const std::string& b) {
        return base::compareNatural(a, b) < 0;
    });
    std::vector<TableRow> rows{TableRow{"FROM \\ TO (ms)"}};
    for (const std::string& to : names) {
        rows.front().emplace_back(printableName(to));
    }
    for (const std::string& from : names) {
        TableRow row{printableName(from)};
        for (const std::string& to : names) {
            row.push_back(from == to ? TableCell("-") : linkCell(findLink(links, from, to)));
        }
        rows.push_back(std::move(row));
    }
    return formatTable(rows, style);
}

std::string failedLinkText(const events::LinkProbe& link) {
    const std::string pair = printableName(link.from) + " -> " + printableName(link.to);
    if (link.verdict == Verdict::HelperUnresponsive) {
        return pair + ": " + printableName(link.from) + " did not respond to the probe request";
    }
    if (link.oneWayDelivered) {
        return pair + (*link.oneWayDelivered ? ": packets arrive, but acks do not return"
                                             : ": packets do not arrive");
    }
    return pair + ": no ack (the ping or the ack was lost)";
}

}  // namespace

std::string connectivityText(const LinkMap& links, const TextStyle& style) {
    std::set<std::string> names;
    std::vector<std::string> failed;
    std::size_t reach = 0;
    std::size_t unmeasured = 0;
    for (const auto& [pair, link] : links) {
        names.insert({pair.first, pair.second});
        if (link.verdict == Verdict::HelperUnresponsive) {
            ++unmeasured;
        }
        if (link.verdict == Verdict::Reachable) {
            ++reach;
        } else {
            failed.push_back(failedLinkText(link));
        }
    }
    std::string text =
        std::to_string(reach) + " of " + std::to_string(links.size()) +
        " directed pairs are reachable" +
        (unmeasured == 0 ? "\n" : ", " + std::to_string(unmeasured) + " could not be measured\n");
    if (names.size() <= kMaxMatrix && !names.empty()) {
        text += matrixText(links, {names.begin(), names.end()}, style);
    }
    for (std::size_t i = 0; i < failed.size() && i < kMaxPairs; ++i) {
        text += failed[i] + "\n";
    }
    if (failed.size() > kMaxPairs) {
        text += "and " + std::to_string(failed.size() - kMaxPairs) + " more pairs\n";
    }
    return text;
}

}  // namespace swimscope::cli
