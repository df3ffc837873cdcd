#include <algorithm>

#include "engine/common/msgpack/writer.h"
#include "engine/payload/limits.h"
#include "engine/payload/msgpack_json.h"
#include "engine/products/alertmanager/alertmanager_codec.h"
#include "engine/products/alertmanager/replica_tracker.h"
#include "engine/products/alertmanager/silence_json.h"
#include "engine/products/future_timestamp.h"
#include "engine/products/message_json.h"

namespace swimscope::products {

namespace {

using msgpack::Field;

void packNotification(msgpack::Writer& writer, const AlertmanagerNotification& entry) {
    writer.writeFields(Field{"groupKey", entry.groupKey}, Field{"receiver", entry.receiver},
                       Field{"integration", entry.integration},
                       Field{"timestamp", formatRecordTime(entry.timestamp)},
                       Field{"firing", entry.firing}, Field{"resolved", entry.resolved});
}

base::Bytes transcodePart(const AlertmanagerPart& part, AlertmanagerKey::Kind kind,
                          std::size_t maxRecords) {
    base::Bytes out;
    msgpack::Writer writer(out);
    const auto writeData = [&] {
        if (kind == AlertmanagerKey::Kind::Notifications) {
            packRecords(writer, decodeNotifications(part.data, maxRecords), packNotification,
                        part.data);
        } else {
            writer.writeBytes(part.data);
        }
    };
    writer.writeFields(Field{"key", part.key}, Field{"data", writeData});
    return out;
}

std::string describePart(const AlertmanagerKey& key) {
    std::string product = key.organization.empty() ? "Alertmanager " : "Grafana ";
    switch (key.kind) {
        case AlertmanagerKey::Kind::Silences:
            return product + "silence";
        case AlertmanagerKey::Kind::Notifications:
            return product + "notification log";
        case AlertmanagerKey::Kind::Flushes:
            return product + "flush log";
    }
    return product;
}

Phrase summarizeSilences(base::BytesView data) {
    constexpr std::size_t kMaxSummarized = 4;
    std::vector<Phrase> texts;
    if (const auto silences = decodeSilences(data, kMaxSummarized)) {
        for (const AlertmanagerSilence& silence : *silences) {
            texts.push_back(phrase("{0} until {1}, by {2}", formatMatchers(silence),
                                   formatRecordTime(silence.endsAt), silence.createdBy));
        }
    }
    return formatList(std::move(texts));
}

Phrase describeSilenceState(const AlertmanagerSilence& silence, base::WallTime now) {
    if (silence.endsAt <= now) {
        return phrase("expired");
    }
    return silence.startsAt > now ? phrase("pending") : phrase("active");
}

/// An edit of a silence creates another row until all replicas have it.
StateTable describeSilences(const StateCopies& copies, StateReport& report) {
    const std::vector<RecordCopies> records = copies.collectRecords(kSilenceTable, report);
    StateTable table{"silence",
                     phrase("Silences"),
                     counted(records.size(), "{0} silence", "{0} silences"),
                     {{"matchers", phrase("Matchers")},
                      {"state", phrase("State")},
                      {"createdBy", phrase("Author"), true},
                      {"endsAt", phrase("End time")},
                      {"missingOn", phrase("Missing on"), true},
                      {"organization", phrase("Organization"), true},
                      {"comment", phrase("Comment")},
                      {"shortId", phrase("ID")},
                      {"id"},
                      {"startsAt"}}};
    std::multimap<std::optional<base::WallTime>, StateRow, std::greater<>> byEnd;
    std::size_t complete = 0;
    for (const RecordCopies& each : records) {
        const AlertmanagerSilence silence = readSilence(each.record);
        if (each.missingOn.empty()) {
            ++complete;
        }
        byEnd.emplace(silence.endsAt, StateRow{silence.id + each.firstNode,
                                               {{formatMatchers(silence)},
                                                {describeSilenceState(silence, copies.wallTime)},
                                                {silence.createdBy},
                                                {toStateTime(silence.endsAt)},
                                                {each.missingOn, !each.missingOn.empty()},
                                                {std::string(each.scope)},
                                                {silence.comment},
                                                {silence.id.substr(0, 8)},
                                                {silence.id},
                                                {toStateTime(silence.startsAt)}},
                                               each.missingOn});
    }
    for (auto& entry : byEnd) {
        table.rows.push_back(std::move(entry.second));
    }
    if (records.empty()) {
        return table;
    }
    if (copies.views.size() > 1) {
        table.summary = phrase("Silences on all replicas: {0} of {1}", complete, records.size());
    }
    if (std::ranges::any_of(copies.views, [](auto& view) { return view->omitted.isRedacted; })) {
        report.addNote(phrase("Authors and the ends of long comments were not stored."));
    }
    return table;
}

StateTable describeReplicas(const StateCopies& copies) {
    StateTable table{"replica",
                     phrase("Replicas"),
                     counted(copies.views.size(), "{0} replica", "{0} replicas"),
                     {{"node", phrase("Node")},
                      {"address", phrase("Address")},
                      {"silences", phrase("Silences")},
                      {"notifications", phrase("Notifications")},
                      {"organizations", phrase("Organizations"), true},
                      {"product"}}};
    for (const poller::MemberViewRef& view : copies.views) {
        std::vector<std::string> organizations = listOrganizations(*view->state);
        std::uint64_t silences = 0;
        std::uint64_t notifications = 0;
        for (const std::string& id : organizations) {
            silences += view->state->records(kSilenceTable, id).size();
            notifications += view->state->records(kNotificationTable, id).size();
        }
        std::erase(organizations, "");
        const std::string node = ObserverKey(*view).text();
        table.rows.push_back({node,
                              {{node},
                               {view->address.toString()},
                               {silences},
                               {notifications},
                               {organizations},
                               {view->state->programName}},
                              {node}});
    }
    return table;
}

/// Go's protobuf writes the key first, because it is field 1 of a part.
bool startsWithPartKey(base::BytesView bytes) {
    constexpr std::uint64_t kKeyTag = 0x0a;
    const std::optional<std::uint64_t> length =
        base::takeVarint(bytes) == kKeyTag ? base::takeVarint(bytes) : std::nullopt;
    return length && parsePartKey(base::asText(bytes).substr(0, *length));
}

/// Prometheus Alertmanager (protocol.md 9), and Grafana, which runs one per organization.
class AlertmanagerProduct final : public Product {
public:
    using Product::Product;

    bool decodeState(const poller::MemberView& view, StateBuilder& out) const override {
        return decodeAlertmanagerState(view.userState, out);
    }

    std::optional<MessageDescription> describeMessage(base::BytesView bytes) const override {
        // A capture offers each message of an unknown program to every product.
        if (!startsWithPartKey(bytes)) {
            return std::nullopt;
        }
        const auto part = decodePart(bytes);
        if (!part) {
            return std::nullopt;
        }
        const AlertmanagerKey key = *parsePartKey(part->key);
        MessageDescription message{.format = describePart(key), .identifiesProduct = true};
        if (key.kind == AlertmanagerKey::Kind::Silences) {
            message.summary = summarizeSilences(part->data);
        }
        return message;
    }

    std::optional<std::string> convertToJson(base::BytesView message) const override {
        const AlertmanagerPart part = *decodePart(message);
        const AlertmanagerKey::Kind kind = parsePartKey(part.key)->kind;
        if (kind == AlertmanagerKey::Kind::Silences) {
            if (const std::optional<json::Value> value = decodeSilenceMessage(message)) {
                return json::write(*value);
            }
        }
        return payload::msgpackToJson(
            transcodePart(part, kind, payload::findMaxDecodedRecords(message.size())));
    }

    void describeState(const StateCopies& copies, StateReport& report) const override {
        if (!copies.views.empty()) {
            report.tables.push_back(describeSilences(copies, report));
            report.tables.push_back(describeReplicas(copies));
        }
    }

    std::unique_ptr<ProductTracker> makeTracker() const override {
        return std::make_unique<ReplicaTracker>();
    }

    std::vector<Rule> makeRules() const override { return {makeClockSkewRule()}; }
};

}  // namespace

const Product& getAlertmanagerProduct() {
    static const AlertmanagerProduct kProduct({
        .id = "alertmanager",
        .name = "Alertmanager",
        .ports = {{9093, "Alertmanager", PortService::Http, 9094},
                  {9094, "Alertmanager", PortService::Gossip, 9094},
                  {3000, "Grafana", PortService::Http, 9094}},
        .messages = AcceptedMessages::StateUpdates,
        .join =
            {.areEffectsKnown = true,
             .isUseful = false,
             .risk = phrase(
                 "Alertmanager counts a joined Swimscope as a replica, which can hide a lost "
                 "replica from "
                 "alerts. After Swimscope leaves, each replica reports a failed peer for 6 hours."),
             // A replica waits 15 s for each peer whose name sorts before its own.
             .lastNameReason = phrase(
                 "a name that sorts before an Alertmanager replica delays its notifications")},
        .requiredChecks = {"member-views", "udp", "links", "replica-state"},
    });
    return kProduct;
}

}  // namespace swimscope::products
