#include "engine/cli/commands/send_program.h"

#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "engine/app_protocols/payload_source.h"
#include "engine/cli/commands/poll_program.h"
#include "engine/cli/commands/subcommands.h"
#include "engine/cli/output/json_line.h"
#include "engine/cli/output/recipient_output.h"
#include "engine/cli/terminal/approval_prompt.h"
#include "engine/options/shared_options.h"
#include "engine/platform/file.h"
#include "engine/session/settings.h"
#include "engine/wire/limits.h"

namespace swimscope::cli {

namespace {

/// Each message in flight has a connection and a copy of the payload.
constexpr std::size_t kMaxConcurrentSends = 4;

class SendProgram {
public:
    SendProgram(const SendProgramOptions& options, base::Bytes payload, const Stdio& stdio)
        : m_options(options),
          m_stdio(stdio),
          m_loop(stdio, options.json),
          m_approvals(m_loop, stdio,
                      [this](const std::string& error) { abandon(error, kExitUnreachable); }) {
        m_message.payload = std::move(payload);
        m_message.reliable = !options.useUdp;
    }

    int run();

private:
    void handleEvent(const events::EventRecord& record);
    void handleResult(const events::EventRecord& record, const swim::CommandResult& result);
    void selectRecipients();
    void sendNext();
    void abandon(const std::string& error, int exitCode);

    const SendProgramOptions& m_options;
    const Stdio m_stdio;
    EventLoop m_loop;
    ApprovalPrompt m_approvals;
    std::unique_ptr<session::Session> m_session;
    session::SendCommand m_message;
    std::string m_seed;
    std::optional<swim::CommandId> m_fetchId;
    base::Phrase m_fetchError;
    poller::MemberViewRef m_view;
    /// The recipients that have no command yet, and those whose command has no result.
    std::set<std::string> m_remaining;
    std::map<swim::CommandId, std::string> m_pending;
    int m_exitCode = EXIT_SUCCESS;
};

int SendProgram::run() {
    auto session = session::startLive(m_options.settings, [this] { m_loop.wake(); });
    if (!session) {
        printError(m_stdio.errors, session.error().phrase().english());
        return kExitUnreachable;
    }
    m_session = *std::move(session);
    const int error = m_loop.run(
        *m_session, {[this](const auto& record) { handleEvent(record); },
                     {},
                     [this] { abandon("Cannot finish sending: interrupted", EXIT_FAILURE); }});
    return exitCodeAfterWrite(error, m_stdio.errors, m_exitCode);
}

void SendProgram::handleEvent(const events::EventRecord& record) {
    if (m_approvals.handle(record.event, *m_session)) {
        return;
    }
    const auto* started = std::get_if<events::SessionStarted>(&record.event);
    const auto* state = std::get_if<events::ConnectionState>(&record.event);
    const auto* polled = std::get_if<poller::PollerEvent>(&record.event);
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&record.event));
    if (started && !m_fetchId && !started->seeds.empty()) {
        m_seed = started->seeds.front();
        m_fetchId = m_session->submit(poller::FetchMembers{m_seed});
    } else if (const auto* fetched = std::get_if<poller::FetchSucceeded>(polled)) {
        m_view = fetched->view;
    } else if (result && result->final) {
        handleResult(record, *result);
    } else if (const auto* checked = std::get_if<events::EndpointDiagnosed>(&record.event)) {
        if (!checked->finding->isHealthy()) {
            m_fetchError =
                base::phrase("{0} {1}", checked->finding->text, checked->finding->advice);
        }
    } else if (const auto* ended = std::get_if<events::SessionEnded>(&record.event)) {
        abandon(ended->reason.phrase().english(), kExitUnreachable);
    } else if (state && state->kind == events::ConnectionState::Kind::Reconnecting) {
        abandon("Cannot finish sending: the remote connection was lost", kExitUnreachable);
    }
}

void SendProgram::handleResult(const events::EventRecord& record,
                               const swim::CommandResult& result) {
    if (const auto sent = m_pending.extract(result.id)) {
        const std::string text = result.text.phrase().english();
        const events::RecipientResult recipient{
            sent.mapped(), events::findSendEvidence(result, m_message.reliable)};
        if (m_options.json) {
            JsonLine line = beginLine("result", record.wallTime);
            line.add("id", result.id)
                .add("node", recipient.node)
                .add("final", true)
                .add("ok", result.ok)
                .add("text", text);
            addRecipientEvidence(line, recipient);
            m_loop.print(line.finish());
        } else if (recipient.evidence == events::DeliveryEvidence::TcpClosed) {
            m_loop.printWrapped(base::printable(text) + ". " +
                                events::formatDeliveryEvidence(recipient).english() + ".\n");
        } else if (result.ok) {
            m_loop.printWrapped(base::printable(text) + "\n");
        } else {
            printError(m_stdio.errors, text);
        }
        if (!result.ok) {
            m_exitCode = EXIT_FAILURE;
        }
        sendNext();
    } else if (result.id != m_fetchId) {
        if (!m_fetchError.empty()) {
            abandon("Cannot send: " + m_fetchError.english(), kExitUnreachable);
        }
    } else if (m_view) {
        selectRecipients();
    } else {
        m_fetchError = result.text.phrase();
        m_session->submit(poller::CheckEndpoint{m_seed, {}});
    }
}

void SendProgram::selectRecipients() {
    m_remaining.insert(m_options.recipients.begin(), m_options.recipients.end());
    if (m_options.toAll) {
        for (const poller::ViewRow& row : m_view->rows) {
            if (wire::isLiveState(row.state)) {
                m_remaining.emplace(row.name());
            }
        }
        if (m_view->partial || m_remaining.empty()) {
            abandon("Cannot send to all nodes: the member list is incomplete or has no live node",
                    EXIT_FAILURE);
            return;
        }
    } else if (m_remaining.empty()) {
        m_remaining.insert(diagnosis::observerKey(*m_view));
        m_message.address = m_view->address;
    }
    sendNext();
}

void SendProgram::sendNext() {
    while (!m_remaining.empty() && m_pending.size() < kMaxConcurrentSends) {
        m_message.node = std::move(m_remaining.extract(m_remaining.begin()).value());
        m_pending.emplace(m_session->submit(m_message), m_message.node);
    }
    if (m_pending.empty()) {
        m_loop.stop();
    }
}

void SendProgram::abandon(const std::string& error, int exitCode) {
    printError(m_stdio.errors, error);
    m_exitCode = exitCode;
    m_loop.stop();
}

/// Assigns the positional arguments. With --kube, the pods replace the address.
void assignSendOperands(const std::vector<std::string>& operands, SendProgramOptions& options) {
    if (!options.settings.kube()) {
        if (operands.size() != 2) {
            options::reject("Invalid arguments: expected HOST[:PORT] and PAYLOAD");
        }
        options.settings.seeds = {operands.front()};
    } else if (operands.size() != 1 || (options.recipients.empty() && !options.toAll)) {
        options::reject("Invalid arguments: expected PAYLOAD and --to or --all with --kube");
    }
    options.payload = operands.back();
}

}  // namespace

options::Parsed<SendProgramOptions> parseSendOptions(options::Arguments arguments,
                                                     const options::EnvironmentKeys& keys) {
    CLI::App app(kSend.description, kSend.programName());
    SendProgramOptions options;
    // Separate strings, because the parser would split a list value that looks like a JSON array.
    std::vector<std::string> operands;
    const auto addOperand = [&operands](const std::string& text) { operands.push_back(text); };
    app.add_option_function<std::string>("address", addOperand,
                                         "Fetch the member list from this node")
        ->type_name("HOST[:PORT]");
    app.add_option_function<std::string>("payload", addOperand,
                                         "Send these bytes, or the standard input for -")
        ->type_name("TEXT");
    app.add_option("--to", options.recipients,
                   "Send to this node; repeatable (default: the node at the address)")
        ->type_name("NODE")
        ->allow_extra_args(false);
    app.add_flag("--all", options.toAll, "Send to every alive or suspect node");
    app.add_flag("--udp", options.useUdp, "Send a best-effort UDP message instead of using TCP");
    app.add_flag("--msgpack", options.useMsgpack,
                 "Parse the payload as JSON and send it as msgpack");
    const auto setTypeByte = [&options](const std::string& text) {
        const auto typeByte = app_protocols::parseTypeByte(text);
        if (!typeByte) {
            options::reject(typeByte.error());
        }
        options.typeByte = *typeByte;
    };
    app.add_option_function<std::string>(
           "--type-byte", setTypeByte,
           "Put this byte, from 0 to 255, before the payload (default: none)")
        ->type_name("N");
    options::GivenSettings given{session::SettingRoute::Send, keys};
    options::addSettingOptions(app, given);
    options::addJson(app, options.json);
    app.footer(
        "The message reaches NotifyMsg in a plain memberlist program. memberlist sends no\n"
        "acknowledgment, so a result of \"sent\" does not prove delivery.\n\n" +
        std::string(options::kKeyPrivacyNote) +
        "\n\nExit status: 0 all messages sent, 1 a send failed or was refused, 2 invalid "
        "arguments,\n3 unreachable cluster or system error.");
    return options::parse(app, std::move(arguments), options, [&] {
        options::rejectCombination(app, "--all", {"--to"});
        options::rejectIfFailed(given.applyTo(options.settings));
        assignSendOperands(operands, options);
        options.settings.seeds = given.agent.addPort(options.settings.seeds);
        options.settings.autoStart = false;
        options.settings.pollInterval = {};
        options.settings.mode =
            options.useUdp ? session::AccessMode::Observe : session::AccessMode::ObserveTcp;
        const auto checked = session::checkSettings(options.settings);
        if (!checked) {
            options::reject(checked.error());
        }
        if (checked->settings.seeds.size() > 1) {
            options::reject("Invalid address: expected one HOST[:PORT]");
        }
    });
}

int runSend(const SendProgramOptions& options, const Stdio& stdio) {
    std::string payload = options.payload;
    if (payload == "-") {
        payload.clear();
        if (const auto error = platform::readToEnd(stdio.input, wire::kMaxUserMessage, payload)) {
            printError(stdio.errors, "Cannot read the payload (at most " +
                                         std::to_string(wire::kMaxUserMessage >> 20) +
                                         " MiB): " + error.message());
            return EXIT_FAILURE;
        }
    }
    using Syntax = app_protocols::PayloadSource::Syntax;
    app_protocols::EncodedPayload encoded =
        app_protocols::encodePayload({options.useMsgpack ? Syntax::Msgpack : Syntax::Text,
                                      std::move(payload), options.typeByte});
    if (!encoded.error.empty()) {
        printError(stdio.errors, encoded.error.english());
        return options::kExitUsage;
    }
    return SendProgram(options, std::move(encoded.bytes), stdio).run();
}

}  // namespace swimscope::cli
