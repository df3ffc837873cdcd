#include "engine/sim/timeline/comparison.h"

#include <algorithm>
#include <utility>

#include "engine/sim/script/script_options.h"

namespace swimscope::sim {

namespace {

constexpr std::size_t kMaxProblems = 20;

std::string optionLine(const std::string& name, const std::string& value) {
    return (name == "timing" ? "timing " : "option " + name + " ") + value + "\n";
}

base::Status validateOptions(const OptionMap& options) {
    for (const auto& [name, value] : options) {
        const std::string line = name + value;
        if (line.find_first_of(" \t\r\n#") != std::string::npos) {
            return base::Error{
                base::phrase("option names and values cannot contain whitespace or \"#\"")};
        }
        if (const auto read = readScript(optionLine(name, value)); !read) {
            return base::Error{stripLinePrefix(read.error().phrase())};
        }
    }
    return {};
}

void applyToHostOverrides(Script& script, const OptionMap& options) {
    const HostNames noHosts(0);
    for (auto& [host, hostOptions] : script.cluster.nodeOverrides) {
        for (const auto& [name, value] : options) {
            TokenReader reader(value, noHosts);
            readOptionValue(hostOptions, name, reader);
        }
    }
}

std::vector<OptionDifference> diffOptions(const Script& baseline, const Script& variant) {
    const auto baselineValues = optionValues(baseline.cluster.node);
    const auto variantValues = optionValues(variant.cluster.node);
    std::vector<OptionDifference> differences;
    for (std::size_t i = 0; i < baselineValues.size(); ++i) {
        if (baselineValues[i].second != variantValues[i].second) {
            differences.push_back(
                {baselineValues[i].first, baselineValues[i].second, variantValues[i].second});
        }
    }
    return differences;
}

ComparisonSide makeComparisonSide(const Execution& run) {
    return {run.curve().currentPoint(), std::make_shared<const Curve>(run.curve().points()),
            run.curve().detections()};
}

}  // namespace

base::Result<std::shared_ptr<const Script>> parseScriptWithOptions(std::string_view script,
                                                                   const ScriptOverrides& overrides,
                                                                   const OptionMap& options) {
    if (options.empty()) {
        return base::Error{base::phrase("specify at least one option to compare")};
    }
    if (auto status = validateOptions(options); !status) {
        return base::Error{status.error()};
    }
    std::string text(script);
    text += "\n";
    for (const auto& [name, value] : options) {
        text += optionLine(name, value);
    }
    auto read = readScript(text, overrides);
    if (!read) {
        return base::Error{stripLinePrefix(read.error().phrase())};
    }
    auto changed = std::make_shared<Script>(*std::move(read));
    applyToHostOverrides(*changed, options);
    return std::shared_ptr<const Script>(std::move(changed));
}

Comparison::Comparison(std::shared_ptr<const Script> variant, const OptionMap& options,
                       const Timeline& timeline)
    : m_script(std::move(variant)) {
    m_snapshot.options.assign(options.begin(), options.end());
    m_snapshot.differences = diffOptions(*timeline.script(), *m_script);
    restart();
    syncWithTimeline(timeline);
}

void Comparison::restart() {
    m_variant = std::make_unique<Execution>(m_script, std::vector<RecordedAction>{});
    m_actions.clear();
    m_appliedCount = 0;
    m_snapshot.skippedPacketActions = 0;
    m_snapshot.problems.clear();
}

bool Comparison::isConsistentWith(const Timeline& timeline) const {
    const Execution& run = timeline.run();
    if (run.position().at < m_variant->position().at || run.appliedCount() < m_actions.size()) {
        return false;
    }
    return timeline.branch().id == m_branch ||
           std::equal(m_actions.begin(), m_actions.end(), run.actions().begin(), isSameAction);
}

void Comparison::syncWithTimeline(const Timeline& timeline) {
    if (!isConsistentWith(timeline)) {
        restart();
    }
    const Execution& run = timeline.run();
    m_branch = timeline.branch().id;
    m_actions.insert(m_actions.end(),
                     run.actions().begin() + static_cast<std::ptrdiff_t>(m_actions.size()),
                     run.actions().begin() + static_cast<std::ptrdiff_t>(run.appliedCount()));
    m_goal = run.position().at;
}

bool Comparison::advance(std::uint64_t budget) {
    while (m_appliedCount < m_actions.size()) {
        if (!m_variant->advance({m_actions[m_appliedCount].position.at}, budget)) {
            return false;
        }
        applyToVariant(m_actions[m_appliedCount++].action);
    }
    return m_variant->advance({m_goal}, budget);
}

void Comparison::applyToVariant(const LabAction& action) {
    if (!std::holds_alternative<Fault>(action)) {
        ++m_snapshot.skippedPacketActions;
    } else if (const auto status = m_variant->applyAction(action);
               !status && m_snapshot.problems.size() < kMaxProblems) {
        m_snapshot.problems.push_back(
            base::phrase("\"{0}\": {1}", formatAction(action), status.error().phrase()));
    }
}

std::shared_ptr<const LabComparison> Comparison::snapshot(const Timeline& timeline) {
    ++m_snapshot.revision;
    m_snapshot.baseline = makeComparisonSide(timeline.run());
    m_snapshot.variant = makeComparisonSide(*m_variant);
    m_snapshot.nodes = timeline.run().cluster().size();
    m_snapshot.lag =
        std::max(base::Duration{}, timeline.run().position().at - m_variant->position().at);
    return std::make_shared<const LabComparison>(m_snapshot);
}

}  // namespace swimscope::sim
