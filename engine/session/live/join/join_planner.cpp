#include "engine/session/live/join/join_planner.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "engine/app_protocols/display_tags.h"
#include "engine/app_protocols/member_role.h"
#include "engine/events/join_risk_text.h"
#include "engine/products/products.h"
#include "engine/session/demo/demo_identity.h"
#include "engine/wire/limits.h"

namespace swimscope::session {

namespace {

using app_protocols::PayloadFormat;
using RiskKind = events::JoinRisk::Kind;
using ProgramRows = std::vector<poller::ViewRow>;

/// A smaller number after a colon is more likely a version or a time, as in "redis:7" or "02:30".
constexpr std::uint16_t kMinServicePort = 80;

/// Returns the rows of the nodes that run the cluster's program, sorted by name.
ProgramRows listProgramNodes(const poller::MemberView& view, const std::string& self) {
    ProgramRows rows = view.rows;
    std::erase_if(rows, [&self](const poller::ViewRow& row) {
        return row.name() == self || app_protocols::isSwimscope(row.identity->meta());
    });
    return rows;
}

bool isOnLoopback(const poller::ViewRow& row) {
    return row.identity->address().ip.isLoopback();
}

bool hasMetadata(const poller::ViewRow& row) {
    return !row.identity->meta().empty();
}

bool isDemoNode(const poller::ViewRow& row) {
    return isOnLoopback(row) && hasDemoIdentity(row.name(), row.identity->meta());
}

bool isStructured(PayloadFormat format) {
    return format == PayloadFormat::Json || format == PayloadFormat::Msgpack;
}

PayloadFormat findMetaFormat(const ProgramRows& rows) {
    PayloadFormat common = PayloadFormat::Empty;
    for (const poller::ViewRow& row : rows) {
        const PayloadFormat format = app_protocols::detectPayloadFormat(row.identity->meta());
        if (wire::isLiveState(row.state) && format != PayloadFormat::Empty && format != common) {
            common = common == PayloadFormat::Empty ? format : PayloadFormat::Unknown;
        }
    }
    return common;
}

app_protocols::PayloadFormats selectFormats(PayloadFormat peerMeta, PayloadFormat peerAck) {
    const PayloadFormat meta = peerMeta == PayloadFormat::Empty ? peerAck : peerMeta;
    app_protocols::PayloadFormats formats;
    if (isStructured(meta)) {
        formats.meta = meta;
    }
    if (peerAck == PayloadFormat::Empty && isStructured(peerMeta)) {
        formats.ack = peerMeta;
    } else if (peerAck != PayloadFormat::Unknown) {
        formats.ack = peerAck;
    }
    return formats;
}

/// Takes a delegate version that is in use, and raises the default protocol version if necessary.
void selectVersions(const poller::MemberView& view, bool isSerf, NodeSetup& setup) {
    std::uint8_t lowestProtocol = 0;
    std::optional<std::uint8_t> delegate;
    for (const poller::ViewRow& row : view.rows) {
        if (row.state == wire::NodeState::Alive && row.name() != setup.name) {
            const wire::Versions versions = row.identity->versions();
            lowestProtocol = std::max(lowestProtocol, versions.pMin);
            delegate = std::min(versions.dCur, delegate.value_or(versions.dCur));
        }
    }
    const wire::Versions defaults = swim::Options().versions;
    if (setup.protocolVersion == defaults.pCur) {
        setup.protocolVersion = std::clamp(lowestProtocol, defaults.pCur, defaults.pMax);
    }
    // Serf's version would admit a plain node that cannot decode Serf's messages.
    if (!isSerf) {
        setup.delegateVersion = delegate.value_or(0);
    }
}

NodeSetup selectSetup(const LiveSettings& settings, const poller::MemberView& view,
                      const ProgramRows& rows, PayloadFormat ackFormat) {
    const diagnosis::Product& product = detectProduct(view);
    NodeSetup setup = makeDefaultSetup(settings);
    setup.app = effectiveApp(settings, product.traits().application);
    selectVersions(view, product.traits().usesSerfProtocol(), setup);
    if (!product.traits().join.areEffectsKnown && !usesSerfProtocol(setup.app)) {
        setup.formats = selectFormats(findMetaFormat(rows), ackFormat);
    }
    if (!product.traits().join.lastNameReason.empty() && !rows.empty() &&
        setup.name <= rows.back().name()) {
        // The tilde is the last printable ASCII character, so later replicas also sort before it.
        setup.name = std::max("~" + setup.name, std::string(rows.back().name()) + "~");
    }
    return setup;
}

std::optional<base::Phrase> describeApplicationRisk(const LiveSettings& settings,
                                                    const poller::MemberView& view) {
    if (const base::Phrase& risk = detectProduct(view).traits().join.risk; !risk.empty()) {
        return risk;
    }
    return settings.allowServerTags ? std::nullopt
                                    : products::all().describeJoinRestriction(view.rows);
}

bool isAddressTag(std::string_view key, std::string_view value) {
    if (key.find("addr") != std::string_view::npos || value.find("://") != std::string_view::npos) {
        return true;
    }
    const base::HostPort parts = base::splitHostPort(value);
    if (parts.port) {
        return base::parsePort(*parts.port).value_or(0) >= kMinServicePort;
    }
    return base::IpAddress::parse(parts.host).has_value();
}

/// Returns the Serf tags in which all `peers` have an address, and which `meta` lacks. Consul and
/// Nomad have none, because the effects of their tags are known.
std::vector<std::string> findMissingAddressTags(const ProgramRows& peers, base::BytesView meta) {
    if (peers.empty() || products::all().describeMember(peers.front().identity->meta()).isAgent) {
        return {};
    }
    app_protocols::Tags common = app_protocols::readTagsAsSerf(peers.front().identity->meta());
    for (const poller::ViewRow& peer : peers) {
        const app_protocols::Tags tags = app_protocols::readTagsAsSerf(peer.identity->meta());
        std::erase_if(common, [&tags](const auto& tag) {
            const auto found = tags.find(tag.first);
            return found == tags.end() || !isAddressTag(found->first, found->second);
        });
    }
    const app_protocols::Tags own = app_protocols::readTagsAsSerf(meta);
    std::vector<std::string> missing;
    for (const auto& [key, value] : common) {
        if (!own.contains(key)) {
            missing.push_back(key);
        }
    }
    return missing;
}

std::optional<base::Phrase> describeAddressTagRisk(const poller::MemberView& view,
                                                   const ProgramRows& peers, base::BytesView meta) {
    if (!detectProduct(view).traits().usesSerfProtocol()) {
        return std::nullopt;
    }
    const std::vector<std::string> missing = findMissingAddressTags(peers, meta);
    if (missing.empty()) {
        return std::nullopt;
    }
    return base::phrase(
        "The program may add each member to Raft or send requests to it (CLI: --tag). All nodes "
        "have an address in their tags, but the local node lacks {0}.",
        base::formatList(missing, events::kMaxNamedFields));
}

std::optional<base::Phrase> describeMissingFields(const events::JoinPlan& plan) {
    const app_protocols::Tags own = app_protocols::readDisplayTags(plan.meta);
    std::vector<std::string> missing;
    for (const auto& [key, value] : app_protocols::readDisplayTags(plan.peerMeta)) {
        if (!own.contains(key)) {
            missing.push_back(key);
        }
    }
    if (missing.empty()) {
        return std::nullopt;
    }
    return events::describeMissingFields(missing);
}

std::optional<base::Phrase> describeMetaFormatRisk(const LiveSettings& settings,
                                                   const ProgramRows& peers, base::BytesView meta) {
    const PayloadFormat format = findMetaFormat(peers);
    if (format == PayloadFormat::Unknown && !settings.meta) {
        return base::phrase(
            "The program's metadata has an unknown format, so the program may fail to parse that "
            "of the local node (CLI: --meta).");
    }
    if (format != PayloadFormat::Empty && format != app_protocols::detectPayloadFormat(meta)) {
        return base::phrase(
            "The program may fail to parse the local node's metadata, because its own nodes use "
            "another format.");
    }
    return std::nullopt;
}

/// A bare IP address does not count, because it is a common host name.
bool isNamedByAddress(const poller::ViewRow& row) {
    const std::string_view name = row.name();
    const base::HostPort parts = base::splitHostPort(name);
    const bool hasPort = parts.port && base::parsePort(*parts.port).value_or(0) >= kMinServicePort;
    return hasPort || name.find("://") != std::string_view::npos;
}

std::optional<base::Phrase> describeAddressNameRisk(const ProgramRows& peers) {
    if (peers.empty() || !std::ranges::all_of(peers, isNamedByAddress)) {
        return std::nullopt;
    }
    return base::phrase(
        "The program may send requests to the local node's name, because all its nodes are named "
        "by an address such as {0} (CLI: --name).",
        std::string(peers.front().name()));
}

std::optional<base::Phrase> describeSharedIpRisk(const ProgramRows& peers,
                                                 const base::IpAddress& ip) {
    std::set<base::IpAddress> used;
    std::optional<base::Phrase> risk;
    for (const poller::ViewRow& peer : peers) {
        const base::IpAddress peerIp = peer.identity->address().ip.unmapped();
        if (!used.insert(peerIp).second) {
            // The program's own nodes share an address, so the address cannot identify them.
            return std::nullopt;
        }
        if (peerIp == ip.unmapped()) {
            risk = base::phrase(
                "The local node shares the IP address {0} with {1}. A program that identifies "
                "peers by IP address may remove the wrong peer when Swimscope leaves.",
                ip.toString(), std::string(peer.name()));
        }
    }
    return risk;
}

/// Returns the risks that apply to a plain memberlist program with the live nodes `peers`, the
/// main risk first.
std::vector<base::Phrase> describeProgramRisks(const LiveSettings& settings, const JoinFacts& facts,
                                               const ProgramRows& peers,
                                               const events::JoinPlan& plan) {
    std::vector<base::Phrase> risks;
    const auto add = [&risks](std::optional<base::Phrase> risk) {
        if (risk) {
            risks.push_back(*std::move(risk));
        }
    };
    add(describeAddressNameRisk(peers));
    add(describeMetaFormatRisk(settings, peers, plan.meta));
    if (facts.ackFormat == PayloadFormat::Unknown && !settings.ackPayload) {
        add(
            base::phrase("The program's ack payload has an unknown format, so the program may fail "
                         "to parse that of the local node (CLI: --ack-payload)."));
    }
    add(describeMissingFields(plan));
    add(base::phrase("The program may assign work to the local node."));
    // The broadcasts of a single node have no other recipient.
    if (peers.size() != 1) {
        add(base::phrase("The program loses broadcasts unless it re-queues them."));
    }
    add(describeSharedIpRisk(peers, facts.address.ip));
    return risks;
}

/// Lists the risks of `plan` for a cluster whose program has the live nodes `peers`. The join
/// dialog shows the first sentence as the main risk, so the general ones follow the specific ones.
std::vector<events::JoinRisk> listRisks(const SessionConfig& config, const JoinFacts& facts,
                                        const ProgramRows& peers, const events::JoinPlan& plan) {
    const LiveSettings& settings = config.settings;
    std::vector<events::JoinRisk> risks;
    const auto add = [&](RiskKind kind, std::optional<base::Phrase> text, bool asks = true) {
        if (text) {
            risks.push_back(
                {kind, *std::move(text), asks && !settings.acceptedRisks.contains(kind)});
        }
    };
    const bool isLoopback =
        peers.empty() ? facts.address.ip.isLoopback() : std::ranges::all_of(peers, isOnLoopback);
    const bool isLocal = isLoopback && !config.isRemote;
    const bool isUnknown = isUnknownProgram(*facts.view, settings.name);
    if (isUnknown) {
        const bool hasPayloads =
            std::ranges::any_of(peers, hasMetadata) || facts.ackFormat != PayloadFormat::Empty;
        for (base::Phrase& text : describeProgramRisks(settings, facts, peers, plan)) {
            add(RiskKind::UnknownProgram, std::move(text), /*asks=*/!isLocal || hasPayloads);
        }
    } else {
        add(RiskKind::UnknownProgram, describeAddressTagRisk(*facts.view, peers, plan.meta));
    }
    if (settings.joinConfirmation != JoinConfirmation::Risks) {
        add(RiskKind::Membership, isUnknown ? std::nullopt : describeTagRisk(settings));
        const bool isProduct = !isUnknown && !isLocal && !peers.empty();
        if (isProduct || settings.joinConfirmation == JoinConfirmation::Always) {
            add(RiskKind::Membership,
                base::phrase(
                    "All nodes will list the local node, probe it and detect when it leaves."));
        }
    }
    add(RiskKind::Application, describeApplicationRisk(settings, *facts.view));
    add(RiskKind::NameReuse, facts.nameRisk);
    if (facts.mergesClusters) {
        add(RiskKind::Merge, base::phrase("The seeds belong to different clusters, and joining "
                                          "would merge them permanently (CLI: --merge)."));
    }
    if (facts.isUdpBlocked) {
        add(RiskKind::InboundUdp,
            base::phrase("Nodes cannot ping this host over UDP and would repeatedly suspect the "
                         "local node. Behind NAT, join from a cluster host (CLI: --via). "
                         "Otherwise, check that the firewalls allow inbound UDP."));
    }
    return risks;
}

}  // namespace

NodeSetup makeDefaultSetup(const LiveSettings& settings) {
    return {settings.name, effectiveApp(settings), settings.protocolVersion};
}

app_protocols::AppOptions makeAppOptions(const LiveSettings& settings, const NodeSetup& setup) {
    return {.nodeName = setup.name,
            .tags = settings.tags,
            .meta = settings.meta,
            .swimscopeVersion = SWIMSCOPE_VERSION,
            .formats = setup.formats,
            .ackPayload = settings.ackPayload,
            .delegateVersion = setup.delegateVersion};
}

const diagnosis::Product& detectProduct(const poller::MemberView& view) {
    return products::all().findProduct(products::all().detectState(view));
}

bool isUnknownProgram(const poller::MemberView& view, const std::string& self) {
    if (detectProduct(view).traits().join.areEffectsKnown) {
        return false;
    }
    const ProgramRows rows = listProgramNodes(view, self);
    return !rows.empty() && std::ranges::none_of(rows, isDemoNode);
}

PlannedJoin planJoin(const SessionConfig& config, const JoinFacts& facts) {
    const LiveSettings& settings = config.settings;
    ProgramRows rows = listProgramNodes(*facts.view, settings.name);
    NodeSetup setup = selectSetup(settings, *facts.view, rows, facts.ackFormat);
    const auto protocol =
        products::all().find(setup.app).makeProtocol(makeAppOptions(settings, setup));
    const auto ackPayload = usesSerfProtocol(setup.app) ? std::nullopt : protocol->ackPayload();
    events::JoinPlan plan{.name = setup.name,
                          .app = setup.app,
                          .meta = protocol->nodeMeta(wire::kMaxMeta),
                          .ackPayload = ackPayload.value_or(base::Bytes()),
                          .protocolVersion = setup.protocolVersion,
                          .delegateVersion = protocol->delegateVersion(),
                          .risks = {}};
    std::erase_if(rows, [](const poller::ViewRow& row) { return !wire::isLiveState(row.state); });
    if (const auto peer = std::ranges::find_if(rows, hasMetadata); peer != rows.end()) {
        plan.peerName = peer->name();
        plan.peerMeta = base::toBytes(peer->identity->meta());
    }
    plan.risks = listRisks(config, facts, rows, plan);
    return {std::move(plan), std::move(setup)};
}

base::Phrase describeOpenRisks(const events::JoinPlan& plan) {
    base::Phrase text;
    const auto append = [&text](const base::Phrase& sentence) {
        text = text.empty() ? sentence : base::phrase("{0} {1}", text, sentence);
    };
    const events::JoinRiskKinds kinds = plan.openRisks();
    if (kinds.contains(RiskKind::UnknownProgram)) {
        append(base::phrase("The cluster runs an unknown program."));
    }
    for (const events::JoinRisk& risk : plan.risks) {
        if (risk.needsConsent) {
            append(risk.text);
        }
    }
    if (kinds.contains(RiskKind::UnknownProgram) || kinds.contains(RiskKind::Application)) {
        append(base::phrase("Damage to the program can remain after the local node leaves."));
        append(base::phrase(
            "Swimscope is observing until the join is confirmed (CLI: \"accept\" or --force)."));
    } else {
        append(
            base::phrase("Swimscope is observing until the join is confirmed (CLI: \"accept\")."));
    }
    if (kinds.contains(RiskKind::UnknownProgram) && !usesSerfProtocol(plan.app)) {
        append(base::phrase("Direct messages need no join (CLI: swimscope-node send)."));
    }
    return text;
}

}  // namespace swimscope::session
