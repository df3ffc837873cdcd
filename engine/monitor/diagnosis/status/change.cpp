#include "engine/monitor/diagnosis/status/change.h"

namespace swimscope::diagnosis {

Change makeJoinChange(const wire::Identity& newcomer, base::Instant at, bool isTimeEstimated) {
    const base::Phrase detail = base::phrase("joined at {0}", newcomer.address().toString());
    return {Change::Kind::Joined, at, std::string(newcomer.name()), Severity::Info,
            formatChange(newcomer.name(), detail, isTimeEstimated)};
}

base::Phrase formatChange(std::string_view node, const base::Phrase& detail, bool isTimeEstimated) {
    if (isTimeEstimated) {
        return formatChange(node, base::phrase("{0}; may have occurred earlier", detail));
    }
    return base::phrase("{0}: {1}", node, detail);
}

base::Phrase findChangeDetail(const Change& change) {
    const std::vector<base::Argument>& arguments = change.text.arguments();
    const bool hasDetail = arguments.size() == 2 && !arguments[1].nested.empty() &&
                           change.text == formatChange(change.node, arguments[1].nested);
    return hasDetail ? arguments[1].nested : change.text;
}

const char* changeName(Change::Kind kind) {
    switch (kind) {
        case Change::Kind::Joined:
            return "joined";
        case Change::Kind::Suspected:
            return "suspected";
        case Change::Kind::Died:
            return "died";
        case Change::Kind::Returned:
            return "recovered";
        case Change::Kind::Left:
            return "left";
        case Change::Kind::Disputed:
            return "disputed";
        case Change::Kind::Replaced:
            return "replaced";
        case Change::Kind::TagsChanged:
            return "tags-changed";
        case Change::Kind::Moved:
            return "moved";
        case Change::Kind::Restarted:
            return "restarted";
        case Change::Kind::LeaderChanged:
            return "leader-changed";
        case Change::Kind::ConnectionLost:
            return "connection-lost";
        case Change::Kind::ConnectionRestored:
            break;
    }
    return "connection-restored";
}

}  // namespace swimscope::diagnosis
