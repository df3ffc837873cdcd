#include "engine/sim/tracking/run_log.h"

namespace swimscope::sim {

RunLog::RunLog(Cluster& cluster) : m_cluster(cluster), m_journal(cluster) {
    m_cluster.addListener(this);
}

RunLog::~RunLog() {
    m_cluster.removeListener(this);
}

void RunLog::onEvent(const events::EventRecord& record) {
    if (const auto* event = std::get_if<swim::Event>(&record.event)) {
        m_journal.handleEvent(record.observer, *event);
    }
    if (m_eventHandler) {
        m_eventHandler(record);
    }
}

void RunLog::onMessageSent(const MessageView& message) {
    m_recent.add(toLabMessage(message));
}

void RunLog::onMessageLost(const MessageView& message) {
    m_lost.add(toLabMessage(message));
}

void RunLog::onFaultApplied(base::Instant, const Fault& fault) {
    m_journal.handleFault(fault);
}

void RunLog::recordAction(const LabAction& action) {
    if (!std::holds_alternative<Fault>(action)) {
        m_journal.markPacketAction();
    }
}

}  // namespace swimscope::sim
