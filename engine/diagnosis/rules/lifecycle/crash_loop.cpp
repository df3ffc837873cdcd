#include <map>

#include "engine/diagnosis/rules/rule.h"
#include "engine/diagnosis/state/random_names.h"

namespace swimscope::diagnosis {

namespace {

void reportCrashLoops(const RuleContext& context, Reporter& out) {
    std::map<base::Endpoint, std::vector<const NodeEvidence*>> byAddress;
    for (const NodeEvidence* node : context.evidence.nodesWith({Fact::Restarted})) {
        byAddress[node->status.address()].push_back(node);
    }
    for (const auto& [endpoint, nodes] : byAddress) {
        const NodeEvidence& first = *nodes.front();
        if (nodes.size() == 1) {
            const std::string_view process = context.product().traits().hasRandomNames
                                                 ? stripRandomSuffix(first.name())
                                                 : first.name();
            out.add(process)
                .culprit(first.name())
                .text(phrase("Crash loop: {0}", process))
                .advice(
                    phrase("Check the logs of {0} for errors that preceded each exit.", process));
            continue;
        }
        const std::string address = endpoint.toString();
        // The latest name has no successor yet, and the exits of the earliest were not observed.
        std::vector<const NodeEvidence*> users = context.evidence.nodesWith({});
        const base::Endpoint shared = endpoint;
        std::erase_if(users, [&](const auto* node) { return node->status.address() != shared; });
        out.add(address)
            .culprit(first.successor)
            .nodes(listNames(users))
            .text(phrase("Crash loop: process at {0} (new name on each restart)", address))
            .advice(phrase("Check the logs of the process at {0}, and set a stable node name.",
                           address));
    }
}

}  // namespace

Rule makeCrashLoopRule() {
    using enum Fact;
    return {
        .code = "crash-loop",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Restarted, Renamed, PingLoss, RepeatedRefutes},
        .cluster = {.report = reportCrashLoops},
        .groupTitle = base::Template<2>("Crash loop on {0} nodes: {1}"),
        .candidate = {.name = phrase("crash loop"),
                      .requiresAny = {Restarted},
                      .check = phrase("The logs of the node")},
        .isSporadic = true,
    };
}

}  // namespace swimscope::diagnosis
