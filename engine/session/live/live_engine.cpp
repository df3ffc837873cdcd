#include "engine/session/live/live_engine.h"

#include <string_view>
#include <unordered_set>
#include <utility>

#include "engine/diagnosis/member_from_row.h"
#include "engine/dialect/member_role.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/session/live/command_runner.h"

namespace swimscope::session {

using observe::ContactLevel;

namespace {

/// Where somebody answers under this name; a node of ours that was there before is nobody.
std::optional<base::Endpoint> holderOf(const std::string& name,
                                       const diagnosis::ClusterStatus& status) {
    const diagnosis::MemberStatus* member = status.find(name);
    const bool answers = member && member->verdict() == diagnosis::Verdict::Alive &&
                         !member->judgement().unread && member->recorded() &&
                         !dialect::isSwimscope(member->identity()->meta());
    return answers ? std::optional(member->address()) : std::nullopt;
}

/// An exchange of tables is none: it tells each change that it brings.
bool isAboutMembers(const swim::Event& event) {
    return !std::holds_alternative<swim::ProbeAnswered>(event) &&
           !std::holds_alternative<swim::ProbeFailed>(event) &&
           !std::holds_alternative<swim::MessageReceived>(event) &&
           !std::holds_alternative<swim::Rejected>(event) &&
           !std::holds_alternative<swim::HealthChanged>(event) &&
           !std::holds_alternative<swim::UdpBlocked>(event) &&
           !std::holds_alternative<swim::PushPullDone>(event) &&
           !std::holds_alternative<swim::Outcome>(event);
}

/// What a member does day and night when all is well.
bool isRoutine(const swim::Event* event) {
    const auto* probe = std::get_if<swim::ProbeAnswered>(event);
    return (probe != nullptr && probe->kind == swim::ProbeKind::Direct) ||
           std::get_if<swim::PushPullDone>(event) != nullptr;
}

}  // namespace

LiveEngine::LiveEngine(net::Loop& loop, CheckedSettings settings, Sink sink)
    : m_loop(loop),
      m_settings(std::move(settings)),
      m_unheardNodes(m_settings.given.unheardFolder),
      m_sink(std::move(sink)),
      m_clocks(readClocks(loop.now())) {}

LiveEngine::~LiveEngine() {
    if (m_member && m_afterLeave) {
        // There was no time to wait until somebody answers our goodbye.
        (void)rememberUnheard();
    }
}

base::Status LiveEngine::bind() {
    if (m_settings.given.contact == ContactLevel::Join) {
        if (base::Status status = makeMember(); !status) {
            return status;
        }
    }
    if (m_settings.given.demoNodes > 0) {
        if (base::Status status = makeDemo(); !status) {
            return status;
        }
    }
    m_watch = std::make_unique<ClusterWatch>(
        m_loop, m_settings, [this](observe::Event event) { onWatch(std::move(event)); });
    return m_watch->bind();
}

base::Status LiveEngine::makeDemo() {
    m_demo = std::make_unique<DemoCluster>(m_loop, m_settings.given,
                                           [this](const observe::DemoNode& node) { report(node); });
    base::Status status = m_demo->form();
    if (status) {
        m_settings.given.seeds.push_back(m_demo->seed());
    }
    return status;
}

base::Status LiveEngine::makeMember() {
    m_member = std::make_unique<Membership>(
        m_loop, m_settings,
        Membership::Hooks{
            [this](base::Instant now, dialect::DialectNode::AnyEvent event) {
                onNode(now, std::move(event));
            },
            [this](observe::Event event) { onMember(std::move(event)); },
            [this](const std::string& seed) {
                m_watch->askMyself(watch::Diagnose{seed, {}});
            },
            [this](base::Duration every) { m_watch->askMyself(watch::TakePulses{every}); },
            [this](const base::Words& why) { onLost(why); },
            [this](const std::string& at) {
                if (!at.empty()) {
                    return m_watch->askMyself(watch::Peek{at});
                }
                m_watch->readAgain();
            },
            [this](const base::Endpoint& holder) { onNameTaken(holder); },
            [this](const std::string& name) {
                return m_watch->record().status().find(name) != nullptr;
            },
            [this](const base::Endpoint& address) {
                return m_unheardNodes.endedAt(m_settings.given.name, address);
            },
            [this](const base::Endpoint& agent, std::uint64_t queryLTime) {
                const auto id = static_cast<std::uint32_t>(drawSeed());
                m_watch->askMyself(watch::Enquire{
                    agent,
                    dialect::askForPlace(m_settings.given.name, queryLTime, id, m_watch->address()),
                    static_cast<std::uint8_t>(dialect::SerfType::QueryResponse)});
            }});
    base::Status status = m_member->bind();
    if (!status) {
        m_member.reset();
    }
    return status;
}

void LiveEngine::start() {
    if (m_demo) {
        m_demo->reportNodes();
    }
    if (m_member) {
        startMember();
    } else {
        tellReading();
    }
    m_watch->start();
    m_watch->record().endedUnheard(m_unheardNodes.all());
    tick();
}

void LiveEngine::warnAboutTags() {
    if (auto warning = catalogWarning(m_settings.given)) {
        report(observe::Notice{observe::Notice::Severity::Warning, *std::move(warning),
                               /*persistent=*/true});
    }
}

void LiveEngine::startMember() {
    m_table = NodeTable();
    m_contact = {};
    joinWatch();
    if (!m_settings.given.seeds.empty()) {
        m_member->hasRead(m_watch->record().status());
    }
    warnAboutTags();
    m_member->start(m_settings.given.seeds);
}

void LiveEngine::joinWatch() {
    m_watch->joinedAs(
        m_settings.given.name, m_member->bound(), m_member->address(),
        [this](const watch::GossipMessage& message) {
            if (m_member) {
                m_member->host().overhear(message);
            }
        },
        [this](base::Instant now, const base::Endpoint& asked) { return readNode(now, asked); });
}

watch::ViewRef LiveEngine::readNode(base::Instant now, const base::Endpoint& asked) {
    // Before it is started it does not even know itself.
    const bool runs =
        m_member && std::as_const(*m_member).host().dialectNode().node().livingCount() > 0;
    return runs ? m_table.read(now, m_member->host().dialectNode(), asked) : nullptr;
}

/// Whom the others do not take in is nobody's member: then our node's table is no observer's, and
/// the cluster is shown as to somebody who only reads.
void LiveEngine::onMember(observe::Event event) {
    if (std::holds_alternative<observe::Started>(event) && isIn()) {
        m_watch->nodeMoved(m_settings.given.name, m_member->bound(), m_member->address());
    }
    report(std::move(event));
    // It may have been told in the middle of a look at the record.
    later({}, [](LiveEngine& self) {
        if (self.m_member && self.isIn() != self.m_watch->hasNode()) {
            self.isIn() ? self.joinWatch() : self.m_watch->standsApart(self.m_settings.given.name);
        }
    });
}

bool LiveEngine::isIn() const {
    return m_member && !m_member->unreachable() &&
           m_contact.kind != observe::ContactState::Kind::Refused;
}

void LiveEngine::tellReading() {
    observe::Started started;
    started.address = m_watch->address();
    started.dialect = m_settings.given.dialect;
    started.label = m_settings.given.label;
    started.encrypted = !m_settings.given.keys.empty();
    report(std::move(started));
    m_watch->tellContact();
}

void LiveEngine::execute(swim::CommandId id, Command command) {
    m_stirredAt = m_loop.now();
    CommandRunner(*this, id).run(std::move(command));
}

void LiveEngine::setContact(swim::CommandId id, ContactLevel level) {
    const ContactLevel before = m_settings.given.contact;
    m_waitsForName = false;
    m_saysGoodbye.reset();
    if (m_lowering) {
        m_lowering = level;
        return answer(id, true, base::sentence("we leave first; that holds as soon as we have"));
    }
    if (m_member && m_member->leaving()) {
        return answer(id, false, base::sentence("we are already leaving"));
    }
    if (m_member && m_member->left()) {
        return answer(id, false,
                      base::sentence("we have left, and this session has ended with that: connect "
                                     "anew. To leave and go on reading, say \"contact peek\"."));
    }
    if (level == before && m_member) {
        m_member->joinNow();
        return answer(id, true, base::sentence("the seeds are asked once more"));
    }
    if (level == before) {
        return answer(id, true, base::sentence("that is the contact level already"));
    }
    if (level == ContactLevel::Join) {
        const base::Status status =
            becomeMember(holderOf(m_settings.given.name, m_watch->record().status()));
        return answer(id, static_cast<bool>(status),
                      status ? base::sentence("we join the cluster") : status.error().sentence());
    }
    if (before == ContactLevel::Join) {
        return leaveFor(level, id);
    }
    m_settings.given.contact = level;
    m_watch->setContact(level);
    tellReading();
    answer(id, true, base::sentence("nothing is announced to the cluster"));
}

base::Status LiveEngine::becomeMember(const std::optional<base::Endpoint>& holder) {
    const ContactLevel before = std::exchange(m_settings.given.contact, ContactLevel::Join);
    if (m_unheard) {
        // The others look for our node there.
        m_settings.listen.front().port = m_unheard->at.port;
    } else if (before != ContactLevel::Join && m_settings.bind.port != 0) {
        // The watcher has the port that was given.
        m_settings.listen.front().port = 0;
    }
    base::Status status = holder ? giveWay(*holder) : base::Status();
    status = status ? makeMember() : status;
    if (!status) {
        m_settings.given.contact = before;
        report(observe::Notice{
            observe::Notice::Severity::Error,
            base::sentence("We have not joined, and only read: {0}.", status.error())});
        return status;
    }
    m_unheard.reset();
    m_watch->setContact(ContactLevel::Join);
    startMember();
    if (m_settings.given.seeds.size() > 1) {
        // A new one may lead into another cluster than the one that we have read.
        for (const std::string& seed : m_settings.given.seeds) {
            m_watch->askMyself(watch::Peek{seed});
        }
    }
    // Whatever tables say of an earlier node of ours, this one runs.
    m_table.look(m_loop.now(), m_member->host().dialectNode(), *m_watch);
    return status;
}

std::string LiveEngine::findFreeName() const {
    const auto isFree = [this](const std::string& wanted) {
        const diagnosis::MemberStatus* member = m_watch->record().status().find(wanted);
        return !member || member->verdict() == diagnosis::Verdict::Left ||
               m_unheardNodes.endedAt(wanted, member->address());
    };
    std::string free = defaultNodeName();
    for (int next = 2; free == m_settings.given.name || !isFree(free); ++next) {
        free = defaultNodeName() + "-" + std::to_string(next);
    }
    return free;
}

base::Status LiveEngine::giveWay(const base::Endpoint& holder) {
    std::string& name = m_settings.given.name;
    if (!m_settings.hasDefaultName) {
        return base::Error{base::sentence("the name {0} is taken by {1}: join under another name",
                                          name, holder.toString())};
    }
    const std::string free = findFreeName();
    report(observe::Notice{observe::Notice::Severity::Info,
                           base::sentence("The name {0} is taken by {1}, so we join as {2}.", name,
                                          holder.toString(), free)});
    name = free;
    return {};
}

bool LiveEngine::replaceMember(const std::optional<base::Endpoint>& holder) {
    m_member.reset();
    m_watch->record().judge();
    if (becomeMember(holder)) {
        return true;
    }
    m_lowering = ContactLevel::Peek;
    lowered();
    return false;
}

/// The watcher is in the middle of telling it.
void LiveEngine::onNameTaken(const base::Endpoint& holder) {
    later({}, [holder](LiveEngine& self) {
        if (self.m_member && !self.m_member->leaving() && !self.m_member->left()) {
            self.m_waitsForName = !self.replaceMember(holder);
        }
    });
}

void LiveEngine::renameAfterConflict(const base::Endpoint& claimant) {
    if (!m_member || m_member->leaving() || m_member->left()) {
        return;
    }
    LiveSettings& given = m_settings.given;
    const std::string free = findFreeName();
    report(observe::Notice{
        observe::Notice::Severity::Warning,
        base::sentence("Name conflict: the agent at {1} also uses the name {0}. The local node "
                       "rejoins as {2}. Check that agent: if it has stopped gossiping, restart it "
                       "about a minute after {0} is listed as failed.",
                       given.name, claimant.toString(), free),
        /*persistent=*/true});
    given.name = free;
    // Peers keep gossiping to this address, so the new node must decode Serf from the start.
    given.dialect = "serf";
    given.keys = std::as_const(*m_member).host().dialectNode().node().security().keyring.keys();
    m_settings.hasDefaultName = true;
    m_watch->left();
    if (replaceMember(std::nullopt) && given.seeds.empty()) {
        m_member->hasRead(m_watch->record().status());
    }
}

/// Whoever had our name was an earlier start of this program, which was still leaving. The name of
/// anybody else is not taken over.
void LiveEngine::joinWhenFree() {
    const auto* holder =
        m_waitsForName ? m_watch->record().status().find(m_settings.given.name) : nullptr;
    if (holder != nullptr && holder->swimscope() && holder->verdict() == diagnosis::Verdict::Left) {
        m_waitsForName = false;
        // A failure is told.
        (void)becomeMember(std::nullopt);
    }
}

void LiveEngine::addSeeds(const std::vector<std::string>& seeds) {
    std::vector<std::string>& all = m_settings.given.seeds;
    all.insert(all.begin(), seeds.begin(), seeds.end());
}

void LiveEngine::sayGoodbyeAgain() {
    using Kind = observe::ContactState::Kind;
    const bool stays = m_member && !m_member->leaving() && !m_member->left();
    if (m_saysGoodbye && stays &&
        (m_contact.kind == Kind::Joined || m_contact.kind == Kind::Refused)) {
        return leaveFor(*std::exchange(m_saysGoodbye, std::nullopt), kFinalLeave);
    }
    if (!m_unheard || !m_unheard->othersAreBack || m_member) {
        return;
    }
    m_watch->record().judge();
    const auto* ours = m_watch->record().status().find(m_settings.given.name);
    if (ours == nullptr || ours->verdict() == diagnosis::Verdict::Left) {
        m_unheard.reset();
        return;
    }
    report(
        observe::Notice{observe::Notice::Severity::Info,
                        base::sentence("Nobody heard our goodbye, and the others miss us: we join "
                                       "for a moment and say it again.")});
    const ContactLevel level = m_settings.given.contact;
    if (becomeMember(std::nullopt)) {
        m_saysGoodbye = level;
    } else {
        // That is told, and once is enough.
        m_unheard.reset();
    }
}

/// The node has left: what it knew stays in the record, and the watcher goes on.
void LiveEngine::lowered() {
    m_member.reset();
    const ContactLevel chosen = *std::exchange(m_lowering, std::nullopt);
    m_settings.given.contact = std::min(chosen, ContactLevel::Tap);
    m_watch->left();
    m_watch->setContact(m_settings.given.contact);
    tellReading();
    if (chosen == ContactLevel::Join) {
        // Somebody thought better of it while we left; a failure is told.
        (void)becomeMember(holderOf(m_settings.given.name, m_watch->record().status()));
    }
}

void LiveEngine::onLost(const base::Words& why) {
    report(observe::Notice{
        observe::Notice::Severity::Error,
        base::sentence("We are no longer a member, and only read: {0}.", why.sentence())});
    m_lowering = ContactLevel::Tap;
    lowered();
}

base::Status LiveEngine::rememberUnheard() {
    if (!m_member->leftUnheard()) {
        return {};
    }
    const auto now = std::chrono::system_clock::now();
    diagnosis::UnheardNode ours;
    ours.node = {m_settings.given.name, m_member->address(), diagnosis::Verdict::Dead, now, now};
    for (const diagnosis::MemberStatus& member : m_watch->record().status().members) {
        if (ours.company.size() < kMaxLastKnown && !member.swimscope() &&
            !member.address().ip.empty() && member.verdict() != diagnosis::Verdict::Left) {
            ours.company.push_back(
                {std::string(member.name()), member.address(), member.verdict(), now, now});
        }
    }
    return m_unheardNodes.keep(std::move(ours));
}

/// What was read before a goodbye tells nothing of it.
void LiveEngine::forgetTheHeard() {
    const bool mayTell = !m_member || m_contact.kind == observe::ContactState::Kind::Joined;
    if (!m_unheard && mayTell) {
        m_unheardNodes.follow(m_watch->record().status());
    }
}

void LiveEngine::finish(std::function<void()> done) {
    if (!m_member) {
        forgetTheHeard();
        m_watch->close();
        return done();
    }
    m_lowering.reset();
    m_afterLeave = [this, done = std::move(done)] {
        // Nobody is there any more to hear of a failure.
        (void)rememberUnheard();
        done();
    };
    if (m_member->left()) {
        goOnWhenDrained(m_loop.now() + kExitDrain);
    } else if (!m_member->leaving()) {
        beginLeave(kFinalLeave);
    }
}

void LiveEngine::leaveFor(ContactLevel level, swim::CommandId id) {
    m_lowering = level;
    m_afterLeave = [this] {
        if (const base::Status kept = rememberUnheard(); !kept) {
            report(observe::Notice{observe::Notice::Severity::Warning, kept.error().sentence()});
        }
        if (m_member->leftUnheard()) {
            m_unheard = UnheardGoodbye{{m_member->address().ip, m_member->bound().port}};
        }
        lowered();
    };
    beginLeave(id);
}

void LiveEngine::beginLeave(swim::CommandId id) {
    if (!m_lowering) {
        m_watch->close();
    }
    // Whoever joins again in this session has the keys of now.
    m_settings.given.keys =
        std::as_const(*m_member).host().dialectNode().node().security().keyring.keys();
    m_member->leave(id, m_watch->record().status());
}

void LiveEngine::goOnWhenDrained(base::Instant end) {
    if (!m_afterLeave) {
        return;
    }
    if (!m_member || m_member->host().idle() || m_loop.now() >= end) {
        return std::exchange(m_afterLeave, {})();
    }
    later(kExitPoll, [end](LiveEngine& self) { self.goOnWhenDrained(end); });
}

observe::Roster LiveEngine::roster() const {
    observe::Roster roster;
    std::unordered_set<std::string_view> listed;
    if (isIn()) {
        roster.members = std::as_const(*m_member).host().dialectNode().node().members();
        for (const swim::Member& member : roster.members) {
            listed.insert(member.name());
        }
    }
    for (const diagnosis::MemberStatus& member : m_watch->record().status().members) {
        const bool troubled = member.verdict() != diagnosis::Verdict::Alive;
        if (!isIn() || (troubled && !listed.contains(member.name()))) {
            roster.members.push_back(diagnosis::memberOf(member));
        }
    }
    return roster;
}

/// While we are a member, what the others' tables hold comes as verdicts, so that nobody takes them
/// for our node's own.
void LiveEngine::onWatch(observe::Event event) {
    const auto* examined = std::get_if<observe::Diagnosed>(&event);
    if (m_member && examined != nullptr && examined->id >= ClusterWatch::kOwnIds) {
        return m_member->examined(*examined->finding);
    }
    const auto* watched = std::get_if<watch::Event>(&event);
    const auto* answered = watched == nullptr ? nullptr : std::get_if<watch::Answered>(watched);
    if (m_member && answered != nullptr && !answered->view->partial) {
        m_member->read(*answered->view);
    }
    if (m_unheard && answered != nullptr && answered->view->asked.ip != m_unheard->at.ip) {
        m_unheard->othersAreBack = true;
    }
    const auto* heard = std::get_if<watch::Heard>(watched);
    if (const auto place = heard != nullptr && heard->kind == watch::GossipKind::User
                               ? dialect::readPlace(heard->bytes)
                               : std::nullopt) {
        return m_member ? m_member->handleLookup(*place) : void();
    }
    const auto* pulse = watched == nullptr ? nullptr : std::get_if<watch::PulseTaken>(watched);
    // That our own node reaches us tells nothing of the others.
    if (m_member && pulse != nullptr && pulse->node != m_settings.given.name) {
        // The node is in the middle of nothing, the watcher is.
        later({}, [](LiveEngine& self) {
            if (self.m_member) {
                self.m_member->pinged();
            }
        });
    }
    if (isIn() && watched != nullptr &&
        (answered != nullptr || std::holds_alternative<watch::Unanswered>(*watched))) {
        return;
    }
    report(std::move(event));
}

void LiveEngine::onNode(base::Instant now, dialect::DialectNode::AnyEvent event) {
    if (!isRoutine(std::get_if<swim::Event>(&event))) {
        m_stirredAt = now;
    }
    if (auto* spoken = std::get_if<dialect::Event>(&event)) {
        const auto* query = std::get_if<dialect::Query>(spoken);
        if (query != nullptr && query->conflictsWith) {
            // The node cannot be destroyed in its own callback, and several votes may be queued.
            later({}, [name = m_settings.given.name, at = *query->conflictsWith](LiveEngine& self) {
                if (self.m_settings.given.name == name) {
                    self.renameAfterConflict(at);
                }
            });
        }
        const auto* sent = std::get_if<dialect::UserEvent>(spoken);
        return !sent || m_told.userEvents.add(*sent) ? report(std::move(*spoken)) : void();
    }
    swim::Event& said = std::get<swim::Event>(event);
    if (isAboutMembers(said)) {
        m_watch->wake();
    }
    if (isIn()) {
        m_watch->record().hear(now, said);
    }
    if (auto* joined = std::get_if<swim::Joined>(&said)) {
        return keepArrivals({std::move(joined->member)});
    }
    if (auto* arrived = std::get_if<swim::Arrived>(&said)) {
        return keepArrivals(std::move(arrived->members));
    }
    if (const auto* outcome = std::get_if<swim::Outcome>(&said)) {
        const swim::Outcome copy = *outcome;
        if (copy.id != 0 && copy.id < MemberHost::kOwnIds) {
            report(std::move(said));
        }
        if (copy.final && m_member->left()) {
            onLeft(copy);
        }
        return;
    }
    // What a message means is the dialect's to say; its bare bytes would say it twice. Nor is it
    // news that the watcher beside us reads our table.
    const auto* exchange = std::get_if<swim::PushPullDone>(&said);
    const bool ownReading = exchange != nullptr && m_watch->dials(exchange->peer);
    // Somebody else with our name is told as a finding.
    const auto* answered = std::get_if<swim::ProbeAnswered>(&said);
    const bool namesake = answered != nullptr && answered->node == m_settings.given.name;
    if (!ownReading && !namesake && !std::holds_alternative<swim::MessageReceived>(said)) {
        report(std::move(said));
    }
}

void LiveEngine::onLeft(const swim::Outcome& outcome) {
    if (!m_lowering && !m_ended) {
        m_ended = true;
        const base::Words done = m_member->isOutside()
                                     ? base::sentence("Ended; no cluster had taken us in.")
                                     : base::sentence("Left the cluster.");
        report(observe::Ended{outcome.ok ? done : outcome.text});
    }
    // The node is in the middle of telling us.
    later({}, [](LiveEngine& self) { self.goOnWhenDrained(self.m_loop.now() + kExitDrain); });
}

void LiveEngine::keepArrivals(std::vector<swim::Member> members) {
    if (m_arrivals.empty()) {
        m_arrivals = std::move(members);
        return later(kArrivalsTogether, [](LiveEngine& self) { self.tellArrivals(); });
    }
    std::move(members.begin(), members.end(), std::back_inserter(m_arrivals));
}

observe::Report LiveEngine::reportOf(observe::Event event) const {
    return {0, m_loop.now(), std::chrono::system_clock::now(), std::move(event)};
}

void LiveEngine::tellRoutine() {
    for (observe::Report& report : m_routine) {
        m_sink(std::move(report));
    }
    m_routine.clear();
}

void LiveEngine::tellArrivals() {
    tellRoutine();
    std::vector<swim::Member> members = std::exchange(m_arrivals, {});
    if (members.size() >= kManyArrivals) {
        return m_sink(reportOf(swim::Event(swim::Arrived{std::move(members)})));
    }
    for (swim::Member& member : members) {
        m_sink(reportOf(swim::Event(swim::Joined{std::move(member)})));
    }
}

void LiveEngine::report(observe::Event event) {
    if (isRoutine(std::get_if<swim::Event>(&event)) && rests() && m_routine.size() < kMaxRoutine) {
        return m_routine.push_back(reportOf(std::move(event)));
    }
    tellArrivals();
    if (const auto* contact = std::get_if<observe::ContactState>(&event)) {
        m_contact = *contact;
    }
    m_sink(reportOf(std::move(event)));
}

void LiveEngine::answer(swim::CommandId id, bool ok, base::Words text) {
    report(swim::Event(swim::Outcome{id, /*final=*/true, ok, std::move(text), {}}));
}

observe::NodeFigures LiveEngine::figures() const {
    const MemberHost& host = std::as_const(*m_member).host();
    const swim::Node& node = host.dialectNode().node();
    return {node.counters(),
            m_dropped(),
            host.datagramsLost(),
            node.census(),
            0,
            node.security().encryptionEnabled(),
            m_member->payloadLimits()};
}

bool LiveEngine::rests() const {
    return m_watch->rests() && m_loop.now() >= m_stirredAt + kHealthyInterval;
}

void LiveEngine::tick() {
    // While this computer slept the others have given us up.
    if (m_clocks.slept(readClocks(m_loop.now())) && m_member) {
        m_watch->wake();
        m_member->woke();
    }
    if (!rests() || m_loop.now() >= m_lookedAt + kHealthyInterval - kTrafficInterval / 2) {
        look();
    }
    later(m_member ? m_member->host().restUntilTick() : kTrafficInterval,
          [](LiveEngine& self) { self.tick(); });
}

void LiveEngine::look() {
    m_lookedAt = m_loop.now();
    m_watch->look();
    joinWhenFree();
    sayGoodbyeAgain();
    forgetTheHeard();
    m_watch->record().reached(!m_member || !(m_member->unreachable() || m_member->deaf()));
    if (m_member) {
        if (!m_member->left()) {
            m_table.look(m_loop.now(), m_member->host().dialectNode(), *m_watch);
        }
        m_member->look(*m_watch->record().heldStatus());
        m_member->warn(std::as_const(*m_member).host().dialectNode().node().counters());
        if (m_settings.given.tellsFigures) {
            const observe::NodeFigures now = figures();
            if (!(now.counters == m_reported.counters) || now.lost != m_reported.lost ||
                !(now.payloadLimits == m_reported.payloadLimits)) {
                m_reported = now;
                report(now);
            }
        }
    }
    tellRoutine();
}

void LiveEngine::later(base::Duration delay, std::function<void(LiveEngine&)> work) {
    m_loop.after(delay, [weak = std::weak_ptr<LiveEngine*>(m_self), work = std::move(work)] {
        if (const auto alive = weak.lock()) {
            work(**alive);
        }
    });
}

}  // namespace swimscope::session
