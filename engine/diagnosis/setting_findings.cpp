#include "engine/diagnosis/setting_findings.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/version_findings.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Below three members nobody differs from the others.
constexpr std::size_t kGroup = 3;
/// A member probes seldom when its rate is below this part of the others' median, and then until it
/// is above that one.
constexpr double kSeldom = 0.6;
constexpr double kSeldomNoMore = 0.75;
/// Pulses before its rate is compared, and those that it is read from: where probes are rarer than
/// pulses, and some are for others (protocol.md 5.3), fewer tell nothing.
constexpr std::size_t kEnoughPulses = 5;
constexpr std::size_t kPulses = 24;
/// So many probes of whoever probes as the others do belong to a comparison.
constexpr double kEnoughProbes = 12;

/// Probes of a second in the profiles that probe most often, and a little for chance: whoever pings
/// more often does it for others.
constexpr double kMostProbes = 1.15;

/// One of so many may be ill while rates are compared.
constexpr std::size_t kTroubled = 8;

/// Members by what they have, where nearly all (two thirds) have the same.
struct Split {
    std::string usual;
    std::size_t with = 0;
    /// What the others have instead, and who they are.
    std::map<std::string, std::vector<std::string>> others;
};

/// Enough are compared, and so many of them are alike that the others are odd.
bool isUsual(std::size_t alike, std::size_t all) {
    return all >= kGroup && 3 * alike >= 2 * all;
}

std::optional<Split> splitBy(const std::map<std::string, std::vector<std::string>>& groups) {
    if (groups.size() < 2) {
        return std::nullopt;
    }
    std::size_t all = 0;
    const auto* largest = &*groups.begin();
    for (const auto& group : groups) {
        all += group.second.size();
        largest = group.second.size() > largest->second.size() ? &group : largest;
    }
    if (!isUsual(largest->second.size(), all)) {
        return std::nullopt;
    }
    Split split{largest->first, largest->second.size(), groups};
    split.others.erase(split.usual);
    return split;
}

Sentence versionsInWords(base::BytesView vsn) {
    if (vsn.size() < 6) {
        return sentence("no versions");
    }
    return sentence("protocol {0} (takes {1} to {2}), delegate {3} (takes {4} to {5})", vsn[2],
                    vsn[0], vsn[1], vsn[5], vsn[3], vsn[4]);
}

Sentence others(std::size_t count) {
    return counted(count, "{0} other member", "{0} other members");
}

/// Speaks the same and takes at least as much: no difference that anybody could notice.
bool takesMore(base::BytesView other, base::BytesView usual) {
    return other.size() >= 6 && usual.size() >= 6 && other[2] == usual[2] && other[5] == usual[5] &&
           other[0] <= usual[0] && other[1] >= usual[1] && other[3] <= usual[3] &&
           other[4] >= usual[4];
}

/// What our own nodes do is no fault of the cluster's.
bool isOurs(const Situation& situation, const std::string& name) {
    const auto member = situation.opinions().findMember(name);
    return member && situation.status(*member).swimscope();
}

/// It does not hold most others alive.
bool losesMost(const Situation& situation, std::size_t witness) {
    const auto& rows = situation.view(witness).rows;
    const auto alive = std::count_if(rows.begin(), rows.end(), [](const watch::Row& row) {
        return row.belief == watch::Belief::Alive;
    });
    return 2 * static_cast<std::size_t>(alive) <= rows.size();
}

/// Whoever fails to reach somebody probes more seldom for a while (protocol.md 5.2) and has others
/// ping for it, and somebody fails to reach this one, or the other way round.
bool ill(const Situation& situation, std::size_t member) {
    const MemberStatus& status = situation.status(member);
    const MemberContact* contact = situation.contacts().find(status.name());
    return !status.swimscope() && status.verdict() != Verdict::Left &&
           (status.verdict() == Verdict::Suspect || status.past()->deniedSince ||
            status.past()->away || situation.returns(member) > 0 ||
            (contact && (contact->saidElsewhere || contact->losesPings() || contact->silent() ||
                         contact->takesStreamsOnly())));
}

}  // namespace

Profile profileOf(base::Duration probeTimeout) {
    // Between the profiles' 200 ms, 500 ms and 3 s, with room for the way of the nack.
    if (probeTimeout < 400ms) {
        return Profile::Local;
    }
    return probeTimeout < 1800ms ? Profile::Lan : Profile::Wan;
}

const char* profileName(Profile profile) {
    switch (profile) {
        case Profile::Local:
            return "local";
        case Profile::Lan:
            return "LAN";
        case Profile::Wan:
            break;
    }
    return "WAN";
}

void SettingFindings::probed(const watch::LinkProbed& probed) {
    const std::pair pair(probed.from, probed.to);
    if (probed.verdict == watch::LinkProbed::Verdict::Reaches) {
        m_lost.erase(pair);
    } else if (m_lost.size() < kMaxLinks) {
        ++m_lost[pair];
    }
    if (!probed.probeTimeout ||
        (m_timings.size() >= kMaxTracked && m_timings.count(probed.from) == 0)) {
        return;
    }
    Timing& timing = m_timings[probed.from];
    timing.probeTimeout = std::min(timing.probeTimeout, *probed.probeTimeout);
    ++timing.nacks;
}

void SettingFindings::pulse(const watch::PulseTaken& pulse) {
    if (pulse.restarted) {
        m_timings.erase(pulse.node);
    }
    if ((!pulse.probed && !pulse.probeTimeout) ||
        (m_timings.size() >= kMaxTracked && m_timings.count(pulse.node) == 0)) {
        return;
    }
    Timing& timing = m_timings[pulse.node];
    if (pulse.probeTimeout) {
        timing.probeTimeout = std::min(timing.probeTimeout, *pulse.probeTimeout);
        ++timing.nacks;
    }
    if (!pulse.probed) {
        return;
    }
    timing.probed.push_back(*pulse.probed);
    if (timing.probed.size() > kPulses) {
        timing.probed.pop_front();
    }
}

std::optional<watch::ProbeCount> SettingFindings::Timing::all() const {
    if (probed.size() < kEnoughPulses) {
        return std::nullopt;
    }
    watch::ProbeCount all;
    for (const watch::ProbeCount& one : probed) {
        all.probes += one.probes;
        all.over += one.over;
    }
    return all;
}

std::optional<base::Duration> SettingFindings::probeTimeout(std::string_view node) const {
    const auto known = m_timings.find(node);
    if (known == m_timings.end() || known->second.nacks < 2) {
        return std::nullopt;
    }
    return known->second.probeTimeout;
}

void SettingFindings::find(const Situation& situation, std::vector<Finding>& out) {
    findTiming(situation, out);
    findRate(situation, out);
    findEncryption(situation, out);
    findKeys(situation, out);
    findVersions(situation, out);
}

void SettingFindings::findTiming(const Situation& situation, std::vector<Finding>& out) const {
    std::map<std::string, std::vector<std::string>> groups;
    for (const auto& [name, timing] : m_timings) {
        if (const auto timeout = probeTimeout(name); timeout && !isOurs(situation, name)) {
            groups[profileName(profileOf(*timeout))].push_back(name);
        }
    }
    const std::optional<Split> split = splitBy(groups);
    if (!split) {
        return;
    }
    for (const auto& [profile, names] : split->others) {
        for (const std::string& name : names) {
            FindingBuilder finding(CauseCode::SettingDiffers, Severity::Warning, "timing|" + name);
            finding
                .text(sentence(
                    "{0} waits {1} for an answer to its probes, which is {2} timing; {3} "
                    "have {4} timing",
                    name, inWords(*probeTimeout(name)), profile, others(split->with), split->usual))
                .evidence(counted(m_timings.find(name)->second.nacks,
                                  "read off the nacks of borrowed pings, {0} time",
                                  "read off the nacks of borrowed pings, {0} times"))
                .advice(sentence("Give all members one profile: mixed timing makes members flap."))
                .node(name);
            out.push_back(finding.build());
        }
    }
}

void SettingFindings::findRate(const Situation& situation, std::vector<Finding>& out) {
    std::vector<double> rates;
    for (const auto& [name, timing] : m_timings) {
        if (const auto all = timing.all()) {
            rates.push_back(all->perSecond());
        }
    }
    const bool linksFail =
        std::any_of(m_lost.begin(), m_lost.end(), [](const auto& link) { return link.second > 1; });
    if (rates.size() < kGroup) {
        return;
    }
    std::set<std::string_view> troubled;
    for (const std::size_t member : situation.notable()) {
        if (ill(situation, member)) {
            troubled.insert(situation.member(member));
        }
    }
    const auto middle = rates.begin() + static_cast<std::ptrdiff_t>(rates.size() / 2);
    std::nth_element(rates.begin(), middle, rates.end());
    // Where many are ill, all probe more seldom and ping for each other, and a rate tells nothing
    // of a setting.
    const bool tells =
        !linksFail && kTroubled * troubled.size() <= situation.members() && *middle <= kMostProbes;
    for (auto& [name, timing] : m_timings) {
        const std::optional<watch::ProbeCount> all = timing.all();
        const double limit = (timing.seldom ? kSeldomNoMore : kSeldom) * *middle;
        const bool slow = all && all->perSecond() < limit &&
                          *middle * base::toSeconds(all->over) >= kEnoughProbes;
        // What was told before holds while nothing new can be told.
        timing.seldom = slow && (timing.seldom || (tells && !troubled.contains(name)));
        if (!timing.seldom || isOurs(situation, name)) {
            continue;
        }
        FindingBuilder finding(CauseCode::SettingDiffers, Severity::Warning, "rate|" + name);
        finding
            .text(sentence("{0} probes every {1}, the others about every {2}", name,
                           inWords(base::Duration(
                               static_cast<std::int64_t>(1e9 / std::max(all->perSecond(), 0.001)))),
                           inWords(base::Duration(static_cast<std::int64_t>(1e9 / *middle)))))
            .evidence(sentence("read off the numbers of its pings"))
            .advice(
                sentence("Either its probe interval is another, or its health is poor and it slows "
                         "down: look at its load and its timing."))
            .node(name);
        out.push_back(finding.build());
    }
}

void SettingFindings::findEncryption(const Situation& situation, std::vector<Finding>& out) const {
    std::vector<std::string> names;
    std::vector<std::string> encrypting;
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        if (!isOurs(situation, situation.name(witness))) {
            (situation.view(witness).encrypted ? encrypting : names)
                .push_back(situation.name(witness));
        }
    }
    if (names.empty() || encrypting.empty()) {
        return;
    }
    FindingBuilder finding(CauseCode::PartlyEncrypted, Severity::Warning, "encryption");
    finding
        .text(plural(names.size(), "{0} answers in the clear, {1}", "{0} answer in the clear, {1}",
                     listed(names),
                     counted(encrypting.size(), "{0} other member answers encrypted",
                             "{0} other members answer encrypted")))
        .evidence(ofWhom(sentence("in the clear"), names))
        .evidence(ofWhom(sentence("encrypted"), encrypting))
        .advice(sentence("Give all members the key, and switch verification on when all have it."))
        .nodes(names);
    out.push_back(finding.build());
}

void SettingFindings::findKeys(const Situation& situation, std::vector<Finding>& out) const {
    std::map<std::size_t, std::vector<std::size_t>> byKey;
    std::vector<std::string> withFirst;
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        const watch::View& view = situation.view(witness);
        if (view.encrypted && !isOurs(situation, situation.name(witness))) {
            byKey[view.key].push_back(witness);
        } else if (view.encrypted && view.key == 0) {
            withFirst.push_back(situation.name(witness));
        }
    }
    if (byKey.size() == 1 && byKey.begin()->first > 0 && !withFirst.empty()) {
        const auto& [key, witnesses] = *byKey.begin();
        out.push_back(
            FindingBuilder(CauseCode::KeyOrder, Severity::Info, "key")
                .text(plural(withFirst.size(),
                             "{0} encrypts with the first of our keys, and {1} with number {2}",
                             "{0} encrypt with the first of our keys, and {1} with number {2}",
                             listed(withFirst), others(witnesses.size()), key + 1))
                .advice(sentence("Put that key first, before the others drop the first one."))
                .nodes(withFirst)
                .build());
    }
    if (byKey.size() < 2) {
        return;
    }
    const std::size_t usual =
        std::max_element(byKey.begin(), byKey.end(), [](const auto& one, const auto& other) {
            return one.second.size() < other.second.size();
        })->first;
    std::vector<std::string> behind;
    std::vector<std::string> apart;
    for (const auto& [key, witnesses] : byKey) {
        for (const std::size_t witness : witnesses) {
            const auto member = situation.opinions().findMember(situation.name(witness));
            if (key == usual) {
                continue;
            }
            behind.push_back(situation.name(witness));
            if (losesMost(situation, witness) ||
                (member && situation.status(*member).past()->deniedSince)) {
                apart.push_back(situation.name(witness));
            }
        }
    }
    FindingBuilder finding(CauseCode::KeyBehind,
                           apart.empty() ? Severity::Info : Severity::Critical, "key");
    if (apart.empty()) {
        // Who keeps a key ring puts the newest key first, and most have followed by then.
        const Sentence most = others(byKey[usual].size());
        finding
            .text(usual == 0 && byKey[usual].size() > behind.size()
                      ? plural(behind.size(),
                               "{0} still encrypts with the old key, {1} with the new one",
                               "{0} still encrypt with the old key, {1} with the new one",
                               listed(behind), most)
                      : plural(behind.size(), "{0} writes with another key than {1}",
                               "{0} write with another key than {1}", listed(behind), most))
            .advice(sentence("Finish the change of keys, if one is under way."));
    } else {
        finding
            .text(plural(apart.size(),
                         "{0} has not learnt the key with which the others write, and reads nobody",
                         "{0} have not learnt the key with which the others write, and read nobody",
                         listed(apart)))
            .advice(sentence("Install the key of the others on {0}; the process runs, so do not "
                             "remove it.",
                             listed(apart)));
    }
    for (const auto& [key, witnesses] : byKey) {
        finding.evidence(sentence("our key number {0} opens what {1} sent", key + 1,
                                  listed(situation.names(witnesses), 12)));
    }
    for (const std::string& name : apart.empty() ? behind : apart) {
        finding.culprit(name);
    }
    out.push_back(finding.build());
}

void SettingFindings::findVersions(const Situation& situation, std::vector<Finding>& out) const {
    if (situation.census().oneOfEachVersion.size() < 2) {
        return;
    }
    VersionGroups groups = groupByVersions(situation);
    std::size_t all = 0;
    for (auto& group : groups) {
        std::erase_if(
            group, [&](std::size_t member) { return situation.verdict(member) != Verdict::Alive; });
        all += group.size();
    }
    const auto usual =
        std::max_element(groups.begin(), groups.end(),
                         [](const auto& a, const auto& b) { return a.size() < b.size(); });
    if (usual == groups.end() || usual->size() == all || !isUsual(usual->size(), all)) {
        return;
    }
    const base::BytesView ordinary = situation.status(usual->front()).identity()->versionBytes();
    for (const auto& group : groups) {
        if (&group == &*usual || group.empty()) {
            continue;
        }
        const base::BytesView versions = situation.status(group.front()).identity()->versionBytes();
        if (takesMore(versions, ordinary)) {
            continue;
        }
        std::vector<std::string> names;
        for (const std::size_t member : group) {
            names.emplace_back(situation.member(member));
        }
        const Sentence words = versionsInWords(versions);
        FindingBuilder finding(CauseCode::VersionDiffers, Severity::Info,
                               "versions|" + words.english());
        finding
            .text(plural(names.size(), "{0} speaks {1}; {2} speak {3}",
                         "{0} speak {1}; {2} speak {3}", listed(names), words,
                         others(usual->size()), versionsInWords(ordinary)))
            .evidence(ofWhom(words, names))
            .advice(sentence("Finish the upgrade, if one is under way."))
            .nodes(names);
        out.push_back(finding.build());
    }
}

}  // namespace swimscope::diagnosis
