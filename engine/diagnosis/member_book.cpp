#include "engine/diagnosis/member_book.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/situation.h"
#include "engine/diagnosis/wording.h"
#include "engine/dialect/dialect.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Who left, or was dead, and is remembered by nobody is shown for so long.
constexpr base::Duration kLeftShown = 60s;
/// Until it is known that a link fails.
constexpr base::Duration kLinkFails = 3s;
/// Where fewer than one in so many are restless, they are found one by one.
constexpr std::size_t kManyCalm = 16;
/// So many who come at once are one change.
constexpr std::size_t kManyNewcomers = 16;

template <typename T>
void keepLast(std::vector<T>& all, const T& one, std::size_t most) {
    if (all.size() >= most) {
        all.erase(all.begin());
    }
    all.push_back(one);
}

std::string shown(const std::string& value) {
    return value.empty() ? "\"\"" : base::clipped(value, 80);
}

/// "version 1.2 to 1.3, role gone": what changed, from what to what.
Sentence tagsDifference(base::BytesView before, base::BytesView now) {
    const dialect::Tags old = dialect::readTags(before);
    const dialect::Tags fresh = dialect::readTags(now);
    std::vector<Sentence> parts;
    for (const auto& [key, value] : fresh) {
        const auto was = old.find(key);
        if (was == old.end()) {
            parts.push_back(sentence("{0} {1} is new", key, shown(value)));
        } else if (was->second != value) {
            parts.push_back(sentence("{0} from {1} to {2}", key, shown(was->second), shown(value)));
        }
    }
    for (const auto& [key, value] : old) {
        if (fresh.count(key) == 0) {
            parts.push_back(sentence("{0} {1} is gone", key, shown(value)));
        }
    }
    if (parts.empty()) {
        return sentence("{0} bytes of metadata became {1}", before.size(), now.size());
    }
    return listed(std::move(parts));
}

/// Others may still hold a later record of an earlier node of ours.
const watch::Row* recordOf(const MemberBook::Sources& sources, std::size_t row) {
    const std::string_view name = sources.opinions.members()[row];
    const bool ours = !name.empty() && name == sources.self;
    const auto column = ours ? sources.opinions.findObserver(name) : std::nullopt;
    const watch::Row* own = column ? sources.opinions.row(row, *column) : nullptr;
    return own ? own : sources.opinions.newest(row);
}

}  // namespace

MemberBook::MemberBook(MemberStatuses judged) : m_members(std::move(judged)) {
    for (std::size_t row = 0; row < m_members.size(); ++row) {
        m_notable.push_back(row);
        m_traits.push_back(m_reader.read(m_members[row]));
    }
    m_census.emplace(m_traits);
}

const MemberStatuses& MemberBook::judge(const Sources& sources) {
    const bool sees = sources.opinions.presentObservers() > 0;
    m_voices.clear();
    for (std::size_t i = 0; i < sources.opinions.observers().size(); ++i) {
        if (sources.opinions.isPresent(i)) {
            m_voices.emplace_back(&sources.opinions.observers()[i], sources.opinions.voice(i));
        }
    }
    const Frame frame{sources.self, sources.asksAgain, sources.wholeRound, sources.serfKnown,
                      m_begun};
    const bool sameFrame = std::exchange(m_frame, frame) == frame;
    std::vector<std::size_t> rows = spokenOf(sources);
    m_spokenOf.assign(sources.opinions.members().size(), false);
    for (const std::size_t row : rows) {
        m_spokenOf[row] = true;
    }
    rows.insert(rows.end(), m_restless.begin(), m_restless.end());
    m_restless.clear();
    const bool sameTables =
        std::exchange(m_tablesSeen, sources.opinions.changes()) == sources.opinions.changes();
    if (sameFrame && sameTables && sources.rings.empty() &&
        kManyCalm * rows.size() <= m_members.size()) {
        std::sort(rows.begin(), rows.end());
        rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
        for (const std::size_t row : rows) {
            judge(sources, row);
        }
        followNotable(rows);
    } else {
        judgeAll(sources, sameFrame);
    }
    if (!m_census) {
        m_census.emplace(m_traits);
    }
    m_begun = m_begun || (sees && sources.wholeRound);
    return m_members;
}

void MemberBook::judgeAll(const Sources& sources, bool sameFrame) {
    follow(sources.opinions.members());
    placeRestored(sources.opinions);
    m_notable.clear();
    std::optional<Precedent> precedent;
    for (std::size_t row = 0; row < m_members.size(); ++row) {
        if (const std::size_t soon = row + wire::IdentityRef::kAhead;
            soon < m_members.size() && !m_memories[soon]) {
            sources.opinions.members().source(soon).fetch();
        }
        const bool wasCalm = m_memories[row] && m_memories[row]->calm;
        const bool done = (sameFrame && wasCalm && isCalm(sources, row, m_members[row])) ||
                          (precedent && judgeAs(sources, row, *precedent));
        if (!done) {
            Precedent next{row, m_memories[row]};
            judge(sources, row);
            if (m_memories[row]->calm && (wasCalm || !next.before)) {
                precedent = std::move(next);
            }
        }
        if (isNotable(row)) {
            m_notable.push_back(row);
        }
    }
}

bool MemberBook::isNotable(std::size_t row) const {
    return !m_memories[row]->calm || m_members[row].past() != base::Shared<MemberPast>();
}

void MemberBook::followNotable(const std::vector<std::size_t>& judged) {
    std::vector<std::size_t> others;
    std::set_difference(m_notable.begin(), m_notable.end(), judged.begin(), judged.end(),
                        std::back_inserter(others));
    std::vector<std::size_t> now;
    std::copy_if(judged.begin(), judged.end(), std::back_inserter(now),
                 [this](std::size_t row) { return isNotable(row); });
    m_notable.clear();
    std::merge(others.begin(), others.end(), now.begin(), now.end(), std::back_inserter(m_notable));
}

std::vector<std::size_t> MemberBook::spokenOf(const Sources& sources) {
    std::vector<std::size_t> rows;
    const auto add = [&](std::string_view name) {
        if (const auto row = sources.opinions.findMember(name)) {
            rows.push_back(*row);
        }
    };
    const auto addKeys = [&add](const auto& byName) {
        for (const auto& entry : byName) {
            add(entry.first);
        }
    };
    add(sources.self);
    for (const std::string_view accused : sources.accusations.concerned()) {
        add(accused);
    }
    addKeys(sources.contacts.all());
    addKeys(sources.serf);
    addKeys(sources.states);
    return rows;
}

/// Makes our rows those of the table, in their order. Those that are new have no memory yet.
void MemberBook::follow(const MemberNames& names) {
    const auto isSame = [&](std::size_t ours, std::size_t row) {
        return m_members[ours].identity() == names.source(row) ||
               m_members[ours].name() == names[row];
    };
    bool unchanged = m_members.size() == names.size();
    for (std::size_t row = 0; unchanged && row < names.size(); ++row) {
        unchanged = isSame(row, row);
    }
    if (unchanged) {
        return;
    }
    MemberStatuses members;
    members.grow(names.size());
    std::vector<base::Ref<Memory>> memories(names.size());
    std::vector<MemberTraits> traits(names.size());
    for (std::size_t ours = 0, row = 0; ours < m_members.size() && row < names.size();) {
        if (isSame(ours, row)) {
            members.edit(row) = m_members[ours];
            memories[row] = std::move(m_memories[ours]);
            traits[row++] = m_traits[ours++];
        } else {
            ++(m_members[ours].name() < names[row] ? ours : row);
        }
    }
    m_members = std::move(members);
    m_memories = std::move(memories);
    m_traits = std::move(traits);
    m_census.reset();
}

void MemberBook::placeRestored(const OpinionTable& opinions) {
    for (MemberStatus& status : std::exchange(m_restored, {})) {
        if (const auto row = opinions.findMember(status.name())) {
            m_memories[*row] = base::Ref<Memory>::make();
            setStatus(*row, std::move(status));
        }
    }
}

void MemberBook::setStatus(std::size_t row, MemberStatus status) {
    const MemberTraits traits = m_reader.read(status);
    if (std::exchange(m_traits[row], traits) != traits) {
        m_census.reset();
    }
    m_members.edit(row) = std::move(status);
}

base::Ref<Assessment> MemberBook::shared(Assessment assessment) {
    // In these the members of a quiet cluster differ.
    const std::size_t hash =
        assessment.incarnation + std::hash<std::string>()(assessment.role->role);
    base::Ref<Assessment>& last = m_lastAssessments[hash % m_lastAssessments.size()];
    if (!last || *last != assessment) {
        last = base::Ref<Assessment>::make(std::move(assessment));
    }
    return last;
}

MemberBook::Look MemberBook::begin(const Sources& sources, std::size_t row) const {
    Look look;
    look.row = row;
    look.name = sources.opinions.members()[row];
    look.contact = sources.contacts.find(look.name);
    if (m_memories[row] && !m_memories[row]->forgotten) {
        look.memory = *m_memories[row];
        look.before = &m_members[row];
        look.known = look.before->verdict() == Verdict::Unknown ? look.memory.known
                                                                : look.before->assessment();
    }
    return look;
}

void MemberBook::judge(const Sources& sources, std::size_t row) {
    Look look = begin(sources, row);
    assess(sources, look);
    followEnd(sources, look);
    const bool isNew = look.before == nullptr;
    const bool same = !isNew && look.before->identity() == look.identity &&
                      *look.before->assessment() == look.now;
    if (!same) {
        MemberStatus now(std::move(look.identity), shared(std::move(look.now)));
        tell(sources.now, look, now);
        setStatus(row, std::move(now));
    }
    Memory& memory = look.memory;
    const bool unknown = m_members[row].verdict() == Verdict::Unknown;
    memory.known = unknown ? look.known : nullptr;
    // About whom there was nothing to remember a second look finds what the first one did.
    memory.calm = (same || isNew) && isCalm(sources, row, m_members[row]);
    if (!memory.calm) {
        m_restless.push_back(row);
    }
    if (unknown || !(m_begun || sources.wholeRound)) {
        memory.watchedFrom.reset();
    } else {
        memory.watchedFrom = memory.watchedFrom.value_or(sources.now);
    }
    if (isNew || *m_memories[row] != memory) {
        if (!m_lastMemory || *m_lastMemory != memory) {
            m_lastMemory = base::Ref<Memory>::make(std::move(memory));
        }
        m_memories[row] = m_lastMemory;
    }
}

bool MemberBook::judgeAs(const Sources& sources, std::size_t row, const Precedent& precedent) {
    const MemberStatus& other = m_members[precedent.row];
    const watch::Row* newest = sources.opinions.newest(row);
    if (!newest || m_memories[row] != precedent.before) {
        return false;
    }
    if (precedent.before) {
        if (m_members[row].assessment() != other.assessment() ||
            !isCalm(sources, row, m_members[row])) {
            return false;
        }
    } else {
        MemberStatus status(newest->identity, other.assessment());
        if (!base::equal(newest->identity->meta(), other.identity()->meta()) ||
            !isCalm(sources, row, status)) {
            return false;
        }
        tellArrival(sources.now, status);
        setStatus(row, std::move(status));
    }
    m_memories[row] = m_memories[precedent.row];
    return true;
}

/// Notes whose row nobody needs any more.
void MemberBook::followEnd(const Sources& sources, Look& look) {
    const Assessment& now = look.now;
    const bool unlisted = sources.opinions.presentObservers() > 0 &&
                          sources.opinions.tally(look.row).listed() == 0 &&
                          !sources.serf.contains(look.name);
    const auto column = sources.opinions.ownColumn(look.row);
    const bool answers = column && sources.opinions.isPresent(*column);
    const bool left = now.verdict() == Verdict::Left && now.forgottenSince && !answers &&
                      sources.now > *now.forgottenSince + kLeftShown;
    const bool unremembered = isUnremembered(sources, unlisted, look);
    if (unremembered) {
        add(Change::Kind::Left, Severity::Info, sources.now, look.name,
            sentence("{0} is gone: it was dead, and no agent remembers it any more", look.name));
    }
    if (unremembered || (unlisted && left)) {
        m_gone.emplace_back(look.name);
    }
}

/// Serf keeps who failed for a day: whoever is in no agent's list before that was removed by a
/// person, or all others have begun anew without it.
bool MemberBook::isUnremembered(const Sources& sources, bool unlisted, Look& look) {
    Memory& memory = look.memory;
    memory.failedForSerf = memory.failedForSerf || look.now.serfStatus == "failed";
    if (!unlisted || !memory.failedForSerf || look.now.verdict() != Verdict::Dead) {
        memory.unrememberedSince.reset();
        return false;
    }
    memory.unrememberedSince = memory.unrememberedSince.value_or(sources.now);
    return sources.wholeRound && sources.now > *memory.unrememberedSince + kLeftShown;
}

bool MemberBook::isCalm(const Sources& sources, std::size_t row, const MemberStatus& status) const {
    const Tally tally = sources.opinions.tally(row);
    const watch::Row* newest = sources.opinions.newest(row);
    return newest && sameIdentity(newest->identity, status.identity()) &&
           newest->incarnation == status.incarnation() && tally.alive > 0 &&
           tally.alive == tally.all() && tally.all() == status.of() && !m_spokenOf[row] &&
           !sources.opinions.ownColumn(row) && status.ring()->empty() &&
           (sources.rings.empty() || sources.rings.of(status.name()).empty());
}

std::string MemberBook::onlyOneAt(const base::Endpoint& address) const {
    std::string found;
    for (const MemberStatus& member : m_members) {
        if (member.address() == address && member.verdict() != Verdict::Left) {
            if (!found.empty()) {
                return {};
            }
            found = member.name();
        }
    }
    return found;
}

std::optional<std::size_t> MemberBook::rowOf(std::string_view member) const {
    std::size_t first = 0;
    for (std::size_t end = m_members.size(); first < end;) {
        const std::size_t middle = first + (end - first) / 2;
        if (m_members[middle].name() < member) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    return first < m_members.size() && m_members[first].name() == member ? std::optional(first)
                                                                         : std::nullopt;
}

void MemberBook::forget(const std::string& member) {
    if (const auto row = rowOf(member)) {
        m_memories[*row] = base::Ref<Memory>::make();
        m_memories[*row].edit().forgotten = true;
        m_tablesSeen.reset();
    }
}

bool MemberBook::acknowledge(std::string_view member, bool acknowledged) {
    const auto row = rowOf(member);
    if (!row || !(acknowledged ? m_members[*row].verdict() == Verdict::Dead
                               : m_memories[*row]->acknowledged)) {
        return false;
    }
    m_memories[*row].edit().acknowledged = acknowledged;
    return true;
}

void MemberBook::restore(MemberStatus status) {
    m_restored.push_back(std::move(status));
    m_tablesSeen.reset();
}

std::vector<Change> MemberBook::takeChanges() {
    std::vector<Change> all;
    for (Change& change : std::exchange(m_changes, {})) {
        if (change.kind != Change::Kind::Came || change.newcomers.size() >= kManyNewcomers) {
            all.push_back(std::move(change));
            continue;
        }
        for (const wire::IdentityRef& newcomer : change.newcomers) {
            all.push_back(arrivalOf(*newcomer, change.at));
        }
    }
    return all;
}

/// It came so lately that not everybody needs to have heard of it.
bool MemberBook::isNews(const Sources& sources, const MemberStatus* before) const {
    if (!before) {
        return m_begun;
    }
    return before->came() &&
           sources.now < *before->came() + Situation::repairOf(sources.opinions.members().size());
}

bool MemberBook::foundSo(base::Instant now, const Look& look) const {
    const bool arrives = m_begun && !look.before && look.now.verdict() == Verdict::Alive;
    return !arrives && !(look.memory.watchedFrom && *look.memory.watchedFrom < now);
}

Testimony MemberBook::hear(const Sources& sources, Look& look) const {
    const std::size_t row = look.row;
    const std::string_view name = look.name;
    const MemberContact* contact = look.contact;
    Memory& memory = look.memory;
    Testimony testimony;
    testimony.tally = sources.opinions.tally(row);
    if (contact) {
        const auto last = contact->lastAnswer();
        testimony.answers = last && *last >= sources.presentFrom && !contact->silent();
    }
    testimony.answers = testimony.answers || (!name.empty() && name == sources.self);
    testimony.isNews = isNews(sources, look.before) && !(contact && contact->failing());
    testimony.callsItselfLeft = diagnosis::callsItselfLeft(sources.opinions, row);
    if (const auto standing = sources.serf.find(name); standing != sources.serf.end()) {
        testimony.serfFailed = standing->second.failed;
        testimony.serfLeft = standing->second.left;
    }
    if (look.known) {
        // What the first of a round said is no verdict before.
        if (sources.asksAgain && sources.wholeRound) {
            testimony.before = look.known->verdict();
        }
        const watch::Row* newest = sources.opinions.newest(row);
        testimony.hasLeft = look.known->verdict() == Verdict::Left &&
                            (!newest || newest->incarnation <= look.known->incarnation);
    }
    if (!name.empty() && name == sources.self) {
        // An earlier node of ours may have said goodbye under this name, and this one runs.
        testimony.hasLeft = false;
        testimony.callsItselfLeft = false;
    }
    if (!contradict(testimony.tally, testimony.answers)) {
        memory.contradictedSince.reset();
        memory.denied = false;
        return testimony;
    }
    memory.contradictedSince = memory.contradictedSince.value_or(sources.now);
    const std::size_t members = sources.opinions.members().size();
    memory.denied = memory.denied || testimony.tally.dead + testimony.tally.left > 0;
    const base::Duration patience =
        memory.denied ? Situation::settleOf(members) : Situation::repairOf(members);
    testimony.contradicted =
        sources.seam != Seam::SeveralClusters &&
        (sources.seam == Seam::Split || sources.now >= *memory.contradictedSince + patience);
    return testimony;
}

void MemberBook::assess(const Sources& sources, Look& look) {
    const Assessment* before = look.before ? &*look.before->assessment() : nullptr;
    const Testimony testimony = hear(sources, look);
    Assessment& now = look.now;
    Memory& memory = look.memory;
    identify(recordOf(sources, look.row), look);
    if (const dialect::Tags& ring = sources.rings.of(look.name); !ring.empty()) {
        now.ring = ring;
        now.role.change([&ring](dialect::MemberRole& role) { describeRing(ring, role); });
    }
    if (const auto state = sources.states.find(look.name); state != sources.states.end()) {
        now.unreadParts = state->second.unread;
        if (const std::string& product = state->second.product; !product.empty()) {
            now.role.change([&product](dialect::MemberRole& role) { role.product = product; });
        }
    }
    // In the first round the others are heard before it was asked itself.
    const bool early =
        sources.asksAgain && !sources.wholeRound && !testimony.answers && !look.contact;
    now.judgement = early ? Judgement() : diagnosis::judge(testimony);
    // An acknowledgment covers one outage. It survives a lost connection, which hides the verdict.
    memory.acknowledged = memory.acknowledged &&
                          (now.verdict() == Verdict::Dead || now.verdict() == Verdict::Unknown);
    now.acknowledged = memory.acknowledged;
    const Assessment* known = look.known ? &*look.known : nullptr;
    const Assessment* last = now.verdict() == Verdict::Unknown ? before : known;
    const bool same = last && last->verdict() == now.verdict() &&
                      last->judgement.disputed == now.judgement.disputed;
    now.since = same ? last->since : sources.now;
    now.sinceBefore = same ? last->sinceBefore : foundSo(sources.now, look);
    now.flaps = before ? before->flaps : 0;
    now.came = before ? before->came : m_begun ? std::optional(sources.now) : std::nullopt;
    const bool back = known && now.verdict() == Verdict::Alive &&
                      (known->verdict() == Verdict::Dead || known->verdict() == Verdict::Suspect);
    now.flaps += back ? 1 : 0;
    countVoices(sources, testimony, look);
    if (sources.serfKnown) {
        now.serfStatus = testimony.serfLeft > testimony.serfFailed ? "left"
                         : testimony.serfFailed > 0                ? "failed"
                         : testimony.tally.holding() > 0           ? "alive"
                                                                   : "";
    }
    const bool forgotten = sources.opinions.presentObservers() > 0 &&
                           testimony.tally.listed() == 0 && !testimony.answers;
    if (forgotten) {
        const bool longer = before && before->forgottenSince;
        now.forgottenSince = longer ? before->forgottenSince : sources.now;
        now.forgottenBefore = longer ? before->forgottenBefore : foundSo(sources.now, look);
    }
    if (look.contact) {
        now.lastAnswer = look.contact->lastAnswer();
        now.loss = look.contact->loss();
    }
    now.swimscope = now.swimscope || (!look.name.empty() && look.name == sources.self) ||
                    (now.verdict() == Verdict::Dead && sources.remains.find(look.name));
    MemberPast past = before ? *before->past : MemberPast();
    past.noticedFirst = sources.accusations.noticedFirst(look.name);
    followAbsence(sources, look, past);
    followDenial(sources, testimony.tally, look, past);
    now.past =
        before && *before->past == past ? before->past : base::Shared<MemberPast>(std::move(past));
    followLinks(look);
}

void MemberBook::followAbsence(const Sources& sources, const Look& look, MemberPast& past) {
    const MemberContact* contact = look.contact;
    const MemberStatus* before = look.before;
    const Assessment& now = look.now;
    if (now.verdict() == Verdict::Left) {
        past.away.reset();
        return;
    }
    // It said goodbye and is there anew: it outlives its own goodbye by a higher incarnation only.
    if (before && before->verdict() == Verdict::Left && now.verdict() == Verdict::Alive &&
        now.incarnation > before->incarnation()) {
        keepLast(past.absences,
                 Absence{before->since(), sources.now, /*refused=*/true, /*goodbye=*/true},
                 kMaxAbsences);
        return;
    }
    // Who says that it is somewhere else is asked in vain there, and has not gone.
    const bool silent =
        contact && contact->lastAnswer() && contact->silent() && !contact->saidElsewhere;
    const bool blind = now.verdict() == Verdict::Unknown;
    if (now.verdict() == Verdict::Dead || (silent && !blind)) {
        past.away = past.away.value_or(
            Absence{silent ? contact->silentSince() : now.since, base::Instant{}, false});
        past.away->refused = past.away->refused || (contact && contact->failing() &&
                                                    contact->how == watch::NoAnswer::Refused);
        return;
    }
    if (past.away && now.verdict() == Verdict::Alive && !now.judgement.unread) {
        past.away->until = sources.now;
        if (!sources.contacts.wereWeAway(past.away->from, sources.now)) {
            keepLast(past.absences, *past.away, kMaxAbsences);
        }
        past.away.reset();
        return;
    }
    const bool restarted =
        contact && contact->restarted &&
        (past.absences.empty() || *contact->restarted > past.absences.back().until);
    if (restarted) {
        keepLast(past.absences, Absence{*contact->restarted, *contact->restarted, true},
                 kMaxAbsences);
        return;
    }
    const bool refuted = before && before->identity() == look.identity &&
                         before->incarnation() > 0 && now.incarnation > before->incarnation() &&
                         now.verdict() == Verdict::Alive;
    if (refuted) {
        keepLast(past.refutations, sources.now, kMaxRefutations);
    }
}

/// A node of ours, or of a colleague, comes and goes, each time from another place.
void MemberBook::followLinks(Look& look) {
    const MemberContact* contact = look.contact;
    Assessment& now = look.now;
    const base::Instant back = now.swimscope ? now.since
                               : contact     ? contact->returned
                                             : base::Instant::min();
    if (back != base::Instant::min()) {
        now.linksFrom = back + kLinkFails;
    }
}

void MemberBook::followDenial(const Sources& sources, const Tally& tally, const Look& look,
                              MemberPast& past) const {
    const Assessment& now = look.now;
    // Whoever has just come, or come back, is news that others have to hear first.
    const base::Duration news = Situation::repairOf(sources.opinions.members().size());
    const bool isNew = isNews(sources, look.before) ||
                       (!past.absences.empty() && sources.now < past.absences.back().until + news);
    const std::uint32_t against = tally.dead + tally.suspect + (isNew ? 0 : tally.absent);
    const bool answers = now.verdict() == Verdict::Alive && !now.judgement.unread;
    if (answers && against > 0 && 2 * against >= tally.all()) {
        past.deniedSince = past.deniedSince.value_or(sources.now);
    } else if (past.deniedSince) {
        keepLast(past.denials, Absence{*past.deniedSince, sources.now, false}, kMaxAbsences);
        past.deniedSince.reset();
    }
}

void MemberBook::identify(const watch::Row* newest, Look& look) {
    const MemberStatus* before = look.before;
    Assessment& now = look.now;
    if (newest) {
        const bool same =
            before && before->recorded() && sameIdentity(before->identity(), newest->identity);
        look.identity = same ? before->identity() : newest->identity;
        now.incarnation = newest->incarnation;
    } else if (before) {
        look.identity = before->identity();
        now.incarnation = before->incarnation();
    }
    now.recorded = newest || (before && before->recorded());
    if (!now.recorded) {
        const base::Endpoint asked = look.contact ? look.contact->address : base::Endpoint{};
        if (!before || (look.contact && before->address() != asked)) {
            look.identity = wire::Identity::of(look.name, asked, {}, {});
        }
        return;
    }
    // What a ring said of it is told anew each time, and a name that was ours may be another's.
    if (before && before->identity() == look.identity && before->ring()->empty() &&
        !before->swimscope()) {
        now.role = before->role();
        return;
    }
    if (!m_described || !base::equal(m_described->meta(), look.identity->meta())) {
        m_described = look.identity;
        m_role = dialect::describeMember(look.identity->meta());
    }
    now.role = m_role;
    now.swimscope = dialect::isSwimscope(look.identity->meta());
}

void MemberBook::countVoices(const Sources& sources, const Testimony& testimony, Look& look) const {
    const std::size_t row = look.row;
    Assessment& now = look.now;
    const Tally& tally = testimony.tally;
    const auto column = sources.opinions.ownColumn(row);
    const std::uint32_t own = column && sources.opinions.isPresent(*column) ? 1 : 0;
    now.of = tally.all() + own;
    switch (now.verdict()) {
        case Verdict::Alive:
            now.agree = tally.alive + own;
            break;
        case Verdict::Suspect:
            now.agree = tally.suspect;
            break;
        case Verdict::Dead:
            now.agree = tally.dead + tally.absent;
            break;
        case Verdict::Left:
            now.agree = tally.left + tally.absent;
            break;
        case Verdict::Unknown:
            break;
    }
    now.accusers = sources.accusations.accusers(look.name);
    if (tally.suspect + tally.dead == 0) {
        return;
    }
    const std::size_t heard = now.accusers.size();
    now.accusers.reserve(
        std::min<std::size_t>(kMaxNamedAccusers, heard + tally.suspect + tally.dead));
    for (const auto& [name, voice] : m_voices) {
        if (now.accusers.size() >= kMaxNamedAccusers) {
            break;
        }
        const auto held = voice.held(row);
        const auto known = now.accusers.begin() + static_cast<std::ptrdiff_t>(heard);
        if ((held == watch::Belief::Suspect || held == watch::Belief::Dead) &&
            std::find(now.accusers.begin(), known, *name) == known) {
            now.accusers.push_back(*name);
        }
    }
}

void MemberBook::tellArrival(base::Instant at, const MemberStatus& now) {
    if (!m_begun || now.verdict() == Verdict::Left || now.verdict() == Verdict::Unknown) {
        return;
    }
    if (m_changes.empty() || m_changes.back().kind != Change::Kind::Came) {
        add(Change::Kind::Came, Severity::Info, at, {}, {});
    }
    m_changes.back().newcomers.push_back(now.identity());
}

void MemberBook::tell(base::Instant at, const Look& look, const MemberStatus& now) {
    const MemberStatus* before = look.before;
    if (!before) {
        return tellArrival(at, now);
    }
    if (look.known && look.known->verdict() != now.verdict()) {
        tellVerdict(look.known->verdict(), now);
    }
    if (now.judgement().disputed && !before->judgement().disputed) {
        add(Change::Kind::Disputed, Severity::Warning, at, now.name(),
            sentence("{0} is {1} for {2} of {3}, and others go on denying it", now.name(),
                     verdictWord(now.verdict()), now.agree(), now.of()));
    } else if (before->judgement().disputed && !now.judgement().disputed &&
               before->verdict() == now.verdict()) {
        add(Change::Kind::Returned, Severity::Info, at, now.name(),
            sentence("{0} is {1} for all again", now.name(), verdictWord(now.verdict())));
    }
    if (before->recorded() && before->identity() != now.identity()) {
        tellIdentity(at, *before->identity(), *now.identity());
    }
}

void MemberBook::tellVerdict(Verdict before, const MemberStatus& now) {
    switch (now.verdict()) {
        case Verdict::Unknown:
            break;
        case Verdict::Alive:
            add(Change::Kind::Returned, Severity::Info, now.since(), now.name(),
                sentence("{0} is alive again; it was {1}", now.name(), verdictWord(before)));
            break;
        case Verdict::Suspect:
            add(Change::Kind::Suspected, Severity::Warning, now.since(), now.name(),
                now.accusers().empty()
                    ? sentence("{0} is suspected", now.name())
                    : sentence("{0} is suspected by {1}", now.name(), listed(now.accusers())));
            break;
        case Verdict::Dead:
            add(Change::Kind::Died, Severity::Critical, now.since(), now.name(),
                sentence("{0} is dead for {1} of {2}", now.name(), now.agree(), now.of()));
            break;
        case Verdict::Left:
            add(Change::Kind::Left, Severity::Info, now.since(), now.name(),
                sentence("{0} left", now.name()));
            break;
    }
}

void MemberBook::tellIdentity(base::Instant at, const wire::Identity& before,
                              const wire::Identity& now) {
    if (!sameMetadata(before.meta(), now.meta())) {
        add(Change::Kind::TagsChanged, Severity::Info, at, now.name(),
            sentence("{0} changed its tags: {1}", now.name(),
                     tagsDifference(before.meta(), now.meta())));
    }
    if (!before.address().reaches(now.address())) {
        add(Change::Kind::Moved, Severity::Info, at, now.name(),
            sentence("{0} moved from {1} to {2}", now.name(), before.address().toString(),
                     now.address().toString()));
    }
}

void MemberBook::add(Change::Kind kind, Severity severity, base::Instant at, std::string_view node,
                     base::Sentence text) {
    m_changes.push_back({kind, at, std::string(node), severity, std::move(text)});
}

}  // namespace swimscope::diagnosis
