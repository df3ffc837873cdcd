#include "engine/diagnosis/cluster_record.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/comparisons.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/headline.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/link_findings.h"
#include "engine/diagnosis/member_book.h"
#include "engine/diagnosis/own_remains.h"
#include "engine/diagnosis/rhythm.h"
#include "engine/diagnosis/serf_lists.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// The table of an observer that has not answered for so long is not worth its memory.
constexpr base::Duration kPastTable = 10min;
/// Rings are read again after this.
constexpr base::Duration kRings = 1s;
/// Who answered under our own name is there for so long.
constexpr base::Duration kNamesake = 5s;
/// Without a new event, what depends on time alone is looked at again after this.
constexpr base::Duration kLookAgain = 1s;

MemberBook::Seam seamOf(const Islands& islands) {
    return !islands.split()      ? MemberBook::Seam::None
           : islands.strangers() ? MemberBook::Seam::SeveralClusters
                                 : MemberBook::Seam::Split;
}

}  // namespace

struct ClusterRecord::Impl {
    OpinionTable opinions;
    MemberContacts contacts;
    SerfLists serf;
    /// By the last member that told them: all hold the same in a moment.
    RingPlaces rings;
    std::optional<base::Instant> ringsReadAt;
    std::vector<dialect::UnreadPart> unreadWithRings;
    StatesRead states;
    Accusations accusations;
    AnsweringNames names;
    LinkFindings links;
    Comparisons comparisons;
    Rhythm rhythm;
    MemberBook book;
    FindingLedger ledger;
    std::string self;
    OwnRemains remains;
    /// Where others hold our own name to be, and when somebody answered under it last.
    base::Endpoint nameHolder;
    std::optional<base::Instant> namesakeAnswered;
    /// Members were asked in vain to ping us.
    bool unreached = false;
    MemberBook::Seam seam = MemberBook::Seam::None;

    bool heardSince = false;
    /// The last time in which things could begin without being seen: until everybody was asked
    /// once, and while nobody answered.
    struct {
        base::Instant from = base::Instant::max();
        base::Instant until{};
        bool lasts = true;
    } unseen;
    ClusterStatusRef status;
    std::vector<Symptom> symptoms;
    std::vector<Change> changes;
    base::Instant wallInstant{};
    std::chrono::system_clock::time_point wallTime;

    void hear(base::Instant, const watch::Answered& event);
    void hear(base::Instant now, const watch::Unanswered& event) {
        watch::Unanswered named = event;
        if (named.name.empty()) {
            named.name = book.onlyOneAt(event.asked);
        }
        contacts.unanswered(now, named);
    }
    void hear(base::Instant, const watch::SweepProgress& event) { rhythm.progress(event); }
    /// Our own node tells its table again and again, and rounds follow each other: of these only
    /// what is another one afterwards is news.
    bool repeats(const watch::Event& event) const {
        const auto* answered = std::get_if<watch::Answered>(&event);
        return std::holds_alternative<watch::SweepProgress>(event) ||
               (answered != nullptr && answered->view && !self.empty() &&
                answered->view->observer == self);
    }
    std::tuple<std::uint64_t, bool, bool> repeated() const {
        return {opinions.changes(), rhythm.once(), rhythm.wholeRound()};
    }
    void hear(base::Instant now, const watch::Heard& event) {
        accusations.heard(now, event);
        comparisons.hear(now, event);
    }
    void hear(base::Instant now, const watch::Pinged& event) {
        contacts.pinged(now, event);
        comparisons.hear(event);
    }
    void arrived(std::span<const swim::Member> members);
    void probed(base::Instant now, const swim::ProbeAnswered& answered);
    void lostProbe(base::Instant now, const std::string& node, bool othersReachIt);
    void hear(base::Instant now, const watch::LinkProbed& event) {
        links.probed(now, event);
        comparisons.hear(event);
    }
    void hear(base::Instant now, const watch::PulseTaken& event) {
        contacts.pulse(now, event);
        comparisons.hear(event);
    }
    template <typename Other>
    void hear(base::Instant, const Other&) {}

    /// It may lie before the clock of this run began.
    base::Instant instantOf(std::chrono::system_clock::time_point wall) const {
        return wallInstant - std::chrono::duration_cast<base::Duration>(wallTime - wall);
    }
    base::Instant presentFrom(base::Instant now) const;
    void updatePresence(base::Instant now);
    void dropDoubles();
    void forgetPast(base::Instant now);
    void updateSight(base::Instant now);
    std::optional<base::Instant> blindSince(base::Instant now) const;
    std::vector<base::Endpoint> nobodyAt(base::Instant now) const;
    std::vector<Finding> find(const Situation& situation, const Islands& islands);
    static void sayWhere(const Situation& situation, Finding& finding);
    void conclude(base::Instant now);
    void tellSight(base::Instant now, const ClusterStatus& next);
};

void ClusterRecord::Impl::hear(base::Instant, const watch::Answered& event) {
    if (!event.view) {
        return;
    }
    const watch::View& view = *event.view;
    // That our own node is there says nothing of the network.
    if (self.empty() || view.observer != self) {
        contacts.answered(view);
        names.answered(view);
    }
    if (!opinions.put(event.view)) {
        return;
    }
    accusations.answered(opinions, view);
    // The rings of Loki and the like are large, and all members hold the same.
    const bool knownRings = view.tcpOnly && ringsReadAt && view.answeredAt < *ringsReadAt + kRings;
    const dialect::PeekState state =
        knownRings ? dialect::PeekState() : dialect::readPeekState(view.userState);
    comparisons.answered(view, state);
    if (const auto* agent = std::get_if<dialect::SerfPushPull>(&state)) {
        serf.answered(view, *agent);
    } else if (std::holds_alternative<dialect::RingState>(state)) {
        ringsReadAt = view.answeredAt;
        rings = RingPlaces(view, state);
        unreadWithRings = dialect::unreadParts(state, view.userState);
    }
    StateFacts facts;
    facts.unread = knownRings ? unreadWithRings : dialect::unreadParts(state, view.userState);
    if (const auto* replica = std::get_if<dialect::AlertmanagerState>(&state)) {
        facts.product = replica->product;
    }
    if (view.partial || (facts.unread.empty() && facts.product.empty())) {
        states.erase(view.observer);
    } else {
        states[view.observer] = std::move(facts);
    }
}

/// Whoever is back has refuted what stood against it. Those who are new wait for the node's table,
/// so that thousands are judged once and not with every packet.
void ClusterRecord::Impl::arrived(std::span<const swim::Member> members) {
    for (const swim::Member& member : members) {
        heardSince = accusations.refute(member.name(), member.incarnation) || heardSince;
    }
}

/// A probe of our own node is a ping of ours like a watcher's: who was reached by others or by
/// stream has not answered that. It is news unless all were answered before.
void ClusterRecord::Impl::probed(base::Instant now, const swim::ProbeAnswered& answered) {
    if (answered.node == self) {
        // Nobody pings itself.
        if (nameHolder != base::Endpoint{}) {
            namesakeAnswered = now;
            heardSince = true;
        }
        return;
    }
    if (answered.rtt) {
        const MemberContact* contact = contacts.find(answered.node);
        heardSince = heardSince || !contact || contact->lostBits != 0;
        return hear(now, watch::Pinged{answered.node, {}, answered.rtt, answered.payload});
    }
    if (answered.kind == swim::ProbeKind::Stream) {
        watch::Pinged byStream{answered.node, {}, base::Duration::zero(), {}};
        byStream.byStream = true;
        contacts.pinged(now, byStream);
    }
    lostProbe(now, answered.node, answered.kind == swim::ProbeKind::Indirect);
}

void ClusterRecord::Impl::lostProbe(base::Instant now, const std::string& node,
                                    bool othersReachIt) {
    const auto ours = opinions.findObserver(self);
    const watch::Row* row = ours ? opinions.view(*ours)->find(node) : nullptr;
    const watch::Pinged lost{
        node, row ? row->identity->address() : base::Endpoint{}, std::nullopt, {}};
    othersReachIt ? contacts.pingedByOthers(now, lost) : contacts.pinged(now, lost);
    heardSince = true;
}

/// Answers of before this are history. Where nobody looks again by itself, what was read together
/// stands together.
base::Instant ClusterRecord::Impl::presentFrom(base::Instant now) const {
    if (const auto patience = rhythm.patience()) {
        return std::max(now - *patience, rhythm.awakeSince());
    }
    base::Instant newest{};
    for (const auto& entry : contacts.all()) {
        newest = std::max(newest, entry.second.read.value_or(base::Instant{}));
    }
    return std::max(newest - Rhythm::kOnePeek, rhythm.awakeSince());
}

void ClusterRecord::Impl::updatePresence(base::Instant now) {
    const base::Instant from = presentFrom(now);
    const auto witnesses = contacts.witnesses();
    const bool cutOff = std::none_of(witnesses.begin(), witnesses.end(), [](const auto* witness) {
        return !witness->second.silent() || witness->second.reachesHost();
    });
    bool others = false;
    for (std::size_t i = 0; i < opinions.observers().size(); ++i) {
        const std::string& name = opinions.observers()[i];
        if (!self.empty() && name == self) {
            continue;
        }
        const MemberContact* contact = contacts.find(name);
        const bool present = contact && contact->read && !contact->failing() &&
                             !contact->silent() && *contact->read >= from &&
                             !(cutOff && contacts.isNeighbour(*contact));
        opinions.setPresent(i, present);
        others = others || present;
    }
    dropDoubles();
    const auto ours = self.empty() ? std::nullopt : opinions.findObserver(self);
    // When nobody else can be reached, our own node sees its own network fail, and no deaths; and
    // while it knows nobody, it cannot miss anybody.
    if (ours) {
        const bool knowsOthers = opinions.view(*ours)->rows.size() > 1;
        opinions.setPresent(*ours, knowsOthers && (others || opinions.observers().size() == 1));
    }
}

/// An answer that nobody could name, from where a member answers whom we know, is that member's.
void ClusterRecord::Impl::dropDoubles() {
    std::set<base::Endpoint> named;
    std::vector<base::Endpoint> unnamed;
    for (std::size_t i = 0; i < opinions.observers().size(); ++i) {
        const watch::View& view = *opinions.view(i);
        if (view.observer.empty()) {
            unnamed.push_back(view.asked);
        } else if (opinions.isPresent(i)) {
            named.insert(view.asked);
        }
    }
    for (const base::Endpoint& place : unnamed) {
        if (named.contains(place)) {
            opinions.forget(place.toString());
        }
    }
}

void ClusterRecord::Impl::updateSight(base::Instant now) {
    const bool sees = rhythm.wholeRound() && !rhythm.once() && !blindSince(now);
    if (unseen.lasts || !sees) {
        unseen.from = unseen.lasts ? unseen.from : now;
        unseen.until = now;
    }
    unseen.lasts = !sees;
}

void ClusterRecord::Impl::forgetPast(base::Instant now) {
    std::vector<std::string> old;
    for (std::size_t i = 0; i < opinions.observers().size(); ++i) {
        if (!opinions.isPresent(i) && now > opinions.view(i)->answeredAt + kPastTable) {
            old.push_back(opinions.observers()[i]);
        }
    }
    const std::vector<std::string> gone = book.takeGone();
    old.insert(old.end(), gone.begin(), gone.end());
    for (const std::string& name : old) {
        opinions.forget(name);
        serf.forget(name);
        states.erase(name);
    }
    if (!gone.empty()) {
        opinions.drop(gone);
        for (const std::string& name : gone) {
            // Somebody's last table may still list it.
            if (!opinions.findMember(name)) {
                contacts.forget(name);
                book.forget(name);
            }
        }
    }
}

std::optional<base::Instant> ClusterRecord::Impl::blindSince(base::Instant now) const {
    const base::Instant from = presentFrom(now);
    base::Instant last{};
    for (const MemberContacts::Named* witness : contacts.witnesses()) {
        const MemberContact& contact = witness->second;
        const auto answer = contact.lastAnswer();
        if (answer && *answer >= from && !contact.silent()) {
            return std::nullopt;
        }
        last = std::max(last, answer.value_or(base::Instant{}));
    }
    return last == base::Instant{} ? std::nullopt : std::optional(last);
}

std::vector<base::Endpoint> ClusterRecord::Impl::nobodyAt(base::Instant now) const {
    const base::Instant from = presentFrom(now);
    std::vector<base::Endpoint> places;
    for (const auto& [name, contact] : contacts.all()) {
        if (contact.failing() && contact.failedLast >= from && name == contact.address.toString()) {
            places.push_back(contact.address);
        }
    }
    return places;
}

std::vector<Finding> ClusterRecord::Impl::find(const Situation& situation, const Islands& islands) {
    std::vector<Finding> badLinks;
    links.find(situation, islands, badLinks);
    accusations.weigh(situation);
    const Evidence evidence{situation, islands,   accusations, names,
                            badLinks,  unreached, self,        remains};
    Hypotheses hypotheses;
    proposeAll(evidence, hypotheses);
    std::vector<Finding> compared;
    if (!islands.strangers()) {
        comparisons.find(situation, islands.split(), compared);
    }
    for (Finding& finding : compared) {
        hypotheses.prove(std::move(finding));
    }
    symptoms = collectSymptoms(evidence);
    Solution explanation = explain(symptoms, hypotheses.take());
    std::vector<Finding> plain = tellUnexplained(situation, std::move(explanation.unexplained));
    std::vector<Finding> all = std::move(explanation.findings);
    std::move(plain.begin(), plain.end(), std::back_inserter(all));
    if (namesakeAnswered && situation.now() < *namesakeAnswered + kNamesake) {
        all.push_back(FindingBuilder(CauseCode::SameName, Severity::Warning, self)
                          .text(base::sentence("the name {0} is taken by {1}, so nobody lists us",
                                               self, nameHolder.toString()))
                          .advice(base::sentence("Join under another name."))
                          .culprit(self)
                          .build());
    }
    for (Finding& finding : all) {
        if (finding.evidence.empty()) {
            sayWhere(situation, finding);
        }
    }
    return all;
}

/// What rests on names alone is found by their addresses.
void ClusterRecord::Impl::sayWhere(const Situation& situation, Finding& finding) {
    for (const std::string& name : finding.nodes) {
        const auto member = situation.opinions().findMember(name);
        if (member && finding.evidence.size() < kMaxEvidenceLines) {
            finding.evidence.push_back(base::sentence(
                "{0} is at {1}", name, situation.status(*member).address().toString()));
        }
    }
}

void ClusterRecord::Impl::conclude(base::Instant now) {
    updatePresence(now);
    const SerfLists::Standings standings = serf.standings([this](const std::string& agent) {
        const auto column = opinions.findObserver(agent);
        return column && opinions.isPresent(*column);
    });
    for (const auto& entry : standings) {
        opinions.add(entry.first);
    }
    remains.look(opinions);
    const auto judge = [&] {
        book.judge({now, presentFrom(now), opinions, contacts, accusations, standings, serf.known(),
                    rings, states, !rhythm.once(), rhythm.wholeRound(), self, remains, seam});
    };
    judge();
    std::optional<Situation> moment(std::in_place, now, opinions, book, contacts, rhythm);
    std::optional<Islands> groups(std::in_place, *moment);
    // Who is apart from whom decides what is disputed, and nothing else.
    if (const MemberBook::Seam found = seamOf(*groups); found != seam) {
        seam = found;
        judge();
        moment.emplace(now, opinions, book, contacts, rhythm);
        groups.emplace(*moment);
    }
    const Situation& situation = *moment;
    const Islands& islands = *groups;
    std::vector<Finding> findings = find(situation, islands);
    updateSight(now);
    for (Finding& finding : findings) {
        finding.since = finding.since == base::Instant{} ? now : finding.since;
        finding.sinceBefore =
            finding.sinceBefore || (finding.since >= unseen.from && finding.since <= unseen.until);
    }
    ledger.replace(now, std::move(findings));

    auto next = std::make_shared<ClusterStatus>();
    next->at = now;
    next->blindSince = blindSince(now);
    next->members = book.members();
    next->counts = book.census().counts;
    if (islands.split()) {
        for (const auto& group : islands.groups()) {
            next->islands.push_back(situation.names(group));
        }
    }
    next->findings = ledger.findings();
    next->past = ledger.past();
    next->nobodyAt = nobodyAt(now);
    next->undecidedUntil = situation.waiting();
    opinions.settle();
    next->opinions = opinions;
    next->headline = headlineOf(*next);
    tellSight(now, *next);
    status = std::move(next);
    forgetPast(now);
}

void ClusterRecord::Impl::tellSight(base::Instant now, const ClusterStatus& next) {
    const auto add = [this](std::vector<Change> happened) {
        std::move(happened.begin(), happened.end(), std::back_inserter(changes));
    };
    add(book.takeChanges());
    add(ledger.takeChanges());
    const bool wasBlind = status && status->blindSince;
    if (next.blindSince && !wasBlind) {
        changes.push_back({Change::Kind::WentBlind,
                           *next.blindSince,
                           {},
                           Severity::Critical,
                           base::sentence("nobody answers us any more")});
    } else if (!next.blindSince && wasBlind) {
        changes.push_back({Change::Kind::SeesAgain,
                           now,
                           {},
                           Severity::Info,
                           base::sentence("members answer us again")});
    }
}

ClusterRecord::ClusterRecord() : m_impl(std::make_unique<Impl>()) {}
ClusterRecord::~ClusterRecord() = default;

bool ClusterRecord::hear(base::Instant now, const watch::Event& event) {
    const auto before = m_impl->repeated();
    std::visit([&](const auto& what) { m_impl->hear(now, what); }, event);
    m_impl->unseen.from = std::min(m_impl->unseen.from, now);
    m_impl->heardSince =
        m_impl->heardSince || !m_impl->repeats(event) || m_impl->repeated() != before;
    return m_impl->heardSince;
}

bool ClusterRecord::hear(base::Instant now, const swim::Event& event) {
    const auto accuse = [&](const swim::Member& member, const std::string& from,
                            watch::GossipKind kind) {
        watch::Heard heard;
        heard.kind = kind;
        heard.node = member.name();
        heard.incarnation = member.incarnation;
        heard.from = from;
        heard.teller = m_impl->self;
        m_impl->accusations.heard(now, heard);
        m_impl->heardSince = true;
    };
    if (const auto* arrived = std::get_if<swim::Arrived>(&event)) {
        m_impl->arrived(arrived->members);
    } else if (const auto* joined = std::get_if<swim::Joined>(&event)) {
        m_impl->arrived({&joined->member, 1});
    } else if (const auto* suspected = std::get_if<swim::Suspected>(&event)) {
        accuse(suspected->member, suspected->from, watch::GossipKind::Suspect);
    } else if (const auto* confirmed = std::get_if<swim::SuspicionConfirmed>(&event)) {
        accuse(confirmed->member, confirmed->from, watch::GossipKind::Suspect);
    } else if (const auto* died = std::get_if<swim::Died>(&event)) {
        accuse(died->member, died->from, watch::GossipKind::Dead);
    } else if (const auto* refuted = std::get_if<swim::Refuted>(&event)) {
        accuse(refuted->member, {}, watch::GossipKind::Alive);
    } else if (const auto* taken = std::get_if<swim::NameTaken>(&event)) {
        m_impl->nameHolder = taken->holder;
        m_impl->namesakeAnswered.reset();
        m_impl->heardSince = true;
    } else if (const auto* answered = std::get_if<swim::ProbeAnswered>(&event)) {
        m_impl->probed(now, *answered);
    } else if (const auto* failed = std::get_if<swim::ProbeFailed>(&event)) {
        m_impl->lostProbe(now, failed->node, /*othersReachIt=*/false);
    }
    return m_impl->heardSince;
}

void ClusterRecord::joinedAs(std::string name) {
    m_impl->self = std::move(name);
    m_impl->nameHolder = {};
    m_impl->namesakeAnswered.reset();
    m_impl->heardSince = true;
}

void ClusterRecord::left(std::string_view address) {
    const std::string name = std::exchange(m_impl->self, {});
    m_impl->opinions.forget(address);
    m_impl->opinions.forget(name);
    m_impl->accusations.forget(m_impl->opinions, name);
    const auto row = m_impl->opinions.findMember(name);
    const watch::Row* held = row ? m_impl->opinions.newest(*row) : nullptr;
    m_impl->contacts.forget(name);
    if (!held || held->identity->address().toString() != address) {
        m_impl->book.forget(name);
    }
    if (row && !held) {
        // Nobody ever knew us.
        m_impl->opinions.drop({name});
    }
    joinedAs({});
}

void ClusterRecord::reached(bool byDatagram) {
    m_impl->heardSince = m_impl->heardSince || m_impl->unreached == byDatagram;
    m_impl->unreached = !byDatagram;
}

void ClusterRecord::liveAt(const std::vector<base::IpAddress>& ours) {
    m_impl->contacts.liveAt(ours);
}

void ClusterRecord::wall(base::Instant instant, std::chrono::system_clock::time_point time) {
    m_impl->wallInstant = instant;
    m_impl->wallTime = time;
    m_impl->comparisons.wall(instant, time);
}

void ClusterRecord::slept(base::Instant now) {
    m_impl->rhythm.slept(now);
    m_impl->heardSince = true;
}

bool ClusterRecord::acknowledge(std::string_view member, bool acknowledged) {
    m_impl->heardSince = true;
    return m_impl->book.acknowledge(member, acknowledged);
}

ClusterStatusRef ClusterRecord::conclude(base::Instant now) {
    const bool due = !m_impl->status || now >= m_impl->status->at + kLookAgain;
    if (m_impl->heardSince || due) {
        m_impl->heardSince = false;
        m_impl->conclude(now);
    }
    return m_impl->status;
}

const std::vector<Symptom>& ClusterRecord::symptoms() const {
    return m_impl->symptoms;
}

std::vector<Change> ClusterRecord::takeChanges() {
    return std::exchange(m_impl->changes, {});
}

std::vector<Accused> ClusterRecord::takeAccused() {
    std::vector<Accused> all;
    for (std::string& node : m_impl->accusations.takeChanged()) {
        std::vector<Accusation> standing = m_impl->accusations.standing(node);
        all.push_back({std::move(node), std::move(standing)});
    }
    return all;
}

std::vector<SavedMember> ClusterRecord::save() const {
    using std::chrono::duration_cast;
    using SystemDuration = std::chrono::system_clock::duration;
    const auto wall = [this](base::Instant instant) {
        return m_impl->wallTime + duration_cast<SystemDuration>(instant - m_impl->wallInstant);
    };
    std::vector<SavedMember> all;
    for (const MemberStatus& member : m_impl->book.members()) {
        if (!member.swimscope() && !(member.acknowledged() && member.forgottenSince())) {
            all.push_back({std::string(member.name()), member.address(), member.verdict(),
                           wall(member.since()), wall(member.lastAnswer().value_or(member.since())),
                           member.sinceBefore()});
        }
    }
    return all;
}

void ClusterRecord::restore(base::Instant now, const std::vector<SavedMember>& members) {
    for (const SavedMember& member : members) {
        Assessment status;
        status.judgement.verdict = member.verdict;
        // Whoever was alive may have been away since: nobody was there to see.
        const bool wasAlive = member.verdict == Verdict::Alive;
        status.since = wasAlive ? now : m_impl->instantOf(member.since);
        status.sinceBefore = wasAlive || member.sinceBefore;
        m_impl->book.restore(
            {wire::Identity::of(member.name, member.address, {}, {}), std::move(status)});
        m_impl->opinions.add(member.name);
    }
    m_impl->heardSince = true;
}

void ClusterRecord::endedUnheard(std::vector<UnheardNode> nodes) {
    std::vector<OwnRemains::Remains> all;
    for (UnheardNode& node : nodes) {
        const base::Instant ended = m_impl->instantOf(node.node.since);
        all.push_back({std::move(node), ended});
    }
    m_impl->remains.know(std::move(all));
    m_impl->heardSince = true;
}

}  // namespace swimscope::diagnosis
