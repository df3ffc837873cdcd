#include "engine/diagnosis/member_contacts.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "engine/base/allow_list.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/opinion_table.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::uint32_t kRemembered = 64;
/// A member whose table is read seldom is silent after so many lost pings.
constexpr std::uint32_t kSilentPings = 3;
/// Until a ping is given up, its repetition included.
constexpr base::Duration kPinging = std::chrono::seconds(2);
/// Who answers elsewhere for so long, and not where it did before, has moved.
constexpr base::Duration kMoved = std::chrono::seconds(60);
/// So many diallings in a row are not lost by chance.
constexpr std::uint32_t kDiallings = 3;
/// Whose table was read within this answers, whatever its pings do.
constexpr base::Duration kReadSeldom = std::chrono::seconds(30);
/// Who answered somewhere within this is there, though nobody answers at its own address.
constexpr base::Duration kOneRound = std::chrono::seconds(10);
/// Fewer pings than this say nothing of a share.
constexpr std::uint32_t kEnoughPings = 32;
/// So many lost in a row are an absence.
constexpr std::uint32_t kAway = 8;
/// What pings showed holds for so long after the last one. Our own node pings everybody in turn, so
/// in a large cluster it takes its time.
constexpr base::Duration kPingsHold = std::chrono::minutes(10);

/// Nobody heard for longer than this is an outage, if several were asked.
constexpr base::Duration kOutage = std::chrono::seconds(2);
constexpr std::size_t kMaxMissed = 64;
constexpr std::size_t kMaxOutages = 32;

/// However long a member was away: that is an absence, and no habit of losing pings.
std::uint64_t withoutLongestRun(std::uint64_t lost) {
    // Each step takes one from the end of every run, until the longest alone is left.
    std::uint64_t last = lost;
    int length = 0;
    for (std::uint64_t left = lost; left != 0; left &= left >> 1) {
        last = left;
        ++length;
    }
    const int from = std::countr_zero(last);
    for (int bit = from; bit < from + length; ++bit) {
        lost &= ~(std::uint64_t{1} << bit);
    }
    return lost;
}

/// It may have been away more than once.
std::uint64_t withoutAbsences(std::uint64_t lost) {
    std::uint64_t rest = withoutLongestRun(lost);
    while (std::popcount(lost) - std::popcount(rest) >= static_cast<int>(kAway)) {
        lost = rest;
        rest = withoutLongestRun(lost);
    }
    return lost;
}

}  // namespace

std::optional<base::Instant> MemberContact::lastAnswer() const {
    // Nothing is less than any instant.
    const auto last = std::max({read, acked, ackedByStream});
    return replaced && last <= replaced ? std::nullopt : last;
}

bool MemberContact::reachesHost() const {
    using watch::NoAnswer;
    switch (how) {
        case NoAnswer::Refused:
        case NoAnswer::Unresponsive:
        case NoAnswer::Closed:
        case NoAnswer::BrokenOff:
        case NoAnswer::KeyDiffers:
        case NoAnswer::NotUnderstood:
            return true;
        default:
            return false;
    }
}

bool MemberContact::silent() const {
    const bool unheard = lostInARow >= kSilentPings && (!read || lostLast > *read + kReadSeldom);
    return !takesStreamPings() && ((failing() && !acksThough()) || unheard);
}

std::optional<double> MemberContact::loss() const {
    if (lostInARow >= kAway || takesStreamsOnly()) {
        return 1;
    }
    if (pings < kEnoughPings) {
        return std::nullopt;
    }
    // That it, or we, were away for a while is no loss once it answers again.
    const std::uint64_t lost = lostInARow == 0 ? withoutAbsences(lostBits) : lostBits;
    return double(std::popcount(lost)) / double(std::min(pings, kRemembered));
}

bool MemberContact::losesPings() const {
    const double of = std::min(pings, kRemembered);
    const double usual = kUsualLoss * of;
    // One run says nothing of a habit, however short it is.
    const std::uint64_t rest = withoutAbsences(lostBits);
    return std::popcount(rest == lostBits ? withoutLongestRun(rest) : rest) >=
           2 + usual + 4 * std::sqrt(usual);
}

bool MemberContact::answersPings() const {
    return acked && lostInARow < kSilentPings && (!failing() || acksThough());
}

bool MemberContact::takesStreamsOnly() const {
    return !failing() && readUnpinged && lostThoughRead > 1;
}

void MemberContact::forgetPings() {
    lostBits = 0;
    pings = 0;
    lostInARow = 0;
    lostSince.reset();
    readUnpinged.reset();
    lostThoughRead = 0;
}

bool MemberContact::losesSome() const {
    constexpr std::uint64_t kLately = 0xffff;
    return std::popcount(withoutLongestRun(lostBits & kLately)) > 0;
}

MemberContact* MemberContacts::contactOf(const std::string& member) {
    if (const auto known = m_byName.find(member); known != m_byName.end()) {
        return known->second;
    }
    if (m_members.size() >= kMaxTracked) {
        return nullptr;
    }
    const auto added = m_members.try_emplace(member).first;
    m_byName.emplace(added->first, &added->second);
    return &added->second;
}

void MemberContacts::liveAt(const std::vector<base::IpAddress>& ours) {
    for (const base::IpAddress& ip : ours) {
        if (!ip.isLoopback()) {
            m_ours.insert(ip.unmapped());
        }
    }
}

bool MemberContacts::isNeighbour(const MemberContact& contact) const {
    const base::IpAddress& ip = contact.address.ip;
    return ip.isLoopback() || m_ours.contains(ip.unmapped());
}

bool MemberContacts::isInClusterNetwork(const base::IpAddress& ip) const {
    // The netmask of the cluster is unknown. A prefix that is too long only withholds a conclusion.
    const std::uint8_t bits = !ip.isV4() ? 64 : ip.isLoopback() ? 8 : 24;
    const base::Cidr network{ip, bits};
    return std::any_of(m_members.begin(), m_members.end(), [&network](const Named& entry) {
        const MemberContact& contact = entry.second;
        return contact.keepsItsWord && contact.readFrom != contact.saidElsewhere &&
               network.contains(contact.readFrom.ip);
    });
}

std::vector<const MemberContacts::Named*> MemberContacts::witnesses() const {
    std::vector<const Named*> beyond;
    std::vector<const Named*> all;
    bool answered = false;
    for (const Named& entry : m_members) {
        all.push_back(&entry);
        if (!isNeighbour(entry.second)) {
            beyond.push_back(&entry);
            answered = answered || entry.second.lastAnswer();
        }
    }
    return answered ? beyond : all;
}

void MemberContacts::heardFrom(base::Instant now, const std::string& member,
                               const MemberContact& contact) {
    if (isNeighbour(contact)) {
        return;
    }
    const bool several = m_missed.size() > 1;
    if (several && (m_missed.contains(member) || m_missed.size() >= kMaxMissed) &&
        now > m_heardAt + kOutage) {
        m_outages.push_back({m_heardAt, now});
        m_outages.erase(m_outages.begin(), m_outages.end() - static_cast<std::ptrdiff_t>(std::min(
                                                                 m_outages.size(), kMaxOutages)));
        for (auto& [name, one] : m_members) {
            one.forgetLost(now);
        }
    }
    m_heardAt = now;
    m_missed.clear();
}

void MemberContacts::reopenUdp(base::Instant now) {
    std::size_t answering = 0;
    std::size_t read = 0;
    for (auto one = m_members.begin(); one != m_members.end() && answering == 0; ++one) {
        answering += one->second.answersPings() ? 1 : 0;
        read += one->second.takesStreamsOnly() ? 1 : 0;
    }
    if (!isClosedAtOurEnd(answering, read)) {
        return;
    }
    for (auto& [name, one] : m_members) {
        if (!one.failing()) {
            one.forgetLost(now);
            one.readUnpinged.reset();
        }
    }
}

void MemberContact::forgetLost(base::Instant now) {
    const std::uint32_t lost = std::min(lostInARow, pings);
    lostBits = lost < kRemembered ? lostBits >> lost : 0;
    pings -= lost;
    returned = lostInARow >= kSilentPings ? now : returned;
    lostInARow = 0;
    lostSince.reset();
}

bool MemberContacts::wereWeAway(base::Instant from, base::Instant until) const {
    return std::any_of(m_outages.begin(), m_outages.end(), [&](const Outage& outage) {
        return from + kPinging >= outage.from && from <= outage.until + kPinging &&
               until <= outage.until + kOneRound;
    });
}

void MemberContacts::answered(const watch::View& view) {
    if (!view.observer.empty()) {
        // Before it had a name it stood under its address.
        forget(view.asked.toString());
        std::string& resident = m_residents[view.asked];
        const auto before = m_members.find(resident);
        if (resident != view.observer && before != m_members.end() &&
            before->second.home == view.asked && !before->second.takesTurns) {
            before->second.replaced = view.answeredAt;
        }
        resident = view.observer;
    }
    if (MemberContact* contact = contactOf(observerOf(view))) {
        contact->address = view.asked;
        heardFrom(view.answeredAt, observerOf(view), *contact);
        contact->takesTurns = contact->takesTurns || contact->replaced;
        contact->replaced.reset();
        if (!contact->home || view.asked == *contact->home ||
            view.answeredAt > contact->atHome + kMoved) {
            contact->home = view.asked;
            contact->atHome = view.answeredAt;
        }
        const watch::Row* own = view.find(view.observer);
        if (own && own->identity->address().reaches(view.asked)) {
            contact->keepsItsWord = true;
        } else if (own) {
            contact->saidElsewhere = view.asked;
        }
        contact->read = view.answeredAt;
        contact->readFrom = view.asked;
        contact->failedSince.reset();
        if (view.answeredAt >
            std::max(contact->acked.value_or(base::Instant{}), contact->lostLast) + kPingsHold) {
            contact->forgetPings();
        }
        // Whose pings alone are lost is back when one is answered.
        if (std::exchange(contact->failures, 0) > 0) {
            contact->returned = view.answeredAt;
            // Pings that were lost while it was away say nothing of now.
            contact->lostInARow = 0;
            contact->lostSince.reset();
        } else if (contact->lostInARow >= kSilentPings && !contact->readUnpinged) {
            contact->readUnpinged = view.answeredAt;
            contact->lostThoughRead = 0;
        }
        contact->failsThoughAcked = 0;
        contact->failsThoughStreamAcked = 0;
    }
}

void MemberContacts::unanswered(base::Instant now, const watch::Unanswered& unanswered) {
    if (unanswered.how == watch::NoAnswer::NotAsked && !unanswered.name.empty()) {
        return;
    }
    MemberContact* contact =
        contactOf(unanswered.name.empty() ? unanswered.asked.toString() : unanswered.name);
    if (!contact) {
        return;
    }
    if (!unanswered.name.empty()) {
        forget(unanswered.asked.toString());
    }
    // A seed where it was before, or its own address behind a door.
    if (contact->read && unanswered.asked != contact->readFrom && now < *contact->read + kMoved) {
        return;
    }
    contact->address = unanswered.asked;
    contact->failsThoughAcked += contact->acksThough() ? 1 : 0;
    contact->failsThoughStreamAcked += contact->takesStreamPings() ? 1 : 0;
    contact->failedSince = contact->failedSince.value_or(now);
    contact->failedLast = now;
    ++contact->failures;
    // A firewall of this computer drops a stream without a word, so what it said of a ping stands;
    // and who took streams a moment ago is not gone because one dialling was lost.
    const bool timedOut = unanswered.how == watch::NoAnswer::TimedOut;
    contact->timedOut = timedOut ? contact->timedOut + 1 : 0;
    const bool stands =
        contact->failures > 1 && timedOut &&
        (contact->how == watch::NoAnswer::Forbidden ||
         (contact->how == watch::NoAnswer::Unresponsive && contact->timedOut < kDiallings));
    if (!stands) {
        contact->how = unanswered.how;
        contact->why = unanswered.why;
    }
    // Many hosts share addresses such as 172.17.0.1 (Docker's bridge). The connection then never
    // left this host, and the refusal is no evidence about the node.
    contact->refusedByThisHost = unanswered.how == watch::NoAnswer::Refused &&
                                 !unanswered.name.empty() && isNeighbour(*contact) &&
                                 !isInClusterNetwork(unanswered.asked.ip);
    if (contact->refusedByThisHost) {
        contact->how = watch::NoAnswer::Other;
        contact->why = sentence("this host has the same IP address and refused the connection");
    }
}

void MemberContacts::pinged(base::Instant now, const watch::Pinged& pinged) {
    MemberContact* contact = contactOf(pinged.node);
    if (!contact) {
        return;
    }
    // The address that it had before says nothing of it.
    if (!pinged.rtt && contact->keepsItsWord && pinged.address != contact->readFrom &&
        now < *contact->read + kMoved) {
        return;
    }
    const base::Instant sent = now - kPinging;
    if (pinged.rtt) {
        heardFrom(now, pinged.node, *contact);
    } else if (!m_outages.empty() && sent <= m_outages.back().until) {
        return;
    } else if (sent > m_heardAt && m_missed.size() < kMaxMissed && !isNeighbour(*contact)) {
        m_missed.insert(pinged.node);
    }
    if (pinged.byStream) {
        contact->ackedByStream = pinged.rtt ? std::optional(now) : contact->ackedByStream;
        return;
    }
    if (pinged.refused == machine::Failure::Forbidden && contact->failing()) {
        contact->how = watch::NoAnswer::Forbidden;
        contact->why = sentence("this computer does not let a ping out");
    }
    if (pinged.rtt && contact->lostInARow >= kSilentPings) {
        reopenUdp(now);
    }
    ++contact->pings;
    contact->lostBits = contact->lostBits << 1 | (pinged.rtt ? 0 : 1);
    if (pinged.rtt) {
        contact->readUnpinged.reset();
        if (contact->lostInARow >= kSilentPings) {
            contact->returned = now;
        }
        contact->acked = now;
        contact->lostSince.reset();
        contact->lostInARow = 0;
    } else {
        contact->lostSince = contact->lostSince.value_or(now);
        contact->lostLast = now;
        ++contact->lostInARow;
        // One that was on its way when the table came may have been lost before.
        const bool after = contact->readUnpinged && now > *contact->readUnpinged + kPinging;
        contact->lostThoughRead += after ? 1 : 0;
    }
}

void MemberContacts::pingedByOthers(base::Instant now, const watch::Pinged& lost) {
    MemberContact* contact = contactOf(lost.node);
    if (!contact) {
        return;
    }
    // What comes by others comes over our network as well.
    heardFrom(now, lost.node, *contact);
    pinged(now, lost);
    contact->readUnpinged.reset();
    contact->lostThoughRead = 0;
}

void MemberContacts::pulse(base::Instant now, const watch::PulseTaken& pulse) {
    MemberContact* contact = contactOf(pulse.node);
    if (contact && pulse.restarted) {
        contact->restarted = now;
    }
}

void MemberContacts::forget(std::string_view member) {
    if (const auto known = m_members.find(member); known != m_members.end()) {
        m_byName.erase(known->first);
        m_members.erase(known);
    }
}

const MemberContact* MemberContacts::find(std::string_view member) const {
    const auto known = m_byName.find(member);
    return known == m_byName.end() ? nullptr : known->second;
}

}  // namespace swimscope::diagnosis
