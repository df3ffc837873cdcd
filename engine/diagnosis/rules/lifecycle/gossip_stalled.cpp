#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeGossipStalledRule() {
    using enum Fact;
    return {
        .code = "gossip-stalled",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
