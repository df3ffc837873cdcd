#include <algorithm>
#include <cmath>

#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/recording/codec/mapping.h"
#include "engine/monitor/recording/codec/upgrades.h"

namespace swimscope::recording::codec {

namespace {

/// Bound of stored floating-point numbers, which lets readers convert them to integers.
constexpr double kMaxMagnitude = 1e12;

/// Maps a signed count of nanoseconds that must be in the range from `min` to `max`.
template <typename Value>
std::int64_t convertTime(Mapper& mapper, std::int64_t stored, Value& value, Value origin, Value min,
                         Value max) {
    if (mapper.isEncoding()) {
        return base::Duration(std::clamp(value, min, max) - origin).count();
    }
    const base::Duration offset(stored);
    if (mapper.require(offset >= min - origin && offset <= max - origin)) {
        value = origin + offset;
    }
    return stored;
}

void map(Mapper& mapper, pb::Endpoint& pb, base::Endpoint& value) {
    if (mapper.isEncoding()) {
        pb.set_ip(std::string(base::asText(value.ip.bytes())));
        pb.set_scope_id(value.ip.scopeId());
    } else if (const auto ip = base::IpAddress::fromBytes(base::asBytes(pb.ip()));
               mapper.require(ip.has_value())) {
        value.ip = ip->withScopeId(pb.scope_id());
    }
    PB_FIELD(port, port);
}

struct IdentityFields {
    std::string name;
    base::Endpoint address;
    base::Bytes meta;
    base::Bytes versions;
};

void map(Mapper& mapper, pb::Identity& pb, IdentityFields& value) {
    pb.set_name(convertNodeName(mapper, pb.name(), value.name));
    PB_FIELD(address, address);
    PB_FIELD(meta, meta);
    PB_FIELD(versions, versions);
}

Reference encodeIdentity(Mapper& mapper, const wire::IdentityRef& identity) {
    Mapper::Tables& tables = mapper.tables();
    if (const auto known = tables.identityReferences.find(identity.get());
        known != tables.identityReferences.end()) {
        return known->second;
    }
    // Identity::address() would convert an IPv4-mapped address, which affects comparisons.
    const base::IpAddress ip = base::IpAddress::fromBytes(identity->ipBytes())
                                   ->withScopeId(identity->address().ip.scopeId());
    IdentityFields fields{std::string(identity->name()),
                          {ip, identity->port()},
                          base::toBytes(identity->meta()),
                          base::toBytes(identity->versionBytes())};
    const Reference reference = mapper.mapDefinition<pb::Identity>(0, fields, map);
    // Cache only the latest of several equal objects, so that the definitions bound the cache.
    wire::IdentityRef& cached = tables.identities[reference];
    tables.identityReferences.erase(cached.get());
    cached = identity;
    tables.identityReferences.emplace(identity.get(), reference);
    return reference;
}

struct PhraseFields {
    std::string key;
    std::string singular;
    std::uint64_t count = 0;
    std::vector<base::Argument> arguments;
};

Reference convertPhrase(Mapper& mapper, Reference stored, base::Phrase& phrase, std::size_t depth) {
    if (stored == 0 && phrase.empty()) {
        return 0;
    }
    if (!mapper.require(depth <= base::kMaxRestoredPhraseDepth)) {
        return 0;
    }
    PhraseFields fields;
    if (mapper.isEncoding()) {
        // Text beyond the limits of Phrase::restore() is stored in English and truncated.
        const bool isTooLarge =
            depth == base::kMaxRestoredPhraseDepth ||
            (depth == 1 && phrase.english().size() > base::kMaxRestoredPhraseBytes / 4);
        const base::Phrase source = isTooLarge ? base::verbatim(phrase.english()) : phrase;
        if (source.empty()) {
            return 0;
        }
        fields = {source.key(), source.singular(), source.count(), source.arguments()};
    }
    stored = mapper.mapDefinition<pb::Phrase>(
        stored, fields, [depth](Mapper& inner, pb::Phrase& pb, PhraseFields& value) {
            pb.set_key(convert(inner, pb.key(), value.key));
            pb.set_singular(convert(inner, pb.singular(), value.singular));
            pb.set_count(convert(inner, pb.count(), value.count));
            inner.mapEach(*pb.mutable_arguments(), value.arguments,
                          [&](pb::Argument& each, base::Argument& argument) {
                              each.set_text(convert(inner, each.text(), argument.text));
                              each.set_is_empty_text(
                                  convert(inner, each.is_empty_text(), argument.isEmptyText));
                              each.set_nested(
                                  convertPhrase(inner, each.nested(), argument.nested, depth + 1));
                          });
        });
    if (mapper.isDecoding() && mapper.isValid()) {
        removeCliHint(fields.singular);
        removeCliHint(fields.key);
        const auto restored =
            base::Phrase::restore(std::move(fields.singular), std::move(fields.key), fields.count,
                                  std::move(fields.arguments));
        mapper.require(restored.has_value());
        phrase = restored.value_or(base::Phrase());
    }
    return stored;
}

}  // namespace

double convert(Mapper& mapper, double stored, double& value) {
    if (mapper.isDecoding()) {
        value = stored;
    }
    mapper.require(std::abs(value) <= kMaxMagnitude);
    return value;
}

std::int64_t convert(Mapper& mapper, std::int64_t stored, base::Duration& value) {
    return convertTime(mapper, stored, value, {}, -kMaxDuration, kMaxDuration);
}

std::int64_t convert(Mapper& mapper, std::int64_t stored, base::Instant& value) {
    return convertTime(mapper, stored, value, mapper.tables().now, kMinInstant, kMaxInstant);
}

std::int64_t convert(Mapper& mapper, std::int64_t stored, base::WallTime& value) {
    return convertTime(mapper, stored, value, {}, kMinWallTime, kMaxWallTime);
}

Reference convertNodeName(Mapper& mapper, Reference stored, std::string& value) {
    return mapper.isEncoding() ? mapper.define(value) : convert(mapper, stored, value);
}

Reference convert(Mapper& mapper, Reference stored, std::string& value) {
    if (mapper.isEncoding()) {
        return mapper.define(base::maskKnownKeys(value));
    }
    value = mapper.resolve(stored);
    return stored;
}

Reference convert(Mapper& mapper, Reference stored, diagnosis::ObserverKey& value) {
    std::string text = value.text();
    stored = convert(mapper, stored, text);
    value = diagnosis::ObserverKey(std::move(text));
    return stored;
}

Reference convert(Mapper& mapper, Reference stored,
                  std::optional<app_protocols::SerfStatus>& value) {
    if (mapper.isEncoding()) {
        return mapper.define(value ? app_protocols::serfStatusName(*value) : "");
    }
    value = app_protocols::parseSerfStatus(mapper.resolve(stored));
    return stored;
}

Reference convert(Mapper& mapper, Reference stored, base::Bytes& value) {
    if (mapper.isEncoding()) {
        return mapper.define(base::maskKnownKeys(base::asText(value)));
    }
    value = base::toBytes(mapper.resolve(stored));
    return stored;
}

Reference convert(Mapper& mapper, Reference stored, base::Endpoint& value) {
    return mapper.mapDefinition<pb::Endpoint>(stored, value, map);
}

Reference convert(Mapper& mapper, Reference stored, base::IpAddress& value) {
    base::Endpoint endpoint{value, 0};
    stored = convert(mapper, stored, endpoint);
    value = endpoint.ip;
    return stored;
}

Reference convert(Mapper& mapper, Reference stored, wire::IdentityRef& value) {
    if (mapper.isEncoding()) {
        return value ? encodeIdentity(mapper, value) : 0;
    }
    wire::IdentityRef& shared = mapper.tables().identities[stored];
    if (!shared) {
        IdentityFields fields;
        mapper.mapDefinition<pb::Identity>(stored, fields, map);
        shared = wire::Identity::create(fields.name, fields.address, fields.meta, fields.versions);
    }
    value = shared;
    return stored;
}

Reference convert(Mapper& mapper, Reference stored, base::Phrase& value) {
    return convertPhrase(mapper, stored, value, 1);
}

Reference convert(Mapper& mapper, Reference stored, base::LocalizedText& value) {
    base::Phrase phrase = value.phrase();
    stored = convert(mapper, stored, phrase);
    value = phrase;
    return stored;
}

Reference convert(Mapper& mapper, Reference stored, diagnosis::CauseCode& value) {
    if (mapper.isEncoding()) {
        return mapper.define(diagnosis::causeName(value));
    }
    value = diagnosis::knownProducts()
                .parseCause(mapper.resolve(stored))
                .value_or(diagnosis::CauseCode::Unknown);
    return stored;
}

std::int64_t convertDelta(Mapper& mapper, FieldId field, std::int64_t stored,
                          std::uint64_t& value) {
    std::uint64_t& previous = mapper.tables().previousValues[field];
    if (mapper.isDecoding()) {
        value = previous + static_cast<std::uint64_t>(stored);
    }
    return static_cast<std::int64_t>(value - std::exchange(previous, value));
}

std::int64_t convertDelta(Mapper& mapper, FieldId field, std::int64_t stored,
                          base::Instant& value) {
    auto count = static_cast<std::uint64_t>(
        std::clamp(value, kMinInstant, kMaxInstant).time_since_epoch().count());
    stored = convertDelta(mapper, field, stored, count);
    value = base::Instant(base::Duration(static_cast<std::int64_t>(count)));
    mapper.require(value >= kMinInstant && value <= kMaxInstant);
    return stored;
}

static void map(Mapper& mapper, pb::BrokenLink& pb, diagnosis::BrokenLink& value) {
    PB_FIELD(from, from);
    PB_FIELD(to, to);
    PB_FIELD(is_one_way, isOneWay);
}

void map(Mapper& mapper, pb::Candidate& pb, diagnosis::Candidate& value) {
    PB_FIELD(cause, cause);
    PB_FIELD(check, check);
}

/// A code is printed without escaping, so it may contain only the characters of the known codes.
static bool isValidCode(std::string_view code) {
    constexpr std::size_t kMaxCodeBytes = 64;
    return code.size() <= kMaxCodeBytes &&
           code.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") ==
               std::string_view::npos;
}

static void map(Mapper& mapper, pb::NodeTrait& pb, diagnosis::NodeTrait& value) {
    PB_FIELD(name, name);
    PB_FIELD(node_count, nodeCount);
}

void map(Mapper& mapper, pb::Finding& pb, diagnosis::Finding& value) {
    if (value.unknownCode.empty()) {
        PB_FIELD(cause, cause);
    }
    if (value.cause == diagnosis::CauseCode::Unknown) {
        PB_FIELD(cause, unknownCode);
        mapper.require(isValidCode(value.unknownCode));
    }
    PB_FIELD(severity, severity);
    PB_FIELD(subject, subject);
    PB_FIELD(text, text);
    PB_REPEATED(evidence, evidence);
    PB_REPEATED_MESSAGE(candidates, candidates);
    PB_FIELD(advice, advice);
    PB_FIELD(advises_removal, advisesRemoval);
    PB_REPEATED_MESSAGE(links, links);
    PB_REPEATED(nodes, nodes);
    PB_FIELD(since, since);
    mapStartMargin(mapper, pb, value.startMargin);
    PB_OPTIONAL(until, until);
    PB_FIELD(id, id);
    PB_FIELD(fired_at, firedAt);
    PB_REPEATED_MESSAGE(traits, traits);
    upgrade(pb);
    PB_FIELD(state, state);
    PB_FIELD(end_margin, endMargin);
    PB_FIELD(explained_by, explainedBy);
    PB_FIELD(is_acknowledged, isAcknowledged);
    if (mapper.isEncoding() || pb.has_is_reported_by_api()) {
        PB_FIELD(is_reported_by_api, isReportedByApi);
        PB_FIELD(is_evidence_outdated, isEvidenceOutdated);
    } else {
        deriveFlagsFromTexts(value);
    }
    mapper.require(value.endMargin >= base::Duration());
}

void mapTags(Mapper& mapper, google::protobuf::RepeatedPtrField<pb::Tag>& field,
             base::Shared<app_protocols::Tags>& tags) {
    std::vector<std::pair<std::string, std::string>> pairs(tags->begin(), tags->end());
    mapper.mapEach(field, pairs, [&](pb::Tag& pb, auto& value) {
        PB_FIELD(key, first);
        PB_FIELD(value, second);
    });
    if (mapper.isDecoding()) {
        tags = app_protocols::Tags(pairs.begin(), pairs.end());
    }
}

void map(Mapper& mapper, pb::Member& pb, swim::Member& value) {
    PB_FIELD(identity, identity);
    PB_FIELD(incarnation, incarnation);
    PB_FIELD(state, state);
    PB_FIELD(since, since);
}

void map(Mapper& mapper, pb::SavedMember& pb, diagnosis::SavedMember& value) {
    PB_FIELD(name, name);
    PB_FIELD(address, address);
    PB_FIELD(verdict, verdict);
    PB_FIELD(since, since);
    PB_FIELD(is_start_time_estimated, isStartTimeEstimated);
    PB_FIELD(meta, meta);
    PB_FIELD(is_acknowledged, isAcknowledged);
    PB_FIELD(successor, successor);
}

static void map(Mapper& mapper, pb::SavedFinding& pb, diagnosis::SavedFinding& value) {
    PB_MESSAGE(finding, finding);
    PB_FIELD(since, since);
    PB_FIELD(observed_until, observedUntil);
}

void map(Mapper& mapper, pb::HistoryRestored& pb, diagnosis::HistoryRestored& value) {
    PB_REPEATED_MESSAGE(members, members);
    PB_REPEATED_MESSAGE(findings, findings);
    PB_FIELD(requires_encryption, requiresEncryption);
    PB_FIELD(is_unconfirmed, isUnconfirmed);
}

}  // namespace swimscope::recording::codec
