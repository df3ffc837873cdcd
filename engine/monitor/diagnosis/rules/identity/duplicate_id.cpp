#include <map>
#include <set>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// A new ID is advised only for clients that are known to run at the same time.
Phrase formatDuplicateIdAdvice(const RuleContext& context, const std::vector<std::string>& names) {
    const bool areRunningClients = std::ranges::all_of(names, [&context](const std::string& name) {
        return context.factsOf(name).has(Fact::MemberList) &&
               findStatus(context.snapshot, name)->role()->role == "client";
    });
    return areRunningClients
               ? phrase(
                     "Set a new node ID on the agent that was started from a copied image or "
                     "data directory: stop the agent, delete the file node-id in its data "
                     "directory, and start it again.")
               : phrase(
                     "Check whether {0} are one renamed agent, or were started from a copied image "
                     "or data directory. Do not delete the ID of a server: it is the server's Raft "
                     "identity.",
                     formatList(names));
}

void reportDuplicateIds(const RuleContext& context, Reporter& out) {
    reportProductFindings(context, out);
    std::map<std::string_view, std::vector<const MemberStatus*>> byId;
    for (const std::size_t member : context.snapshot.memberIndex().ambiguousIdentities) {
        const MemberStatus& status = context.snapshot.status(member);
        // A renamed agent keeps its ID, and its old name stays alive until peers detect the exit.
        if (!status.role()->nodeId.empty() && !status.history()->currentAbsence) {
            byId[status.role()->nodeId].push_back(&status);
        }
    }
    for (const auto& [id, members] : byId) {
        if (members.size() < 2) {
            continue;
        }
        // A Consul server is NAME in the LAN pool and NAME.DATACENTER in the WAN pool.
        std::set<std::string> wanNames;
        std::vector<std::string> names;
        for (const MemberStatus* member : members) {
            if (!wanNames.contains(std::string(member->name())) &&
                !context.factsOf(member->name()).has(Fact::HasSuccessor)) {
                names.emplace_back(member->name());
            }
            wanNames.insert(std::string(member->name()) + "." + member->role()->datacenter);
        }
        if (names.size() < 2) {
            continue;
        }
        FindingBuilder& finding = out.add(id);
        finding.text(phrase("Duplicate node ID: {0}", formatList(names)))
            .evidence(phrase("Node ID: {0}", base::truncateText(id, 80)))
            .advice(formatDuplicateIdAdvice(context, names));
        for (const std::string& name : names) {
            finding.culprit(name);
        }
    }
}

}  // namespace

Rule makeDuplicateIdRule() {
    return {
        .code = "duplicate-id",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        // Consul agents reject a peer that has their own ID.
        .explains = {Fact::Missing},
        .cluster = {.report = reportDuplicateIds},
    };
}

}  // namespace swimscope::diagnosis
