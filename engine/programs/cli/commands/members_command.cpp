#include <map>
#include <set>

#include "engine/common/base/seed.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/cli/commands/poll_command.h"

namespace swimscope::cli {

namespace {

bool isSeedAt(const std::string& text, const base::Endpoint& endpoint) {
    const auto seed = base::parseSeed(text, session::kDefaultPort);
    return seed && seed->ip && base::Endpoint{*seed->ip, seed->port} == endpoint;
}

/// Fetches the member lists of the given nodes only, and diagnoses those that do not respond.
class MembersCommand : public PollCommand {
public:
    using PollCommand::PollCommand;

private:
    void start() override {
        for (const std::string& address : m_seeds) {
            m_fetches[submit(poller::FetchMembers{address})] = address;
        }
    }

    void onMeasurement(const events::FeedRecord& record) override {
        // Start checking a silent address now, although its response may still arrive late.
        const auto* failure = record.as<events::PollFailure>();
        for (const auto& [id, address] : m_fetches) {
            if (failure != nullptr && isSeedAt(address, failure->address)) {
                diagnose(address);
            }
        }
    }

    void diagnose(const std::string& address) {
        if (m_diagnosed.insert(address).second) {
            m_checks.insert(submit(poller::CheckEndpoint{address, {}}));
        }
    }

    void onDiagnosis(const events::EndpointDiagnosed& diagnosed) override {
        PollCommand::onDiagnosis(diagnosed);
        // A different service responded at this address, so no member list will arrive.
        const diagnosis::EndpointDiagnosis& finding = *diagnosed.finding;
        if (!finding.responds && !finding.bytes.empty()) {
            std::erase_if(m_fetches, [&](const auto& fetch) {
                return isSeedAt(fetch.second, finding.address);
            });
        }
    }

    void onResult(const events::CommandResult& result) override {
        if (const auto fetch = m_fetches.extract(result.id)) {
            if (!result.ok) {
                diagnose(fetch.mapped());
            }
        } else if (m_checks.erase(result.id) == 0) {
            return;
        }
        if (!m_fetches.empty() || !m_checks.empty()) {
            return;
        }
        m_isReachable = !m_report.results().views.empty();
        finish();
    }

    std::map<swim::CommandId, std::string> m_fetches;
    std::set<swim::CommandId> m_checks;
    /// Unresponsive addresses that have already been checked.
    std::set<std::string> m_diagnosed;
};

}  // namespace

const PollCommandDefinition kMembersCommand{
    session::SettingRoute::Poll,
    "Fetch the member lists of these nodes",
    {.examples = {"10.0.0.5:7946", "10.0.0.5:8301 10.0.0.6:8301 --key-file gossip.key"},
     .commonOptions = {"--agent-config", "--key-file", "--label", "--via", "--kube", "--for",
                       "--json", "--verbose"}},
    "Prints each node's member list, and compares the application state of the nodes: a\n"
    "program's own data, hash rings, silences or Lamport clocks. Works through a port forward.\n",
    [](CLI::App&, PollProgramOptions&) {},
    [](const CLI::App&, PollProgramOptions& options) { options.settings.autoStart = false; },
    runPollCommand<MembersCommand>};

}  // namespace swimscope::cli
