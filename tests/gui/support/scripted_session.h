#pragma once

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "engine/monitor/session/session.h"

namespace swimscope::gui::test {

/// The records that a ScriptedSession emits, and the commands that it has received.
struct Script {
    std::vector<events::FeedRecord> records;
    std::vector<events::FeedRecord> finalRecords;
    bool left = false;
    std::vector<session::SessionCommand> commands = {};
};

/// A fake session that emits the scripted records, and the final ones after a leave command.
class ScriptedSession final : public session::Session {
public:
    explicit ScriptedSession(Script& script) : m_script(script) {}
    swim::CommandId submit(session::SessionCommand command) override {
        if (std::holds_alternative<session::LeaveCommand>(command)) {
            m_script.left = true;
            std::move(m_script.finalRecords.begin(), m_script.finalRecords.end(),
                      std::back_inserter(m_script.records));
        }
        m_script.commands.push_back(std::move(command));
        return ++m_lastId;
    }
    bool takeFeed(events::FeedBatch& batch) override {
        batch.records = std::exchange(m_script.records, {});
        return !batch.records.empty();
    }

private:
    Script& m_script;
    swim::CommandId m_lastId = 0;
};

}  // namespace swimscope::gui::test
