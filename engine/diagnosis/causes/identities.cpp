#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <unordered_set>

#include "engine/base/endpoint_hash.h"
#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/places.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

constexpr base::Duration kNamesWindow = 10min;
/// Two processes with one name are told so long after both answered.
constexpr base::Duration kTwinsTold = 30s;
/// So many names that are gone from one address are no chance.
constexpr std::size_t kNamesOfALoop = 3;
/// Members that come within this came together; and for how long that is told.
constexpr base::Duration kMergeTogether = 20s;
constexpr base::Duration kMergeTold = 1h;
constexpr std::size_t kManyAtOnce = 3;
/// A process may go on for a moment while it leaves.
constexpr base::Duration kLeaving = 10s;
/// Who left is asked in every round whether it is really gone.
constexpr base::Duration kAskedAgain = 30s;

bool present(const MemberStatus& status) {
    return status.recorded() && !status.swimscope() && status.verdict() != Verdict::Dead &&
           status.verdict() != Verdict::Left;
}

const MemberStatus* statusOf(const Situation& situation, const std::string& name) {
    const auto member = situation.opinions().findMember(name);
    return member ? &situation.status(*member) : nullptr;
}

/// By its own word, where it can be heard.
bool advertises(const Situation& situation, const std::string& name,
                const base::Endpoint& address) {
    const auto member = situation.opinions().findMember(name);
    const auto witness = situation.find(name);
    const watch::Row* own = member && witness ? situation.row(*member, *witness) : nullptr;
    if (own) {
        return own->identity->address().reaches(address);
    }
    return member && situation.status(*member).recorded() &&
           situation.status(*member).address().reaches(address);
}

/// More than one name has answered at an address, and they go on doing so in turn.
void twoHosts(const Situation& situation, const AnsweringNames::Place& place, Hypotheses& out) {
    const std::set<std::string> set = place.names();
    std::vector<std::string> names(set.begin(), set.end());
    // Whoever has left does not run there any more, and nodes of ours come and go.
    std::erase_if(names, [&situation](const std::string& name) {
        const MemberStatus* status = statusOf(situation, name);
        return status && (status->swimscope() || status->verdict() == Verdict::Left);
    });
    if (names.size() < 2) {
        return;
    }
    const std::string address = place.address.toString();
    const bool balanced = !std::all_of(names.begin(), names.end(), [&](const std::string& name) {
        return advertises(situation, name, place.address);
    });
    if (!balanced) {
        out.prove(tellSharedAddress(place.address, names)
                      .evidence(sentence("they answered there in turn"))
                      .build());
        return;
    }
    FindingBuilder finding(CauseCode::BalancedAddress, Severity::Info, address);
    finding.text(sentence("{0} leads to another member each time: {1}", address, listed(names)))
        .evidence(sentence("they answered there in turn"))
        .advice(sentence("It is a load balancer or a name for many: ask each member at its own "
                         "address to be sure who speaks."));
    for (const std::string& name : names) {
        finding.culprit(name);
    }
    out.prove(finding.build());
}

/// Two processes answer to one name, each at an address of its own. Tables that list both tell
/// more.
void twins(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    for (const auto& [name, addresses] : evidence.names.twins(situation.now() - kTwinsTold)) {
        std::vector<std::string> places;
        for (const base::Endpoint& address : addresses) {
            places.push_back(address.toString());
        }
        FindingBuilder finding(CauseCode::SameName, Severity::Warning, name);
        finding
            .text(sentence("{0} answers at {1}, and calls each its own address: these are several "
                           "processes with one name",
                           name, listed(places)))
            .advice(sentence("Give each of them a name of its own."))
            .culprit(name);
        out.note(finding.build());
    }
}

/// Where nobody is by anybody's word, a member answers that can be asked at its own address too.
void door(const Situation& situation, std::set<base::Endpoint>& explained, Hypotheses& out) {
    const auto& contacts = situation.contacts().all();
    const bool any = std::any_of(contacts.begin(), contacts.end(), [](const auto& entry) {
        return entry.second.saidElsewhere && entry.second.keepsItsWord;
    });
    if (!any) {
        return;
    }
    std::set<base::Endpoint> known;
    for (std::size_t member = 0; member < situation.members(); ++member) {
        known.insert(situation.status(member).address());
    }
    for (const auto& [name, contact] : contacts) {
        const MemberStatus* status = statusOf(situation, name);
        if (!contact.saidElsewhere || !contact.keepsItsWord || !status ||
            known.contains(*contact.saidElsewhere) ||
            !explained.insert(*contact.saidElsewhere).second) {
            continue;
        }
        const std::string address = contact.saidElsewhere->toString();
        FindingBuilder finding(CauseCode::BalancedAddress, Severity::Info, address);
        finding
            .text(sentence("{0} is a forward or a load balancer: {1} answers there, and says that "
                           "it is at {2}",
                           address, name, status->address().toString()))
            .advice(sentence("Ask each member at its own address to be sure who speaks."))
            .culprit(name);
        out.prove(finding.build());
    }
}

/// Of those who stand at one address; "" when that cannot be told. Who answered `last` is there
/// unless it has gone since, and the one after it may not have been asked yet.
std::string whoIsThere(const std::string& last, const std::vector<const MemberStatus*>& members) {
    std::vector<const MemberStatus*> living;
    std::copy_if(members.begin(), members.end(), std::back_inserter(living),
                 [](const MemberStatus* member) {
                     return member->verdict() == Verdict::Alive && !member->past()->away;
                 });
    const auto isLast = [&last](const MemberStatus* member) { return member->name() == last; };
    if (living.empty() || std::any_of(living.begin(), living.end(), isLast)) {
        return last;
    }
    const auto answers = std::find_if(living.begin(), living.end(), [](const MemberStatus* member) {
        return !member->judgement().unread;
    });
    return answers != living.end() ? std::string((*answers)->name())
           : living.size() == 1    ? std::string(living.front()->name())
                                   : last;
}

/// Several names stand at one address, and at most one of them answers there: one process after the
/// other, each under a name of its own.
void renamed(const Evidence& evidence, const base::Endpoint& address,
             const std::vector<const MemberStatus*>& members, Hypotheses& out) {
    std::vector<std::string> gone;
    const std::string now = whoIsThere(evidence.names.lastAt(address), members);
    // Whoever answers elsewhere only says that it is here.
    std::set<base::Endpoint> answering;
    for (const MemberStatus* member : members) {
        const bool answers = member->verdict() == Verdict::Alive && !member->judgement().unread &&
                             !member->past()->away;
        if (answers) {
            const MemberContact* contact = evidence.situation.contacts().find(member->name());
            answering.insert(contact && contact->read ? contact->address : address);
        }
    }
    if (answering.size() > 1) {
        return;
    }
    for (const MemberStatus* member : members) {
        if (member->name() != now) {
            gone.emplace_back(member->name());
        }
    }
    const bool loop = gone.size() >= kNamesOfALoop;
    FindingBuilder finding(loop ? CauseCode::CrashLoop : CauseCode::Restarting,
                           loop ? Severity::Critical : Severity::Info, address.toString());
    if (loop) {
        finding
            .text(sentence("the process at {0} ends and starts again and again, under a new name "
                           "each time",
                           address.toString()))
            .evidence(sentence("{0} were there and do not answer any more", listed(gone, 8)))
            .advice(sentence("Read the log of the process at {0}, and give it a lasting name.",
                             address.toString()));
    } else if (now.empty()) {
        finding.text(sentence("{0} stand at one address, {1}", listed(gone), address.toString()))
            .advice(sentence("One of them is probably the other's new name; who does not answer is "
                             "forgotten by itself."));
    } else {
        finding.text(sentence("{0} was started anew as {1}", listed(gone), now))
            .evidence(sentence("{0} answers at {1} now", now, address.toString()))
            .advice(sentence("Nothing needs to be done: the cluster forgets the old name by "
                             "itself."));
    }
    if (!now.empty()) {
        finding.culprit(now);
    }
    out.prove(finding.nodes(gone).build());
}

/// Members by where they say that they are, where two or more stand at one place.
void atOnePlace(const Evidence& evidence, const std::set<base::Endpoint>& shared, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    std::vector<std::pair<base::Endpoint, const MemberStatus*>> places;
    for (const std::size_t member : situation.census().crowded) {
        const MemberStatus& status = situation.status(member);
        // Whom only Serf's list names has an address when it was known before.
        const base::Endpoint address = status.address();
        const bool placed = address.ip.isV4() || address.ip.isV6();
        if (placed && !status.swimscope() && status.verdict() != Verdict::Left) {
            places.emplace_back(address, &status);
        }
    }
    const auto byPlace = [](const auto& a, const auto& b) { return a.first < b.first; };
    std::stable_sort(places.begin(), places.end(), byPlace);
    for (auto first = places.begin(); first != places.end();) {
        const base::Endpoint& address = first->first;
        std::vector<const MemberStatus*> members;
        auto next = first;
        while (++next != places.end() && next->first == address) {
            members.push_back(next->second);
        }
        if (!members.empty() && shared.count(address) == 0 && !address.ip.isUnspecified()) {
            members.insert(members.begin(), first->second);
            renamed(evidence, address, members, out);
        }
        first = next;
    }
}

/// Each answers where the other says that it is.
void crossed(const Evidence& evidence, std::set<base::Endpoint>& explained, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& a = situation.status(member);
        if (!a.recorded()) {
            continue;
        }
        const std::string& there = evidence.names.lastAt(a.address());
        if (there.empty() || there <= a.name()) {
            continue;
        }
        const MemberStatus* b = statusOf(situation, there);
        if (!b || !b->recorded() || evidence.names.lastAt(b->address()) != a.name()) {
            continue;
        }
        out.prove(tellCrossed(a.name(), b->name(), a.address(), b->address()));
        explained.insert(a.address());
        explained.insert(b->address());
    }
}

/// Who has come of late, whatever became of it since, and who was there before.
struct Arrivals {
    std::vector<const MemberStatus*> newcomers;
    std::vector<const MemberStatus*> formers;
    /// Of both, by where they were.
    std::map<base::Endpoint, std::vector<const MemberStatus*>> gone;

    explicit Arrivals(const Situation& situation) {
        for (std::size_t member = 0; member < situation.members(); ++member) {
            const MemberStatus& status = situation.status(member);
            if (!status.recorded() || status.swimscope()) {
                continue;
            }
            if (status.came() && situation.now() >= *status.came() + kMergeTold) {
                continue;
            }
            (status.came() ? newcomers : formers).push_back(&status);
            if (status.past()->away || status.verdict() == Verdict::Left) {
                gone[status.address()].push_back(&status);
            }
        }
    }

    /// Those who have gone from where the newcomer is now.
    std::vector<const MemberStatus*> before(const MemberStatus& newcomer) const {
        const auto place = gone.find(newcomer.address());
        std::vector<const MemberStatus*> found;
        if (place != gone.end()) {
            std::copy_if(place->second.begin(), place->second.end(), std::back_inserter(found),
                         [&](const MemberStatus* one) { return one != &newcomer; });
        }
        return found;
    }
    /// So many came together with `first` to places where nobody was: strangers, even if they were
    /// gone already when we heard of them.
    std::size_t strangers(const MemberStatus& first) const {
        return static_cast<std::size_t>(
            std::count_if(newcomers.begin(), newcomers.end(), [&](const MemberStatus* one) {
                const auto apart = *one->came() - *first.came();
                return apart < kMergeTogether && apart > -kMergeTogether && before(*one).empty();
            }));
    }
};

/// Strangers came at once, and one of them sits where a former member was: two clusters have met.
/// False when nothing speaks for it.
bool merged(const Situation& situation, Hypotheses& out) {
    const auto isGone = [&](std::size_t member) {
        return situation.status(member).past()->away || situation.verdict(member) == Verdict::Left;
    };
    if (std::none_of(situation.notable().begin(), situation.notable().end(), isGone) ||
        !situation.census().anybodyCame) {
        return false;
    }
    const Arrivals arrivals(situation);
    const MemberStatus* former = nullptr;
    const MemberStatus* there = nullptr;
    for (const MemberStatus* newcomer : arrivals.newcomers) {
        const auto before =
            present(*newcomer) ? arrivals.before(*newcomer) : std::vector<const MemberStatus*>();
        // Several, one after the other, are a process that starts anew under other names.
        if (before.size() == 1 && !before.front()->came()) {
            former = before.front();
            there = newcomer;
        }
    }
    if (!there) {
        return false;
    }
    std::vector<std::string> residents;
    for (const MemberStatus* one : arrivals.formers) {
        if (present(*one)) {
            residents.emplace_back(one->name());
        }
    }
    if (residents.empty()) {
        return false;
    }
    // Who said goodbye was probably started anew under another name, and somebody may have come
    // beside it.
    const std::size_t strangers = arrivals.strangers(*there);
    if (strangers < (former->past()->away ? 1u : 2u)) {
        return false;
    }
    const bool certain = strangers > 1;
    FindingBuilder finding(CauseCode::Merged, certain ? Severity::Critical : Severity::Info,
                           there->name());
    std::vector<std::string> names;
    for (const MemberStatus* newcomer : arrivals.newcomers) {
        const auto apart = *newcomer->came() - *there->came();
        if (present(*newcomer) && apart < kMergeTogether && apart > -kMergeTogether) {
            names.emplace_back(newcomer->name());
            finding.culprit(newcomer->name());
        }
    }
    finding
        .text(certain ? sentence("two clusters have become one: {0} and {1}", listed(residents),
                                 listed(names))
                      : sentence("two clusters have probably become one: {0} and {1}",
                                 listed(residents), listed(names)))
        .evidence(sentence("they met at {0}, where {1} was and {2} is now",
                           there->address().toString(), former->name(), there->name()))
        .advice(sentence("Check whether all these nodes belong in one cluster. If they do not, set "
                         "a separate label or gossip key for each cluster."))
        .since(*there->came())
        .nodes(residents)
        .node(former->name());
    out.prove(finding.build());
    return true;
}

/// Blanks beyond ASCII's and characters without a width, as they slip in when a name is copied.
constexpr std::string_view kUnseen[] = {"\u00a0", "\u00ad", "\u200b", "\u200c", "\u200d",
                                        "\u200e", "\u200f", "\u2060", "\u3000", "\ufeff"};

/// As DNS and Consul compare names: without case, blanks and what cannot be seen.
std::string plainName(std::string name) {
    for (const std::string_view unseen : kUnseen) {
        for (std::size_t at = name.find(unseen); at != std::string::npos;
             at = name.find(unseen, at)) {
            name.erase(at, unseen.size());
        }
    }
    std::string plain;
    for (const char letter : name) {
        const auto byte = static_cast<unsigned char>(letter);
        if (byte > ' ' && byte != 0x7f) {
            plain += byte >= 'A' && byte <= 'Z' ? static_cast<char>(byte + 32) : letter;
        }
    }
    return plain;
}

/// It answers us, and calls itself left: the process goes on outside of the cluster.
void leftButRuns(const Situation& situation, Hypotheses& out) {
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        // Whatever the others think of it: who has forgotten its goodbye may take it back from an
        // old table.
        const bool saysSo = callsItselfLeft(situation.opinions(), member);
        if (status.swimscope() || (status.verdict() != Verdict::Left && !saysSo)) {
            continue;
        }
        const MemberContact* contact = situation.contacts().find(status.name());
        if (!contact || contact->silent()) {
            continue;
        }
        // Others heard its goodbye before it was left for all.
        std::vector<std::size_t> heard = situation.sides(member).left;
        if (const auto own = situation.find(status.name()); own && saysSo) {
            heard.push_back(*own);
        }
        base::Instant since = status.verdict() == Verdict::Left ? status.since() : situation.now();
        for (const std::size_t witness : heard) {
            since = std::min(since, situation.since(member, witness));
        }
        const base::Instant last = contact->lastAnswer().value_or(base::Instant{});
        const bool answers = last > base::Instant{} && situation.now() < last + kAskedAgain;
        if (answers && last <= since + kLeaving) {
            situation.wait(since + kLeaving);
        }
        // Tables from before it may have started anew say nothing of now.
        const bool current =
            heard.empty() || std::any_of(heard.begin(), heard.end(), [&](std::size_t witness) {
                return situation.view(witness).askedAt > since + kLeaving;
            });
        if (!answers || !current || last <= since + kLeaving) {
            continue;
        }
        FindingBuilder finding(CauseCode::LeftButRuns, Severity::Warning, status.name());
        finding
            .text(sentence("{0} has left the cluster, and its process goes on running",
                           status.name()))
            .evidence(sentence("it answers us, and calls itself left"))
            .advice(sentence("Let {0} join again, or end its process.", status.name()))
            .culprit(status.name())
            .since(since);
        out.prove(finding.build());
    }
}

/// Many came at once, and nobody went: probably they were a cluster before.
void cameTogether(const Situation& situation, Hypotheses& out) {
    if (!situation.census().anybodyCame) {
        return;
    }
    struct Together {
        std::size_t count = 0;
        /// As many as a finding shows, and beyond them whoever may have a symptom to be explained.
        std::vector<std::string> names;
    };
    std::map<base::Instant, Together> arrivals;
    // Asked in order, so that whoever was passed is cut off.
    std::span<const std::size_t> crowded = situation.census().crowded;
    std::span<const std::size_t> notable = situation.notable();
    const auto isAmong = [](std::span<const std::size_t>& rest, std::size_t member) {
        while (!rest.empty() && rest.front() < member) {
            rest = rest.subspan(1);
        }
        return !rest.empty() && rest.front() == member;
    };
    std::unordered_set<base::Endpoint, base::EndpointHash> places;
    std::size_t residents = 0;
    for (std::size_t member = 0; member < situation.members(); ++member) {
        const MemberStatus& status = situation.status(member);
        if (status.swimscope() || !status.recorded()) {
            continue;
        }
        if (!status.came() || situation.now() > *status.came() + kMergeTold) {
            residents += present(status) ? 1 : 0;
            continue;
        }
        auto near = arrivals.lower_bound(*status.came() - kMergeTogether);
        if (near == arrivals.end() || near->first > *status.came() + kMergeTogether) {
            near = arrivals.emplace(*status.came(), Together()).first;
        }
        // Several names at one place are one process after the other.
        if (isAmong(crowded, member) && !places.insert(status.address()).second) {
            continue;
        }
        if (++near->second.count <= kMaxFindingNodes || isAmong(notable, member)) {
            near->second.names.emplace_back(status.name());
        }
    }
    for (const auto& [when, arrived] : arrivals) {
        if (arrived.count < kManyAtOnce || 4 * arrived.count < residents) {
            continue;
        }
        const std::vector<std::string>& names = arrived.names;
        FindingBuilder finding(CauseCode::Merged, Severity::Info, names.front());
        finding
            .text(sentence(
                "{0} members came at once: somebody started them, or two clusters have become one",
                arrived.count))
            .evidence(sentence("they are {0}", listed(names, 12, arrived.count)))
            .advice(sentence("If that was not meant, give each cluster a label or a key of its "
                             "own."))
            .since(when)
            .nodes(names);
        out.prove(finding.build());
    }
}

void alike(const Situation& situation, Hypotheses& out) {
    std::map<std::string, std::vector<std::string>> names;
    std::map<std::string, std::vector<std::string>> ids;
    // Most names are plain already, and no two members have one name.
    for (const std::size_t member : situation.census().mistakable) {
        const MemberStatus& status = situation.status(member);
        if (!situation.traits(member).plainName) {
            names[plainName(std::string(status.name()))].emplace_back(status.name());
        }
        if (!status.role()->nodeId.empty()) {
            ids[status.role()->nodeId].emplace_back(status.name());
        }
    }
    for (auto& [plain, all] : names) {
        const MemberStatus* same = statusOf(situation, plain);
        if (same && present(*same) && isPlainName(plain)) {
            all.insert(std::upper_bound(all.begin(), all.end(), plain), plain);
        }
        if (all.size() < 2 || plain.empty()) {
            continue;
        }
        FindingBuilder finding(CauseCode::NamesAlike, Severity::Warning, plain);
        finding
            .text(sentence("the names of {0} differ in case, blanks or invisible characters only",
                           listed(all)))
            .advice(sentence("Check whether these are separate nodes. If they are, set distinct "
                             "names, because DNS and Consul ignore case."))
            .nodes(all);
        out.prove(finding.build());
    }
    for (const auto& [id, holders] : ids) {
        // A Consul server is NAME in the LAN pool and NAME.DATACENTER in the WAN pool.
        std::vector<std::string> all = holders;
        for (const std::string& name : holders) {
            const dialect::MemberRole& role = *statusOf(situation, name)->role();
            if (role.product == "Consul" && role.role == "server") {
                std::erase(all, name + "." + role.datacenter);
            }
        }
        if (all.size() < 2) {
            continue;
        }
        FindingBuilder finding(CauseCode::SameId, Severity::Warning, id);
        finding.text(sentence("{0} carry the same node ID", listed(all)))
            .evidence(sentence("the ID is {0}", base::clipped(id, 80)))
            .advice(sentence("Check whether these are separate agents that were started from a "
                             "copied image or data directory. A renamed agent also keeps its ID. "
                             "Do not delete the ID of a server: it is the server's Raft identity."))
            .nodes(all);
        for (const std::string& name : all) {
            finding.culprit(name);
        }
        out.prove(finding.build());
    }
}

}  // namespace

void proposeIdentities(const Evidence& evidence, Hypotheses& out) {
    std::set<base::Endpoint> explained;
    crossed(evidence, explained, out);
    for (const AnsweringNames::Place* place :
         evidence.names.shared(evidence.situation.now() - kNamesWindow)) {
        if (place->returns() && explained.insert(place->address).second) {
            twoHosts(evidence.situation, *place, out);
        }
    }
    twins(evidence, out);
    door(evidence.situation, explained, out);
    atOnePlace(evidence, explained, out);
    if (!merged(evidence.situation, out)) {
        cameTogether(evidence.situation, out);
    }
    leftButRuns(evidence.situation, out);
    alike(evidence.situation, out);
}

}  // namespace swimscope::diagnosis
