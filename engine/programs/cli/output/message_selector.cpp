#include "engine/programs/cli/output/message_selector.h"

#include "engine/monitor/filter/message_filter.h"

namespace swimscope::cli {

bool MessageSelector::admit(const events::FeedRecord& record, const payload::SchemaRef& schema) {
    const auto* message = record.as<events::MessageRecord>();
    if (message == nullptr || m_filter.isEmpty()) {
        return true;
    }
    filter::MessageMatcher matcher(*message, schema);
    const filter::Match match = m_filter.evaluate(
        [&matcher](const filter::FilterTerm& term) { return matcher.match(term); });
    if (!message->isUpdate) {
        ++m_total;
        m_matching += match == filter::Match::Yes ? 1 : 0;
        m_unsearched += match == filter::Match::Unknown ? 1 : 0;
    }
    return match == filter::Match::Yes;
}

std::string MessageSelector::summarize() const {
    if (m_filter.isEmpty()) {
        return {};
    }
    std::string text = "The filter matches " + std::to_string(m_matching) + " of " +
                       std::to_string(m_total) + (m_total == 1 ? " message." : " messages.");
    if (m_unsearched > 0) {
        text += " Not searched, because the payload is too large or was not recorded: " +
                std::to_string(m_unsearched) + ".";
    }
    return text + "\n";
}

}  // namespace swimscope::cli
