#include "engine/simulator/sim/script/assertion_text.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace swimscope::sim {

namespace {

std::vector<HostId> readObservers(TokenReader& reader) {
    if (!reader.tryConsume("for") || reader.tryConsume("all")) {
        return {};
    }
    return reader.readHosts();
}

std::uint32_t readUint32(TokenReader& reader) {
    return static_cast<std::uint32_t>(
        std::min<std::uint64_t>(reader.readNumber(base::phrase("a number")), UINT32_MAX));
}

ScriptAssertion readHostAssertion(TokenReader& reader) {
    const HostId subject = reader.readHost();
    if (reader.tryConsume("meta")) {
        return MetaAssertion{subject, std::string(reader.readToken(base::phrase("metadata"))),
                             readObservers(reader)};
    }
    if (reader.tryConsume("stores")) {
        return StoredAssertion{subject, reader.readRest()};
    }
    if (reader.tryConsume("running")) {
        return RunningAssertion{subject};
    }
    if (reader.tryConsume("incarnation")) {
        const std::uint32_t incarnation = readUint32(reader);
        return IncarnationAssertion{subject, incarnation, readObservers(reader)};
    }
    if (reader.tryConsume("nacks")) {
        const std::uint32_t received = readUint32(reader);
        if (!reader.tryConsume("of")) {
            reader.fail(base::phrase("expected \"nacks N of M\", such as \"nacks 3 of 3\""));
        }
        return NackCountAssertion{subject, received, readUint32(reader)};
    }
    if (reader.tryConsume("health")) {
        const bool atLeast = reader.tryConsume("at-least");
        const std::uint32_t score = readUint32(reader);
        return HealthScoreAssertion{subject, score, atLeast ? UINT32_MAX : score};
    }
    if (reader.tryConsume("first-suspected-by")) {
        return FirstSuspicionAssertion{subject, reader.readHost()};
    }
    const bool was = reader.tryConsume("was");
    if (was || reader.tryConsume("never")) {
        const auto state = reader.readState();
        if (!state) {
            reader.fail(base::phrase("\"unlisted\" cannot be used with \"was\" or \"never\""));
        }
        return PastStateAssertion{subject, state.value_or(swim::State::Dead), was,
                                  readObservers(reader)};
    }
    const auto state = reader.readState();
    return StateAssertion{subject, state, readObservers(reader)};
}

}  // namespace

ScriptAssertion readAssertion(TokenReader& reader) {
    if (reader.tryConsume("converged")) {
        return ConvergedAssertion{true};
    }
    if (reader.tryConsume("diverged")) {
        return ConvergedAssertion{false};
    }
    if (reader.tryConsume("false-deaths")) {
        if (reader.tryConsume("at-least")) {
            return MinFalseDeathsAssertion{reader.readNumber(base::phrase("a number"))};
        }
        if (!reader.tryConsume("at-most")) {
            reader.fail(
                base::phrase("expected \"at-most\" or \"at-least\" after \"false-deaths\""));
        }
        return MaxFalseDeathsAssertion{reader.readNumber(base::phrase("a number"))};
    }
    if (reader.tryConsume("received")) {
        std::vector<HostId> hosts;
        if (!reader.tryConsume("all")) {
            hosts = reader.readHosts();
        }
        return ReceivedAssertion{reader.readRest(), std::move(hosts)};
    }
    return readHostAssertion(reader);
}

}  // namespace swimscope::sim
