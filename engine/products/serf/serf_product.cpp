#include "engine/products/serf/serf_product.h"

#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/serf_message.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/payload/msgpack_json.h"
#include "engine/products/serf/serf_rules.h"
#include "engine/products/serf/serf_state.h"
#include "engine/products/shell_command.h"

namespace swimscope::products {

namespace {

ProductTraits addSerfTraits(ProductTraits traits) {
    traits.application = "serf";
    traits.messages = AcceptedMessages::SerfProtocol;
    traits.join.areEffectsKnown = true;
    traits.mergeAdvice =
        phrase("The agents retry failed nodes and merge by themselves once the network works.");
    return traits;
}

}  // namespace

SerfProduct::SerfProduct(ProductTraits traits) : Product(addSerfTraits(std::move(traits))) {}

std::optional<app_protocols::MemberRole> SerfProduct::describeMember(base::BytesView meta) const {
    if (!app_protocols::isTagMap(meta)) {
        return std::nullopt;
    }
    app_protocols::Tags tags = app_protocols::decodeTagMap(meta);
    app_protocols::MemberRole member;
    member.role = tags["role"];
    member.datacenter = tags["dc"];
    member.version = tags["version"];
    return member;
}

bool SerfProduct::decodeState(const poller::MemberView& view, StateBuilder& out) const {
    return decodeSerfState(view.userState, out);
}

std::optional<MessageDescription> SerfProduct::describeMessage(base::BytesView bytes) const {
    if (!app_protocols::looksLikeSerfMessage(bytes)) {
        return std::nullopt;
    }
    return MessageDescription{
        .format = std::string("Serf ") + app_protocols::serfTypeName(bytes[0]),
        .identifiesProduct = true};
}

std::optional<std::string> SerfProduct::convertToJson(base::BytesView message) const {
    return payload::msgpackToJson(message.subspan(1));
}

void SerfProduct::describeState(const StateCopies& copies, StateReport& report) const {
    describeSerfState(copies, report);
}

std::unique_ptr<ProductTracker> SerfProduct::makeTracker() const {
    return std::make_unique<SerfStatusTracker>();
}

std::vector<Rule> SerfProduct::makeRules() const {
    return {makeStaleLeaveIntentRule()};
}

std::string SerfProduct::formatForceLeave(std::string_view name,
                                          const app_protocols::MemberRole&) const {
    return appendArgument("serf force-leave", name);
}

std::string SerfProduct::formatJoin(std::string_view address) const {
    return appendArgument("serf join", address);
}

std::optional<std::uint64_t> SerfProduct::findLookupClock(const poller::DecodedState& state,
                                                          std::string_view node) const {
    if (!state.records(kSerfStatusTable).find(node)) {
        return std::nullopt;
    }
    return readSerfClock(state, "query");
}

std::vector<std::string_view> SerfProduct::listMemberNames(
    const poller::DecodedState& state) const {
    std::vector<std::string_view> names;
    for (const poller::StateRecord member : state.records(kSerfStatusTable)) {
        names.push_back(member.key);
    }
    return names;
}

std::unique_ptr<app_protocols::AppProtocol> SerfProduct::makeProtocol(
    app_protocols::AppOptions options) const {
    return app_protocols::makeSerfProtocol(std::move(options));
}

bool SerfProduct::runsOnSender(const poller::MemberView& view) const {
    const poller::ViewRow* sample = view.find(view.observer);
    for (auto row = view.rows.begin(); !sample || app_protocols::isSwimscope(*sample->identity);
         ++row) {
        if (row == view.rows.end()) {
            return false;
        }
        sample = &*row;
    }
    return describeMember(sample->identity->meta()).has_value();
}

app_protocols::MemberRole SerfProduct::readAgentTags(app_protocols::Tags& tags, std::string role) {
    app_protocols::MemberRole member;
    member.isAgent = true;
    member.role = std::move(role);
    member.datacenter = tags["dc"];
    member.version = tags["build"];
    member.nodeId = tags["id"];
    member.expect = tags["expect"];
    member.isBootstrap = tags.contains("bootstrap");
    member.isNonVoter = tags.contains("nonvoter") || tags.contains("read_replica");
    member.advertisesWanPort = tags.contains("wan_join_port");
    return member;
}

const Product& getSerfProduct() {
    static const SerfProduct kProduct({
        .id = "serf",
        .name = "Serf",
        .applicationLabel = phrase("Serf (including Consul and Nomad)"),
        .ports = {{7946, "Serf", PortService::Gossip, 7946},
                  {7373, "Serf", PortService::Commands, 7946}},
    });
    return kProduct;
}

}  // namespace swimscope::products
