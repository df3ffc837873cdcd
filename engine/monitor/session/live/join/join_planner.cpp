#include "engine/monitor/session/live/join/join_planner.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "engine/common/base/seed.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/events/join_risk_text.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/live/join/seed_cluster_check.h"
#include "engine/node/app_protocols/address_tags.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/wire/limits.h"
#include "engine/payload/payload.h"

namespace swimscope::session {

namespace {

using app_protocols::PayloadFormat;
using RiskKind = events::JoinRisk::Kind;
using app_protocols::ClusterRole;
using ProgramRows = std::vector<poller::ViewRow>;

/// Maximum size of JoinRisk::fields.
constexpr std::size_t kMaxRiskFields = 256;

/// Risks before the user's consent is applied.
using DetectedRisks = std::vector<events::JoinRisk>;

void addRisk(DetectedRisks& risks, RiskKind kind, std::optional<base::Phrase> text) {
    if (text) {
        risks.push_back({kind, *std::move(text)});
    }
}

bool isProgramNode(const poller::ViewRow& row, const std::string& self) {
    return row.name() != self && !app_protocols::isSwimscope(*row.identity);
}

/// Returns the rows of the nodes that run the cluster's program, sorted by name.
ProgramRows listProgramNodes(const poller::MemberView& view, const std::string& self) {
    ProgramRows rows = view.rows;
    std::erase_if(rows, [&self](const poller::ViewRow& row) { return !isProgramNode(row, self); });
    return rows;
}

ProgramRows listLiveProgramNodes(const poller::MemberView& view, const std::string& self) {
    ProgramRows rows = listProgramNodes(view, self);
    std::erase_if(rows, [](const poller::ViewRow& row) { return !wire::isLiveState(row.state); });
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

bool hasProtobufOrGobMetadata(const poller::ViewRow& row) {
    using Format = payload::DecodedPayload::Format;
    const payload::DecodedPayload meta = payload::decodePayload(row.identity->meta());
    return meta.format == Format::Protobuf || meta.format == Format::Gob || meta.isUntypedGob;
}

app_protocols::PayloadFormats selectFormats(const ProgramRows& rows, PayloadFormat peerAck) {
    const PayloadFormat peerMeta = findMetaFormat(rows);
    const PayloadFormat meta = peerMeta == PayloadFormat::Empty ? peerAck : peerMeta;
    app_protocols::PayloadFormats formats;
    if (isStructured(meta)) {
        formats.meta = meta;
    } else if (std::ranges::any_of(rows, hasProtobufOrGobMetadata)) {
        formats.meta = PayloadFormat::Empty;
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

ClusterRole selectRole(const LiveSettings& settings, const JoinFacts& facts) {
    if (!facts.view) {
        return ClusterRole::Founder;
    }
    const auto isRunning = [&view = *facts.view](ClusterRole role) {
        return std::ranges::any_of(view.rows, [role](const poller::ViewRow& row) {
            return wire::isLiveState(row.state) &&
                   app_protocols::readClusterRole(row.identity->versionBytes()) == role;
        });
    };
    const bool hasOnlyMembers = isRunning(ClusterRole::Member) && !facts.isProgramCluster;
    const bool isMember = settings.isDemo() || isRunning(ClusterRole::Founder) || hasOnlyMembers;
    return isMember ? ClusterRole::Member : ClusterRole::None;
}

/// Returns true if the user is asked for a name before the join.
bool asksForName(const SessionConfig& config, ClusterRole role) {
    const bool canAsk = config.settings.joinConfirmation != JoinConfirmation::Risks;
    const bool joinsSwimscopeNodes = role == ClusterRole::Member && !config.settings.isDemo();
    return canAsk && config.hasDefaultName && joinsSwimscopeNodes;
}

NodeSetup selectSetup(const SessionConfig& config, const JoinFacts& facts) {
    const LiveSettings& settings = config.settings;
    NodeSetup setup = makeDefaultSetup(settings);
    setup.role = selectRole(settings, facts);
    if (!facts.view) {
        return setup;
    }
    if (asksForName(config, setup.role)) {
        setup.name = suggestNodeName(facts.address.port);
    }
    const poller::MemberView& view = *facts.view;
    const ProgramRows rows = listProgramNodes(view, settings.name);
    const diagnosis::Product& product = detectProduct(view);
    setup.loopbackIp = facts.loopbackIp;
    setup.isInProgramCluster = facts.isProgramCluster;
    setup.app = effectiveApp(settings, product.traits().application);
    selectVersions(view, product.traits().usesSerfProtocol(), setup);
    if (!product.traits().join.areEffectsKnown && !usesSerfProtocol(setup.app)) {
        setup.formats = selectFormats(rows, facts.ackFormat);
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
                                    : diagnosis::knownProducts().describeJoinRestriction(view.rows);
}

/// Returns the Serf tags in which all `peers` have an address, and which `meta` lacks. Consul and
/// Nomad have none, because the effects of their tags are known.
std::vector<std::string> findMissingAddressTags(const ProgramRows& peers, base::BytesView meta) {
    if (peers.empty() ||
        diagnosis::knownProducts().describeMember(peers.front().identity->meta()).isAgent) {
        return {};
    }
    app_protocols::Tags common = app_protocols::readTagsAsSerf(peers.front().identity->meta());
    for (const poller::ViewRow& peer : peers) {
        const app_protocols::Tags tags = app_protocols::readTagsAsSerf(peer.identity->meta());
        std::erase_if(common, [&tags](const auto& tag) {
            const auto found = tags.find(tag.first);
            return found == tags.end() || !app_protocols::isAddressTag(found->first, found->second);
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

void addAddressTagRisk(DetectedRisks& risks, const ProgramRows& peers, base::BytesView meta) {
    const std::vector<std::string> missing = findMissingAddressTags(peers, meta);
    if (missing.empty()) {
        return;
    }
    const base::Phrase text = base::phrase(
        "The program may add each member to Raft or send requests to it. All nodes "
        "have an address in their tags, but the local node lacks {0}.",
        base::formatList(missing, events::kMaxNamedFields));
    risks.push_back({RiskKind::AddressTags, text, /*needsConsent=*/true, missing});
}

/// Adds the paths at which both values have different types. Go decodes null into any type.
void findMistypedFields(const json::Value& peer, const json::Value& own, const std::string& path,
                        std::set<std::string>& paths) {
    if (peer.type == json::Type::Null || own.type == json::Type::Null) {
        return;
    }
    if (peer.type != own.type) {
        paths.insert(path);
        return;
    }
    for (const json::Value& child : own.children) {
        if (own.type == json::Type::Object) {
            const auto model = std::ranges::find(peer.children, child.key, &json::Value::key);
            if (model != peer.children.end()) {
                findMistypedFields(*model, child, path.empty() ? child.key : path + "." + child.key,
                                   paths);
            }
        } else if (!peer.children.empty()) {
            // An array can mix types.
            const auto model = std::ranges::find(peer.children, child.type, &json::Value::type);
            findMistypedFields(model == peer.children.end() ? peer.children.front() : *model, child,
                               path + "[]", paths);
        }
    }
}

std::vector<std::string> limitFields(const std::set<std::string>& fields) {
    std::vector<std::string> limited(fields.begin(), fields.end());
    limited.resize(std::min(limited.size(), kMaxRiskFields));
    return limited;
}

/// Compares `meta` with that of all peers. Their fields can differ by role, and the consent
/// must still apply if a node with another role is the first to return after an outage.
void addFieldRisks(DetectedRisks& risks, const ProgramRows& peers, base::BytesView meta) {
    const PayloadFormat format = app_protocols::detectPayloadFormat(meta);
    const app_protocols::Tags own = app_protocols::readDisplayTags(meta);
    std::set<std::string> mistyped;
    std::set<std::string> missing;
    const json::Value ownValue = payload::decodePayload(meta).value;
    for (const poller::ViewRow& peer : peers) {
        const base::BytesView peerMeta = peer.identity->meta();
        if (isStructured(format) && format == app_protocols::detectPayloadFormat(peerMeta)) {
            findMistypedFields(payload::decodePayload(peerMeta).value, ownValue, "", mistyped);
        }
        for (const auto& [key, value] : app_protocols::readDisplayTags(peerMeta)) {
            if (!own.contains(key)) {
                missing.insert(key);
            }
        }
    }
    if (std::vector fields = limitFields(mistyped); !fields.empty()) {
        const base::Phrase text = base::phrase(
            "The program may fail to parse the local node's metadata, because its own nodes use "
            "another type for {0}.",
            base::formatList(fields, events::kMaxNamedFields));
        // The consent to a missing field must not cover its type.
        for (std::string& field : fields) {
            field.insert(0, "type of ");
        }
        risks.push_back({RiskKind::FieldTypes, text, /*needsConsent=*/true, fields});
    }
    if (const std::vector fields = limitFields(missing); !fields.empty()) {
        risks.push_back({RiskKind::MissingFields, events::describeMissingFields(fields),
                         /*needsConsent=*/true, fields});
    }
}

std::optional<base::Phrase> describeAckFormatRisk(const LiveSettings& settings,
                                                  PayloadFormat format) {
    if (format == PayloadFormat::Unknown && !settings.ackPayload) {
        return base::phrase(
            "Swimscope cannot generate an ack payload in the program's format, so the program may "
            "fail to parse that of the local node.");
    }
    if (format != PayloadFormat::Empty && settings.ackPayload &&
        format != app_protocols::detectPayloadFormat(*settings.ackPayload)) {
        return base::phrase(
            "The program may fail to parse the local node's ack payload, because its own nodes use "
            "another format.");
    }
    return std::nullopt;
}

std::optional<base::Phrase> describeMetaFormatRisk(const LiveSettings& settings,
                                                   const ProgramRows& peers, base::BytesView meta) {
    const PayloadFormat format = findMetaFormat(peers);
    if (format == PayloadFormat::Unknown && !settings.meta) {
        return base::phrase(
            "Swimscope cannot generate metadata in the program's format, so the program may fail "
            "to parse that of the local node.");
    }
    if (format == PayloadFormat::Json && format != app_protocols::detectPayloadFormat(meta)) {
        return base::phrase(
            "The program may fail to parse the local node's metadata, which is not a valid JSON "
            "object like that of the other nodes.");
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
    const bool hasPort = parts.port && app_protocols::isServicePort(*parts.port);
    return hasPort || name.contains("://");
}

std::optional<base::Phrase> describeAddressNameRisk(const ProgramRows& peers) {
    if (peers.empty() || !std::ranges::all_of(peers, isNamedByAddress)) {
        return std::nullopt;
    }
    return base::phrase(
        "The program may send requests to the local node's name, because all its nodes are named "
        "by an address such as {0}.",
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
DetectedRisks detectProgramRisks(const LiveSettings& settings, const JoinFacts& facts,
                                 const ProgramRows& peers, base::BytesView meta) {
    DetectedRisks risks;
    addRisk(risks, RiskKind::AddressName, describeAddressNameRisk(peers));
    addRisk(risks, RiskKind::MetaFormat, describeMetaFormatRisk(settings, peers, meta));
    addRisk(risks, RiskKind::AckFormat, describeAckFormatRisk(settings, facts.ackFormat));
    addFieldRisks(risks, peers, meta);
    // The broadcasts of a single node have no other recipient.
    if (peers.size() != 1) {
        addRisk(risks, RiskKind::UnknownProgram,
                base::phrase("If the program sends broadcasts, such as forwarded writes, it can "
                             "lose some, because the "
                             "local node does not relay them."));
    }
    addRisk(risks, RiskKind::UnknownProgram,
            base::phrase("The program may assign work to the local node."));
    addRisk(risks, RiskKind::UnknownProgram, describeSharedIpRisk(peers, facts.address.ip));
    return risks;
}

std::optional<base::Phrase> describeLoopbackExposure(const LiveSettings& settings,
                                                     const JoinFacts& facts, const NodeSetup& setup,
                                                     const ProgramRows& peers) {
    // In the list of another host, a loopback address does not refer to this host.
    if (hasBindIp(settings) || setup.loopbackIp || !facts.view->address.ip.isLoopback()) {
        return std::nullopt;
    }
    const auto peer = std::ranges::find_if(peers, isOnLoopback);
    if (peer == peers.end()) {
        return std::nullopt;
    }
    return base::phrase(
        "Other hosts could reach {0}, which has a loopback address, because the local node listens "
        "on a network address and relays gossip.",
        std::string(peer->name()));
}

ExposedValues planExposedValues(const LiveSettings& settings, const NodeSetup& setup) {
    return readExposedValues(setup, *diagnosis::knownProducts().find(setup.app).makeProtocol(
                                        makeAppOptions(settings, setup)));
}

/// Lists the risks of a node with `setup` in the cluster of `facts.view`. The join dialog shows the
/// first sentence as the main risk, so the general ones follow the specific ones.
DetectedRisks detectRisks(const SessionConfig& config, const JoinFacts& facts,
                          const NodeSetup& setup) {
    const LiveSettings& settings = config.settings;
    const base::Bytes meta = planExposedValues(settings, setup).meta;
    DetectedRisks risks;
    if (facts.hasSuspectedCrash) {
        addRisk(risks, RiskKind::Crash,
                base::phrase("Nodes stopped within seconds of the local node's last join or edit, "
                             "and may crash again."));
    }
    if (!facts.view) {
        return risks;
    }
    if (facts.isOtherCluster) {
        addRisk(risks, RiskKind::OtherCluster,
                base::phrase("This may be another cluster, because at least half of its nodes are "
                             "new to this session."));
    }
    const ProgramRows peers = listLiveProgramNodes(*facts.view, settings.name);
    const bool isLoopback =
        peers.empty() ? facts.address.ip.isLoopback() : std::ranges::all_of(peers, isOnLoopback);
    const bool isLocal = isLoopback && !config.isRemote;
    const bool isUnknown = isUnknownProgram(*facts.view, settings.name);
    if (isUnknown) {
        const bool hasPayloads =
            std::ranges::any_of(peers, hasMetadata) || facts.ackFormat != PayloadFormat::Empty;
        const bool isExempt = isLocal && peers.size() <= 1 && !hasPayloads;
        for (events::JoinRisk& risk : detectProgramRisks(settings, facts, peers, meta)) {
            const bool isSpecific = risk.kind != RiskKind::UnknownProgram;
            risk.needsConsent = isSpecific || !isExempt;
            risks.push_back(std::move(risk));
        }
    } else if (detectProduct(*facts.view).traits().usesSerfProtocol()) {
        addAddressTagRisk(risks, peers, meta);
    }
    if (settings.joinConfirmation != JoinConfirmation::Risks) {
        addRisk(risks, RiskKind::TagEffect, isUnknown ? std::nullopt : describeTagRisk(settings));
        const bool isProduct = !isUnknown && !isLocal && !peers.empty();
        if (isProduct || settings.joinConfirmation == JoinConfirmation::Always) {
            addRisk(risks, RiskKind::Membership,
                    base::phrase(
                        "All nodes will list the local node, probe it and detect when it leaves."));
        }
    }
    if (asksForName(config, setup.role)) {
        addRisk(risks, RiskKind::DefaultName,
                base::phrase("Choose the name under which all nodes will list the local node."));
    }
    addRisk(risks, RiskKind::LoopbackExposure,
            describeLoopbackExposure(settings, facts, setup, peers));
    addRisk(risks, RiskKind::Application, describeApplicationRisk(settings, *facts.view));
    addRisk(risks, RiskKind::NameReuse, facts.nameRisk);
    if (facts.mergesClusters) {
        addRisk(risks, RiskKind::Merge,
                base::phrase("The seeds belong to different clusters, and joining "
                             "would merge them permanently."));
    }
    if (facts.isUdpBlocked) {
        addRisk(
            risks, RiskKind::InboundUdp,
            base::phrase("Nodes cannot ping this host over UDP and would repeatedly suspect the "
                         "local node. Behind NAT, join from a cluster host. "
                         "Otherwise, check that the firewalls allow inbound UDP."));
    }
    return risks;
}

/// Includes the risks in the other clusters, to which the node cannot adapt its setup.
DetectedRisks detectAllRisks(const SessionConfig& config, const JoinFacts& facts,
                             const NodeSetup& setup) {
    DetectedRisks risks = detectRisks(config, facts, setup);
    for (const poller::MemberViewRef& view : facts.otherViews) {
        const JoinFacts other{.view = view, .address = facts.address};
        for (events::JoinRisk& risk : detectRisks(config, other, setup)) {
            const auto isSame = [&risk](const events::JoinRisk& listed) {
                return listed.kind == risk.kind && listed.fields == risk.fields &&
                       listed.text == risk.text;
            };
            if (const auto same = std::ranges::find_if(risks, isSame); same == risks.end()) {
                risks.push_back(std::move(risk));
            } else if (risk.needsConsent) {
                // The first cluster may be exempt from this risk, which does not exempt the others.
                same->needsConsent = true;
            }
        }
    }
    return risks;
}

bool isRiskAccepted(const LiveSettings& settings, const events::JoinRisk& risk) {
    const auto isFieldAccepted = [&settings](const std::string& field) {
        return std::ranges::count(settings.acceptedFields, field) > 0;
    };
    return settings.acceptedRisks.contains(risk.kind) &&
           (settings.acceptedFields.empty() || std::ranges::all_of(risk.fields, isFieldAccepted));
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
    return diagnosis::knownProducts().findProduct(diagnosis::knownProducts().detectState(view));
}

bool isUnknownProgram(const poller::MemberView& view, const std::string& self) {
    if (detectProduct(view).traits().join.areEffectsKnown) {
        return false;
    }
    const ProgramRows rows = listProgramNodes(view, self);
    return !rows.empty() && std::ranges::none_of(rows, isDemoNode);
}

bool hasLiveProgramNode(const poller::MemberView& view, const std::string& self) {
    return std::ranges::any_of(view.rows, [&self](const poller::ViewRow& row) {
        return wire::isLiveState(row.state) && isProgramNode(row, self);
    });
}

ExposedValues readExposedValues(const NodeSetup& setup, app_protocols::AppProtocol& protocol) {
    const auto ackPayload = usesSerfProtocol(setup.app) ? std::nullopt : protocol.ackPayload();
    return {setup, protocol.nodeMeta(wire::kMaxMeta), ackPayload.value_or(base::Bytes())};
}

bool hasBindIp(const LiveSettings& settings) {
    // A list of addresses does not parse.
    const auto bind = base::parseIpPort(settings.bind, {});
    return !bind || !bind->ip.empty();
}

std::optional<base::IpAddress> selectLoopbackIp(const LiveSettings& settings,
                                                const std::vector<std::string>& seeds,
                                                const std::vector<poller::MemberViewRef>& views) {
    std::vector<base::IpAddress> ips;
    for (const poller::MemberViewRef& view : views) {
        for (const poller::ViewRow& row : view->rows) {
            if (wire::isLiveState(row.state) && row.name() != settings.name) {
                ips.push_back(row.identity->address().ip);
            }
        }
        ips.push_back(view->address.ip);
    }
    for (const base::Endpoint& seed : seedAddresses(seeds)) {
        ips.push_back(seed.ip);
    }
    if (hasBindIp(settings) || ips.empty() ||
        !std::ranges::all_of(ips, &base::IpAddress::isLoopback)) {
        return std::nullopt;
    }
    if (!settings.advertise.empty()) {
        const auto advertised = base::parseIpPort(settings.advertise, {});
        const bool isLoopback = advertised && advertised->ip.isLoopback();
        return isLoopback ? std::optional(advertised->ip) : std::nullopt;
    }
    return base::IpAddress::parse(ips.front().unmapped().isV4() ? "127.0.0.1" : "::1");
}

PlannedJoin planJoin(const SessionConfig& config, const JoinFacts& facts) {
    const LiveSettings& settings = config.settings;
    NodeSetup setup = facts.fixedSetup ? *facts.fixedSetup : selectSetup(config, facts);
    const auto protocol =
        diagnosis::knownProducts().find(setup.app).makeProtocol(makeAppOptions(settings, setup));
    const ExposedValues values = readExposedValues(setup, *protocol);
    events::JoinPlan plan{.name = setup.name,
                          .app = setup.app,
                          .meta = values.meta,
                          .ackPayload = values.ackPayload,
                          .protocolVersion = setup.protocolVersion,
                          .delegateVersion = protocol->delegateVersion(),
                          .risks = detectAllRisks(config, facts, setup)};
    const ProgramRows peers =
        facts.view ? listLiveProgramNodes(*facts.view, settings.name) : ProgramRows();
    if (const auto peer = std::ranges::find_if(peers, hasMetadata); peer != peers.end()) {
        plan.peerName = peer->name();
        plan.peerMeta = base::toBytes(peer->identity->meta());
    }
    for (events::JoinRisk& risk : plan.risks) {
        if (isRiskAccepted(settings, risk)) {
            risk.needsConsent = false;
        }
    }
    return {std::move(plan), std::move(setup)};
}

RiskChange compareRisks(const SessionConfig& config, const LiveSettings& edited,
                        const JoinFacts& facts, const NodeSetup& setup) {
    const DetectedRisks before = detectAllRisks(config, facts, setup);
    SessionConfig changed = config;
    changed.settings = edited;
    RiskChange change;
    for (const events::JoinRisk& risk : detectAllRisks(changed, facts, setup)) {
        const auto covers = [&risk](const events::JoinRisk& known) {
            return known.kind == risk.kind && std::ranges::includes(known.fields, risk.fields);
        };
        if (risk.needsConsent && std::ranges::none_of(before, covers)) {
            change.gained.push_back(risk);
        }
        change.remaining.push_back(risk);
    }
    return change;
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
    const bool canForce = std::ranges::any_of(kinds, [](RiskKind kind) {
        return kind == RiskKind::Application || events::listProgramRisks().contains(kind);
    });
    if (canForce) {
        append(base::phrase("Damage to the program can remain after the local node leaves."));
        append(base::phrase("Swimscope is observing until the risks are accepted."));
    } else {
        append(base::phrase("Swimscope is observing until the join is confirmed."));
    }
    if (kinds.contains(RiskKind::UnknownProgram) && !usesSerfProtocol(plan.app)) {
        append(base::phrase("Direct messages need no join."));
    }
    return text;
}

}  // namespace swimscope::session
