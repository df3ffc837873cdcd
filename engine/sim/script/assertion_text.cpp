#include "engine/sim/script/assertion_text.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace swimscope::sim {

namespace {

std::vector<HostId> readObservers(TokenReader& reader) {
    if (!reader.take("for") || reader.take("all")) {
        return {};
    }
    return reader.hosts();
}

std::uint32_t readUint32(TokenReader& reader) {
    return static_cast<std::uint32_t>(
        std::min<std::uint64_t>(reader.number(base::phrase("a number")), UINT32_MAX));
}

ScriptAssertion readHostAssertion(TokenReader& reader) {
    const HostId subject = reader.host();
    if (reader.take("meta")) {
        return MetaKnown{subject, std::string(reader.token(base::phrase("metadata"))),
                         readObservers(reader)};
    }
    if (reader.take("running")) {
        return Running{subject};
    }
    if (reader.take("incarnation")) {
        const std::uint32_t incarnation = readUint32(reader);
        return IncarnationKnown{subject, incarnation, readObservers(reader)};
    }
    if (reader.take("nacks")) {
        const std::uint32_t received = readUint32(reader);
        if (!reader.take("of")) {
            reader.fail(base::phrase("expected \"nacks N of M\", such as \"nacks 3 of 3\""));
        }
        return NacksReceived{subject, received, readUint32(reader)};
    }
    if (reader.take("health")) {
        const bool atLeast = reader.take("at-least");
        const std::uint32_t score = readUint32(reader);
        return HealthWithin{subject, score, atLeast ? UINT32_MAX : score};
    }
    if (reader.take("first-suspected-by")) {
        return FirstSuspectedBy{subject, reader.host()};
    }
    const bool was = reader.take("was");
    if (was || reader.take("never")) {
        const auto state = reader.state();
        if (!state) {
            reader.fail(base::phrase("\"unlisted\" cannot be used with \"was\" or \"never\""));
        }
        return StateEverReported{subject, state.value_or(swim::State::Dead), was,
                                 readObservers(reader)};
    }
    const auto state = reader.state();
    return StateReported{subject, state, readObservers(reader)};
}

}  // namespace

ScriptAssertion readAssertion(TokenReader& reader) {
    if (reader.take("converged")) {
        return Converged{true};
    }
    if (reader.take("diverged")) {
        return Converged{false};
    }
    if (reader.take("false-deaths")) {
        if (reader.take("at-least")) {
            return FalseDeathsAtLeast{reader.number(base::phrase("a number"))};
        }
        if (!reader.take("at-most")) {
            reader.fail(
                base::phrase("expected \"at-most\" or \"at-least\" after \"false-deaths\""));
        }
        return FalseDeathsAtMost{reader.number(base::phrase("a number"))};
    }
    if (reader.take("received")) {
        std::vector<HostId> hosts;
        if (!reader.take("all")) {
            hosts = reader.hosts();
        }
        return MessageReached{reader.rest(), std::move(hosts)};
    }
    return readHostAssertion(reader);
}

}  // namespace swimscope::sim
