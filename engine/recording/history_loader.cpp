#include "engine/recording/history_loader.h"

#include <algorithm>

#include "engine/apps/app_protocol.h"
#include "engine/apps/tags.h"
#include "engine/recording/store/history_folder.h"
#include "engine/recording/store/store_reader.h"

namespace swimscope::recording {

std::optional<diagnosis::HistoryRestored> HistoryLoader::load(const poller::MemberView* view) {
    if (m_unconfirmed && view != nullptr) {
        auto history = std::exchange(m_unconfirmed, std::nullopt);
        const auto isListed = [view](const diagnosis::SavedMember& member) {
            const poller::ViewRow* row = view->find(member.name);
            return row != nullptr && row->identity->address() == member.address;
        };
        return std::ranges::any_of(history->members, isListed) ? history : std::nullopt;
    }
    if (!m_settings) {
        return std::nullopt;
    }
    std::string path = m_settings->file;
    if (path.empty() && !m_settings->folder.empty() && view != nullptr) {
        ClusterIdentity cluster{
            m_settings->profileId, m_settings->label, {}, m_settings->seeds, m_settings->via};
        for (const poller::ViewRow& row : view->rows) {
            // A Swimscope node can have the same name in several clusters.
            if (!apps::isSwimscope(row.identity->meta())) {
                cluster.nodes.emplace(row.name(), row.identity->address().toString());
            }
        }
        path = cluster.nodes.empty() ? std::string() : locateHistory(m_settings->folder, cluster);
    }
    if (path.empty()) {
        return std::nullopt;
    }
    const std::vector<std::string> seeds = std::exchange(m_settings, std::nullopt)->seeds;
    const auto reader = StoreReader::open(path);
    auto history = reader ? (*reader)->readLastState() : base::Error{reader.error()};
    if (!history) {
        return std::nullopt;
    }
    const auto isKnown = [&](const std::string& seed) { return (*reader)->hasSeed(seed); };
    if (view == nullptr && std::ranges::none_of(seeds, isKnown)) {
        m_unconfirmed = *std::move(history);
        return std::nullopt;
    }
    return *std::move(history);
}

}  // namespace swimscope::recording
