#include "engine/monitor/session/settings/setting_values.h"

#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/redactor.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/setting_table.h"

namespace swimscope::session {

namespace {

using NameOf = std::function<std::string(const Setting&)>;

/// The key of the row that selects each kind of source. No row is needed for a direct source.
constexpr std::pair<SourceKind, std::string_view> kSourceKeys[] = {
    {SourceKind::Via, "via"},   {SourceKind::Kube, "kube"}, {SourceKind::Attach, "attach"},
    {SourceKind::File, "file"}, {SourceKind::Demo, "demo"},
};

/// Returns the names of the settings that select `sources`.
std::vector<std::string> nameSources(SourceKinds sources, const NameOf& nameOf) {
    std::vector<std::string> names;
    for (const auto& [kind, key] : kSourceKeys) {
        if (sources.contains(kind)) {
            names.push_back(nameOf(*findSetting(key)));
        }
    }
    return names;
}

/// Explains why `row` does not apply to `source`.
base::Phrase describeConflict(const Setting& row, SourceKind source, const NameOf& nameOf) {
    if (source == SourceKind::Attach && row.sources.contains(SourceKind::AttachVia)) {
        return base::phrase("{0} requires {1}", nameOf(row),
                            nameSources(SourceKind::Via, nameOf).front());
    }
    if (source != SourceKind::Direct) {
        const SourceKind selected = source == SourceKind::AttachVia ? SourceKind::Attach : source;
        return base::phrase("Cannot combine {0} with {1}", nameSources(selected, nameOf).front(),
                            nameOf(row));
    }
    const std::vector<std::string> required = nameSources(row.sources, nameOf);
    if (required.size() == 1) {
        return base::phrase("{0} requires {1}", nameOf(row), required[0]);
    }
    return base::phrase("{0} requires {1} or {2}", nameOf(row), required[0], required[1]);
}

}  // namespace

base::Status applySettings(const SettingValues& values, SettingRoute route, LiveSettings& settings,
                           const std::function<std::string(const Setting&)>& nameOf) {
    for (const auto& value : values) {
        if (const Setting* row = findSetting(value.first); !row || !row->isAcceptedBy(route)) {
            return base::Error{base::phrase(
                "Unknown setting \"{0}\"",
                base::truncateText(base::maskPossibleKeys(value.first), kMaxQuotedLength))};
        }
    }
    const NameOf findName = nameOf ? nameOf : NameOf(&Setting::key);
    for (const Setting& row : settingTable()) {
        const auto value = values.find(row.key);
        if (value == values.end()) {
            continue;
        }
        if (!row.appliesTo(settings.source)) {
            const SourceKind source = classifySource(settings.source);
            return base::Error{describeConflict(row, source, findName)};
        }
        const std::string name = findName(row);
        if (row.codec.type != Setting::Type::List && value->second.size() != 1) {
            return base::Error{base::phrase("Invalid {0}: expected one value", name)};
        }
        if (base::Status status = row.codec.parse(value->second, name, settings); !status) {
            return status;
        }
    }
    return {};
}

SettingValues listSettings(const LiveSettings& settings, SettingRoute route,
                           const LiveSettings& defaults) {
    SettingValues values;
    for (const Setting& row : settingTable()) {
        if (!row.isAcceptedBy(route) || !row.appliesTo(settings.source)) {
            continue;
        }
        if (SettingValue value = row.codec.format(settings); value != row.codec.format(defaults)) {
            values[row.key] = std::move(value);
        }
    }
    return values;
}

}  // namespace swimscope::session
