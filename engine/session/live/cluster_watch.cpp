#include "engine/session/live/cluster_watch.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/diagnosis/member_from_row.h"
#include "engine/net/own_address.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/session/live/address_choice.h"

namespace swimscope::session {

namespace {

/// Where our node is reached from this computer: what others are told may be an address of the
/// network's that leads nowhere from within.
std::string seedOfOurs(const base::Endpoint& bound, const base::Endpoint& advertised) {
    const std::vector<base::IpAddress> ours = interfaceAddresses();
    if (std::find(ours.begin(), ours.end(), advertised.ip) != ours.end()) {
        return advertised.toString();
    }
    return base::Endpoint{bound.ip.isUnspecified() ? base::IpAddress::v4(127, 0, 0, 1) : bound.ip,
                          bound.port}
        .toString();
}

/// A seed may name who is expected there, for a member that wants names.
std::string withoutName(const std::string& seed) {
    return seed.substr(seed.find('/') + 1);
}

/// Measured links show what it is, or that it is over.
bool linksTell(diagnosis::CauseCode cause) {
    using diagnosis::CauseCode;
    switch (cause) {
        case CauseCode::Doubted:
        case CauseCode::FalseAccuser:
        case CauseCode::Flapping:
        case CauseCode::Split:
        case CauseCode::CutOff:
        case CauseCode::Lossy:
        case CauseCode::LinkBroken:
        case CauseCode::LinkOneWay:
            return true;
        default:
            return false;
    }
}

/// Something is wrong or undecided, and it may be that only tables tell how it goes on.
bool isTroubled(const diagnosis::ClusterStatus& status) {
    return status.headline.severity != diagnosis::Severity::Info || status.undecidedUntil;
}

}  // namespace

ClusterWatch::ClusterWatch(net::Loop& loop, CheckedSettings settings, Tell tell)
    : m_loop(loop),
      m_settings(std::move(settings)),
      m_tell(std::move(tell)),
      m_record(loop, m_settings.given.recordFile, m_tell),
      m_lost(drawSeed()),
      m_findsLost(m_settings.given.findsLost || m_settings.given.contact != ContactLevel::Peek),
      m_levelSince(loop.now()) {}

ClusterWatch::~ClusterWatch() = default;

base::Status ClusterWatch::bind() {
    auto sockets = bindSockets();
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    auto security = makeSecurity(m_settings.given);
    if (!security) {
        return base::Error{security.error()};
    }
    m_bound = (*sockets)->local();
    m_self = ownAddress(m_bound);
    watch::Options options;
    options.self = m_self;
    options.otherSelf = otherSelf();
    options.strangers = m_settings.given.everywhere ? options.strangers : kMaxStrangers;
    if (m_settings.given.tuneWatch) {
        m_settings.given.tuneWatch(options);
    }
    m_watcher = std::make_unique<watch::Watcher>(options, *std::move(security), drawSeed());
    const std::string& dns = m_settings.given.dnsConfig;
    m_driver = std::make_unique<net::Driver>(
        m_loop, *std::move(sockets), *m_watcher, [this](base::Instant now) { drain(now); },
        dns.empty() ? net::kResolvConf : dns);
    return {};
}

/// Unless we are told better, one socket for both families, where this computer has both.
base::Result<std::unique_ptr<net::Sockets>> ClusterWatch::bindSockets() {
    if (m_settings.bind.ip.isUnspecified() && m_settings.bind.port == 0) {
        auto both = net::Sockets::bind(m_loop, {base::IpAddress::parse("::").value(), 0});
        if (both) {
            return both;
        }
    }
    return net::Sockets::bind(m_loop, m_settings.bind);
}

/// Where members can ping us: what the settings say, the bound address, or the one by which packets
/// leave for the cluster.
base::Endpoint ClusterWatch::ownAddress(base::Endpoint bound) const {
    if (bound.ip.isUnspecified() && !m_settings.advertise && m_settings.towards) {
        if (const auto source = net::sourceTowards(*m_settings.towards)) {
            return {*source, bound.port};
        }
    }
    if (bound.ip.isUnspecified()) {
        bound.ip = m_settings.bind.ip;
    }
    std::optional<base::Endpoint> told = m_settings.advertise;
    if (told && m_settings.given.contact == ContactLevel::Join) {
        // The port is our node's.
        told->port = 0;
    }
    const bool chooses = bound.ip.isUnspecified() && !told;
    return chooseAddress(bound, told,
                         chooses ? interfaceAddresses() : std::vector<base::IpAddress>(),
                         !m_settings.given.keys.empty())
        .address;
}

/// Members of a name with addresses of both families are asked from each of them.
std::optional<base::Endpoint> ClusterWatch::otherSelf() const {
    if (m_settings.advertise || !m_bound.ip.isV6() || !m_bound.ip.isUnspecified()) {
        return std::nullopt;
    }
    // Addresses of documentation (RFC 5737, RFC 3849): no route but the default one leads there.
    const auto world = base::IpAddress::parse(m_self.ip.isV4() ? "2001:db8::1" : "192.0.2.1");
    const base::Endpoint other =
        chooseAddress(m_bound, std::nullopt, interfaceAddresses(), false, world).address;
    const bool isOther = other.ip.isV4() != m_self.ip.isV4() && !other.ip.isLoopback();
    return isOther ? std::optional(other) : std::nullopt;
}

void ClusterWatch::start() {
    m_record.start();
    m_record.liveAt(interfaceAddresses());
    seekTheKnown();
    m_driver->start();
    m_started = true;
    if (m_settings.given.begins) {
        sweepOn();
    }
}

void ClusterWatch::sweepOn() {
    m_rests = false;
    askMyself(watch::Sweep{{}, m_settings.given.every});
}

void ClusterWatch::setContact(ContactLevel level) {
    const bool onlyRead = m_settings.given.contact == ContactLevel::Peek;
    m_levelSince = m_loop.now();
    m_settings.given.contact = level;
    m_findsLost = m_settings.given.findsLost || level != ContactLevel::Peek;
    if (level == ContactLevel::Tap && m_answered) {
        tap();
    } else if (!onlyRead && level != ContactLevel::Tap) {
        // Sweeps go on; everything that sends more ends with this.
        askMyself(watch::Stop{});
        sweepOn();
    }
}

std::size_t ClusterWatch::living() const {
    const auto& members = m_record.status().members;
    return static_cast<std::size_t>(
        std::count_if(members.begin(), members.end(), [](const auto& member) {
            return member.verdict() == diagnosis::Verdict::Alive ||
                   member.verdict() == diagnosis::Verdict::Suspect;
        }));
}

void ClusterWatch::tellContact() {
    if (m_settings.given.contact == ContactLevel::Join) {
        return;
    }
    observe::ContactState state;
    state.level = m_settings.given.contact;
    state.since = m_levelSince;
    state.measured = m_measuring ? static_cast<std::uint32_t>(living()) : 0;
    if (m_measuring) {
        state.text = base::sentence(
            "We ping {0} members and have them ping each other. Nothing is announced to the "
            "cluster.",
            state.measured);
    } else if (state.level == ContactLevel::Tap) {
        state.text = base::sentence("We read and ping. Nothing is announced to the cluster.");
    } else {
        state.text = base::sentence("We only read. Nothing is announced to the cluster.");
    }
    m_tell(std::move(state));
}

void ClusterWatch::tap() {
    askMyself(watch::Tap{});
    askMyself(watch::TakePulses{});
}

void ClusterWatch::joinedAs(const std::string& name, const base::Endpoint& bound,
                            const base::Endpoint& advertised, PassGossip pass, ReadNode read) {
    m_apart.clear();
    m_record.joinedAs(name);
    m_passGossip = std::move(pass);
    m_readNode = std::move(read);
    m_watcher->keepGossip(true);
    setOwnNode(seedOfOurs(bound, advertised));
    readAnew();
}

void ClusterWatch::nodeMoved(const std::string& name, const base::Endpoint& bound,
                             const base::Endpoint& advertised) {
    std::string now = seedOfOurs(bound, advertised);
    if (m_ownNode.empty() || now == m_ownNode) {
        return;
    }
    m_record.left(m_ownNode);
    setOwnNode(std::move(now));
    m_record.joinedAs(name);
    readAnew();
}

void ClusterWatch::setOwnNode(std::string place) {
    m_ownNode = std::move(place);
    const auto at = base::Endpoint::parse(m_ownNode);
    m_watcher->setOwnNode(
        at.value_or(base::Endpoint{}),
        at ? [this, asked = *at](base::Instant now) { return m_readNode(now, asked); }
           : std::function<watch::ViewRef(base::Instant)>());
}

void ClusterWatch::readAgain() {
    if (!m_manyWait) {
        readAnew();
    }
}

void ClusterWatch::wake() {
    if (m_rests) {
        // The node is in the middle of telling it.
        m_rests = false;
        later({}, [](ClusterWatch& self) { self.readAnew(); });
    }
}

void ClusterWatch::readAnew() {
    if (m_started && m_settings.given.begins) {
        m_manyWait = false;
        sweepOn();
    }
}

void ClusterWatch::standsApart(const std::string& name) {
    left();
    m_apart = name;
}

void ClusterWatch::left() {
    m_apart.clear();
    m_watcher->keepGossip(false);
    m_record.left(m_ownNode);
    setOwnNode({});
    // Whoever holds our name was lost with our node, until it is read again.
    m_record.judge();
    readAnew();
}

/// Whoever the seeds do not know any more may live on the other side of a split.
void ClusterWatch::seekTheKnown() {
    std::size_t left = kMaxKnownSought;
    for (const diagnosis::MemberStatus& member : m_record.status().members) {
        if (left > 0 && member.verdict() != diagnosis::Verdict::Left &&
            !member.address().ip.empty()) {
            --left;
            m_known.push_back(member.address().toString());
        }
    }
}

void ClusterWatch::close() {
    askMyself(watch::Stop{});
    m_record.close();
}

void ClusterWatch::ask(watch::CommandId id, watch::Command command) {
    if (auto* sweep = std::get_if<watch::Sweep>(&command)) {
        if (sweep->seeds.empty()) {
            sweep->every = m_settings.given.every;
            sweep->restsWhenQuiet = m_settings.given.restsWhenQuiet && !m_keptAwake;
            std::transform(m_settings.given.seeds.begin(), m_settings.given.seeds.end(),
                           std::back_inserter(sweep->seeds), withoutName);
            if (!m_ownNode.empty()) {
                sweep->seeds.push_back(m_ownNode);
            }
        }
        sweep->seeds.insert(sweep->seeds.end(), m_known.begin(), m_known.end());
    }
    if (std::holds_alternative<watch::MeasureLinks>(command)) {
        m_links = id;
        m_unlinked.clear();
    } else if (std::holds_alternative<watch::Stop>(command)) {
        // What was stopped is not begun again.
        m_unlinked.clear();
        m_rests = false;
        m_keptAwake = false;
    } else if (auto* examination = std::get_if<watch::Diagnose>(&command)) {
        m_examinations.insert(id);
        if (examination->back || m_settings.given.contact == ContactLevel::Join) {
            examination->versions = announcedVersions(m_settings.given);
        }
    } else if (std::holds_alternative<watch::Peek>(command) && id < kOwnIds) {
        m_peek = id;
    }
    m_watcher->command(m_loop.now(), id, std::move(command));
    m_driver->flush();
}

void ClusterWatch::askMyself(watch::Command command) {
    ask(++m_lastOwn, std::move(command));
}

void ClusterWatch::drain(base::Instant now) {
    m_watcher->takeGossip(m_gossip);
    for (const watch::GossipMessage& message : std::exchange(m_gossip, {})) {
        m_passGossip(message);
    }
    m_watcher->takeEvents(m_events);
    for (watch::Event& event : std::exchange(m_events, {})) {
        onEvent(now, std::move(event));
    }
}

void ClusterWatch::onEvent(base::Instant now, watch::Event event) {
    if (const auto* outcome = std::get_if<watch::Outcome>(&event)) {
        return onOutcome(*outcome);
    }
    if (const auto* examined = std::get_if<watch::Examined>(&event)) {
        return onExamined(*examined);
    }
    if (const auto* heard = std::get_if<watch::Heard>(&event)) {
        if (auto found = m_lost.heard(*heard)) {
            later({}, [seek = *std::move(found)](ClusterWatch& self) { self.askMyself(seek); });
            return m_tell(std::move(event));
        }
    }
    const auto* seen = std::get_if<watch::Answered>(&event);
    const auto* pinged = std::get_if<watch::Pinged>(&event);
    if (!m_apart.empty() && ((seen != nullptr && seen->view->observer == m_apart) ||
                             (pinged != nullptr && pinged->node == m_apart))) {
        return;
    }
    if (seen == nullptr || !isForeign(*seen->view)) {
        m_record.hear(now, event);
    }
    if (const auto* answered = std::get_if<watch::Answered>(&event)) {
        if (!m_settings.towards && answered->view->observer != m_settings.given.name) {
            // The seed's name may have led to either family.
            m_settings.towards = answered->view->asked.ip;
            followAddress();
        }
        m_read = answered->view;
        m_lost.answered(answered->view);
        onAnswer(*answered->view);
    } else if (const auto* silent = std::get_if<watch::Unanswered>(&event)) {
        onSilence(silent->asked);
    } else if (const auto* progress = std::get_if<watch::SweepProgress>(&event)) {
        onProgress(*progress);
    } else if (const auto* link = std::get_if<watch::LinkProbed>(&event);
               link != nullptr && link->verdict == watch::LinkProbed::Verdict::DoesNot) {
        m_unlinked.insert({link->from, link->to});
    }
    m_tell(std::move(event));
}

/// What a contact did becomes what is wrong with it before anybody hears of it.
void ClusterWatch::onExamined(const watch::Examined& examined) {
    m_examined = {examined.id, diagnosis::examine(*examined.chart)};
    const diagnosis::ContactFinding& finding = *m_examined.finding;
    // Who asked for an examination alone wants to hear of it, and no more. Each key gets its turn,
    // so that members who read different ones do not have us go to and fro.
    const bool reads = m_settings.given.begins ? examined.id >= kOwnIds && m_ownNode.empty()
                                               : m_watcher->counters().failed > 0;
    if (finding.key && reads && m_keyChanges + 1 < m_settings.given.keys.size()) {
        m_examined.mended = true;
        m_otherKey = m_otherKey ? m_otherKey : finding;
    }
    m_tell(m_examined);
}

void ClusterWatch::setSecurity(wire::Security security) {
    m_settings.given.keys = security.keyring.keys();
    m_watcher->setSecurity(std::move(security));
}

void ClusterWatch::useOtherKey() {
    const diagnosis::ContactFinding finding = *std::exchange(m_otherKey, std::nullopt);
    auto security = makeSecurity(m_settings.given);
    if (!security || !security->keyring.use(security->keyring.keys().at(*finding.key))) {
        return;
    }
    ++m_keyChanges;
    setSecurity(*std::move(security));
    m_tell(observe::Notice{observe::Notice::Severity::Warning,
                           base::sentence("{0} We go on with that key.", finding.text)});
    if (m_settings.given.begins) {
        later({}, [](ClusterWatch& self) { self.sweepOn(); });
    }
}

void ClusterWatch::onOutcome(const watch::Outcome& outcome) {
    if (m_examinations.erase(outcome.id) > 0 && m_examinations.empty() && m_otherKey) {
        useOtherKey();
    }
    if (outcome.id == m_links) {
        if (std::exchange(m_measuring, !outcome.final) == outcome.final) {
            tellContact();
        }
        // One lost answer proves nothing: who asked once wants to know whether it was one.
        if (outcome.final && outcome.id < kOwnIds && !m_unlinked.empty()) {
            later({}, [among = std::exchange(m_unlinked, {})](ClusterWatch& self) {
                self.askMyself(watch::MeasureLinks{{}, among});
            });
        }
    }
    if (outcome.id >= kOwnIds) {
        return;
    }
    // Whoever waits for the end of a command has then heard what it showed and cost.
    m_record.judge();
    tellCost();
    if (outcome.ok && outcome.id == m_peek && m_read) {
        // Whoever typed it reads the table itself, and not only how long it is.
        observe::Roster table;
        table.id = outcome.id;
        for (const watch::Row& row : m_read->rows) {
            table.members.push_back(diagnosis::memberOf(row, row.belief));
        }
        m_tell(std::move(table));
    }
    const bool examined = outcome.id == m_examined.id;
    const diagnosis::ContactFinding& finding = *m_examined.finding;
    m_tell(swim::Event(swim::Outcome{outcome.id,
                                     outcome.final,
                                     examined ? finding.healthy() : outcome.ok,
                                     examined ? base::Words(finding.text) : outcome.text,
                                     {}}));
}

/// Somebody looked at another cluster by hand: it is shown, and is no part of ours.
bool ClusterWatch::isForeign(const watch::View& view) const {
    const diagnosis::ClusterStatus& status = m_record.status();
    const auto isSeed = [&view](const auto& seed) { return seed.first == view.asked; };
    return m_settings.given.begins && !status.members.empty() && m_settings.named.empty() &&
           std::none_of(m_settings.places.begin(), m_settings.places.end(), isSeed) &&
           std::none_of(view.rows.begin(), view.rows.end(), [&status](const watch::Row& row) {
               return status.find(row.name()) != nullptr;
           });
}

void ClusterWatch::onAnswer(const watch::View& view) {
    m_diagnosed.erase(view.asked);
    m_diagnosed.erase(base::Endpoint{});
    if (view.tcpOnly && !std::exchange(m_tcpOnly, true)) {
        m_tell(observe::Notice{
            observe::Notice::Severity::Info,
            base::sentence("This cluster speaks over TCP only, as Loki, Mimir, Tempo and Cortex "
                           "do: pings and links are not measured.")});
    }
    const bool first = !std::exchange(m_answered, true);
    if (first && m_settings.given.contact == ContactLevel::Tap && m_settings.given.begins) {
        later({}, [](ClusterWatch& self) { self.tap(); });
    }
}

/// A seed that does not answer is examined once, until it does, whoever else may answer.
void ClusterWatch::onSilence(const base::Endpoint& at) {
    // Why a seed is silent is our node's to tell, which joins by it.
    if (!m_ownNode.empty()) {
        return;
    }
    for (const auto& [place, seed] : m_settings.places) {
        if (m_settings.given.begins && place == at && m_diagnosed.insert(place).second) {
            later({}, [text = seed](ClusterWatch& self) {
                self.askMyself(watch::Diagnose{text, {}});
            });
        }
    }
}

/// Whoever hears that a round is over has heard what it showed. Where a seed by name lives only the
/// watcher knows: it is examined when nobody at all answers.
void ClusterWatch::onProgress(const watch::SweepProgress& progress) {
    m_manyWait = !progress.done && progress.asked < progress.known;
    if (!progress.done) {
        return;
    }
    m_rests = progress.every > m_settings.given.every;
    m_record.judgeNews();
    if (std::exchange(m_leftAlone, progress.leftAlone) != progress.leftAlone &&
        progress.leftAlone > 0) {
        // A watcher counts no further than it could ask.
        const std::string count = std::to_string(progress.leftAlone) +
                                  (m_record.status().members.size() > watch::kMaxHosts ? "+" : "");
        m_tell(observe::Notice{
            observe::Notice::Severity::Warning,
            base::sentence(
                "{0} members outside of the seeds' networks were not asked, because "
                "tables can send us to anybody. \"sweep everywhere\" in the console asks them, "
                "and so does swimscope-node sweep --everywhere.",
                count)});
    }
    if (progress.answered > 0 || !m_settings.given.begins || !m_ownNode.empty()) {
        return;
    }
    if (!m_settings.named.empty() && m_diagnosed.insert(base::Endpoint{}).second) {
        later({}, [](ClusterWatch& self) {
            for (const std::string& seed : self.m_settings.named) {
                self.askMyself(watch::Diagnose{seed, {}});
            }
        });
    }
}

void ClusterWatch::measureInDoubt() {
    const diagnosis::ClusterStatus& status = m_record.status();
    const bool doubt =
        std::any_of(status.findings.begin(), status.findings.end(),
                    [](const diagnosis::Finding& finding) { return linksTell(finding.cause); });
    if (doubt && status.members.size() <= kMaxMeasuredInDoubt && status.islands.empty() &&
        (!m_measured || m_loop.now() > *m_measured + kMeasureInDoubt)) {
        m_measured = m_loop.now();
        askMyself(watch::MeasureLinks{});
    }
}

base::Sentence ClusterWatch::findLost() {
    m_findsLost = true;
    askForTheLost();
    return m_lost.count() == 0
               ? base::sentence("nobody is gone whose address is not known")
               : base::counted(m_lost.count(), "agents are asked where {0} member is",
                               "agents are asked where {0} members are");
}

void ClusterWatch::askForTheLost() {
    if (m_lost.look(m_record.status())) {
        for (watch::Enquire& question : m_lost.ask(m_loop.now(), m_self)) {
            askMyself(std::move(question));
        }
    }
}

/// This computer may have moved to another network.
void ClusterWatch::followAddress() {
    m_record.liveAt(interfaceAddresses());
    if (const base::Endpoint self = ownAddress(m_bound); self != m_self) {
        m_self = self;
        m_watcher->setSelf(self, otherSelf());
    }
}

bool ClusterWatch::rests() const {
    return m_rests && !isTroubled(m_record.status());
}

void ClusterWatch::look() {
    m_record.look();
    if (m_settings.given.tellsFigures) {
        tellCost();
    }
    if (const bool troubled = isTroubled(m_record.status()); troubled ? m_rests : m_keptAwake) {
        m_keptAwake = troubled;
        readAnew();
    }
    followAddress();
    if (m_findsLost) {
        askForTheLost();
    }
    if (m_settings.given.measuresInDoubt || m_settings.given.contact == ContactLevel::Join) {
        measureInDoubt();
    }
}

void ClusterWatch::tellCost() {
    const watch::Watcher::Counters now = m_watcher->counters();
    if (now != m_counted) {
        m_counted = now;
        m_tell(observe::WatchCost{now.peeks, now.failed, now.pings, now.borrowed, now.gossip,
                                  now.datagramsSent, now.bytesSent, now.bytesReceived,
                                  now.rejected});
    }
}

void ClusterWatch::later(base::Duration delay, std::function<void(ClusterWatch&)> work) {
    m_loop.after(delay, [weak = std::weak_ptr<ClusterWatch*>(m_alive), work = std::move(work)] {
        if (const auto alive = weak.lock()) {
            work(**alive);
        }
    });
}

}  // namespace swimscope::session
