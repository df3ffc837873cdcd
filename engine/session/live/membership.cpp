#include "engine/session/live/membership.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/admission.h"
#include "engine/dialect/peek_state.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/swim/limits.h"
#include "engine/swim/member_table.h"
#include "engine/wire/message.h"

namespace swimscope::session {

using observe::Notice;

namespace {

const swim::Leave kLeave{.pushPulls = swim::kAnnouncingPushPulls};
/// More than one, whose own UDP might be blocked.
constexpr std::uint32_t kPingedInSilence = 3;

/// Why whoever gave this table does not let us in; nothing where others may join.
std::optional<base::Sentence> barOf(const watch::View& view) {
    if (view.tcpOnly) {
        return base::sentence(
            "This cluster speaks over TCP only, as Loki, Mimir, Tempo and Cortex do: it can be "
            "read and not joined, for its members take no datagrams.");
    }
    const auto bar = diagnosis::admitsOnlyServers(view.rows);
    return bar ? std::optional(base::sentence("{0} We read without joining; joining once more asks "
                                              "them all the same.",
                                              *bar))
               : std::nullopt;
}

bool isOurs(const std::vector<base::IpAddress>& interfaces, const base::IpAddress& ip) {
    return std::any_of(interfaces.begin(), interfaces.end(), [&ip](const base::IpAddress& one) {
        return one.unmapped() == ip.unmapped();
    });
}

}  // namespace

Membership::Membership(net::Loop& loop, const CheckedSettings& settings, Hooks hooks)
    : m_loop(loop),
      m_settings(settings),
      m_hooks(std::move(hooks)),
      m_nameCheck(settings.given.name, settings.hasDefaultName || settings.given.allowNameReuse),
      m_seedDoctor(
          [this](const diagnosis::ContactFindings& findings) { onSeedsExamined(findings); }) {}

Membership::~Membership() = default;

base::Status Membership::bind() {
    return makeHost(m_settings.listen);
}

base::Status Membership::makeHost(std::vector<base::Endpoint> listen) {
    const LiveSettings& given = m_settings.given;
    auto sockets = net::Sockets::bind(m_loop, listen);
    if (!sockets && (given.bind.empty() || m_bound.port != 0)) {
        // An agent of this computer has the usual port, or somebody took ours while the node was
        // started anew; any other one serves as well.
        listen.front().port = 0;
        sockets = net::Sockets::bind(m_loop, listen);
    }
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    m_bound = (*sockets)->local();
    AddressChoice address = chooseOurs();
    // Without a network there is none to choose: the one that others know is ours until it is back.
    // Whoever moves first says goodbye under the old one.
    const bool offline = address.address.ip.isLoopback() && !m_address.address.ip.isLoopback();
    const bool keeps = m_move == Move::Reviving || offline;
    if (m_host != nullptr || !m_announced || !keeps) {
        m_address = std::move(address);
    }
    m_warnings = Warnings(m_address.address);
    auto options = makeOptions(given);
    if (!options) {
        return base::Error{options.error()};
    }
    options->advertise = m_address.address;
    options->bulkEvents = true;
    if (base::Status status = options->validate(); !status) {
        return status;
    }
    auto security = makeSecurity(given);
    if (!security) {
        return base::Error{security.error()};
    }
    dialect::DialectOptions words{given.name, given.tags,       given.meta, options->retransmitMult,
                                  drawSeed(), SWIMSCOPE_VERSION};
    MemberHost::Callbacks callbacks{
        [this](base::Instant now, dialect::DialectNode::AnyEvent event) {
            onNode(now, std::move(event));
        },
        [this](bool problem, const base::Words& text) { onSeeds(problem, text); }};
    m_host = std::make_unique<MemberHost>(
        m_loop, *std::move(sockets), *std::move(options), *std::move(security),
        dialect::makeDialect(spokenDialect(m_settings.given, m_recognised), std::move(words)),
        drawSeed(), std::move(callbacks),
        given.dnsConfig.empty() ? net::kResolvConf : given.dnsConfig);
    return {};
}

void Membership::tellStarted() {
    const LiveSettings& given = m_settings.given;
    const bool findsOut = given.dialect == "auto" && m_recognised.empty() && !m_seeds.empty();
    m_hooks.tell(observe::Started{given.name, m_address.address,
                                  findsOut ? "auto" : spokenDialect(given, m_recognised),
                                  given.label, !given.keys.empty(), payloadLimits()});
}

void Membership::sayWhoWeAre() {
    tellStarted();
    if (m_address.warning) {
        notice(Notice::Severity::Warning, *m_address.warning);
    }
    if (m_address.note) {
        notice(Notice::Severity::Info, *m_address.note);
    }
}

void Membership::start(std::vector<std::string> seeds) {
    m_seeds = std::move(seeds);
    sayWhoWeAre();
    m_host->start();
    // Whoever reads first speaks the right language from the first word, under a name of its own.
    if (!m_settings.given.begins || m_seeds.empty()) {
        join();
    } else {
        if (!m_settings.given.merges) {
            m_seedClusters = SeedClusters(m_seeds, m_loop.now() + kReadsFirst);
        }
        m_joinsAt = m_loop.now() + kReadsFirst;
        if (m_settings.given.keys.size() > 1) {
            // The first may be the wrong one, and then nothing can be read before it is known.
            m_joinsAt += kReadsFirst;
            m_seedDoctor.examine(m_seeds, m_hooks.examine);
        }
    }
}

/// Who is only listed under our name may be an earlier node of ours that has died.
void Membership::read(const watch::View& view) {
    const std::string& name = m_settings.given.name;
    m_readAt = view.observer == name ? m_readAt : m_loop.now();
    if (!m_announced || m_joinsThrough) {
        if (const auto queryLTime = m_nameCheck.checkView(m_loop.now(), view)) {
            m_hooks.lookUpName(view.asked, *queryLTime);
        }
    }
    const watch::Row* held = view.find(name);
    bool elsewhere = held && held->belief == watch::Belief::Alive &&
                     !held->identity->address().reaches(m_address.address);
    if (elsewhere && isAnotherOfOurs(held->identity->address())) {
        m_knownAt = held->identity->address();
        elsewhere = false;
    }
    if (!m_announced && held && m_hooks.endedAt && m_hooks.endedAt(held->identity->address()) &&
        (held->belief == watch::Belief::Suspect || held->belief == watch::Belief::Dead)) {
        m_remains = held->identity->address();
    }
    if (m_joinsThrough && !m_joinsThrough->merges && isOfAnotherCluster(view)) {
        return giveUpJoining(base::sentence(
            "{0} is in another cluster, which knows nobody of ours, and joining would make one of "
            "the two. If that is what you want: join --merge {0}",
            view.asked.toString()));
    }
    if (m_joinsThrough && !m_joinsThrough->merges && !m_settings.given.allowServerTags &&
        isAmong(m_joinsThrough->seeds, view.asked)) {
        if (auto bar = barOf(view)) {
            return giveUpJoining(*std::move(bar));
        }
    }
    if (view.observer != name && !m_announced) {
        compareSeeds(view);
    }
    const bool mayGoOn = m_joinsThrough && (view.observer != name || elsewhere) &&
                         (othersAlive() == 0 || isAmong(m_joinsThrough->seeds, view.asked));
    if (mayGoOn && elsewhere) {
        goOnJoining(held->identity->address());
    }
    if (view.observer == name && (m_announced || !elsewhere)) {
        return;
    }
    if (elsewhere && !m_announced) {
        if (view.observer == name) {
            m_quietUntil = base::Instant::max();
            return m_hooks.nameTaken(held->identity->address());
        }
        if (!m_quietUntil) {
            // A round asks nobody twice by one name, and our own node has it too.
            m_quietUntil = m_loop.now() + kReadsFirst;
            m_hooks.read(held->identity->address().toString());
        }
    }
    // Another node in place of this one asks in its turn.
    if (!recognise(view) && mayGoOn) {
        goOnJoining(std::nullopt);
    }
}

bool Membership::recognise(const watch::View& view) {
    if (!m_recognised.empty()) {
        return false;
    }
    const std::string before = spokenDialect(m_settings.given, m_recognised);
    m_recognised = dialect::peekStateName(dialect::readPeekState(view.userState));
    if (m_recognised.empty()) {
        m_recognised = "plain";
    }
    if (!m_host || m_seeds.empty()) {
        return false;
    }
    if (auto bar = barOf(view);
        bar && !m_announced && m_reach == Reach::Unknown && !m_settings.given.allowServerTags) {
        m_obstacle = std::move(bar);
        m_reach = Reach::Barred;
    }
    bool turned = false;
    if (!m_announced) {
        turnTowards(view.asked.ip);
        turned = chooseOurs().address != m_address.address;
    }
    if (m_settings.given.dialect != "auto") {
        if ((m_recognised == "serf") != (before == "serf")) {
            notice(Notice::Severity::Warning,
                   m_recognised == "serf"
                       ? base::sentence("The cluster speaks Serf, and we were told to speak plain "
                                        "memberlist: neither side understands the other's "
                                        "messages. The dialect \"auto\" speaks what they speak.")
                       : base::sentence("The cluster speaks plain memberlist, and we were told to "
                                        "speak Serf: neither side understands the other's "
                                        "messages. The dialect \"auto\" speaks what they speak."));
        }
        if (!turned) {
            if (!m_announced && m_reach != Reach::Barred) {
                join();
            }
            return false;
        }
    }
    if (turned || spokenDialect(m_settings.given, m_recognised) != before) {
        startAnew(m_settings.listen);
        return true;
    }
    tellStarted();
    joinIfReached();
    return false;
}

void Membership::turnTowards(const base::IpAddress& member) {
    const LiveSettings& given = m_settings.given;
    if (m_settings.towards || m_settings.advertise || !m_bound.ip.isUnspecified()) {
        return;
    }
    m_settings.towards = member.unmapped();
    if (given.bind.empty() && !m_settings.towards->isV4()) {
        m_settings.listen.front().ip = *base::IpAddress::parse("::");
    }
}

AddressChoice Membership::chooseOurs() const {
    const std::vector<base::IpAddress> interfaces = interfaceAddresses();
    AddressChoice choice = chooseAddress(m_bound, m_settings.advertise, interfaces,
                                         !m_settings.given.keys.empty(), m_settings.towards);
    if (m_knownAt && isOurs(interfaces, m_knownAt->ip)) {
        choice.address = *m_knownAt;
    }
    return choice;
}

/// Our node listens on all of them, so no program but it can answer there.
bool Membership::isAnotherOfOurs(const base::Endpoint& address) const {
    return !m_settings.advertise && m_bound.ip.isUnspecified() && address.port == m_bound.port &&
           address != m_address.address && !address.ip.isLoopback() &&
           isOurs(interfaceAddresses(), address.ip);
}

void Membership::startAnew(std::vector<base::Endpoint> listen) {
    // The port stays ours, so that whoever knows it finds the new node there; or nobody does.
    listen.front().port = m_reach == Reach::Unreachable ? 0 : m_bound.port;
    m_loop.after({}, [weak = std::weak_ptr<Membership*>(m_alive), listen = std::move(listen)] {
        const auto alive = weak.lock();
        if (!alive || (*alive)->m_leaving || (*alive)->m_left) {
            return;
        }
        Membership& self = **alive;
        const swim::Node& before = std::as_const(*self.m_host).dialectNode().node();
        self.m_settings.given.keys = before.security().keyring.keys();
        self.m_heard = 0;
        self.m_heardAt = self.m_loop.now();
        self.m_isDeaf = false;
        self.m_heardLeaving = false;
        self.m_nameHolder.reset();
        self.m_nameTaken = false;
        self.m_unrefutable = false;
        self.m_host.reset();
        if (const base::Status status = self.makeHost(listen); !status) {
            const auto lost = self.m_hooks.lost;
            return lost(status.error());
        }
        self.sayWhoWeAre();
        self.m_host->start();
        self.joinIfReached();
        self.goOnJoining(std::nullopt);
    });
}

/// The seeds, and whoever was alive when we last had company.
void Membership::join() {
    if (m_quietUntil && m_loop.now() < *m_quietUntil) {
        return;
    }
    if (!m_announced && (m_nameCheck.blocksJoin() || wouldMerge())) {
        return;
    }
    if (!std::exchange(m_announced, true) && m_remains) {
        if (*m_remains != m_address.address) {
            return reviveRemains();
        }
        // Whoever comes back where it was is the same member.
        m_remains.reset();
    }
    std::vector<std::string> all = m_seeds;
    for (const std::string& known : m_lastKnown) {
        if (std::find(all.begin(), all.end(), known) == all.end()) {
            all.push_back(known);
        }
    }
    m_host->joinSeeds(std::move(all));
}

void Membership::joinIfReached() {
    if (m_reach == Reach::Reached || m_reach == Reach::Ignored) {
        return join();
    }
    askForPings();
}

void Membership::askForPings() {
    if (m_reach == Reach::Unknown) {
        m_reach = Reach::Asked;
        m_reachUntil = m_loop.now() + kReachWait;
        m_hooks.takePings(kAskedForPings);
    }
}

void Membership::pinged() {
    if (m_reach == Reach::Asked || m_reach == Reach::Unreachable) {
        joinReached(Reach::Reached);
    }
}

void Membership::joinNow() {
    // Confirming the name does not override the other checks.
    if (!unreachable() && m_nameCheck.refusal(m_loop.now())) {
        m_nameCheck.confirm();
        if (!m_announced) {
            m_bound.port = m_settings.listen.front().port;
            return startAnew(m_settings.listen);
        }
    }
    joinReached(Reach::Ignored);
}

void Membership::joinReached(Reach reach) {
    if (m_leaving || m_left) {
        return;
    }
    const Reach before = std::exchange(m_reach, reach);
    if (reach == Reach::Ignored) {
        m_obstacle.reset();
    }
    if (before == Reach::Asked || before == Reach::Unreachable) {
        m_hooks.takePings(base::Duration(-1));
    }
    if (before == Reach::Unreachable) {
        m_bound.port = m_settings.listen.front().port;
        return startAnew(m_settings.listen);
    }
    join();
}

void Membership::woke() {
    if (m_reach == Reach::Asked) {
        m_reachUntil = m_loop.now() + kReachWait;
    } else if (m_reach != Reach::Unreachable && m_reach != Reach::Barred && !m_leaving && !m_left) {
        join();
    }
}

void Membership::joinThrough(swim::CommandId id, std::vector<std::string> seeds, bool merges) {
    if (!m_settings.given.begins) {
        return m_host->command(id, swim::Join{std::move(seeds)});
    }
    if (m_joinsThrough) {
        m_joinsThrough->until = m_loop.now();
        goOnJoining(std::nullopt);
    }
    if (m_announced) {
        m_nameCheck.reset();
    }
    m_joinsThrough = {id, std::move(seeds), merges, m_loop.now() + kReadsFirst};
    for (const std::string& seed : m_joinsThrough->seeds) {
        m_hooks.read(seed);
    }
}

void Membership::goOnJoining(const std::optional<base::Endpoint>& holder) {
    if (m_joinsThrough && holder) {
        giveUpJoining(base::sentence("the name {0} is taken by {1}: join under another name",
                                     m_settings.given.name, holder->toString()));
    } else if (m_joinsThrough && m_nameCheck.blocksJoin()) {
        if (m_loop.now() >= m_joinsThrough->until) {
            giveUpJoining(*m_nameCheck.refusal(base::Instant::max()));
        }
    } else if (auto waiting = std::exchange(m_joinsThrough, std::nullopt)) {
        m_host->command(waiting->id, swim::Join{std::move(waiting->seeds)});
    }
}

void Membership::giveUpJoining(base::Words why) {
    const swim::CommandId id = std::exchange(m_joinsThrough, std::nullopt)->id;
    m_hooks.onEvent(m_loop.now(), swim::Event(swim::Outcome{
                                      id, /*final=*/true, /*ok=*/false, std::move(why), {}}));
}

bool Membership::isOfAnotherCluster(const watch::View& view) const {
    const swim::MemberTable& table = std::as_const(*m_host).dialectNode().node().table();
    return othersAlive() > 0 &&
           isOfStrangers(view, m_settings.given.name, [&](const std::string& name) {
               // Both sides of a split forget each other, and may be joined again.
               return table.find(name) != swim::MemberTable::kNone ||
                      (m_hooks.knows && m_hooks.knows(name));
           });
}

void Membership::compareSeeds(const watch::View& view) {
    const bool waited = m_seedClusters.waits(m_loop.now());
    m_seedClusters.read(view, m_settings.given.name);
    if (std::exchange(m_keptApart, m_keptApart && m_seedClusters.areSeveral()) && !m_keptApart) {
        // They have found each other without us.
        m_obstacle.reset();
        m_reach = Reach::Unknown;
        joinIfReached();
    } else if (waited && !m_seedClusters.waits(m_loop.now()) && m_reach == Reach::Reached) {
        join();
    }
}

/// Whoever has to wait for a table is asked again by the next look.
bool Membership::wouldMerge() {
    if (m_reach == Reach::Ignored) {
        return false;
    }
    if (m_seedClusters.waits(m_loop.now()) || !m_seedClusters.areSeveral()) {
        return m_seedClusters.waits(m_loop.now());
    }
    m_keptApart = true;
    m_obstacle = base::sentence(
        "These seeds are of several clusters that know nothing of each other, and joining would "
        "make one of them. Join through the seeds of one; joining once more merges them.");
    m_reach = Reach::Barred;
    return true;
}

bool Membership::leave(swim::CommandId id, const diagnosis::ClusterStatus& status) {
    if (m_leaving || m_left) {
        return false;
    }
    m_host->stopJoining();
    m_leaving = id;
    swim::Leave leave = kLeave;
    // The cluster may list this name for another node or from an earlier leave. A leave intent
    // would then remove that node, or be a second intent for the same leave (protocol.md 8.5).
    leave.silent =
        othersAlive() > 0 && m_state.state().kind == observe::ContactState::Kind::Refused;
    // A node without seeds counts as announced from the start, even if every join was refused.
    const bool hasContacts =
        (!m_seeds.empty() || !m_lastKnown.empty()) && !m_nameCheck.blocksJoin();
    const bool mayBeListed =
        !m_state.isOutside() && ((m_announced && hasContacts) || othersAlive() > 0);
    // Our node's table may name thousands who never were; and whoever never took us in is told
    // nothing.
    for (const diagnosis::MemberStatus& member : status.members) {
        if (mayBeListed && leave.first.size() < kMaxLastKnown && answersUs(member)) {
            leave.first.push_back(member.address());
        }
    }
    // Whoever shares this computer hears it even when nobody else does.
    std::stable_partition(leave.first.begin(), leave.first.end(),
                          [this](const base::Endpoint& at) { return !isNeighbour(at.ip); });
    m_host->command(id, std::move(leave));
    return true;
}

void Membership::onNode(base::Instant now, dialect::DialectNode::AnyEvent event) {
    const auto* said = std::get_if<swim::Event>(&event);
    const auto* outcome = said ? std::get_if<swim::Outcome>(said) : nullptr;
    if (outcome && outcome->id == kMoveLeave) {
        if (outcome->final) {
            m_move = Move::None;
            m_remains.reset();
            startAnew(m_settings.listen);
        }
        return;
    }
    if (outcome && outcome->id == kNamesake) {
        m_nameTaken = m_nameHolder && outcome->ok;
        return;
    }
    const auto* answered = said ? std::get_if<swim::SelfRefuted>(said) : nullptr;
    m_unrefutable = m_unrefutable || (answered && answered->incarnation == 0);
    if (const auto* held = said ? std::get_if<swim::NameTaken>(said) : nullptr) {
        m_nameHolder =
            held->holder == base::Endpoint{} ? std::nullopt : std::optional(held->holder);
        m_nameTaken = false;
    }
    const auto* exchange = said ? std::get_if<swim::PushPullDone>(said) : nullptr;
    const bool hasLeft = std::as_const(*m_host).dialectNode().node().hasLeft();
    m_heardLeaving = m_heardLeaving || (exchange && exchange->initiated && hasLeft &&
                                        !(m_reachedBeyond && isNeighbour(exchange->peer.ip)));
    if (outcome && outcome->final && m_leaving == outcome->id) {
        // It took no time where there was nobody to tell.
        if (m_heardLeaving || !outcome->took) {
            return leftWith(*outcome);
        }
        m_goodbye = *outcome;
        m_loop.after(kGoodbyeHeard, [weak = std::weak_ptr<Membership*>(m_alive)] {
            if (const auto alive = weak.lock(); alive && (*alive)->m_goodbye) {
                (*alive)->leftWith(*std::exchange((*alive)->m_goodbye, std::nullopt));
            }
        });
        return;
    }
    if (m_heardLeaving && m_goodbye) {
        leftWith(*std::exchange(m_goodbye, std::nullopt));
    }
    if (const auto* arrived = std::get_if<swim::Arrived>(said)) {
        for (const swim::Member& member : arrived->members) {
            if (const auto warning = m_warnings.onMember(member)) {
                notice(Notice::Severity::Warning, *warning);
            }
        }
    }
    if (const auto warning = said ? m_warnings.onEvent(*said) : std::nullopt) {
        notice(Notice::Severity::Warning, *warning);
    }
    m_hooks.onEvent(now, std::move(event));
}

/// What was sent is told by the node; that it was heard, only by somebody's answer.
void Membership::leftWith(swim::Outcome outcome) {
    m_leaving.reset();
    m_left = true;
    // Without a network everybody has long been dead for our node, and we are so for them.
    const bool cutOff = !online() && !m_state.isOutside();
    m_leftUnheard = !m_heardLeaving && (outcome.took || cutOff);
    if (m_leftUnheard) {
        outcome.ok = false;
        outcome.text =
            !online()
                ? base::sentence(
                      "This computer has no network, so nobody was told that we leave: the "
                      "others see us fail.")
                : base::sentence("Nobody answered our goodbye, so the others may see us fail.");
    }
    m_hooks.onEvent(m_loop.now(), swim::Event(std::move(outcome)));
}

void Membership::onSeeds(bool problem, const base::Words& text) {
    if (problem) {
        m_alone.why = text;
        m_seedDoctor.examine(m_seeds, m_hooks.examine);
        return;
    }
    m_alone = {};
    m_obstacle.reset();
    notice(Notice::Severity::Info, text);
}

/// A seed that fails is told about once for each reason, however often it is asked again.
void Membership::onSeedsExamined(const diagnosis::ContactFindings& findings) {
    // Others may have found us while the seeds were examined.
    if ((m_alone.why.empty() && m_announced) || othersAlive() > 0) {
        return;
    }
    // The watcher that examined them has the keys that our node has now.
    const auto& keys = std::as_const(*m_host).dialectNode().node().security().keyring.keys();
    for (const diagnosis::ContactFinding& finding : findings) {
        if (finding.key && *finding.key < keys.size()) {
            // The seeds are asked again soon, and read this one.
            m_host->command(kOtherKey, swim::KeyUse{keys[*finding.key]});
            if (!m_announced) {
                m_joinsAt = m_loop.now() + kReadsFirst;
                m_readsAnew = true;
            }
            return notice(Notice::Severity::Warning,
                          base::sentence("{0} We go on with that key.", finding.text));
        }
    }
    if (!m_announced) {
        return;
    }
    const auto barrier = std::find_if(findings.begin(), findings.end(), diagnosis::keepsUsOut);
    m_obstacle = barrier == findings.end()
                     ? std::nullopt
                     : std::optional(base::sentence("{0} {1}", barrier->text, barrier->advice));
    const auto* worst = findings.empty() ? nullptr : &diagnosis::worstOf(findings);
    const bool explained = worst != nullptr && !worst->healthy();
    base::Words text =
        explained
            ? base::sentence("Still alone, and asking again: {0} {1}", worst->text, worst->advice)
            : base::sentence("Still alone, and asking again: {0}.", m_alone.why.sentence());
    if (text == m_alone.told) {
        return;
    }
    m_alone.told = text;
    if (explained) {
        m_hooks.tell(observe::Diagnosed{0, *worst});
    }
    notice(Notice::Severity::Warning, std::move(text));
}

bool Membership::answersUs(const diagnosis::MemberStatus& member) const {
    return member.verdict() == diagnosis::Verdict::Alive && member.lastAnswer() &&
           member.name() != m_settings.given.name;
}

void Membership::hasRead(const diagnosis::ClusterStatus& status) {
    for (const diagnosis::MemberStatus& member : status.members) {
        if (m_lastKnown.size() < kMaxLastKnown && answersUs(member)) {
            m_lastKnown.push_back(member.address().toString());
        }
    }
}

void Membership::rememberOthers() {
    const swim::MemberTable& table = std::as_const(*m_host).dialectNode().node().table();
    std::vector<std::string> alive;
    for (const swim::Slot row : table.order()) {
        if (alive.size() == kMaxLastKnown) {
            break;
        }
        if (table.state(row) == swim::State::Alive && table.name(row) != m_settings.given.name) {
            const base::Endpoint address = table.identity(row).address();
            alive.push_back(address.toString());
            m_reachedBeyond = m_reachedBeyond || !isNeighbour(address.ip);
        }
    }
    if (!alive.empty()) {
        m_lastKnown = std::move(alive);
    }
}

std::size_t Membership::othersAlive() const {
    const auto census = std::as_const(*m_host).dialectNode().node().census();
    const std::size_t alive = census[static_cast<std::size_t>(swim::State::Alive)];
    const std::size_t others = alive - std::min<std::size_t>(alive, 1);
    if (!m_reachedBeyond || others > kMaxNeighbours) {
        return others;
    }
    const swim::MemberTable& table = std::as_const(*m_host).dialectNode().node().table();
    const auto& rows = table.order();
    return static_cast<std::size_t>(std::count_if(rows.begin(), rows.end(), [&](swim::Slot row) {
        return table.state(row) == swim::State::Alive && table.name(row) != m_settings.given.name &&
               !isNeighbour(table.identity(row).address().ip);
    }));
}

bool Membership::isNeighbour(const base::IpAddress& ip) const {
    return ip.isLoopback() || ip == m_address.address.ip || isOurs(interfaceAddresses(), ip);
}

bool Membership::online() const {
    const base::IpAddress& ours = m_address.address.ip;
    if (ours.isLoopback()) {
        return true;
    }
    const std::vector<base::IpAddress> interfaces = interfaceAddresses();
    // A cable alone gives every interface an address that reaches no further than it.
    return std::any_of(interfaces.begin(), interfaces.end(), [&ours](const base::IpAddress& ip) {
        return !ip.isLoopback() && (!ip.isLinkLocal() || ours.isLinkLocal());
    });
}

JoinFacts Membership::factsOf(const diagnosis::ClusterStatus& status) const {
    JoinFacts facts;
    facts.online = online();
    facts.leaving = m_leaving.has_value();
    facts.left = m_left;
    facts.leftUnheard = m_leftUnheard;
    facts.asks = !m_seeds.empty() || !m_lastKnown.empty();
    facts.othersAlive = othersAlive();
    facts.neighbours =
        facts.othersAlive == 0 && std::as_const(*m_host).dialectNode().node().livingCount() > 1;
    facts.name = m_settings.given.name;
    facts.heldFor = m_nameHolder;
    facts.taken = m_nameTaken;
    facts.address = m_address.address.toString();
    facts.unrefutable = m_unrefutable;
    facts.tried = m_reach == Reach::Asked;
    facts.unreachable = m_reach == Reach::Unreachable;
    const auto nameRefusal = m_announced ? std::nullopt : m_nameCheck.refusal(m_loop.now());
    facts.obstacle = nameRefusal ? nameRefusal : m_obstacle;
    const diagnosis::OpinionTable& opinions = status.opinions;
    const auto own = opinions.findMember(m_settings.given.name);
    for (std::size_t i = 0; i < opinions.observers().size(); ++i) {
        if (!opinions.isPresent(i) || opinions.observers()[i] == m_settings.given.name) {
            continue;
        }
        ++facts.read;
        const watch::Row* row = own ? opinions.row(*own, i) : nullptr;
        facts.deadFor += row && row->belief == watch::Belief::Dead ? 1 : 0;
        if (row && row->belief == watch::Belief::Suspect &&
            row->identity->address().reaches(m_address.address)) {
            ++facts.suspectFor;
            facts.suspectedAt = std::max(facts.suspectedAt, row->incarnation);
        }
        if (row && row->belief == watch::Belief::Alive) {
            const base::Endpoint address = row->identity->address();
            const bool here = address.reaches(m_address.address);
            facts.listedBy += here ? 1 : 0;
            facts.heldFor = here ? facts.heldFor : std::optional(address);
        }
    }
    if (facts.read > 0 && facts.listedBy == 0) {
        const auto runs =
            std::find_if(status.members.begin(), status.members.end(), [](const auto& member) {
                return !member.swimscope() && !member.role()->product.empty();
            });
        facts.product = runs == status.members.end() ? "" : (*runs).role()->product;
    }
    return facts;
}

void Membership::look(const diagnosis::ClusterStatus& status) {
    if (const base::Status started = m_host->answerWhileBusy(); !started) {
        notice(Notice::Severity::Warning, started.error().sentence());
    }
    const JoinFacts facts = factsOf(status);
    if (facts.othersAlive > 0) {
        rememberOthers();
    }
    if (auto state = m_state.follow(m_loop.now(), facts)) {
        m_hooks.tell(*std::move(state));
    }
    if (facts.leaving || facts.left) {
        return;
    }
    if (m_joinsThrough && m_loop.now() >= m_joinsThrough->until) {
        goOnJoining(std::nullopt);
    }
    if (std::exchange(m_readsAnew, false)) {
        m_hooks.read({});
    }
    if (m_move == Move::None && facts.heldFor && isAnotherOfOurs(*facts.heldFor)) {
        m_knownAt = facts.heldFor;
        notice(Notice::Severity::Info,
               base::sentence("Members know us at {0}, another address of this computer: we go on "
                              "under that one.",
                              m_knownAt->toString()));
        return startAnew(m_settings.listen);
    }
    if (!m_announced && m_nameCheck.isTakenAt({m_address.address.ip, m_bound.port})) {
        // Agents reconnect to a failed member's address and would add the local node there.
        m_bound.port = 0;
        return startAnew(m_settings.listen);
    }
    pingWhoAnswers(status, facts);
    forgetTheUnheard(facts);
    lookForUs();
    const bool inCompany = facts.othersAlive > 0;
    if (inCompany && !m_announced) {
        // Somebody looked for an earlier node at this address and took us in before we asked.
        askForPings();
    }
    if (m_reach == Reach::Asked && m_loop.now() >= m_reachUntil) {
        m_reach = Reach::Unreachable;
        // One of them each second, for as long as it takes.
        m_hooks.takePings(status.members.size() * kAskedForPings);
        inCompany ? leaveToJoinAnew() : startAnew(m_settings.listen);
    }
    const bool mayJoin =
        m_reach != Reach::Asked && m_reach != Reach::Unreachable && m_reach != Reach::Barred;
    if (!inCompany && facts.asks && mayJoin && !m_host->joining() && m_loop.now() >= m_joinsAt) {
        join();
    }
    followAddress(inCompany);
    askNamesake();
}

void Membership::keepMetadata(const LiveSettings& given) {
    m_settings.given.tags = given.tags;
    m_settings.given.meta = given.meta;
}

namespace {

/// Acks and gossip: our own watcher pings our node too, and sends neither.
std::uint64_t heardOf(const swim::Counters& counters) {
    using wire::MessageType;
    std::uint64_t heard = 0;
    for (const auto type : {MessageType::Ack, MessageType::Suspect, MessageType::Alive,
                            MessageType::Dead, MessageType::User}) {
        heard += counters.messages[static_cast<std::size_t>(type)];
    }
    return heard;
}

}  // namespace

/// Where most members are gone, all probes of our node may go to those. Its silence then says
/// nothing of our own network until somebody was pinged who is known to be there.
void Membership::pingWhoAnswers(const diagnosis::ClusterStatus& status, const JoinFacts& facts) {
    const swim::Node& node = std::as_const(*m_host).dialectNode().node();
    const base::Duration quiet =
        std::max<base::Duration>(kHearsNobody / 2, 2 * node.options().probeInterval);
    if (facts.listedBy == 0 || node.livingCount() <= 2 * (facts.read + 1) ||
        heardOf(node.counters()) != m_heard || m_loop.now() < m_heardAt + quiet) {
        return;
    }
    std::uint32_t left = kPingedInSilence;
    for (const diagnosis::MemberStatus& member : status.members) {
        const swim::Slot row = answersUs(member) && !member.judgement().unread
                                   ? node.table().find(member.name())
                                   : swim::MemberTable::kNone;
        if (row != swim::MemberTable::kNone && node.table().state(row) == swim::State::Alive) {
            m_host->command(/*id=*/0, swim::Ping{std::string(member.name())});
            if (--left == 0) {
                return;
            }
        }
    }
}

void Membership::forgetTheUnheard(const JoinFacts& facts) {
    const swim::Node& node = std::as_const(*m_host).dialectNode().node();
    const std::uint64_t heard = heardOf(node.counters());
    // Nobody owes a word to whom nobody lists yet.
    if (heard != m_heard || (heard == 0 && facts.listedBy == 0)) {
        m_heard = heard;
        m_heardAt = m_loop.now();
        m_isDeaf = false;
        return;
    }
    const auto census = node.census();
    const std::uint64_t believed = census[static_cast<std::size_t>(swim::State::Alive)] +
                                   census[static_cast<std::size_t>(swim::State::Suspect)];
    const base::Duration patience =
        std::max<base::Duration>(kHearsNobody, 3 * node.options().probeInterval);
    // Whether tables still come decides what the silence means, and no round may be due in time.
    const base::Instant halfway = m_heardAt + patience / 2;
    if (facts.othersAlive > 0 && m_loop.now() > halfway &&
        std::max(m_readAt, m_askedInSilence) <= halfway) {
        m_askedInSilence = m_loop.now();
        m_hooks.read({});
    }
    if (m_move == Move::Leaving || m_loop.now() < m_heardAt + patience) {
        return;
    }
    // Where tables come all the same only datagrams are lost.
    const bool reads = m_readAt > halfway;
    m_isDeaf =
        facts.othersAlive > 0 && facts.listedBy + facts.suspectFor > 0 && (reads || m_isDeaf);
    const swim::Slot ours = node.table().find(m_settings.given.name);
    if (m_isDeaf && facts.suspectFor > 0 && ours != swim::MemberTable::kNone &&
        node.table().incarnation(ours) == facts.suspectedAt) {
        // No datagram tells our node of the suspicion, and none would carry its refutation.
        swim::UpdateNode refutation;
        refutation.pushPulls = swim::kAnnouncingPushPulls;
        m_host->command(/*id=*/0, refutation);
    }
    // Whom others list is pinged over streams, and accuses nobody. Of a single other nobody is
    // told, and who was never heard is kept out by something else.
    if (m_isDeaf || heard == 0 || believed < 3) {
        return;
    }
    if (m_reach != Reach::Ignored) {
        // Members are to show that their datagrams arrive before we join.
        m_reach = reads ? Reach::Unknown : Reach::Reached;
    }
    m_heardAt = m_loop.now();
    notice(Notice::Severity::Info,
           base::sentence("We hear nobody any more: we join anew, and accuse nobody when we are "
                          "back."));
    startAnew(m_settings.listen);
}

void Membership::lookForUs() {
    if (m_state.state().kind != observe::ContactState::Kind::Joining || othersAlive() == 0) {
        m_looksAfter = {};
        return;
    }
    const bool waits = m_looksAfter > base::Duration::zero();
    if (waits && m_loop.now() < m_looksAt) {
        return;
    }
    if (waits) {
        m_hooks.read({});
    }
    m_looksAfter = waits ? 2 * m_looksAfter : kLooksForUs;
    m_looksAt = m_loop.now() + m_looksAfter;
}

void Membership::askNamesake() {
    if (m_nameHolder) {
        m_host->command(kNamesake, swim::Ping{m_settings.given.name, m_nameHolder});
    }
}

void Membership::reviveRemains() {
    m_move = Move::Reviving;
    m_moveBegan = m_loop.now();
    m_address.address = *m_remains;
    notice(Notice::Severity::Info,
           base::sentence("Nobody heard the goodbye of our last node at {0}: we say it first, and "
                          "then join.",
                          m_remains->toString()));
    startAnew(m_settings.listen);
}

/// It comes at once, because they ping us there in vain. That others are alive for us says too
/// little: after a sleep it is what we knew before.
void Membership::leaveOnceRevived(bool inCompany) {
    if (m_move == Move::Reviving &&
        ((inCompany && !m_host->joining()) || m_loop.now() > *m_moveBegan + kMoveRevives)) {
        leaveToJoinAnew();
    }
}

void Membership::followAddress(bool inCompany) {
    if (m_move != Move::None && m_remains) {
        return leaveOnceRevived(inCompany);
    }
    if (m_settings.advertise || !m_bound.ip.isUnspecified() ||
        isOurs(interfaceAddresses(), m_address.address.ip)) {
        m_move = m_move == Move::Reviving ? Move::None : m_move;
        return;
    }
    const AddressChoice now = chooseOurs();
    if (now.address.ip.isLoopback()) {
        return;
    }
    if (m_move == Move::None) {
        m_move = Move::Reviving;
        m_moveBegan = m_loop.now();
        notice(Notice::Severity::Info,
               base::sentence("This computer has moved from {0} to {1}: we leave under the old "
                              "address and join under the new one.",
                              m_address.address.toString(), now.address.toString()));
        join();
    } else {
        leaveOnceRevived(inCompany);
    }
}

void Membership::leaveToJoinAnew() {
    m_move = Move::Leaving;
    m_host->stopJoining();
    m_host->command(kMoveLeave, kLeave);
}

void Membership::notice(Notice::Severity severity, base::Words text) {
    m_hooks.tell(Notice{severity, std::move(text)});
}

observe::PayloadLimitsByKind Membership::payloadLimits() const {
    const dialect::DialectNode& dialectNode = std::as_const(*m_host).dialectNode();
    const swim::PayloadLimits room = dialectNode.node().payloadLimits();
    return {room, dialectNode.dialect().payloadLimit(room, "application/octet-stream")};
}

void Membership::warn(const swim::Counters& counters) {
    if (const auto warning = m_warnings.onFigures(counters, m_host->datagramsLost())) {
        notice(Notice::Severity::Warning, *warning);
    }
}

}  // namespace swimscope::session
