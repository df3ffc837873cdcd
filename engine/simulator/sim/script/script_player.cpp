#include "engine/simulator/sim/script/script_player.h"

#include <algorithm>
#include <variant>

#include "engine/simulator/sim/script/script_line.h"

namespace swimscope::sim {

ScriptPlayer::ScriptPlayer(Cluster& cluster, const Script& script)
    : m_cluster(cluster), m_script(script) {
    if (usesHistory()) {
        m_cluster.addListener(&m_history);
    }
    for (const ScriptEntry& entry : m_script.entries) {
        m_cluster.scheduleAt(entry.at, [this, &entry] { execute(entry); });
    }
}

ScriptPlayer::~ScriptPlayer() {
    m_cluster.removeListener(&m_history);
}

bool ScriptPlayer::usesHistory() const {
    const auto entryNeedsHistory = [](const ScriptEntry& entry) {
        const auto* assertion = std::get_if<ScriptAssertion>(&entry.content);
        return assertion != nullptr && needsHistory(*assertion);
    };
    return std::ranges::any_of(m_script.entries, entryNeedsHistory) ||
           std::ranges::any_of(m_script.finalAssertions, entryNeedsHistory);
}

void ScriptPlayer::execute(const ScriptEntry& entry) {
    if (const auto* fault = std::get_if<Fault>(&entry.content)) {
        if (const auto status = m_cluster.apply(*fault); !status) {
            m_failures.push_back(addLinePrefix(entry.line, status.error().phrase()));
        }
    } else if (const auto* assertion = std::get_if<ScriptAssertion>(&entry.content)) {
        check(entry.line, *assertion);
    }
}

void ScriptPlayer::check(std::size_t line, const ScriptAssertion& assertion) {
    if (const auto message = checkAssertion(m_cluster, m_history, assertion)) {
        m_failures.push_back(addLinePrefix(line, *message));
    }
}

void ScriptPlayer::finish() {
    for (const ScriptEntry& entry : m_script.finalAssertions) {
        check(entry.line, std::get<ScriptAssertion>(entry.content));
    }
}

}  // namespace swimscope::sim
