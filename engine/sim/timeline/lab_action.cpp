#include "engine/sim/timeline/lab_action.h"

#include <cstdio>
#include <utility>

#include "engine/sim/cluster/cluster_options.h"
#include "engine/sim/limits.h"
#include "engine/sim/script/fault_text.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

namespace {

struct ActionWriter {
    std::string operator()(const Fault& fault) const { return formatFault(fault, defaultHostName); }
    std::string operator()(const DropMessage& drop) const {
        return "drop " + std::to_string(drop.serial);
    }
    std::string operator()(const DelayMessage& delay) const {
        return "delay " + std::to_string(delay.serial) + " " + formatExactSeconds(delay.delay);
    }
};

LabAction readFaultAction(TokenReader& reader) {
    std::vector<Fault> faults = readFaults(reader);
    if (faults.size() != 1 && !reader.error()) {
        reader.fail(base::phrase("an action can target only one node"));
    }
    return faults.empty() ? LabAction(Fault(Heal{})) : LabAction(std::move(faults.front()));
}

LabAction readAnyAction(TokenReader& reader) {
    if (reader.tryConsume("drop")) {
        return DropMessage{reader.readNumber(base::phrase("a packet ID"))};
    }
    if (reader.tryConsume("delay")) {
        DelayMessage delay;
        delay.serial = reader.readNumber(base::phrase("a packet ID"));
        delay.delay = reader.readDuration();
        return delay;
    }
    return readFaultAction(reader);
}

}  // namespace

std::string formatExactSeconds(base::Duration duration) {
    const std::int64_t ns = duration.count();
    char text[48];
    std::snprintf(text, sizeof text, "%lld.%09lld", static_cast<long long>(ns / 1'000'000'000),
                  static_cast<long long>(ns % 1'000'000'000));
    std::string result = text;
    while (result.back() == '0') {
        result.pop_back();
    }
    if (result.back() == '.') {
        result.pop_back();
    }
    return result + "s";
}

std::string formatAction(const LabAction& action) {
    return std::visit(ActionWriter{}, action);
}

bool isSameAction(const RecordedAction& a, const RecordedAction& b) {
    return a.position == b.position && formatAction(a.action) == formatAction(b.action);
}

base::Instant divergenceTime(const std::vector<RecordedAction>& a,
                             const std::vector<RecordedAction>& b) {
    const auto [left, right] = std::mismatch(a.begin(), a.end(), b.begin(), b.end(), isSameAction);
    base::Instant divergence = base::Instant::max();
    if (left != a.end()) {
        divergence = left->position.at;
    }
    if (right != b.end()) {
        divergence = std::min(divergence, right->position.at);
    }
    return divergence;
}

base::Result<LabAction> readAction(std::string_view text) {
    const HostNames names(kMaxHosts);
    TokenReader reader(text, names);
    LabAction action = readAnyAction(reader);
    reader.expectEnd();
    if (reader.error()) {
        return base::Error{*reader.error()};
    }
    return action;
}

}  // namespace swimscope::sim
