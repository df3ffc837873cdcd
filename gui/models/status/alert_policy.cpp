#include "gui/models/status/alert_policy.h"

#include <algorithm>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

void AlertPolicy::handle(const diagnosis::FindingEvent& event, base::Instant now) {
    using Kind = diagnosis::FindingEvent::Kind;
    if (event.kind == Kind::Ended) {
        m_entries.erase(event.finding->id);
        return;
    }
    const auto [found, isNew] = m_entries.try_emplace(event.finding->id);
    Entry& entry = found->second;
    if (isNew || !entry.isPending()) {
        entry.pendingSince = now;
    }
    entry.finding = event.finding;
    if (event.kind == Kind::Restored || event.finding->isAcknowledged) {
        entry.reported = std::max(entry.reported, event.finding->severity);
    }
}

std::optional<Alert> AlertPolicy::evaluate(base::Instant now, bool windowActive) {
    std::vector<Entry*> pending;
    bool isDue = false;
    for (auto& [id, entry] : m_entries) {
        if (entry.isPending() && windowActive) {
            entry.reported = entry.finding->severity;
        } else if (entry.isPending()) {
            pending.push_back(&entry);
            if (now - entry.pendingSince >= kBatchDelay) {
                isDue = true;
            }
        }
    }
    if (!isDue || (m_lastAlert && now - *m_lastAlert < kMinInterval)) {
        return std::nullopt;
    }
    std::ranges::stable_sort(pending, std::greater(),
                             [](const Entry* entry) { return entry->finding->severity; });
    const diagnosis::Finding& first = *pending.front()->finding;
    Alert alert{first.severity, {}, QString::fromStdString(first.id)};
    for (Entry* entry : pending) {
        entry->reported = entry->finding->severity;
        alert.lines << translateCapitalized(entry->finding->text);
    }
    m_lastAlert = now;
    if (const int more = static_cast<int>(alert.lines.size()) - kMaxLines; more > 0) {
        alert.lines = alert.lines.mid(0, kMaxLines - 1) << tr("and %n more", nullptr, more + 1);
    }
    return alert;
}

void AlertPolicy::reset() {
    m_entries.clear();
    m_lastAlert.reset();
}

}  // namespace swimscope::gui
