#include "engine/session/lab/live_run.h"

#include <utility>

#include "engine/base/seed.h"
#include "engine/session/lab/guest_programs.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

LiveOptions optionsOf(const CheckedLab& settings) {
    LiveOptions options;
    options.cluster = settings.script->cluster;
    options.dialect = settings.given.dialect;
    options.address = *base::IpAddress::parse(settings.given.bind);
    return options;
}

/// How somebody joins, in words that can be copied.
base::Sentence wordsOf(const LabInvitation& invitation, const std::string& dialect) {
    const std::string address = invitation.address.toString();
    const std::string bind = invitation.toNetwork ? "" : "--bind 127.0.0.1:7950 ";
    const std::string label =
        invitation.label.empty() ? "" : " --label \"" + invitation.label + "\"";
    const std::string example = dialect == "serf" && !invitation.programs.empty()
                                    ? invitation.programs.front().text
                                    : "swimscope-node " + bind + "--join " + address + label;
    if (invitation.toNetwork) {
        return base::sentence(
            "Real nodes on real sockets, in real time. Whoever is in this network can join at {0}, "
            "send messages, and is seen by all, for example: {1}",
            address, example);
    }
    return base::sentence(
        "Real nodes on real sockets, in real time. Other programs join at {0}, "
        "for example: {1}",
        address, example);
}

}  // namespace

LiveRun::LiveRun(net::Loop& loop, const CheckedLab& settings, LabAudience& audience)
    : m_settings(settings),
      m_audience(audience),
      m_cluster(loop, optionsOf(settings),
                [this](sim::HostId host, base::Instant, dialect::DialectNode::AnyEvent event) {
                    heard(host, std::move(event));
                }),
      m_guests(loop, m_cluster, [this](bool separated, base::Sentence sentence) {
          using Severity = observe::Notice::Severity;
          m_audience.report(
              observe::Notice{separated ? Severity::Warning : Severity::Info, std::move(sentence)});
      }) {}

LiveRun::~LiveRun() = default;

base::Status LiveRun::bind() {
    if (base::Status bound = m_cluster.bind(); !bound) {
        return bound;
    }
    LabInvitation invitation;
    invitation.address = m_cluster.addressOf(1);
    invitation.label = m_settings.given.label;
    invitation.toNetwork = !invitation.address.ip.isLoopback();
    invitation.programs = guestPrograms(m_settings.given, invitation.address);
    m_invitation = std::make_shared<const LabInvitation>(std::move(invitation));
    return m_guests.bind(m_invitation->address.ip);
}

void LiveRun::begin() {
    m_audience.report(observe::Notice{observe::Notice::Severity::Info,
                                      wordsOf(*m_invitation, m_settings.given.dialect)});
    m_cluster.start();
    m_guests.start();
}

void LiveRun::close() {
    m_guests.close();
    m_cluster.close();
}

void LiveRun::heard(sim::HostId host, dialect::DialectNode::AnyEvent event) {
    const auto* said = std::get_if<swim::Event>(&event);
    if (said != nullptr && std::holds_alternative<swim::Outcome>(*said)) {
        // Only what a person asked for has an id that is not the cluster's own.
        return m_audience.report(*said);
    }
    // What a message means is the dialect's to say; its bare bytes would say it twice.
    if (said == nullptr || !std::holds_alternative<swim::MessageReceived>(*said)) {
        m_audience.heard(
            host, std::visit([](auto& one) { return observe::Event(std::move(one)); }, event));
    }
}

void LiveRun::control(swim::CommandId id, const LabCommand& command) {
    if (std::holds_alternative<GoOn>(command)) {
        return m_audience.answer(id, true, base::sentence("the lab runs, in real time"));
    }
    m_audience.answer(
        id, false,
        std::holds_alternative<Halt>(command)
            ? base::sentence("this lab runs in real time, which cannot be stopped; single nodes "
                             "can be paused")
            : base::sentence("this lab runs on real sockets in real time: it cannot be stepped, "
                             "rewound, sped up, branched, compared or saved; a simulation can"));
}

bool LiveRun::takes(const Command& command) const {
    return std::holds_alternative<Join>(command) || std::holds_alternative<UserEvent>(command) ||
           std::holds_alternative<Ping>(command);
}

void LiveRun::ask(swim::CommandId id, sim::HostId host, const Command& command) {
    const sim::HostTruth& truth = m_cluster.truth().host(host);
    if (!truth.running || truth.paused) {
        return m_audience.answer(id, false, base::sentence("{0} does not run", truth.name));
    }
    auto asked = forNode(host, command);
    if (!asked) {
        return m_audience.answer(id, false, asked.error());
    }
    m_cluster.command(host, *std::move(asked), id);
}

base::Result<swim::Command> LiveRun::forNode(sim::HostId host, const Command& command) {
    if (const auto* event = std::get_if<UserEvent>(&command)) {
        auto broadcast = m_cluster.ours(host)->dialectNode().dialect().wrapEvent(
            event->name, event->payload, event->coalesce);
        return broadcast ? base::Result<swim::Command>(*std::move(broadcast))
                         : base::Error{broadcast.error()};
    }
    if (const auto* ping = std::get_if<Ping>(&command)) {
        swim::Ping asked{ping->node};
        if (!ping->address.empty()) {
            const auto to = base::parseIpPort(ping->address, {{}, kDefaultPort});
            if (!to) {
                return base::Error{to.error()};
            }
            asked.to = *to;
        }
        return swim::Command(std::move(asked));
    }
    swim::Join join;
    for (const std::string& seed : std::get<Join>(command).seeds) {
        const sim::HostId known = m_cluster.truth().find(seed);
        join.seeds.push_back(known == sim::kNoHost ? seed : m_cluster.addressOf(known).toString());
    }
    return swim::Command(std::move(join));
}

void LiveRun::show(LabFrame& frame) {
    const std::vector<sim::Mark>& marks = notes().marks();
    if (m_marks == nullptr || m_marks->size() != marks.size()) {
        m_marks = std::make_shared<const std::vector<sim::Mark>>(marks);
    }
    frame.running = true;
    frame.invitation = m_invitation;
    frame.guests = m_guests.guests();
    frame.marks = m_marks;
    frame.branches = m_noBranches;
}

}  // namespace swimscope::session
