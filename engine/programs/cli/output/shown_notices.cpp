#include "engine/programs/cli/output/shown_notices.h"

namespace swimscope::cli {

constexpr std::size_t kMaxShownNotices = 64;

void ShownNotices::markRisksShown(const events::JoinPlan& plan) {
    for (const events::JoinRisk& risk : plan.risks) {
        markShown(risk.text.english());
    }
}

bool ShownNotices::admit(const events::FeedRecord& record) {
    if (const auto* update = record.asChangeOf(events::SessionUpdate::Part::Connection)) {
        const events::ConnectionState& state = update->connection;
        if (state.kind == events::ConnectionState::Kind::Joined ||
            state.mode != events::AccessMode::Join) {
            m_isFirstJoin = false;
        }
    }
    const auto* entry = record.as<events::JournalEntry>();
    if (!entry || entry->kind != events::JournalKind::Notice) {
        return true;
    }
    return markShown(entry->text.english());
}

bool ShownNotices::markShown(const std::string& notice) {
    if (!m_isFirstJoin || m_notices.size() >= kMaxShownNotices) {
        return true;
    }
    return m_notices.insert(notice).second;
}

}  // namespace swimscope::cli
