#include "engine/diagnosis/link_findings.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Rounds in which a pair fails while the way back does not.
constexpr std::uint32_t kFailuresInARow = 2;
constexpr std::uint32_t kFailuresOfDelivering = 3;
/// A round of a usual cluster takes no longer until it comes to the directions.
constexpr base::Duration kDirectionsTried = 30s;
/// A member without any good link to at least so many others is told once and not link by link.
constexpr std::size_t kPartners = 3;
/// Where more members were measured, nobody is looked for who reaches both sides of a split.
constexpr std::size_t kMostAround = 64;

std::string pairOf(const std::string& a, const std::string& b) {
    return a < b ? a + "|" + b : b + "|" + a;
}

/// So many links of one member fail by chance, where networks lose a little.
std::size_t failingByChance(std::size_t links) {
    const double usual = kUsualLoss * static_cast<double>(links);
    return static_cast<std::size_t>(1 + usual + 3 * std::sqrt(usual));
}

}  // namespace

std::optional<std::uint32_t> LinkFindings::idOf(const std::string& name) {
    if (const auto known = m_ids.find(name); known != m_ids.end()) {
        return known->second;
    }
    if (m_names.size() >= kMaxTracked) {
        return std::nullopt;
    }
    const auto id = static_cast<std::uint32_t>(m_names.size());
    m_names.push_back(name);
    m_ids.emplace(name, id);
    return id;
}

void LinkFindings::probed(base::Instant now, const watch::LinkProbed& probed) {
    const auto from = idOf(probed.from);
    const auto to = idOf(probed.to);
    if (!from || !to) {
        return;
    }
    if (probed.verdict == watch::LinkProbed::Verdict::HelperUnresponsive) {
        m_mute.insert(*from);
        return;
    }
    if (!probed.delivers) {
        m_mute.erase(*from);
    }
    const std::uint64_t key = std::uint64_t{*from} << 32 | *to;
    if (m_links.size() >= kMaxLinks && m_links.count(key) == 0) {
        return;
    }
    Link& link = m_links[key];
    link.from = *from;
    link.to = *to;
    link.last = now;
    // What does not even arrive is not answered, whatever was measured before.
    const bool lost = probed.delivers && !*probed.delivers;
    if (probed.verdict == watch::LinkProbed::Verdict::Reaches && !lost) {
        link.failures = 0;
        link.delivers.reset();
        link.reached = true;
        return;
    }
    if (link.failures == 0) {
        link.firstFailure = now;
    }
    if (probed.delivers) {
        // Tried because the pair had failed: this is no second failure.
        link.delivers = probed.delivers;
        link.failures = std::max(link.failures, 1u);
    } else {
        // What is known of this direction alone holds until it is tried again.
        ++link.failures;
    }
}

const LinkFindings::Link* LinkFindings::link(std::uint32_t from, std::uint32_t to) const {
    const auto known = m_links.find(std::uint64_t{from} << 32 | to);
    return known == m_links.end() ? nullptr : &known->second;
}

/// The dead reach nobody, and the islands of a split do not reach each other.
bool LinkFindings::worthTelling(const Situation& situation, const Islands& islands,
                                const Link& link) const {
    for (const std::uint32_t end : {link.from, link.to}) {
        const auto observed = situation.opinions().findMember(m_names[end]);
        const MemberContact* contact = situation.contacts().find(m_names[end]);
        if (!observed || situation.verdict(*observed) == Verdict::Dead ||
            situation.verdict(*observed) == Verdict::Left ||
            situation.writesWithOtherKey(m_names[end]) || (contact && contact->misplaced())) {
            return false;
        }
        const auto& from = situation.status(*observed).linksFrom();
        if (from && link.last <= *from) {
            return false;
        }
    }
    const auto from = situation.find(m_names[link.from]);
    const auto to = situation.find(m_names[link.to]);
    return !from || !to || islands.groupOf(*from) == islands.groupOf(*to);
}

void LinkFindings::find(const Situation& situation, const Islands& islands,
                        std::vector<Finding>& out) const {
    std::vector<const Link*> bad;
    for (const auto& entry : m_links) {
        if (entry.second.failures > 0 && worthTelling(situation, islands, entry.second)) {
            bad.push_back(&entry.second);
        }
    }
    if (!bad.empty() && !islands.split() && findSplit(situation, out)) {
        return;
    }
    std::sort(bad.begin(), bad.end(), [this](const Link* a, const Link* b) {
        const int from = m_names[a->from].compare(m_names[b->from]);
        return from != 0 ? from < 0 : m_names[a->to] < m_names[b->to];
    });
    findCut(situation, bad, out);
}

/// Members in groups between which nothing passes, though within them it does. Tables need not show
/// it: whoever reaches several groups, as the one set aside does, carries their gossip across.
LinkFindings::Groups LinkFindings::parts(const Situation& situation,
                                         std::optional<std::uint32_t> aside) const {
    std::vector<std::uint32_t> group(m_names.size());
    std::vector<bool> counts(m_names.size(), false);
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        const auto member = situation.opinions().findMember(m_names[id]);
        group[id] = id;
        counts[id] = member && id != aside && !situation.status(*member).swimscope() &&
                     situation.verdict(*member) != Verdict::Dead &&
                     situation.verdict(*member) != Verdict::Left;
    }
    std::size_t failing = 0;
    for (const auto& entry : m_links) {
        const Link& one = entry.second;
        if (!counts[one.from] || !counts[one.to]) {
            continue;
        }
        if (one.failures > 0) {
            ++failing;
        } else if (group[one.from] != group[one.to]) {
            const std::uint32_t old = group[one.to];
            std::replace(group.begin(), group.end(), old, group[one.from]);
        }
    }
    std::map<std::uint32_t, std::vector<std::string>> byGroup;
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        if (counts[id]) {
            byGroup[group[id]].push_back(m_names[id]);
        }
    }
    Groups parts;
    std::size_t across = 0;
    std::size_t members = 0;
    for (auto& [first, names] : byGroup) {
        // One alone is cut off.
        if (names.size() < 2) {
            return {};
        }
        across += members * names.size();
        members += names.size();
        std::sort(names.begin(), names.end());
        parts.push_back(std::move(names));
    }
    std::stable_sort(parts.begin(), parts.end(),
                     [](const auto& a, const auto& b) { return a.size() > b.size(); });
    // Every pair across was asked, one way at least.
    return parts.size() > 1 && failing >= across ? parts : Groups();
}

/// One member reaches both sides of a split.
LinkFindings::Groups LinkFindings::partsAroundOne(const Situation& situation) const {
    if (m_names.size() > kMostAround) {
        return {};
    }
    std::vector<bool> fails(m_names.size(), false);
    for (const auto& entry : m_links) {
        if (entry.second.failures > 0) {
            fails[entry.second.from] = fails[entry.second.to] = true;
        }
    }
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        Groups groups = fails[id] ? Groups() : parts(situation, id);
        if (!groups.empty()) {
            return groups;
        }
    }
    return {};
}

bool LinkFindings::findSplit(const Situation& situation, std::vector<Finding>& out) const {
    Groups groups = parts(situation, std::nullopt);
    if (groups.empty()) {
        groups = partsAroundOne(situation);
    }
    if (groups.empty()) {
        return false;
    }
    FindingBuilder finding(CauseCode::Split, Severity::Critical, "cluster");
    finding.text(splitInWords(groups))
        .evidence(sentence("every pair was asked, and no ping passes from one group to another"))
        .evidence(sentence("whoever reaches several groups carries their gossip across, so that "
                           "they doubt each other by turns"))
        .advice(sentence("Find what cuts the network between them."));
    for (auto group = groups.rbegin(); group != groups.rend(); ++group) {
        finding.nodes(*group);
    }
    out.push_back(finding.build());
    return true;
}

void LinkFindings::tellLossy(const std::string& name, std::size_t partners,
                             std::vector<Finding>& out) const {
    FindingBuilder finding(CauseCode::Lossy, Severity::Warning, name);
    finding.text(sentence("datagrams to {0} or from it get lost, more than elsewhere", name))
        .evidence(sentence("pings between it and {0} others fail, and those to more others pass",
                           partners))
        .advice(sentence("Look at the network card, the link and the load of {0}; others will "
                         "suspect it now and then.",
                         name))
        .culprit(name);
    out.push_back(finding.build());
}

/// Members that have no good link at all, by id; those with few are told as well.
std::vector<bool> LinkFindings::findCutOff(const Situation& situation,
                                           const std::vector<const Link*>& bad,
                                           std::vector<Finding>& out) const {
    std::vector<bool> cutOff(m_names.size(), false);
    if (bad.empty()) {
        return cutOff;
    }
    std::vector<std::size_t> good(m_names.size(), 0);
    std::vector<std::vector<std::uint32_t>> partners(m_names.size());
    std::vector<base::Instant> failsSince(m_names.size(), base::Instant::max());
    for (const Link* link : bad) {
        // What is known to be cut one way is no loss.
        const Link* back = this->link(link->to, link->from);
        if (!back || !cutOneWay(*link, *back)) {
            partners[link->from].push_back(link->to);
            partners[link->to].push_back(link->from);
        }
        for (const std::uint32_t end : {link->from, link->to}) {
            failsSince[end] = std::min(failsSince[end], link->firstFailure);
        }
    }
    // What passed before the first failure says nothing of now.
    for (const auto& entry : m_links) {
        for (const std::uint32_t end : {entry.second.from, entry.second.to}) {
            if (entry.second.failures == 0 && entry.second.last >= failsSince[end]) {
                ++good[end];
            }
        }
    }
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        std::sort(partners[id].begin(), partners[id].end());
        partners[id].erase(std::unique(partners[id].begin(), partners[id].end()),
                           partners[id].end());
        const bool mute = m_mute.contains(id) && good[id] == 0;
        if (partners[id].size() < (mute ? 1 : kPartners)) {
            continue;
        }
        if (2 * (partners[id].size() + good[id]) < m_names.size()) {
            // Wait for the rest of its links; one by one they would hide the cause.
            cutOff[id] = true;
            continue;
        }
        if (good[id] > 0) {
            // It is an end of nearly every link that fails, and others of its links work.
            const auto its = std::count_if(bad.begin(), bad.end(), [id](const Link* link) {
                return link->from == id || link->to == id;
            });
            const std::size_t all = partners[id].size() + good[id];
            if (5 * static_cast<std::size_t>(its) >= 4 * bad.size() &&
                partners[id].size() > failingByChance(all)) {
                cutOff[id] = true;
                tellLossy(m_names[id], partners[id].size(), out);
            }
            continue;
        }
        cutOff[id] = true;
        // All may get lost once, where much gets lost.
        const bool again = std::all_of(bad.begin(), bad.end(), [id](const Link* link) {
            return (link->from != id && link->to != id) || link->failures >= kFailuresInARow;
        });
        if (!again && !situation.once()) {
            continue;
        }
        out.push_back(unreached(situation, id, partners[id].size(), failsSince[id]));
    }
    return cutOff;
}

Finding LinkFindings::unreached(const Situation& situation, std::uint32_t id, std::size_t others,
                                base::Instant since) const {
    const std::string& name = m_names[id];
    const MemberContact* contact = situation.contacts().find(name);
    const bool mute = m_mute.contains(id);
    const Sentence members = counted(others, "{0} member", "{0} members");
    if (mute && contact && contact->read && !contact->failing() && !(contact->acked >= since)) {
        return udpBlocked(name)
            .evidence(sentence("no ping of {0} reaches {1}", members, name))
            .build();
    }
    return FindingBuilder(CauseCode::CutOff, Severity::Critical, name)
        .text(mute
                  ? sentence("no ping of {0} reaches {1}", members, name)
                  : sentence("{0} reaches none of {1}, and none of them reaches it", name, members))
        .node(name)
        .evidence(sentence("every pair was asked, and no answer came"))
        .advice(sentence("Look at the network of {0}, UDP first.", name))
        .build();
}

void LinkFindings::findCut(const Situation& situation, const std::vector<const Link*>& bad,
                           std::vector<Finding>& out) const {
    const std::vector<bool> cutOff = findCutOff(situation, bad, out);
    for (const Link* link : bad) {
        if (!cutOff[link->from] && !cutOff[link->to]) {
            tellPair(situation, *link, out);
        }
    }
}

bool LinkFindings::arrives(const Link& link) {
    return link.delivers && *link.delivers;
}

bool LinkFindings::isLost(const Link& link) {
    return link.delivers && !*link.delivers;
}

/// One of two that both fail is cut one way when its direction alone is known not to deliver and
/// the other is known to.
const LinkFindings::Link* LinkFindings::cutOneWay(const Link& a, const Link& b) {
    if (isLost(a) && arrives(b)) {
        return &a;
    }
    return isLost(b) && arrives(a) ? &b : nullptr;
}

void LinkFindings::tellPair(const Situation& situation, const Link& bad,
                            std::vector<Finding>& out) const {
    const Link* back = link(bad.to, bad.from);
    // Each direction is tried alone when all pairs have been asked.
    if (!situation.once() && back && back->failures > 0 && !bad.delivers && !back->delivers &&
        situation.now() < std::min(bad.firstFailure, back->firstFailure) + kDirectionsTried) {
        return;
    }
    // What was measured before this one failed says nothing about now.
    const bool current = back && back->last >= bad.firstFailure;
    if (current && back->failures > 0) {
        // Of a pair that passed before, three packets in a row may be lost by chance.
        const bool lasts = bad.failures + back->failures > kFailuresInARow;
        if (const Link* cut = cutOneWay(bad, *back)) {
            if (situation.once() || lasts || !(bad.reached || back->reached)) {
                tellDirection(*cut, out);
            }
        } else if ((!arrives(bad) || !arrives(*back)) &&
                   (situation.once() || (isLost(bad) && isLost(*back)) || lasts)) {
            tellBroken(bad, back, out);
        }
        return;
    }
    // One of two alone may be bad luck, and is when each direction was seen to deliver.
    const std::uint32_t enough = arrives(bad) ? kFailuresOfDelivering : kFailuresInARow;
    if (bad.failures >= enough) {
        current ? tellUnanswered(bad, out) : tellBroken(bad, nullptr, out);
    }
}

FindingBuilder LinkFindings::builder(CauseCode kind, const Link& link,
                                     const std::string& subject) const {
    FindingBuilder finding(kind, Severity::Warning, subject);
    finding.node(m_names[link.from])
        .node(m_names[link.to])
        .since(link.firstFailure)
        .evidence(link.reached ? sentence("{0}; it could before", askedText(link))
                               : askedText(link));
    return finding;
}

Sentence LinkFindings::askedText(const Link& link) const {
    const std::string& from = m_names[link.from];
    const std::string& to = m_names[link.to];
    return link.failures > 1
               ? sentence("{0} was asked to ping {1} and got no answer, {2} rounds in a row", from,
                          to, link.failures)
               : sentence("{0} was asked to ping {1} and got no answer", from, to);
}

void LinkFindings::tellDirection(const Link& cut, std::vector<Finding>& out) const {
    const std::string& from = m_names[cut.from];
    const std::string& to = m_names[cut.to];
    FindingBuilder finding = builder(CauseCode::LinkOneWay, cut, from + ">" + to);
    finding
        .text(
            sentence("packets of {0} do not arrive at {1}; packets of {1} arrive at {0}", from, to))
        .evidence(
            sentence("each direction was tried alone; neither gets an answer, because an answer "
                     "takes both"))
        .advice(sentence("Look for a firewall or route on the way from {0} to {1}: members with "
                         "one-way links accuse each other by turns.",
                         from, to));
    out.push_back(finding.build());
}

void LinkFindings::tellUnanswered(const Link& bad, std::vector<Finding>& out) const {
    const std::string& from = m_names[bad.from];
    const std::string& to = m_names[bad.to];
    FindingBuilder finding = builder(CauseCode::LinkOneWay, bad, from + ">" + to);
    finding.text(sentence("{0} cannot reach {1}, {1} reaches {0}", from, to))
        .evidence(sentence("{0} was asked to ping {1}, and got an answer", to, from))
        .advice(sentence("Look for a firewall between them that lets in only answers: what {0} "
                         "begins is dropped, what {1} begins passes.",
                         from, to));
    out.push_back(finding.build());
}

/// `back` is nothing while the other direction was not measured anew.
void LinkFindings::tellBroken(const Link& bad, const Link* back, std::vector<Finding>& out) const {
    const std::string& from = m_names[bad.from];
    const std::string& to = m_names[bad.to];
    FindingBuilder finding = builder(CauseCode::LinkBroken, bad, pairOf(from, to));
    finding
        .text(back ? sentence("{0} and {1} do not reach each other", from, to)
                   : sentence("{0} cannot reach {1}; the way back is not measured yet", from, to))
        .advice(sentence("Look for a firewall or route between {0} and {1}; others carry their "
                         "news, but each probe takes the long way.",
                         from, to));
    if (back) {
        finding.evidence(askedText(*back));
    }
    out.push_back(finding.build());
}

}  // namespace swimscope::diagnosis
