#include "gui/models/links_model.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>
#include <variant>

#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

using Verdict = watch::LinkProbed::Verdict;

constexpr int kHeatSteps = 5;
/// Below this all networks are quick, and steps nearer to each other than this ratio are chance.
constexpr double kQuickMs = 1;
constexpr double kLeastStep = 1.25;
/// Two directions of one path take the same time by nature; the helper's haste makes the rest.
constexpr double kUnevenFactor = 3;
constexpr double kUnevenMs = 5;

std::uint64_t keyOf(std::uint32_t from, std::uint32_t to) {
    return (std::uint64_t{from} << 32) | to;
}

double millisecondsOf(const std::optional<base::Duration>& duration) {
    return duration ? std::chrono::duration<double, std::milli>(*duration).count() : -1;
}

bool works(const LinkRecord& link) {
    return link.verdict == Verdict::Reaches;
}

/// Both times; a single slow ping says more about that moment than about the way.
bool isSlowerThan(const LinkRecord& there, const LinkRecord& back) {
    const double least = std::min(there.rttMs, there.earlierRttMs);
    return least >= 0 && back.rttMs >= 0 && least > back.rttMs * kUnevenFactor &&
           least - back.rttMs > kUnevenMs;
}

/// What is odd about a pair measured both ways; `back` may not have been measured yet.
std::optional<OddLink::Kind> oddity(const LinkRecord& there, const LinkRecord* back) {
    if (there.verdict == Verdict::DoesNot) {
        if (there.delivers && back != nullptr && back->delivers) {
            return *there.delivers != *back->delivers ? OddLink::OneWay : OddLink::Unreached;
        }
        return back != nullptr && works(*back) ? OddLink::OneWay : OddLink::Unreached;
    }
    if (works(there) && back != nullptr && works(*back) && isSlowerThan(there, *back)) {
        return OddLink::Uneven;
    }
    return std::nullopt;
}

/// Bands of one part in a hundred, so that the steps of all round trips are known without sorting
/// them again for each answer; microseconds and less are one band.
constexpr double kBandRatio = 1.01;
constexpr double kLeastBandMs = 0.001;

int bandOf(double rttMs) {
    return static_cast<int>(
        std::lround(std::log(std::max(rttMs, kLeastBandMs) / kLeastBandMs) / std::log(kBandRatio)));
}

double roundTripOf(int band) {
    return kLeastBandMs * std::pow(kBandRatio, band);
}

}  // namespace

LinksModel::LinksModel(QObject* parent) : QObject(parent) {}

std::uint32_t LinksModel::idOf(const std::string& name) {
    const auto [found, fresh] = m_ids.emplace(name, static_cast<std::uint32_t>(m_names.size()));
    if (fresh) {
        m_names.push_back(name);
    }
    return found->second;
}

void LinksModel::take(const observe::Report& report, const watch::LinkProbed& probed) {
    LinkRecord link;
    link.verdict = probed.verdict;
    link.rttMs = millisecondsOf(probed.rtt);
    link.probeTimeoutMs = millisecondsOf(probed.probeTimeout);
    link.delivers = probed.delivers;
    link.at = std::chrono::duration_cast<std::chrono::milliseconds>(report.wall.time_since_epoch())
                  .count();
    const std::uint32_t from = idOf(probed.from);
    const std::uint32_t to = idOf(probed.to);
    m_members.insert({from, to});
    m_failure = {};
    const auto [place, fresh] = m_links.try_emplace(keyOf(from, to));
    if (!fresh && place->second.rttMs >= 0) {
        const auto band = m_bands.find(bandOf(place->second.rttMs));
        if (--band->second == 0) {
            m_bands.erase(band);
        }
    }
    const auto before = m_earlier.find(keyOf(from, to));
    link.earlierRttMs = !fresh                      ? place->second.rttMs
                        : before != m_earlier.end() ? before->second.rttMs
                                                    : -1;
    m_unanswered += (link.verdict == Verdict::HelperUnresponsive ? 1 : 0) -
                    (!fresh && place->second.verdict == Verdict::HelperUnresponsive ? 1 : 0);
    if (link.rttMs >= 0) {
        ++m_bands[bandOf(link.rttMs)];
    }
    place->second = link;
    judge(from, to);
    judge(to, from);
}

void LinksModel::apply(const std::vector<observe::Report>& reports) {
    bool any = false;
    for (const observe::Report& report : reports) {
        if (const auto* concluded = std::get_if<observe::Concluded>(&report.event)) {
            any = follow(WallClock::of(report), *concluded->status) || any;
        }
        const auto* event = std::get_if<watch::Event>(&report.event);
        const auto* probed = event ? std::get_if<watch::LinkProbed>(event) : nullptr;
        if (probed != nullptr) {
            take(report, *probed);
            any = true;
        }
        const auto* said = std::get_if<swim::Event>(&report.event);
        const auto* outcome = said ? std::get_if<swim::Outcome>(said) : nullptr;
        any = (outcome != nullptr && settle(*outcome)) || any;
    }
    if (any) {
        arrange();
        Q_EMIT changed();
    }
}

bool LinksModel::follow(const WallClock& clock, const diagnosis::ClusterStatus& status) {
    std::map<std::uint32_t, Presence> presence;
    int newcomers = 0;
    for (const diagnosis::MemberStatus& member : status.members) {
        const auto known = m_ids.find(std::string(member.name()));
        const bool isNew = member.came() && member.verdict() == diagnosis::Verdict::Alive &&
                           !member.swimscope() &&
                           (known == m_ids.end() || !m_members.contains(known->second));
        newcomers += isNew ? 1 : 0;
        if (known == m_ids.end()) {
            continue;
        }
        const bool ended = member.verdict() == diagnosis::Verdict::Dead ||
                           member.verdict() == diagnosis::Verdict::Left;
        Presence its;
        if (member.past()->away || ended) {
            its.goneSince =
                clock.at(member.past()->away ? member.past()->away->from : member.since());
        }
        if (status.blindSince) {
            its.linksFrom = std::numeric_limits<qint64>::max();
        } else if (member.linksFrom()) {
            its.linksFrom = clock.at(*member.linksFrom());
        }
        if (its != Presence()) {
            presence.emplace(known->second, its);
        }
    }
    const bool moreCame = std::exchange(m_newcomers, newcomers) != newcomers;
    if (presence == m_presence) {
        return moreCame;
    }
    m_presence = std::move(presence);
    for (const auto& entry : m_links) {
        judge(static_cast<std::uint32_t>(entry.first >> 32),
              static_cast<std::uint32_t>(entry.first));
    }
    return true;
}

LinkAge LinksModel::age(std::uint32_t from, std::uint32_t to, const LinkRecord& link) const {
    LinkAge age = LinkAge::Present;
    for (const std::uint32_t member : {from, to}) {
        const auto known = m_presence.find(member);
        if (known == m_presence.end()) {
            continue;
        }
        const Presence& its = known->second;
        if (its.goneSince && link.at < *its.goneSince) {
            return LinkAge::BeforeGone;
        }
        if (!works(link) && its.linksFrom && link.at <= *its.linksFrom) {
            age = LinkAge::WhileAway;
        }
    }
    return age;
}

LinkAge LinksModel::age(int from, int to) const {
    return age(m_order[static_cast<std::size_t>(from)], m_order[static_cast<std::size_t>(to)],
               *link(from, to));
}

bool LinksModel::settle(const swim::Outcome& outcome) {
    if (outcome.id != m_asked || !outcome.final) {
        return false;
    }
    m_asked.reset();
    m_failure = outcome.ok ? base::Sentence() : outcome.text.sentence();
    return true;
}

void LinksModel::asked(swim::CommandId id) {
    m_earlier = std::exchange(m_links, {});
    forgetLinks();
    m_asked = id;
    arrange();
    Q_EMIT changed();
}

void LinksModel::stopped() {
    if (m_asked) {
        m_asked.reset();
        Q_EMIT changed();
    }
}

void LinksModel::clear() {
    m_presence.clear();
    m_newcomers = 0;
    m_names.clear();
    m_ids.clear();
    m_earlier.clear();
    m_asked.reset();
    forgetLinks();
    arrange();
    Q_EMIT changed();
}

void LinksModel::forgetLinks() {
    m_links.clear();
    m_members.clear();
    m_order.clear();
    m_unanswered = 0;
    m_oddOf.clear();
    m_allOdd.clear();
    m_bands.clear();
    m_failure = {};
}

void LinksModel::arrange() {
    if (m_order.size() != m_members.size()) {
        m_order.assign(m_members.begin(), m_members.end());
        std::sort(m_order.begin(), m_order.end(),
                  [this](auto a, auto b) { return m_names[a] < m_names[b]; });
    }
    std::size_t measured = 0;
    for (const auto& band : m_bands) {
        measured += band.second;
    }
    m_steps.clear();
    std::size_t passed = 0;
    double least =
        m_bands.empty() ? 0 : std::max(kQuickMs, kLeastStep * roundTripOf(m_bands.begin()->first));
    for (const auto& [band, count] : m_bands) {
        passed += count;
        while (m_steps.size() < kHeatSteps &&
               passed > (measured - 1) * (m_steps.size() + 1) / (kHeatSteps + 1)) {
            m_steps.push_back(std::max(least, roundTripOf(band)));
            least = kLeastStep * m_steps.back();
        }
    }
    m_odd.clear();
    for (auto odd = m_allOdd.begin(); odd != m_allOdd.end() && m_odd.size() < kMostOdd; ++odd) {
        m_odd.push_back(*odd);
    }
}

void LinksModel::judge(std::uint32_t from, std::uint32_t to) {
    if (const auto before = m_oddOf.find(keyOf(from, to)); before != m_oddOf.end()) {
        m_allOdd.erase(before->second);
        m_oddOf.erase(before);
    }
    const auto present = [this](std::uint32_t one, std::uint32_t other) {
        const LinkRecord* link = find(one, other);
        return link && age(one, other, *link) == LinkAge::Present ? link : nullptr;
    };
    const LinkRecord* there = present(from, to);
    if (there == nullptr) {
        return;
    }
    const LinkRecord* back = present(to, from);
    const auto kind = oddity(*there, back);
    // A pair that fails both ways, or one way by what is delivered, is one pair.
    const bool twice = kind && back != nullptr && back->verdict == Verdict::DoesNot;
    const bool mine = !twice || (*kind == OddLink::OneWay ? there->delivers == false
                                                          : m_names[from] < m_names[to]);
    if (kind && mine) {
        const OddLink odd{TextFormat::nodeName(m_names[from]), TextFormat::nodeName(m_names[to]),
                          *kind};
        m_oddOf.emplace(keyOf(from, to), odd);
        m_allOdd.insert(odd);
    }
}

bool OddLink::operator<(const OddLink& other) const {
    return std::tie(kind, from, to) < std::tie(other.kind, other.from, other.to);
}

const LinkRecord* LinksModel::find(std::uint32_t from, std::uint32_t to) const {
    const auto found = m_links.find(keyOf(from, to));
    return found == m_links.end() ? nullptr : &found->second;
}

QString LinksModel::name(int at) const {
    return TextFormat::nodeName(m_names[m_order[static_cast<std::size_t>(at)]]);
}

int LinksModel::indexOf(const QString& name) const {
    const std::string raw = TextFormat::rawName(name);
    const auto found = std::lower_bound(m_order.begin(), m_order.end(), raw,
                                        [this](auto id, const auto& n) { return m_names[id] < n; });
    return found != m_order.end() && m_names[*found] == raw
               ? static_cast<int>(found - m_order.begin())
               : -1;
}

const LinkRecord* LinksModel::link(int from, int to) const {
    return find(m_order[static_cast<std::size_t>(from)], m_order[static_cast<std::size_t>(to)]);
}

int LinksModel::heat(double rttMs) const {
    return static_cast<int>(std::upper_bound(m_steps.begin(), m_steps.end(), rttMs) -
                            m_steps.begin());
}

PlainTable LinksModel::plainRows(const QList<int>& from) const {
    struct Pair {
        QString from;
        QString to;
        LinkRecord link;
    };
    std::vector<Pair> pairs;
    for (const int row : from) {
        for (int to = 0; to < count(); ++to) {
            if (const LinkRecord* measured = link(row, to)) {
                pairs.push_back({name(row), name(to), *measured});
            }
        }
    }
    const auto time = [](double milliseconds) {
        return milliseconds < 0 ? QVariant() : plainNumber(milliseconds);
    };
    const std::vector<PlainField<Pair>> fields{
        {"from", [](const Pair& pair) { return pair.from; }},
        {"to", [](const Pair& pair) { return pair.to; }},
        {"reachable",
         [](const Pair& pair) {
             const bool asked = pair.link.verdict != Verdict::HelperUnresponsive;
             return asked ? QVariant(works(pair.link)) : QVariant();
         }},
        {"rttMs", [time](const Pair& pair) { return time(pair.link.rttMs); }},
        {"delivers",
         [](const Pair& pair) {
             return pair.link.delivers ? QVariant(*pair.link.delivers) : QVariant();
         }},
        {"probeTimeoutMs", [time](const Pair& pair) { return time(pair.link.probeTimeoutMs); }},
        {"at", [](const Pair& pair) { return plainTime(pair.link.at); }},
    };
    return plainTable(QStringLiteral("links"), fields, std::move(pairs));
}

}  // namespace swimscope::gui

#include "moc_links_model.cpp"
