#include "engine/session/live/join/join_planner.h"

#include <algorithm>

#include "engine/apps/member_role.h"
#include "engine/products/products.h"
#include "engine/wire/limits.h"

namespace swimscope::session {

namespace {

using apps::PayloadFormat;
using RiskKind = events::JoinRisk::Kind;
using ProgramRows = std::vector<poller::ViewRow>;

/// Returns the rows of the nodes that run the cluster's program, sorted by name.
ProgramRows listProgramNodes(const poller::MemberView& view, const std::string& self) {
    ProgramRows rows = view.rows;
    std::erase_if(rows, [&self](const poller::ViewRow& row) {
        return row.name() == self || apps::isSwimscope(row.identity->meta());
    });
    return rows;
}

bool isStructured(PayloadFormat format) {
    return format == PayloadFormat::Json || format == PayloadFormat::Msgpack;
}

PayloadFormat findMetaFormat(const ProgramRows& rows) {
    PayloadFormat common = PayloadFormat::Empty;
    for (const poller::ViewRow& row : rows) {
        const PayloadFormat format = apps::detectPayloadFormat(row.identity->meta());
        if (wire::isLiveState(row.state) && format != PayloadFormat::Empty && format != common) {
            common = common == PayloadFormat::Empty ? format : PayloadFormat::Unknown;
        }
    }
    return common;
}

apps::PayloadFormats selectFormats(PayloadFormat peerMeta, PayloadFormat peerAck) {
    const PayloadFormat meta = peerMeta == PayloadFormat::Empty ? peerAck : peerMeta;
    apps::PayloadFormats formats;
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

std::vector<base::Phrase> describeProgramRisks(const LiveSettings& settings, const JoinFacts& facts,
                                               const ProgramRows& rows) {
    std::vector risks{base::phrase("The program may assign work to the local node."),
                      base::phrase("The program may fail to parse the local node's metadata."),
                      base::phrase("The program loses broadcasts unless it re-queues them.")};
    if (findMetaFormat(rows) == PayloadFormat::Unknown && !settings.meta) {
        risks[1] = base::phrase(
            "The program may fail to parse the local node's metadata, because it uses an unknown "
            "format (CLI: --meta).");
    }
    if (facts.ackFormat == PayloadFormat::Unknown && !settings.ackPayload) {
        risks.push_back(
            base::phrase("The program may fail to parse the local node's ack payload, because it "
                         "uses an unknown format (CLI: --ack-payload)."));
    }
    std::vector<std::string> neighbors;
    for (const poller::ViewRow& row : rows) {
        if (wire::isLiveState(row.state) &&
            row.identity->address().ip.unmapped() == facts.address.ip.unmapped()) {
            neighbors.emplace_back(row.name());
        }
    }
    if (!neighbors.empty()) {
        risks.push_back(base::phrase(
            "The local node shares the IP address {0} with {1}. A program that identifies peers by "
            "IP address may remove the wrong peer when Swimscope leaves.",
            facts.address.ip.toString(), base::formatList(neighbors)));
    }
    return risks;
}

std::vector<events::JoinRisk> listRisks(const SessionConfig& config, const JoinFacts& facts,
                                        const ProgramRows& rows) {
    const LiveSettings& settings = config.settings;
    std::vector<events::JoinRisk> risks;
    const auto add = [&](RiskKind kind, std::optional<base::Phrase> text, bool asks = true) {
        if (text) {
            risks.push_back(
                {kind, *std::move(text), asks && !settings.acceptedRisks.contains(kind)});
        }
    };
    const auto isLoopback = [](const poller::ViewRow& row) {
        return row.identity->address().ip.isLoopback();
    };
    const bool isLocal = !config.isRemote && (facts.view ? std::ranges::all_of(rows, isLoopback)
                                                         : facts.address.ip.isLoopback());
    const bool isUnknown = !facts.view || isUnknownProgram(*facts.view, settings.name);
    if (settings.joinConfirmation != JoinConfirmation::Risks) {
        const bool isProduct = !isUnknown && !isLocal && !rows.empty();
        if (isProduct || settings.joinConfirmation == JoinConfirmation::Always) {
            add(RiskKind::Membership,
                base::phrase(
                    "All nodes will list the local node, probe it and detect when it leaves."));
        }
        add(RiskKind::Membership, isUnknown ? std::nullopt : describeTagRisk(settings));
    }
    if (isUnknown) {
        for (base::Phrase& text : describeProgramRisks(settings, facts, rows)) {
            add(RiskKind::UnknownProgram, std::move(text), /*asks=*/!isLocal);
        }
    }
    if (facts.view) {
        add(RiskKind::Application, describeApplicationRisk(settings, *facts.view));
    }
    add(RiskKind::NameReuse, facts.nameRisk);
    if (facts.mergesClusters) {
        add(RiskKind::Merge, base::phrase("The seeds belong to different clusters, and joining "
                                          "would merge them permanently (CLI: --merge)."));
    }
    if (facts.isUdpBlocked) {
        add(RiskKind::InboundUdp,
            base::phrase("Nodes cannot ping this host over UDP and would repeatedly suspect the "
                         "local node. Swimscope keeps testing inbound UDP."));
    }
    return risks;
}

}  // namespace

NodeSetup makeDefaultSetup(const LiveSettings& settings) {
    return {settings.name, effectiveApp(settings), settings.protocolVersion};
}

apps::AppOptions makeAppOptions(const LiveSettings& settings, const NodeSetup& setup) {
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
    return !detectProduct(view).traits().join.areEffectsKnown &&
           !listProgramNodes(view, self).empty();
}

PlannedJoin planJoin(const SessionConfig& config, const JoinFacts& facts) {
    const LiveSettings& settings = config.settings;
    ProgramRows rows;
    NodeSetup setup = makeDefaultSetup(settings);
    if (facts.view) {
        rows = listProgramNodes(*facts.view, settings.name);
        setup = selectSetup(settings, *facts.view, rows, facts.ackFormat);
    }
    const auto protocol =
        products::all().find(setup.app).makeProtocol(makeAppOptions(settings, setup));
    const auto ackPayload = usesSerfProtocol(setup.app) ? std::nullopt : protocol->ackPayload();
    return {{setup.name, setup.app, protocol->nodeMeta(wire::kMaxMeta),
             ackPayload.value_or(base::Bytes()), setup.protocolVersion, protocol->delegateVersion(),
             listRisks(config, facts, rows)},
            setup};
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
        append(base::phrase(
            "Swimscope is observing until the join is confirmed (CLI: \"accept\" or --force)."));
    } else {
        append(
            base::phrase("Swimscope is observing until the join is confirmed (CLI: \"accept\")."));
    }
    if (kinds.contains(RiskKind::UnknownProgram)) {
        append(base::phrase("Direct messages need no join (CLI: swimscope-node send)."));
    }
    return text;
}

}  // namespace swimscope::session
