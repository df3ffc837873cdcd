#include "engine/session/lab/lab_engine.h"

#include <algorithm>
#include <utility>

#include "engine/session/lab/lab_command_handler.h"
#include "engine/session/lab/live_run.h"
#include "engine/session/lab/simulated_run.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

observe::PayloadLimitsByKind roomsOf(const swim::Node& node) {
    return {node.payloadLimits(), node.payloadLimits()};
}

/// Who is found at an address; empty for strangers.
std::string nameAt(const sim::LabWorld& world, const base::Endpoint& address) {
    const sim::HostId host = world.speakerAt(address);
    return host == sim::kNoHost ? std::string() : world.truth().host(host).name;
}

/// What a node hears from an application without a dialect, as views know it.
observe::Event asViewsKnow(const observe::Event& event, const sim::LabWorld& world) {
    const auto* said = std::get_if<swim::Event>(&event);
    const auto* heard = said != nullptr ? std::get_if<swim::MessageReceived>(said) : nullptr;
    if (heard == nullptr) {
        return event;
    }
    dialect::Message message;
    message.from = heard->from;
    message.sender = nameAt(world, heard->from);
    message.via = heard->via;
    message.bytes = heard->bytes;
    message.kind = "text";
    return dialect::Event(std::move(message));
}

observe::Started startedBy(const LabSettings& given, const sim::LabWorld& world) {
    const sim::Secrets& secrets = world.options().secrets;
    observe::Started started;
    started.name = world.truth().host(1).name;
    started.address = world.addressOf(1);
    started.dialect = given.live ? given.dialect : "plain";
    started.label = secrets.label;
    started.encrypted = !secrets.keys.empty();
    // Alike for all nodes; live ones tell it when they run.
    if (const swim::Node* node = world.node(1)) {
        started.payloadLimits = roomsOf(*node);
    }
    return started;
}

}  // namespace

LabEngine::LabEngine(net::Loop& loop, CheckedLab settings, Sink sink)
    : m_loop(loop), m_settings(std::move(settings)), m_sink(std::move(sink)) {
    LabAudience& audience = *this;
    if (m_settings.given.live) {
        m_run = std::make_unique<LiveRun>(m_loop, m_settings, audience);
    } else {
        m_run = std::make_unique<SimulatedRun>(m_loop, m_settings, audience);
    }
}

LabEngine::~LabEngine() = default;

base::Status LabEngine::bind() {
    // Making a large cluster takes a while: that is for the engine thread. Until then, nothing.
    auto empty = std::make_shared<LabFrame>();
    empty->identities = std::make_shared<const std::vector<LabIdentity>>();
    empty->beliefs = std::make_shared<const std::vector<LabBelief>>();
    empty->marks = std::make_shared<const std::vector<sim::Mark>>();
    empty->branches = std::make_shared<const std::vector<LabBranch>>();
    empty->script = m_settings.script;
    empty->why = m_why.steps();
    m_shown.put(std::move(empty), {}, {});
    base::Status status = m_run->bind();
    if (status && m_run->isLive()) {
        picture();
    }
    return status;
}

void LabEngine::start() {
    m_run->make();
    picture();
    report(startedBy(m_settings.given, world()));
    m_run->begin();
    turn({});
    tick();
    wake();
}

void LabEngine::execute(swim::CommandId id, const Command& command) {
    LabCommandHandler(*this, id).obey(command);
    wake();
}

void LabEngine::execute(swim::CommandId id, const LabCommand& command) {
    LabCommandHandler(*this, id).obey(command);
    wake();
}

void LabEngine::finish(const std::function<void()>& done) {
    report(observe::Ended{base::sentence("the lab was closed")});
    m_self.reset();
    m_run->close();
    done();
}

observe::Roster LabEngine::roster() const {
    observe::Roster roster;
    roster.members = membersSeenBy(world(), m_run->notes(), m_viewpoint);
    return roster;
}

void LabEngine::heard(sim::HostId observer, const observe::Event& event) {
    if (m_viewpoint != sim::kNoHost && observer != m_viewpoint) {
        return;
    }
    if (const auto* said = std::get_if<swim::Event>(&event)) {
        m_why.keep(sim::decisionOf(world(), observer, *said));
    }
    tell(m_viewpoint == sim::kNoHost ? observer : 0, asViewsKnow(event, world()));
}

void LabEngine::tell(sim::HostId observer, observe::Event event) {
    m_sink({observer, world().now(), m_run->date(), std::move(event)});
}

void LabEngine::report(observe::Event event) {
    tell(/*observer=*/0, std::move(event));
}

void LabEngine::answer(swim::CommandId id, bool ok, base::Words text) {
    m_dirty = true;
    if (m_run->isLive()) {
        // It does not wait for the next picture: whoever hears that something is done sees it done.
        followLife();
        picture();
    }
    report(swim::Event(swim::Outcome{id, /*final=*/true, ok, std::move(text), {}}));
}

void LabEngine::jumped(base::Instant undoneFrom) {
    if (m_viewpoint > world().truth().size()) {
        m_viewpoint = sim::kNoHost;
    }
    m_inspection = nullptr;
    m_dirty = true;
    m_picture.forget();
    observe::ViewpointChanged turned;
    turned.why = observe::ViewpointChanged::Why::Jump;
    turned.undoneFrom = undoneFrom;
    turn(std::move(turned));
}

void LabEngine::catchUp() {
    m_dirty = true;
    const bool changed = m_told.beliefs != m_run->notes().beliefs().changes() ||
                         m_told.hosts != world().truth().size();
    // From everybody's view no single node's reports add up to the table.
    if (m_viewpoint == sim::kNoHost && changed) {
        resync();
    }
    tellTraffic();
}

const swim::Node* LabEngine::viewed() const {
    return m_viewpoint == sim::kNoHost ? nullptr : world().node(m_viewpoint);
}

std::uint32_t LabEngine::lifeViewed() const {
    return viewed() != nullptr ? world().truth().host(m_viewpoint).life : 0;
}

void LabEngine::followLife() {
    if (m_viewpoint != sim::kNoHost && lifeViewed() != m_told.life) {
        turn({});
    }
}

void LabEngine::turn(observe::ViewpointChanged turned) {
    turned.simulated = !m_run->isLive();
    if (m_viewpoint != sim::kNoHost) {
        turned.name = world().truth().host(m_viewpoint).name;
        turned.address = world().addressOf(m_viewpoint);
    }
    m_told.life = lifeViewed();
    m_why.startFrom(m_run->notes().decisions().of(m_viewpoint));
    report(std::move(turned));
    resync();
    tellTraffic();
}

void LabEngine::resync() {
    observe::Roster all = roster();
    all.resync = true;
    report(std::move(all));
    m_told.beliefs = m_run->notes().beliefs().changes();
    m_told.hosts = world().truth().size();
}

void LabEngine::tellTraffic(swim::CommandId id) {
    if (const swim::Node* node = viewed()) {
        observe::NodeFigures traffic;
        traffic.counters = node->counters();
        traffic.dropped = m_dropped();
        traffic.lost = world().datagramsLost(m_viewpoint);
        traffic.members = node->census();
        traffic.id = id;
        traffic.encrypted = node->security().encryptionEnabled();
        traffic.payloadLimits = roomsOf(*node);
        report(traffic);
    }
}

/// About once a second.
void LabEngine::tick() {
    if (m_run->isRunning()) {
        catchUp();
    }
    later(kTrafficInterval, [](LabEngine& self) { self.tick(); });
}

void LabEngine::wake() {
    if (!m_pumpPlanned) {
        m_pumpPlanned = true;
        later({}, [](LabEngine& self) { self.pump(); });
    }
}

void LabEngine::pump() {
    m_pumpPlanned = false;
    m_run->work();
    followLife();
    const base::Instant now = m_loop.now();
    if (now >= m_shown.nextDue() && (m_dirty || m_run->isChanging())) {
        picture();
    }
    if (m_dirty || m_run->isChanging()) {
        constexpr base::Duration kShortest = std::chrono::milliseconds(1);
        m_pumpPlanned = true;
        later(m_run->isBusy() ? base::Duration{}
                              : std::clamp(m_shown.nextDue() - now, kShortest, kFrameInterval),
              [](LabEngine& self) { self.pump(); });
    }
}

void LabEngine::picture() {
    const base::Instant begin = m_loop.now();
    auto frame = m_picture.frame(world(), m_run->notes(), m_viewpoint);
    frame->live = m_run->isLive();
    frame->script = m_settings.script;
    frame->inspection = m_inspection;
    frame->why = m_why.explain([this](sim::HostId host) {
        return LabWhy::Speaker{
            world().truth().host(host).name, &world().options().of(host),
            [this](const base::Endpoint& address) { return nameAt(world(), address); },
            world().truth().host(host).nodeName};
    });
    m_run->show(*frame);
    m_shown.put(std::move(frame), begin, m_loop.now());
    m_dirty = false;
}

void LabEngine::later(base::Duration delay, std::function<void(LabEngine&)> work) {
    auto run = [weak = std::weak_ptr<LabEngine*>(m_self), work = std::move(work)] {
        if (const auto alive = weak.lock()) {
            work(**alive);
        }
    };
    if (delay <= base::Duration{}) {
        m_loop.post(std::move(run));
    } else {
        m_loop.after(delay, std::move(run));
    }
}

}  // namespace swimscope::session
