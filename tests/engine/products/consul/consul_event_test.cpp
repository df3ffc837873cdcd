#include "engine/products/consul/consul_event.h"

#include <gtest/gtest.h>

#include "engine/monitor/events/state_report.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/products/uuid.h"
#include "tests/support/product_state.h"
#include "tests/support/view_builder.h"

namespace swimscope::products {
namespace {

app_protocols::UserEvent makeConsulEvent(const std::string& name, std::string_view payload) {
    app_protocols::UserEvent event{name, base::toBytes(payload)};
    wrapConsulEvent(event, "i");
    return {event.name, event.payload};
}

TEST(ConsulEvent, EncodesNameAndPayload) {
    const app_protocols::UserEvent event = makeConsulEvent("go", "x");
    EXPECT_EQ(event.name, "consul:event:go");
    EXPECT_EQ(base::toHex(event.payload), "84a24944a169a16ea2676fa170a178a17601");
}

TEST(ConsulEvent, IdHasTheUuidFormat) {
    const std::string id = makeUuid(1);
    ASSERT_EQ(id.size(), 36U);
    EXPECT_EQ((std::string{id[8], id[13], id[18], id[23]}), "----");
    EXPECT_NE(id, makeUuid(2));
}

TEST(ConsulEvent, DecodesFiltersAndSkipsUnknownFields) {
    app_protocols::UserEvent event{"consul:event:go", {}};
    ASSERT_TRUE(base::fromHex("84a16ea2676fa26e66a177a27366a173a17a01", event.payload));
    unwrapConsulEvent(event);
    ASSERT_TRUE(event.envelope);
    EXPECT_EQ(event.name, "go");
    EXPECT_TRUE(event.payload.empty());
    EXPECT_EQ(event.envelope->filters, "-node=w -service=s");
}

TEST(ConsulEvent, LeavesOtherAndTruncatedEventsUnchanged) {
    const app_protocols::UserEvent valid = makeConsulEvent("go", "x");
    app_protocols::UserEvent other{"go", valid.payload};
    unwrapConsulEvent(other);
    EXPECT_FALSE(other.envelope);
    for (base::Bytes payload = valid.payload; !payload.empty();) {
        payload.pop_back();
        app_protocols::UserEvent event{valid.name, payload};
        unwrapConsulEvent(event);
        EXPECT_EQ(event.name, valid.name);
        EXPECT_EQ(event.payload, payload);
    }
}

TEST(ConsulEvent, IsUnwrappedOnlyInTheStateOfAConsulAgent) {
    const app_protocols::UserEvent sent = makeConsulEvent("deploy", "v1");
    app_protocols::SerfPushPull state;
    state.events.push_back(app_protocols::SerfEventSlot{5, {{sent.name, sent.payload}}});
    const auto readName = [&state](const app_protocols::Tags& tags) {
        const auto view = test::ViewBuilder("a")
                              .alive("a")
                              .tags(tags)
                              .state(app_protocols::encode(state))
                              .build();
        const auto report = events::describeState({{test::decodeView(view)}});
        return std::get<std::string>(report.tables.at(1).rows.at(0).cells.at(0).value);
    };
    EXPECT_EQ(readName({{"role", "node"}, {"dc", "dc1"}}), "deploy");
    EXPECT_EQ(readName({}), "consul:event:deploy");
}

}  // namespace
}  // namespace swimscope::products
