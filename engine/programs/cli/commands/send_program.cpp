#include "engine/programs/cli/commands/send_program.h"

#include <cstdlib>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/common/platform/file.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/events/prepared_message.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/wire/limits.h"
#include "engine/programs/cli/commands/poll_program.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/message_output.h"
#include "engine/programs/cli/output/poll_report.h"
#include "engine/programs/cli/terminal/approval_prompt.h"
#include "engine/programs/cli/terminal/join_prompt.h"
#include "engine/programs/options/field_options.h"
#include "engine/programs/options/shared_options.h"

namespace swimscope::cli {

namespace {

/// Each message in flight has a connection and a copy of the payload.
constexpr std::size_t kMaxConcurrentSends = 4;
/// Maximum time for a join, apart from the question about its plan.
constexpr std::chrono::seconds kSendJoinTimeout{20};

std::string sendReportJson(bool isOk, const std::string& error,
                           const events::MessageRef& message = {},
                           const payload::SchemaRef& schema = {}) {
    const base::WallTime now = std::chrono::system_clock::now();
    JsonLine json = beginLine("sendReport", now);
    json.add("ok", isOk).addIfNotEmpty("error", base::maskPossibleKeys(error));
    if (message) {
        json.addObject("message", messageJson(*message, now, schema));
    }
    return json.finish();
}

/// Returns the node that has `text` as its name, as its displayed name or as its address.
std::optional<std::string> findRecipient(const poller::MemberView& view, std::string_view text) {
    if (view.find(text) != nullptr) {
        return std::string(text);
    }
    std::vector<std::string> names;
    for (const poller::ViewRow& row : view.rows) {
        const bool hasAddress =
            wire::isLiveState(row.state) && row.identity->address().toString() == text;
        if (hasAddress || base::printableName(row.name()) == text) {
            names.emplace_back(row.name());
        }
    }
    return names.size() == 1 ? std::optional(names.front()) : std::nullopt;
}

/// Returns the nodes of a list such as "n2, n3". Any other text is one name, so that a mistyped
/// list reaches no node.
std::set<std::string> findRecipients(const poller::MemberView& view, const std::string& text) {
    if (std::optional<std::string> name = findRecipient(view, text)) {
        return {*std::move(name)};
    }
    std::set<std::string> names;
    for (const auto part : std::views::split(text, ',')) {
        std::string_view item(part);
        item.remove_prefix(std::min(item.find_first_not_of(' '), item.size()));
        const std::optional<std::string> name = findRecipient(view, item);
        if (!name) {
            return {text};
        }
        names.insert(*name);
    }
    return names.empty() ? std::set{text} : names;
}

class SendProgram {
public:
    /// `text` must be valid for the encoding of `options`.
    SendProgram(const SendProgramOptions& options, std::string text, const Stdio& stdio)
        : m_options(options),
          m_text(std::move(text)),
          m_stdio(stdio),
          m_loop(stdio, options.json),
          m_approvals(m_loop, stdio,
                      [this](const std::string& error) { abandon(error, kExitUnreachable); }),
          m_joinPrompt(m_loop, stdio) {
        m_message.envelope = options.envelope.value_or(false);
        m_message.reliable = !options.useUdp;
    }

    int run();

private:
    const payload::SchemaRef& schema() const { return m_options.encoding.source.schema.schema; }
    /// Call this right before the payload is used, because it can contain the current time.
    void encodePayload();
    void handle(const events::FeedRecord& record);
    void handleSession(const events::SessionUpdate& update);
    void handleResult(const events::CommandResult& result);
    base::Status checkGossipedMessage() const;
    void join();
    void awaitJoin();
    void handleJoinState(const events::ConnectionState& state);
    void selectRecipients();
    void sendNext();
    void finishIfSent();
    void reportRefusal(const events::ConnectionState& state);
    void abandon(const std::string& error, int exitCode);
    /// Ends the run after `error` has been printed as text.
    void stopWithError(const std::string& error, int exitCode);

    const SendProgramOptions& m_options;
    const std::string m_text;
    const Stdio m_stdio;
    EventLoop m_loop;
    ApprovalPrompt m_approvals;
    JoinPrompt m_joinPrompt;
    std::unique_ptr<session::Session> m_session;
    session::SendCommand m_message;
    std::string m_seed;
    events::PayloadLimitsByKind m_limits;
    std::optional<swim::CommandId> m_fetchId;
    base::Phrase m_fetchError;
    poller::MemberViewRef m_view;
    /// The recipients that have no command yet, and the commands that have no result.
    std::set<std::string> m_remaining;
    std::set<swim::CommandId> m_pending;
    std::size_t m_recipientCount = 0;
    /// The request to join, and the last state until peers list the local node.
    std::optional<swim::CommandId> m_joinId;
    std::optional<events::ConnectionState> m_joinState;
    base::Instant m_joinDeadline{};
    bool m_isAsking = false;
    events::MessageRef m_record;
    int m_exitCode = EXIT_SUCCESS;
};

int SendProgram::run() {
    auto session = session::startLive(m_options.settings, [this] { m_loop.wake(); });
    if (!session) {
        printError(m_stdio.errors, session.error().phrase().english());
        if (m_options.json) {
            writeText(m_stdio.output, sendReportJson(/*isOk=*/false, session.error().text));
        }
        return kExitUnreachable;
    }
    m_session = *std::move(session);
    const int error = m_loop.run(
        *m_session, {[this](const auto& record) { handle(record); },
                     {},
                     [this] { abandon("Cannot finish sending: interrupted", EXIT_FAILURE); }});
    return exitCodeAfterWrite(error, m_stdio.errors, m_exitCode);
}

void SendProgram::encodePayload() {
    m_message.payload = *m_options.encoding.encode(m_text);
    m_message.contentType = events::selectContentType(m_message.payload);
}

void SendProgram::handle(const events::FeedRecord& record) {
    if (const auto* update = record.as<events::SessionUpdate>()) {
        handleSession(*update);
    } else if (const auto* list = record.as<events::PolledList>()) {
        m_view = list->view;
    } else if (const auto* result = record.as<events::CommandResult>(); result && result->final) {
        handleResult(*result);
    } else if (const events::JournalEntry* notice = findNotice(record); notice && m_joinState) {
        // These include the risks that --force has accepted.
        printError(m_stdio.errors, notice->text.english());
    } else if (const auto* message = record.as<events::MessageRef>();
               message && (*message)->isOutgoing()) {
        m_record = *message;
        finishIfSent();
    }
}

void SendProgram::handleSession(const events::SessionUpdate& update) {
    using Part = events::SessionUpdate::Part;
    if (update.changed == Part::Start && !m_fetchId && !update.started->seeds.empty()) {
        m_seed = update.started->seeds.front();
        m_limits = update.started->payloadLimits;
        m_fetchId = m_session->submit(poller::FetchMembers{m_seed});
    } else if (update.changed == Part::End) {
        abandon(update.endReason->english(), kExitUnreachable);
    } else if (update.changed == Part::Connection) {
        const bool needsApproval = m_approvals.handle(update.connection, *m_session);
        if (needsApproval) {
            return;
        }
        if (update.connection.kind == events::ConnectionState::Kind::Reconnecting) {
            abandon("Cannot finish sending: the remote connection was lost", kExitUnreachable);
        } else if (m_joinState) {
            handleJoinState(update.connection);
        }
    }
}

void SendProgram::handleResult(const events::CommandResult& result) {
    if (m_pending.contains(result.id)) {
        m_pending.erase(result.id);
        if (!result.ok) {
            printError(m_stdio.errors, result.text);
            m_exitCode = EXIT_FAILURE;
        } else if (!m_options.json && !m_options.needsJoin()) {
            m_loop.printWrapped(base::printable(result.text) + "\n");
        }
        sendNext();
    } else if (m_joinId) {
        if (result.id == m_joinId && !result.ok) {
            abandon(result.text, EXIT_FAILURE);
        }
    } else if (result.id != m_fetchId) {
        if (result.endpoint && !result.endpoint->isHealthy()) {
            m_fetchError = base::phrase("{0} {1}", result.endpoint->text, result.endpoint->advice);
        }
        if (!m_fetchError.empty()) {
            abandon("Cannot send: " + m_fetchError.english(), kExitUnreachable);
        }
    } else if (m_view && m_options.needsJoin()) {
        join();
    } else if (m_view) {
        selectRecipients();
    } else {
        m_fetchError = result.text.phrase();
        m_session->submit(poller::CheckEndpoint{m_seed, {}});
    }
}

base::Status SendProgram::checkGossipedMessage() const {
    const diagnosis::Product& cluster =
        diagnosis::knownProducts().findProduct(diagnosis::knownProducts().detectState(*m_view));
    std::vector<diagnosis::Recipient> peers;
    for (const poller::ViewRow& row : m_view->rows) {
        if (row.name() != m_options.settings.name && row.state != wire::NodeState::Left) {
            peers.push_back(
                diagnosis::findRecipient(diagnosis::knownProducts(), cluster, row.name(),
                                         diagnosis::knownProducts().describeMember(*row.identity)));
        }
    }
    const events::MessageRequest request{
        .delivery = m_options.event ? events::Delivery::UserEvent : events::Delivery::Broadcast,
        .payload = m_message.payload,
        .recipients = {peers.begin(), peers.end()},
        .envelope = m_options.envelope.value_or(diagnosis::prefersEnvelope(peers)),
        .eventName = m_options.event.value_or("")};
    return events::prepareMessage(request, {&cluster, m_limits, m_options.settings.name}).status;
}

void SendProgram::join() {
    encodePayload();
    // A join has lasting effects, so a message that the cluster cannot accept must not cause one.
    if (const base::Status status = checkGossipedMessage(); !status) {
        abandon(status.error().text, EXIT_FAILURE);
        return;
    }
    m_joinState.emplace();
    m_joinId = m_session->submit(session::SetModeCommand{session::AccessMode::Join});
    m_joinDeadline = m_loop.now() + kSendJoinTimeout;
    awaitJoin();
}

void SendProgram::awaitJoin() {
    if (!m_joinState) {
        return;
    }
    if (m_isAsking) {
        m_joinDeadline = m_loop.now() + kSendJoinTimeout;
    }
    if (m_loop.now() >= m_joinDeadline) {
        abandon("Cannot join: " + explainStalledJoin(*m_joinState, {}), EXIT_FAILURE);
        return;
    }
    m_loop.after(std::chrono::seconds(1), [this] { awaitJoin(); });
}

void SendProgram::handleJoinState(const events::ConnectionState& state) {
    using Kind = events::ConnectionState::Kind;
    const bool wasJoining = m_joinState->mode == session::AccessMode::Join;
    m_joinState = state;
    m_isAsking = m_joinPrompt.handleState(state, *m_session);
    if (state.kind == Kind::Joined) {
        m_joinState.reset();
        encodePayload();
        if (m_options.event) {
            m_pending.insert(
                m_session->submit(session::UserEventCommand{*m_options.event, m_message.payload}));
        } else {
            m_pending.insert(m_session->submit(session::BroadcastCommand{
                m_message.payload, m_message.contentType, m_options.envelope}));
        }
    } else if (state.kind == Kind::Refused && !m_isAsking) {
        reportRefusal(state);
    } else if (wasJoining && state.mode != session::AccessMode::Join) {
        abandon("Cannot send: the local node has not joined the cluster.", EXIT_FAILURE);
    }
}

void SendProgram::selectRecipients() {
    encodePayload();
    for (const std::string& recipient : m_options.recipients) {
        m_remaining.merge(findRecipients(*m_view, recipient));
    }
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
        m_remaining.insert(diagnosis::ObserverKey(*m_view).text());
        m_message.address = m_view->address;
    }
    m_recipientCount = m_remaining.size();
    sendNext();
}

void SendProgram::sendNext() {
    while (!m_remaining.empty() && m_pending.size() < kMaxConcurrentSends) {
        m_message.node = std::move(m_remaining.extract(m_remaining.begin()).value());
        const swim::CommandId id = m_session->submit(m_message);
        m_pending.insert(id);
        if (m_message.group == 0) {
            m_message.group = id;
        }
    }
    finishIfSent();
}

void SendProgram::finishIfSent() {
    if (!m_pending.empty()) {
        return;
    }
    // The updates of the record are rate limited, so the last one can follow the last result.
    const bool isPending = m_record && m_record->isPending;
    if (isPending && m_options.needsJoin()) {
        return;
    }
    if (m_options.json) {
        if (isPending && m_record->counts.total() - m_record->counts.unknown < m_recipientCount) {
            return;
        }
        m_loop.print(sendReportJson(m_exitCode == EXIT_SUCCESS, {}, m_record, schema()));
    } else if (m_options.needsJoin() && m_exitCode == EXIT_SUCCESS && m_record) {
        m_loop.print(messageText(*m_record, m_record->time,
                                 detectTextStyle(m_stdio.output, schema()),
                                 /*showAll=*/false));
    }
    m_loop.stop();
}

void SendProgram::reportRefusal(const events::ConnectionState& state) {
    if (!state.plan->needsConsent()) {
        abandon(state.text.english(), EXIT_FAILURE);
        return;
    }
    const std::string cause = "Cannot send: the message needs a join, which has these risks:";
    writeText(m_stdio.errors, "swimscope-node: " + cause +
                                  base::maskPossibleKeys(formatSentenceLines(state.text)) + "\n");
    stopWithError(cause + " " + state.text.english(), EXIT_FAILURE);
}

void SendProgram::abandon(const std::string& error, int exitCode) {
    printError(m_stdio.errors, error);
    stopWithError(error, exitCode);
}

void SendProgram::stopWithError(const std::string& error, int exitCode) {
    if (m_options.json) {
        m_loop.print(sendReportJson(/*isOk=*/false, error, m_record, schema()));
    }
    m_exitCode = exitCode;
    m_loop.stop();
}

/// Assigns the positional arguments. With --kube, the pods replace the address.
void assignSendOperands(std::vector<std::string> operands, SendProgramOptions& options) {
    if (options.event && operands.size() == (options.settings.kube() ? 0 : 1)) {
        // The payload of a user event is optional.
        operands.emplace_back();
    }
    const bool hasRecipients = !options.recipients.empty() || options.toAll || options.needsJoin();
    if (!options.settings.kube()) {
        if (operands.size() != 2) {
            options::reject("Invalid arguments: expected HOST[:PORT] and PAYLOAD");
        }
        options.settings.seeds = {operands.front()};
    } else if (operands.size() != 1 || !hasRecipients) {
        options::reject("Invalid arguments: expected PAYLOAD and --to or --all with --kube");
    }
    options.payload = operands.back();
}

void rejectUnusedSendOptions(const CLI::App& app, const SendProgramOptions& options) {
    options::rejectCombination(app, "--all", {"--to"});
    options::rejectCombination(app, "--broadcast", {"--to", "--all", "--udp", "--event"});
    options::rejectCombination(app, "--event",
                               {"--to", "--all", "--udp", "--envelope", "--no-envelope"});
    options::rejectCombination(app, "--envelope", {"--no-envelope"});
    if (options.event && options.event->empty()) {
        options::reject("Invalid --event: expected a name");
    }
    for (const session::Setting& row : session::settingTable()) {
        const bool isOnlyForJoin = row.isAcceptedBy(session::SettingRoute::Send) &&
                                   row.use == session::Setting::Use::LocalNode;
        if (isOnlyForJoin && !options.needsJoin() && app.count(row.optionName()) > 0) {
            options::reject(row.optionName() + " requires --broadcast or --event");
        }
    }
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
                   "Send to the node with this name or address; repeatable (default: the node at "
                   "the address)")
        ->type_name("NODE")
        ->allow_extra_args(false);
    app.add_flag("--all", options.toAll, "Send to every alive or suspect node");
    app.add_flag("--udp", options.useUdp, "Send a best-effort UDP message instead of using TCP");
    app.add_flag("--broadcast", options.isBroadcast, "Join, gossip the payload and leave");
    app.add_option("--event", options.event, "Join Serf or Consul, send a user event and leave")
        ->type_name("NAME");
    app.add_flag_callback(
        "--envelope", [&options] { options.envelope = true; },
        "Add the sender, the time and an ID, which only Swimscope nodes decode (default: for a "
        "broadcast among Swimscope nodes)");
    app.add_flag_callback(
        "--no-envelope", [&options] { options.envelope = false; }, "Never add the envelope");
    // A sample can have field names, so these values wait for the schema.
    std::map<std::string_view, std::string> encoding;
    const auto addEncodingOption = [&](const char* name, const char* type, const char* help) {
        const auto store = [&encoding, name](const std::string& value) { encoding[name] = value; };
        app.add_option_function<std::string>(name, store, help)->type_name(type);
    };
    addEncodingOption("--format", "FORMAT",
                      "Encode the payload as text, hex, json, msgpack, protobuf or gob (default: "
                      "the format that the payload "
                      "names, as in msgpack({...}), or else text)");
    addEncodingOption("--type-byte", "N",
                      "Put this byte, from 0 to 255, before the payload (default: none)");
    addEncodingOption("--sample", "HEX",
                      "Take the format, the type byte and the types from this received payload; "
                      "required for gob");
    options::GivenSettings given{session::SettingRoute::Send, keys};
    options::addSettingOptions(app, given);
    options::addJson(app, options.json);
    app.footer(
        "The message reaches NotifyMsg in a plain memberlist program. memberlist sends no\n"
        "acknowledgment, so a result of \"sent\" does not prove delivery.\n\n" +
        std::string(options::kKeyPrivacyNote) +
        "\n\nExit status: 0 all messages sent, 1 a send failed or was refused, 2 invalid "
        "arguments,\n3 unreachable cluster or system error.");
    const options::CommandHelp help{
        .examples = {"10.0.0.5:7946 hello", "10.0.0.5:8301 --event deploy v2"},
        .commonOptions = {"--to", "--all", "--udp", "--broadcast", "--event", "--format", "--proto",
                          "--proto-type", "--agent-config", "--key-file", "--label", "--force",
                          "--json"}};
    return options::parse(app, help, std::move(arguments), options, [&] {
        rejectUnusedSendOptions(app, options);
        options::rejectIfFailed(given.applyTo(options.settings));
        options.encoding.source.schema = {options::loadGivenSchema(given).schema};
        options::encodeLocalPayloads(options.encoding.source.schema.schema, options.settings);
        for (const auto& [name, value] : encoding) {
            options::rejectIfFailed(options.encoding.set(name, value));
        }
        assignSendOperands(operands, options);
        if (given.agent) {
            options.settings.seeds = given.agent->addPort(options.settings.seeds);
        }
        if (!options.needsJoin()) {
            options.settings.autoStart = false;
            options.settings.pollInterval = {};
        }
        options.settings.mode =
            options.useUdp ? session::AccessMode::Observe : session::AccessMode::ObserveTcp;
        const auto checked = session::checkSettings(options.settings);
        if (!checked) {
            options::reject(checked.error().text);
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
    if (const base::Result<base::Bytes> encoded = options.encoding.encode(payload); !encoded) {
        printError(stdio.errors, encoded.error().phrase().english());
        return options::kExitUsage;
    }
    return SendProgram(options, std::move(payload), stdio).run();
}

}  // namespace swimscope::cli
