#include "engine/session/live/command_runner.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "engine/base/seed.h"
#include "engine/diagnosis/wording.h"
#include "engine/dialect/consul_event.h"
#include "engine/dialect/member_role.h"
#include "engine/session/entropy.h"
#include "engine/session/settings.h"
#include "engine/swim/limits.h"

namespace swimscope::session {

namespace {

base::Sentence summary(const std::vector<swim::Member>& members) {
    std::array<std::size_t, 4> counts{};
    for (const swim::Member& member : members) {
        ++counts[static_cast<std::size_t>(member.state)];
    }
    base::Sentence states;
    for (std::size_t i = 0; i < counts.size(); ++i) {
        if (counts[i] > 0) {
            const base::Sentence one = base::sentence(
                "{0} {1}", counts[i], diagnosis::stateWord(static_cast<swim::State>(i)));
            states = states.empty() ? one : base::sentence("{0}, {1}", states, one);
        }
    }
    return base::plural(members.size(), "{0} member: {1}", "{0} members: {1}", members.size(),
                        states);
}

/// Whoever only reads has no node that could do it.
bool needsNode(const Command& command) {
    return std::visit(
        [](const auto& which) {
            using Which = std::decay_t<decltype(which)>;
            return std::is_same_v<Which, Send> || std::is_same_v<Which, Broadcast> ||
                   std::is_same_v<Which, UserEvent> || std::is_same_v<Which, Ping> ||
                   std::is_same_v<Which, SetMeta> || std::is_same_v<Which, SetTags> ||
                   std::is_same_v<Which, Health> || std::is_same_v<Which, Keys> ||
                   std::is_same_v<Which, Verify>;
        },
        command);
}

}  // namespace

void CommandRunner::run(Command command) {
    if (!m_engine.m_member && needsNode(command)) {
        return answer(false, base::sentence("only a member can do that: join the cluster first, "
                                            "with \"contact join\""));
    }
    std::visit(*this, command);
}

void CommandRunner::operator()(const SetContact& set) {
    if (set.level) {
        return m_engine.setContact(m_id, *set.level);
    }
    const observe::ContactState& now = m_engine.m_contact;
    answer(true,
           base::sentence("{0}, {1} for {2}. {3}", base::verbatim(observe::levelName(now.level)),
                          base::verbatim(observe::contactStateName(now.kind)),
                          base::inWords(m_engine.m_loop.now() - now.since), now.text));
}

void CommandRunner::operator()(const Join& join) {
    if (!m_engine.m_member) {
        m_engine.addSeeds(join.seeds);
        m_engine.setContact(m_id, ContactLevel::Join);
        return join.merges && m_engine.m_member ? member().mayMerge() : void();
    }
    member().joinThrough(m_id, join.seeds, join.merges);
}

void CommandRunner::operator()(const Leave&) {
    if (!m_engine.m_member) {
        answer(true, base::sentence("there is nothing to leave: nobody was told of us"));
    } else if (member().left()) {
        answer(false, base::sentence("we have already left"));
    } else if (member().leaving()) {
        answer(false, base::sentence("we are already leaving"));
    } else {
        m_engine.beginLeave(m_id);
    }
}

void CommandRunner::operator()(const Members&) {
    m_engine.m_watch->record().judge();
    observe::Roster roster = m_engine.roster();
    roster.id = m_id;
    const base::Sentence text = summary(roster.members);
    m_engine.report(std::move(roster));
    answer(true, text);
}

std::string_view CommandRunner::stateName() {
    return dialect().name() == "serf" ? "serf" : member().stateName();
}

std::set<dialect::Application> CommandRunner::findApplications(
    const std::optional<std::string>& recipient) {
    std::set<dialect::Application> applications;
    for (const swim::Member& peer : std::as_const(member()).host().dialectNode().node().members()) {
        const std::string name(peer.name());
        if (recipient ? name != *recipient
                      : name == m_engine.m_settings.given.name || peer.state == swim::State::Left) {
            continue;
        }
        dialect::MemberRole role = dialect::describeMember(peer.identity->meta());
        if (m_engine.m_demo && m_engine.m_demo->contains(name)) {
            role.product = "Swimscope";
        } else if (const auto* polled = m_engine.m_watch->record().status().find(name);
                   polled != nullptr && role.product.empty()) {
            // Alertmanager has no metadata; only its polled state identifies it.
            role = *polled->role();
        }
        applications.insert(dialect::detectApplication(name, role, stateName()));
    }
    return applications;
}

void CommandRunner::operator()(const Send& send) {
    for (const dialect::Application application : findApplications(send.node)) {
        if (auto status = dialect::checkMessage(application, send.payload, send.envelope);
            !status) {
            return answer(false, status.error());
        }
    }
    const auto wallClock = std::chrono::system_clock::now();
    auto bytes =
        send.envelope ? dialect().wrap(send.payload, send.contentType, wallClock) : send.payload;
    if (!bytes) {
        answer(false, bytes.error());
    } else if (send.reliable) {
        node(swim::SendReliable{send.node, *std::move(bytes)});
    } else {
        node(swim::SendBestEffort{send.node, *std::move(bytes)});
    }
}

void CommandRunner::operator()(const Broadcast& broadcast) {
    using dialect::Application;
    const std::set<Application> applications = findApplications();
    std::vector<Application> recipients(applications.begin(), applications.end());
    // The broadcast stays queued, so it can also reach a node that joins later.
    recipients.push_back(dialect::detectApplication({}, {}, stateName()));
    for (const Application application : recipients) {
        if (auto status = dialect::checkMessage(application, broadcast.payload, broadcast.envelope);
            !status) {
            return answer(false, status.error());
        }
    }
    if (!broadcast.envelope) {
        return spread(swim::Broadcast{broadcast.payload});
    }
    auto wrapped = dialect().wrapBroadcast(broadcast.payload, broadcast.contentType,
                                           std::chrono::system_clock::now());
    if (wrapped && !applications.contains(Application::Swimscope)) {
        wrapped->passedOn = swim::Broadcast::PassedOn::ByNobody;
    }
    spread(std::move(wrapped));
}

void CommandRunner::operator()(const UserEvent& event) {
    const std::set<dialect::Application> applications = findApplications();
    if (applications.empty() && dialect().name() == "serf") {
        // The encoding depends on the application of the peers.
        return answer(false, base::sentence("Cannot send: no other node is known."));
    }
    for (const dialect::Application application : applications) {
        if (auto status = dialect::checkUserEvent(application); !status) {
            return answer(false, status.error());
        }
    }
    std::string consulId;
    dialect::SerfSlotEvent encoded{event.name, event.payload};
    if (applications.contains(dialect::Application::Consul) && !event.name.empty()) {
        base::Random random(drawSeed());
        consulId = dialect::makeConsulEventId(random);
        encoded = dialect::encodeConsulEvent(consulId, event.name, event.payload);
    }
    auto wrapped = dialect().wrapEvent(encoded.name, encoded.payload, event.coalesce);
    if (wrapped) {
        m_engine.m_told.userEvents.sent(event.name, event.payload);
    }
    if (wrapped && !consulId.empty()) {
        reportProgress(base::sentence("Encoded as Consul event {0}", consulId));
    }
    spread(std::move(wrapped));
}

void CommandRunner::spread(base::Result<swim::Broadcast> broadcast) {
    if (!broadcast) {
        return answer(false, broadcast.error());
    }
    if (member().deaf()) {
        return spreadByStream(*std::move(broadcast),
                              std::as_const(member()).host().dialectNode().node().members());
    }
    node(*std::move(broadcast));
}

void CommandRunner::reportProgress(base::Sentence text) {
    m_engine.report(
        swim::Event(swim::Outcome{m_id, /*final=*/false, /*ok=*/true, std::move(text), {}}));
}

void CommandRunner::spreadByStream(swim::Broadcast broadcast,
                                   const std::vector<swim::Member>& members) {
    std::vector<std::string> living;
    for (const swim::Member& one : members) {
        if (one.state == swim::State::Alive && one.name() != m_engine.m_settings.given.name) {
            living.emplace_back(one.name());
        }
    }
    if (living.empty() || broadcast.passedOn != swim::Broadcast::PassedOn::ByAll) {
        return answer(false, base::sentence("not sent: UDP is closed between this computer and the "
                                            "cluster, and gossip would reach nobody. A message to "
                                            "one member goes over TCP and arrives."));
    }
    const std::string& first = living[drawSeed() % living.size()];
    reportProgress(
        base::sentence("UDP is closed between this computer and the cluster: {0} is told over TCP, "
                       "and passes it on",
                       first));
    node(swim::SendReliable{first, std::move(broadcast.bytes)});
}

void CommandRunner::operator()(const Ping& ping) {
    swim::Ping asked{ping.node};
    if (!ping.address.empty()) {
        const auto to = base::parseIpPort(ping.address, {{}, kDefaultPort});
        if (!to) {
            answer(false, to.error());
            return;
        }
        asked.to = *to;
    } else if (std::as_const(member()).host().dialectNode().node().table().find(ping.node) ==
               swim::MemberTable::kNone) {
        // Whoever is not let in lists nobody, and still knows from the others' tables who is where.
        for (const diagnosis::MemberStatus& known : m_engine.m_watch->record().status().members) {
            if (known.name() == ping.node) {
                asked.to = known.address();
            }
        }
    }
    node(std::move(asked));
}

void CommandRunner::keepMetadata(dialect::Tags tags, base::Bytes meta) {
    LiveSettings& given = m_engine.m_settings.given;
    given.tags = std::move(tags);
    given.meta = meta.empty() ? std::nullopt : std::optional(std::move(meta));
    member().keepMetadata(given);
}

std::optional<base::Sentence> CommandRunner::findTagRefusal(const dialect::Tags& tags) {
    const auto valueOf = [&tags](const char* key) {
        const auto tag = tags.find(key);
        return tag == tags.end() ? std::string() : tag->second;
    };
    if (valueOf("role") != "node") {
        return serverTags(m_engine.m_settings.given, tags);
    }
    // Consul's merge delegate also filters alive messages (protocol.md 8.6).
    for (const swim::Member& peer : std::as_const(member()).host().dialectNode().node().members()) {
        const dialect::MemberRole role = dialect::describeMember(peer.identity->meta());
        if (role.product == "Consul" && role.datacenter != valueOf("dc")) {
            return base::sentence("Cannot set the tags: Consul discards role=node without dc={0}.",
                                  role.datacenter);
        }
    }
    return std::nullopt;
}

void CommandRunner::operator()(const SetMeta& set) {
    if (auto why = findTagRefusal(dialect::readTagsAsSerf(set.meta))) {
        return answer(false, *std::move(why));
    }
    const base::Status status = dialect().setMeta(set.meta);
    if (!status) {
        answer(status, {});
    } else {
        keepMetadata({}, set.meta);
        m_engine.warnAboutTags();
        announce();
    }
}

void CommandRunner::operator()(const SetTags& set) {
    dialect::Tags tags = dialect().tags();
    for (const auto& [key, value] : set.tags) {
        if (value.empty() && key == dialect::kSwimscopeTag && !tags.contains(key)) {
            return answer(false, base::sentence("Cannot remove the swimscope tag. Run meta TEXT to "
                                                "replace the whole metadata."));
        }
        if (value.empty()) {
            tags.erase(key);
        } else {
            tags[key] = value;
        }
    }
    if (auto why = findTagRefusal(tags)) {
        return answer(false, *std::move(why));
    }
    const base::Status status = dialect().setTags(tags);
    if (!status) {
        answer(status, {});
    } else {
        keepMetadata(std::move(tags), {});
        if (set.tags.contains("role")) {
            m_engine.warnAboutTags();
        }
        announce();
    }
}

void CommandRunner::announce() {
    swim::UpdateNode update;
    update.pushPulls = member().deaf() ? swim::kAnnouncingPushPulls : 0;
    node(update);
}

void CommandRunner::operator()(const Health&) {
    const swim::Node& node = std::as_const(member()).host().dialectNode().node();
    const std::uint32_t score = node.counters().health;
    const std::uint32_t worst = node.options().awarenessMaxMultiplier - 1;
    observe::NodeFigures traffic = m_engine.figures();
    traffic.id = m_id;
    m_engine.report(traffic);
    answer(true, score == 0
                     ? base::sentence("health score 0 (healthy)")
                     : base::sentence("health score {0} of {1} (this node misses answers and "
                                      "waits longer for them)",
                                      score, worst));
}

void CommandRunner::operator()(const Keys& keys) {
    switch (keys.action) {
        case Keys::Action::List:
            listKeys();
            return;
        case Keys::Action::Add:
            node(swim::KeyAdd{keys.key});
            return;
        case Keys::Action::Use:
            node(swim::KeyUse{keys.key});
            return;
        case Keys::Action::Remove:
            node(swim::KeyRemove{keys.key});
            return;
    }
}

void CommandRunner::operator()(const Verify& verify) {
    node(swim::SetVerify{verify.incoming, verify.outgoing});
}

void CommandRunner::listKeys() {
    const wire::Security& security = std::as_const(member()).host().dialectNode().node().security();
    const std::size_t count = security.keyring.keys().size();
    if (count == 0) {
        answer(true, base::sentence("no keys are installed, traffic is not encrypted"));
    } else {
        answer(true, base::counted(count, "{0} key is installed, the first encrypts",
                                   "{0} keys are installed, the first encrypts"));
    }
}

void CommandRunner::operator()(const DemoKill& kill) {
    if (!m_engine.m_demo) {
        answer(false, base::sentence("there is no demo in this session"));
        return;
    }
    answer(m_engine.m_demo->kill(kill.node),
           base::sentence("{0} is down, without a word to the others", kill.node));
}

void CommandRunner::operator()(const DemoRestart& restart) {
    if (!m_engine.m_demo) {
        answer(false, base::sentence("there is no demo in this session"));
        return;
    }
    answer(m_engine.m_demo->restart(restart.node),
           base::sentence("{0} is up again under the same address", restart.node));
}

void CommandRunner::operator()(const Acknowledge& command) {
    const std::string& name = command.node;
    const bool ok = m_engine.m_watch->record().acknowledge(name, command.acknowledged);
    if (command.acknowledged) {
        answer(ok, ok ? base::sentence("Acknowledged that {0} is dead", name)
                      : base::sentence("Cannot acknowledge {0}: no dead node has this name", name));
    } else {
        answer(ok, ok ? base::sentence("Removed the acknowledgment of {0}", name)
                      : base::sentence("Cannot undo: {0} is not acknowledged", name));
    }
}

void CommandRunner::operator()(const FindLost&) {
    answer(true, m_engine.m_watch->findLost());
}

void CommandRunner::operator()(const MeasureLinks& measure) {
    m_engine.m_told.measuring = m_engine.m_told.measuring || measure.agreed;
    const std::size_t members = m_engine.m_watch->living();
    const bool peeks = m_engine.m_settings.given.contact == ContactLevel::Peek;
    if (peeks && !m_engine.m_told.measuring && members > 1) {
        return answer(
            false, base::sentence("at Peek we only read, and this sends {0} datagrams to {1} "
                                  "members, who then ping each other; \"links --yes\" goes on, and "
                                  "after \"contact tap\" nobody asks",
                                  observe::datagramsForLinks(members), members));
    }
    m_engine.m_watch->ask(m_id, watch::MeasureLinks{});
}

void CommandRunner::operator()(const watch::Command& command) {
    // Who taps by hand is at Tap, and everybody sees that.
    const auto* tap = std::get_if<watch::Tap>(&command);
    if (tap != nullptr && !m_engine.m_member && m_engine.m_settings.given.begins) {
        return m_engine.setContact(m_id,
                                   tap->perSecond < 0 ? ContactLevel::Peek : ContactLevel::Tap);
    }
    m_engine.m_watch->ask(m_id, command);
}

void CommandRunner::node(swim::Command command) {
    member().host().command(m_id, std::move(command));
}

void CommandRunner::answer(bool ok, base::Words text) {
    m_engine.answer(m_id, ok, std::move(text));
}

void CommandRunner::answer(const base::Status& status, base::Words done) {
    answer(static_cast<bool>(status), status ? std::move(done) : base::Words(status.error()));
}

dialect::Dialect& CommandRunner::dialect() {
    return member().host().dialectNode().dialect();
}

}  // namespace swimscope::session
