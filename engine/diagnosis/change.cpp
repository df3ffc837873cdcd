#include "engine/diagnosis/change.h"

namespace swimscope::diagnosis {

Change makeJoinChange(const wire::Identity& newcomer, base::Instant at) {
    return {Change::Kind::Joined, at, std::string(newcomer.name()), Severity::Info,
            base::phrase("{0} joined ({1})", newcomer.name(), newcomer.address().toString())};
}

base::Phrase markAsFirstObservation(const base::Phrase& text) {
    return base::phrase("{0} (first observation; may have occurred earlier)", text);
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
