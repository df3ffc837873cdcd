#include "engine/monitor/events/payload_decoder.h"
#include "engine/monitor/events/state_report.h"
#include "engine/monitor/poller/fetch/fetch_response.h"
#include "engine/monitor/poller/limits.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/products/products.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

/// Fuzzes the poller's decoding of a push/pull response: rows, metadata, tags and the user state of
/// every supported application.
namespace swimscope::fuzz {
namespace {

void readState(base::BytesView state) {
    for (const diagnosis::Product* product : products::all()) {
        auto view = std::make_shared<poller::MemberView>();
        view->userState = base::toBytes(state);
        view->state = products::all().decodeState(*view, product->traits().application);
        require(!view->state || view->state->byteSize() <= 2 * diagnosis::kMaxDecodedStateBytes);
        events::describeState({{view}});
        events::decodeMessage(state, product->traits().id);
    }
}

void readMemberList(base::BytesView body) {
    static poller::IdentityCache identities;
    poller::ViewBudget budget;
    const poller::FetchResponse response =
        poller::parseFetchResponse(body, identities, budget, 7946);
    require(response.partial == !response.reason.empty());
    for (std::size_t i = 0; i < response.rows.size(); ++i) {
        const wire::Identity& record = *response.rows[i].identity;
        require(record.name().size() <= poller::kMaxNameBytes);
        require(i == 0 || response.rows[i - 1].name() < record.name());
        require(app_protocols::readTags(record.meta()).size() <= record.meta().size());
        require(app_protocols::displayableMeta(record.meta()).size() <= record.meta().size());
    }
    readState(response.userState);
}

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(fetch_response) {
    using namespace swimscope;
    const base::BytesView bytes(data, size);
    fuzz::readMemberList(bytes);
    // The seeds start with a message type byte, so also decode the input without its first byte.
    fuzz::readMemberList(bytes.subspan(bytes.empty() ? 0 : 1));
    fuzz::readState(bytes);
    return 0;
}
