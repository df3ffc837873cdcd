#include "gui/models/logs/repetition_tracker.h"

#include "gui/models/common/event_access.h"

namespace swimscope::gui {
namespace {

constexpr std::size_t kMaxRepetitionEntries = 20'000;

/// Stores `value`, and returns true if it was stored already.
template <typename Map>
bool storeLatest(Map& map, const typename Map::key_type& key, typename Map::mapped_type value) {
    if (map.size() >= kMaxRepetitionEntries) {
        map.clear();
    }
    const auto [entry, isNew] = map.try_emplace(key, value);
    const bool wasStored = !isNew && entry->second == value;
    entry->second = value;
    return wasStored;
}

}  // namespace

bool RepetitionTracker::add(const events::EventRecord& record) {
    if (const auto* fetched = eventAs<poller::FetchSucceeded>(record)) {
        m_pollErrors.erase(fetched->view->address);
    } else if (const auto* failed = eventAs<poller::FetchFailed>(record)) {
        return storeLatest(m_pollErrors, failed->address, failed->error);
    } else if (const auto* gossip = eventAs<poller::GossipReceived>(record);
               gossip != nullptr && gossip->kind != poller::GossipKind::User) {
        return storeLatest(m_incarnations, {gossip->node, gossip->kind}, gossip->incarnation);
    } else if (const auto* left = eventAs<swim::NodeLeft>(record)) {
        const swim::Member& member = left->member;
        storeLatest(m_pollErrors, member.identity->address(), poller::FetchError::Refused);
        storeLatest(m_incarnations, {std::string(member.name()), poller::GossipKind::Dead},
                    member.incarnation);
    }
    return false;
}

}  // namespace swimscope::gui
