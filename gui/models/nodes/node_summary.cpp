#include "gui/models/nodes/node_summary.h"

#include <QSet>
#include <algorithm>
#include <vector>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_order.h"

namespace swimscope::gui {

namespace {

/// Maximum number of recent samples per node used to compute the sparkline scale.
constexpr std::size_t kScaleSamples = 60;
/// Maximum total number of samples, so that computing the scale is no slower for 10,000 nodes than
/// for a few hundred nodes.
constexpr std::size_t kScaleBudget = 20000;
/// Maximum number of nodes scanned for filter completions, and of values offered per tag.
constexpr int kVocabularyNodes = 2000;
constexpr qsizetype kVocabularyValues = 200;

}  // namespace

FilterVocabulary collectFilterVocabulary(const NodeStore& store) {
    FilterVocabulary vocabulary;
    QMap<QString, QSet<QString>> tags;
    for (int i = 0; i < store.size() && i < kVocabularyNodes; ++i) {
        const NodeRecord& record = store.at(i);
        vocabulary.names << record.name().escaped();
        for (const auto& [key, value] : record.tags) {
            auto& values = tags[TextFormat::escapeForDisplay(key)];
            if (values.size() < kVocabularyValues) {
                values.insert(TextFormat::escapeForDisplay(value));
            }
        }
    }
    const auto sortNaturally = [](QStringList& strings) {
        std::sort(strings.begin(), strings.end(),
                  [](const QString& a, const QString& b) { return compareNatural(a, b) < 0; });
    };
    sortNaturally(vocabulary.names);
    for (auto tag = tags.begin(); tag != tags.end(); ++tag) {
        vocabulary.tags[tag.key()] = tag.value().values();
        sortNaturally(vocabulary.tags[tag.key()]);
    }
    return vocabulary;
}

std::optional<base::Duration> computeSparklineScale(const NodeStore& store) {
    const auto nodes = static_cast<std::size_t>(std::max(1, store.size()));
    const std::size_t samplesPerNode =
        std::clamp<std::size_t>(kScaleBudget / nodes, 1, kScaleSamples);
    std::vector<base::Duration> samples;
    for (int i = 0; i < store.size(); ++i) {
        const auto& rtt = store.at(i).rtt;
        for (std::size_t k = rtt.size() - std::min(samplesPerNode, rtt.size()); k < rtt.size();
             ++k) {
            if (rtt[k].rtt) {
                samples.push_back(*rtt[k].rtt);
            }
        }
    }
    if (samples.empty()) {
        return std::nullopt;
    }
    const auto at = [&](double quantile) {
        const auto rank =
            static_cast<std::ptrdiff_t>(quantile * static_cast<double>(samples.size() - 1));
        std::nth_element(samples.begin(), samples.begin() + rank, samples.end());
        return samples[static_cast<std::size_t>(rank)];
    };
    constexpr base::Duration kMinScale = std::chrono::microseconds(1);
    const base::Duration median =
        std::clamp(at(0.5), base::Duration::zero(), base::Duration::max() / 2);
    return std::max({at(0.99), 2 * median, kMinScale});
}

}  // namespace swimscope::gui
