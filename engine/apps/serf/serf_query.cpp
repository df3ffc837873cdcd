#include "engine/apps/serf/serf_query.h"

#include "engine/apps/limits.h"
#include "engine/apps/serf/msgpack.h"
#include "engine/apps/serf/serf_keys.h"

namespace swimscope::apps {

namespace {

constexpr std::size_t kMaxDisplayedPayload = 200;

bool matchesNodeFilter(base::BytesView names, std::string_view node) {
    Unpacker reader(names);
    bool selected = false;
    std::size_t count = 0;
    const bool ok = reader.readArray([&] {
        std::string name;
        if (++count > kMaxFilterNames || !reader.read(name)) {
            return false;
        }
        selected = selected || name == node;
        return true;
    });
    return ok && selected;
}

bool matchesExpression(std::string_view expression, std::string_view value) {
    const bool fromStart = expression.starts_with('^');
    const bool toEnd = expression.ends_with('$');
    if (fromStart) {
        expression.remove_prefix(1);
    }
    if (toEnd && !expression.empty()) {
        expression.remove_suffix(1);
    }
    if (expression.find_first_of("\\.+*?()|[]{}^$") != std::string_view::npos) {
        return false;
    }
    if (fromStart && toEnd) {
        return value == expression;
    }
    if (fromStart) {
        return value.starts_with(expression);
    }
    return toEnd ? value.ends_with(expression) : value.find(expression) != std::string_view::npos;
}

bool matchesTagFilter(base::BytesView filter, const Tags& tags) {
    std::string expression;
    std::string tag;
    Unpacker reader(filter);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "Expr") {
            return reader.read(expression);
        }
        return key == "Tag" ? reader.read(tag) : reader.skip();
    });
    const auto found = tags.find(tag);
    return ok && matchesExpression(expression, found == tags.end() ? "" : found->second);
}

bool matchesFilter(base::BytesView filter, std::string_view node, const Tags& tags) {
    if (filter.empty()) {
        return false;
    }
    switch (filter[0]) {
        case 0:
            return matchesNodeFilter(filter.subspan(1), node);
        case 1:
            return matchesTagFilter(filter.subspan(1), tags);
        default:
            return false;
    }
}

}  // namespace

bool matchesFilters(const SerfQuery& query, std::string_view node, const Tags& tags) {
    for (const base::Bytes& filter : query.filters) {
        if (!matchesFilter(filter, node, tags)) {
            return false;
        }
    }
    return true;
}

std::string summarizeQuery(const SerfQuery& query) {
    if (isKeyQuery(query.name)) {
        return "key operation (key redacted)";
    }
    if (query.payload.empty()) {
        return "no payload";
    }
    if (query.payload.size() > kMaxDisplayedPayload || !base::isPrintableUtf8(query.payload)) {
        return std::to_string(query.payload.size()) + " bytes";
    }
    return std::string(base::asText(query.payload));
}

}  // namespace swimscope::apps
