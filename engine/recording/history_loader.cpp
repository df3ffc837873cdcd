#include "engine/recording/history_loader.h"

#include "engine/apps/app_protocol.h"
#include "engine/apps/tags.h"
#include "engine/recording/store/history_folder.h"
#include "engine/recording/store/store_reader.h"

namespace swimscope::recording {

std::optional<diagnosis::HistoryRestored> HistoryLoader::load(const poller::MemberView* view) {
    if (!m_settings) {
        return std::nullopt;
    }
    std::string path = m_settings->file;
    if (path.empty() && !m_settings->folder.empty() && view != nullptr) {
        ClusterIdentity cluster{
            m_settings->profileId, m_settings->label, {}, m_settings->seeds, m_settings->via};
        for (const poller::ViewRow& row : view->rows) {
            // A Swimscope node can have the same name in several clusters.
            if (!apps::readTags(row.identity->meta()).contains(std::string(apps::kSwimscopeTag))) {
                cluster.nodes.emplace(row.name(), row.identity->address().toString());
            }
        }
        path = cluster.nodes.empty() ? std::string() : locateHistory(m_settings->folder, cluster);
    }
    if (path.empty()) {
        return std::nullopt;
    }
    m_settings.reset();
    const auto reader = StoreReader::open(path);
    auto history = reader ? (*reader)->readLastState() : base::Error{reader.error()};
    return history ? std::optional(*std::move(history)) : std::nullopt;
}

}  // namespace swimscope::recording
