#include "engine/monitor/recording/history_loader.h"

#include "engine/monitor/recording/history_lookup.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::recording {

namespace {

std::optional<diagnosis::HistoryRestored> readSavedHistory(const std::string& path) {
    if (path.empty()) {
        return std::nullopt;
    }
    const auto reader = StoreReader::open(path);
    auto history = reader ? (*reader)->readLastState() : reader.error();
    if (!history) {
        return std::nullopt;
    }
    return *std::move(history);
}

}  // namespace

std::optional<diagnosis::HistoryRestored> HistoryLoader::load(const poller::MemberView* view,
                                                              std::string_view localName) {
    if (view != nullptr && provesEncryption(*view)) {
        m_requiresEncryption = true;
    }
    if (!m_settings) {
        return std::nullopt;
    }
    if (view == nullptr) {
        auto history = readSavedHistory(findKnownHistory(*m_settings));
        const bool requiresEncryption = doSeedsRequireEncryption(*m_settings);
        if (history || requiresEncryption) {
            history = std::move(history).value_or(diagnosis::HistoryRestored());
            history->requiresEncryption = requiresEncryption;
            history->isUnconfirmed = true;
        }
        return history;
    }
    const IdentifyingNodes list = listIdentifyingNodes(*view, localName);
    if (list.empty()) {
        return std::nullopt;
    }
    auto history = readSavedHistory(findHistory(*m_settings, list).path);
    m_settings.reset();
    if (history) {
        // A session without a key resets the requirement.
        if (!view->expectsEncryption) {
            history->requiresEncryption = false;
        }
        if (history->requiresEncryption) {
            m_requiresEncryption = true;
        }
    }
    return history;
}

}  // namespace swimscope::recording
