#include "engine/dialect/dialect.h"
#include "engine/dialect/peek_state.h"
#include "engine/watch/answer.h"
#include "engine/watch/limits.h"
#include "tests/fuzz/fuzz_security.h"

/// A member's table as a watcher reads it, with all that its application put into it: rows,
/// metadata, tags and the state of every application that is known here.
namespace swimscope::fuzz {
namespace {

void readState(base::BytesView state) {
    for (const std::string_view dialect : {"auto", "serf", "alertmanager", "plain"}) {
        const dialect::PeekState read = dialect::readPeekState(state, dialect);
        if (const auto* serf = std::get_if<dialect::SerfPushPull>(&read)) {
            require(dialect::recentEvents(*serf).size() <= state.size());
        }
    }
}

void readTable(base::BytesView body) {
    static watch::IdentityCache identities;
    const watch::Answer answer = watch::readAnswer(body, identities, 7946);
    require(answer.partial == !answer.why.empty());
    for (std::size_t i = 0; i < answer.rows.size(); ++i) {
        const wire::Identity& record = *answer.rows[i].identity;
        require(record.name().size() <= watch::kMaxNameBytes);
        require(i == 0 || answer.rows[i - 1].name() < record.name());
        require(dialect::readTags(record.meta()).size() <= record.meta().size());
        require(dialect::shownMeta(record.meta()).size() <= record.meta().size());
    }
    readState(answer.userState);
}

}  // namespace
}  // namespace swimscope::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace swimscope;
    const base::BytesView bytes(data, size);
    fuzz::readTable(bytes);
    // The seeds are whole messages, whose first byte is their type.
    fuzz::readTable(bytes.subspan(bytes.empty() ? 0 : 1));
    fuzz::readState(bytes);
    return 0;
}
