#include "engine/diagnosis/state/replica.h"

#include <utility>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

base::Phrase formatSilence(const apps::AlertmanagerSilence& silence) {
    std::string text = apps::formatMatchers(silence);
    if (!silence.comment.empty()) {
        text += (text.empty() ? "" : ": ") + silence.comment;
    }
    const std::string id = silence.id.substr(0, 8);
    return silence.organization.empty()
               ? base::phrase("silence {0} ({1})", id, base::truncateText(text, 80))
               : base::phrase("silence {0} in organization {1} ({2})", id, silence.organization,
                              base::truncateText(text, 80));
}

}  // namespace

void Replica::update(const poller::MemberView& view, const apps::AlertmanagerState& state) {
    organizations = {state.organizations.begin(), state.organizations.end()};
    if (organizations.empty()) {
        organizations.emplace();
    }
    const auto previous = std::exchange(records, {});
    const auto add = [&](const std::string& id, ReplicaRecord record) {
        const auto known = previous.find(id);
        const bool isSame = known != previous.end() && known->second.hasSameContent(record);
        record.since = isSame ? known->second.since : view.receivedAt;
        // Several notifications can have the same description, and their order is random.
        const auto duplicate = records.find(id);
        if (duplicate != records.end() ? record.expiresAt > duplicate->second.expiresAt
                                       : records.size() < kMaxStateRecords) {
            records.insert_or_assign(id, std::move(record));
        }
    };
    for (const apps::AlertmanagerSilence& silence : state.silences) {
        add(silence.id, {formatSilence(silence), true, silence.organization, silence.startsAt,
                         silence.endsAt, silence.expiresAt});
    }
    for (const apps::AlertmanagerNotification& entry : state.notifications) {
        const base::Phrase description =
            base::phrase("notification for {0} to {1}/{2}", base::truncateText(entry.groupKey, 80),
                         entry.receiver, entry.integration);
        add(description.english() + entry.organization,
            {description, false, entry.organization, {}, {}, entry.expiresAt});
    }
    if (polledAt == base::Instant{} || (records.empty() && !previous.empty())) {
        syncingSince = view.receivedAt;
    }
    polledAt = view.requestedAt;
}

}  // namespace swimscope::diagnosis
