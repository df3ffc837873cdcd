#include <algorithm>

#include "engine/programs/cli/commands/poll_command.h"
#include "engine/programs/cli/output/poll_text.h"

namespace swimscope::cli {

namespace {

void addDoctorOptions(CLI::App& app, PollProgramOptions& options) {
    app.add_option("--name", options.name, "Expect this node at the address (default: any node)")
        ->type_name("NODE");
    addTestUdp(app, options);
}

/// Checks each address, including the path to it and the node's place in its cluster.
class DoctorCommand : public PollCommand {
public:
    using PollCommand::PollCommand;

private:
    void start() override {
        m_pending = m_seeds.size();
        for (const std::string& address : m_seeds) {
            poller::CheckEndpoint check{.address = address,
                                        .name = m_options.name,
                                        .reverseProbe = true,
                                        .scope = poller::CheckScope::Node};
            if (m_options.testsUdp) {
                check.allowsUdp = true;
            }
            submit(std::move(check));
        }
    }

    void onDiagnosis(const events::EndpointDiagnosed& diagnosed) override {
        m_diagnoses.push_back(*diagnosed.finding);
        if (!m_options.json) {
            m_progress.finish();
            m_loop.printWrapped(diagnosisText(*diagnosed.finding, detectTextStyle(m_stdio.output)));
        }
    }

    void onResult(const events::CommandResult&) override {
        --m_pending;
        if (m_pending == 0) {
            finish();
        }
    }

    int exitCode() const override {
        const bool anyResponds = std::any_of(m_diagnoses.begin(), m_diagnoses.end(),
                                             [](const auto& result) { return result.responds; });
        // A dskit node uses its own transport, so Swimscope cannot join it. The node is not faulty,
        // so count it as healthy if it responds.
        const bool healthy =
            std::all_of(m_diagnoses.begin(), m_diagnoses.end(), [](const auto& result) {
                return result.isHealthy() ||
                       (result.responds && result.cause == diagnosis::CauseCode::OtherTransport);
            });
        if (healthy && !m_diagnoses.empty()) {
            return 0;
        }
        return anyResponds ? kExitFindings : kExitUnreachable;
    }

    std::string explainFailure() const override {
        return exitCode() == kExitUnreachable ? "Cannot reach the cluster: no node responded" : "";
    }

    std::size_t m_pending = 0;
    diagnosis::EndpointDiagnoses m_diagnoses;
};

}  // namespace

const PollCommandDefinition kDoctorCommand{
    session::SettingRoute::Poll,
    "Check these addresses",
    {.examples = {"10.0.0.5:7946", "10.0.0.5:8301 --key-file gossip.key"},
     .commonOptions = {"--agent-config", "--key-file", "--label", "--name", "--test-udp", "--via",
                       "--kube", "--json", "--verbose"}},
    "Prints the diagnosis, the evidence and the recommended action. Detects problems such as a\n"
    "wrong port, a missing label, keys in the wrong order, a firewall (including one on this\n"
    "host), a hung process, a load balancer, delay, packet loss or an MTU black hole.\n",
    addDoctorOptions,
    [](const CLI::App&, PollProgramOptions& options) { options.settings.autoStart = false; },
    runPollCommand<DoctorCommand>};

}  // namespace swimscope::cli
