#include "engine/monitor/diagnosis/status/tag_changes.h"

#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/payload/payload.h"

namespace swimscope::diagnosis {

namespace {

std::string formatTagValue(const std::string& value) {
    return value.empty() ? "\"\"" : base::truncateText(value, 80);
}

std::string formatRawMetadata(base::BytesView meta) {
    return formatTagValue(payload::previewPayload(meta, app_protocols::kMaxMetaBytes).english());
}

}  // namespace

Phrase formatTagChanges(base::BytesView before, base::BytesView now) {
    const app_protocols::Tags old = app_protocols::readDisplayTags(before);
    const app_protocols::Tags added = app_protocols::readDisplayTags(now);
    std::vector<Phrase> parts;
    for (const auto& [key, value] : added) {
        const auto was = old.find(key);
        if (was == old.end()) {
            parts.push_back(phrase("added {0}={1}", key, formatTagValue(value)));
        } else if (was->second != value) {
            parts.push_back(phrase("changed {0} from {1} to {2}", key, formatTagValue(was->second),
                                   formatTagValue(value)));
        }
    }
    for (const auto& [key, value] : old) {
        if (added.count(key) == 0) {
            parts.push_back(phrase("removed {0}={1}", key, formatTagValue(value)));
        }
    }
    if (parts.empty()) {
        return phrase("metadata changed from {0} to {1}", formatRawMetadata(before),
                      formatRawMetadata(now));
    }
    return formatList(std::move(parts));
}

}  // namespace swimscope::diagnosis
