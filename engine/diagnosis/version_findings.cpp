#include "engine/diagnosis/version_findings.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

/// Where min, max and current of the protocol and of the delegate stand in the six bytes.
struct Kind {
    const char* name;
    std::size_t at;
    base::Template<0> none;
    base::Template<2> some;
};
constexpr Kind kKinds[] = {
    {"protocol", 0, base::Template<0>("no protocol version fits all"),
     base::Template<2>("only protocol {0} to {1} fits all")},
    {"delegate protocol", 3, base::Template<0>("no delegate protocol version fits all"),
     base::Template<2>("only delegate protocol {0} to {1} fits all")}};

struct Speaker {
    std::string_view name;
    /// min, max, current; zeros where it announces none.
    std::array<std::uint8_t, 6> versions{};
    bool complete = false;
    bool alive = false;
};

Speaker speakerOf(const Situation& situation, std::size_t member) {
    const base::BytesView versions = situation.status(member).identity()->versionBytes();
    Speaker speaker{situation.member(member)};
    speaker.alive = situation.verdict(member) == Verdict::Alive;
    speaker.complete = versions.size() >= 6;
    if (speaker.complete) {
        std::copy_n(versions.begin(), 6, speaker.versions.begin());
    }
    return speaker;
}

struct Range {
    std::uint8_t lowest = 0;
    std::uint8_t highest = 255;
};

Range common(const std::vector<Speaker>& all, const Kind& kind) {
    Range range;
    for (const Speaker& speaker : all) {
        if (speaker.alive && speaker.complete) {
            range.lowest = std::max(range.lowest, speaker.versions[kind.at]);
            range.highest = std::min(range.highest, speaker.versions[kind.at + 1]);
        }
    }
    return range;
}

Sentence takes(const Speaker& speaker, const Kind& kind) {
    if (!speaker.complete) {
        return sentence("{0} announces no versions, which counts as speaking 0", speaker.name);
    }
    return sentence("{0} speaks {1} and takes {2} to {3}", speaker.name,
                    speaker.versions[kind.at + 2], speaker.versions[kind.at],
                    speaker.versions[kind.at + 1]);
}

bool contains(const Range& range, std::uint8_t version) {
    return range.lowest <= version && version <= range.highest;
}

/// All speak what all take.
bool fits(const std::vector<Speaker>& all, const Kind& kind) {
    const Range range = common(all, kind);
    return std::all_of(all.begin(), all.end(), [&](const Speaker& speaker) {
        return contains(range, speaker.versions[kind.at + 2]);
    });
}

/// Whoever speaks outside the range, and whoever sets the ends that they miss.
struct Misfit {
    std::vector<const Speaker*> outside;
    std::vector<const Speaker*> narrowing;
};

/// Where nobody's range holds what all speak, the usual range is the measure.
std::vector<const Speaker*> unlikeMost(const std::vector<Speaker>& all, const Kind& kind) {
    const auto rangeOf = [&kind](const Speaker& speaker) {
        return Range{speaker.versions[kind.at], speaker.versions[kind.at + 1]};
    };
    std::map<std::pair<std::uint8_t, std::uint8_t>, std::size_t> counts;
    Range usual;
    std::size_t most = 0;
    for (const Speaker& speaker : all) {
        const Range range = rangeOf(speaker);
        const std::size_t count = ++counts[{range.lowest, range.highest}];
        if (speaker.alive && speaker.complete && count > most) {
            most = count;
            usual = range;
        }
    }
    std::vector<const Speaker*> others;
    for (const Speaker& speaker : all) {
        if (!contains(usual, speaker.versions[kind.at + 2])) {
            others.push_back(&speaker);
        }
    }
    return others;
}

Misfit findMisfit(const std::vector<Speaker>& all, const Kind& kind, const Range& range) {
    Misfit misfit;
    if (range.lowest > range.highest) {
        misfit.outside = unlikeMost(all, kind);
    }
    if (!misfit.outside.empty()) {
        return misfit;
    }
    bool below = false;
    bool above = false;
    for (const Speaker& speaker : all) {
        const std::uint8_t current = speaker.versions[kind.at + 2];
        if (!contains(range, current)) {
            misfit.outside.push_back(&speaker);
            below = below || current < range.lowest;
            above = above || current > range.highest;
        }
    }
    for (const Speaker& speaker : all) {
        if (speaker.alive && speaker.complete &&
            ((below && speaker.versions[kind.at] == range.lowest) ||
             (above && speaker.versions[kind.at + 1] == range.highest))) {
            misfit.narrowing.push_back(&speaker);
        }
    }
    return misfit;
}

/// The culprits, told unless they are those told before.
std::vector<std::string> findKind(const std::vector<Speaker>& all, const Kind& kind,
                                  const std::vector<std::string>& told, std::vector<Finding>& out) {
    const Range range = common(all, kind);
    const auto [misfits, narrowing] = findMisfit(all, kind, range);
    if (misfits.empty()) {
        return {};
    }
    // Whoever is fewer is the odd one: those outside the range, or those who make it so narrow.
    const bool narrowed = !narrowing.empty() && narrowing.size() < misfits.size();
    const auto& culprits = narrowed ? narrowing : misfits;
    std::vector<std::string> names;
    for (const Speaker* speaker : culprits) {
        names.emplace_back(speaker->name);
    }
    if (names == told) {
        return names;
    }
    Sentence bounds = range.lowest > range.highest
                          ? sentence(kind.none)
                          : sentence(kind.some, range.lowest, range.highest);
    FindingBuilder finding(CauseCode::VersionDiffers, Severity::Critical, kind.name);
    finding.text(sentence("table exchanges are refused: {0}, and {1}", bounds,
                          culprits.size() == 1 ? takes(*culprits[0], kind)
                          : narrowed           ? sentence("{0} narrow the range", listed(names))
                                               : sentence("{0} speak another", listed(names))));
    for (const Speaker* speaker : culprits) {
        Sentence said = takes(*speaker, kind);
        finding.evidence(speaker->alive ? said : sentence("{0} (not alive: it counts)", said));
    }
    for (const Speaker* speaker : narrowed ? misfits : narrowing) {
        finding.evidence(takes(*speaker, kind));
    }
    finding
        .advice(sentence("Upgrade or reconfigure {0}; a dead one blocks until it is forgotten.",
                         listed(names)))
        .nodes(names);
    out.push_back(finding.build());
    return names;
}

}  // namespace

VersionGroups groupByVersions(const Situation& situation) {
    VersionGroups groups(MemberTraits::kMany);
    for (std::size_t member = 0; member < situation.members(); ++member) {
        const MemberTraits& traits = situation.traits(member);
        if (!traits.recorded || traits.swimscope) {
            continue;
        }
        if (traits.versions != MemberTraits::kMany) {
            groups[traits.versions].push_back(member);
        } else {
            groups.push_back({member});
        }
    }
    std::erase_if(groups, [](const auto& group) { return group.empty(); });
    return groups;
}

void findVersionRange(const Situation& situation, std::vector<Finding>& out) {
    // One of each kind shows whether all can speak to all; only the living make the range narrow.
    std::vector<Speaker> kinds;
    for (const std::size_t member : situation.census().oneOfEachVersion) {
        kinds.push_back(speakerOf(situation, member));
    }
    if (std::all_of(std::begin(kKinds), std::end(kKinds),
                    [&kinds](const Kind& kind) { return fits(kinds, kind); })) {
        return;
    }
    std::vector<std::size_t> members;
    for (const auto& group : groupByVersions(situation)) {
        members.insert(members.end(), group.begin(), group.end());
    }
    std::sort(members.begin(), members.end());
    std::vector<Speaker> all;
    for (const std::size_t member : members) {
        all.push_back(speakerOf(situation, member));
    }
    std::vector<std::string> told;
    for (const Kind& kind : kKinds) {
        told = findKind(all, kind, told, out);
    }
}

}  // namespace swimscope::diagnosis
