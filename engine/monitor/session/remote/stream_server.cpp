#include "engine/monitor/session/remote/stream_server.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/input/saved_history.h"
#include "engine/monitor/session/settings/key_sources.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session::remote {

namespace {

/// Associated data that distinguishes sealed keys from gossip under the same key.
constexpr std::string_view kSealedKeysContext = "swimscope sealed keys";

base::Bytes sealKeys(const std::vector<base::Bytes>& keys, const base::Bytes& fileKey) {
    base::Bytes sealed;
    if (const auto cipher = wire::Cipher::create(fileKey)) {
        (*cipher)->seal(/*version=*/1, wire::NonceGenerator(),
                        base::asBytes(encodeMessage(KeyList{keys})),
                        base::asBytes(kSealedKeysContext), sealed);
    }
    return sealed;
}

/// Returns nullopt if none of `fileKeys` has sealed the keys.
std::optional<std::vector<base::Bytes>> unsealKeys(base::BytesView sealed,
                                                   const std::vector<base::Bytes>& fileKeys) {
    const auto security = makeSecurity(fileKeys, {});
    if (!security) {
        return std::nullopt;
    }
    const auto plain =
        wire::decryptWithKeyring(security->keyring, sealed, base::asBytes(kSealedKeysContext));
    if (!plain) {
        return std::nullopt;
    }
    StreamParser parser;
    parser.feed(base::asText(*plain));
    const auto message = parser.takeMessage();
    if (!message || !*message || !std::holds_alternative<KeyList>(**message)) {
        return std::nullopt;
    }
    return std::get<KeyList>(**message).keys;
}

}  // namespace

StreamServer::StreamServer(net::Loop& loop, platform::Descriptor input, platform::Descriptor output,
                           std::function<void(const base::Phrase&)> onFinished)
    : m_loop(loop), m_onFinished(std::move(onFinished)), m_timer(loop), m_captureTimer(loop) {
    const auto onMessage = [this](Message message) {
        if (const base::Status status = handleMessage(std::move(message)); !status) {
            m_client->send(Refusal{status.error().phrase()});
        }
    };
    m_client.emplace(
        loop, std::move(input), std::move(output),
        Channel::Handlers{onMessage, [this](const base::Phrase& reason) { finish(reason); }});
}

void StreamServer::finish(const base::Phrase& error) {
    if (!m_client) {
        return;
    }
    // The client must not receive the end of this session, because it would then not reconnect.
    m_captureTimer.cancel();
    m_sender.reset();
    m_service.reset();
    m_client.reset();
    const auto done = [this, error] {
        if (m_onFinished) {
            std::exchange(m_onFinished, {})(error);
        }
    };
    m_timer.after(kExitTimeout, done);
    if (m_engine) {
        m_engine->finish(done);
    } else {
        done();
    }
}

base::Status StreamServer::handleMessage(Message message) {
    if (m_service) {
        m_service->send(message);
        return {};
    }
    if (auto* request = std::get_if<CommandRequest>(&message); request && m_engine) {
        m_engine->execute(request->id, std::move(request->command));
        // A client that ends after this command must have all packets.
        sendPackets();
        return {};
    }
    if (auto* list = std::get_if<KeyList>(&message); list && m_engine) {
        m_clientKeys = std::move(list->keys);
        return {};
    }
    if (const auto* history = std::get_if<diagnosis::HistoryRestored>(&message);
        history && m_engine) {
        m_engine->restore(*history);
        return {};
    }
    if (const auto* pods = std::get_if<diagnosis::PodsListed>(&message); pods && m_engine) {
        m_engine->setPods(*pods);
        return {};
    }
    // The request can precede the start, so that the first packets are captured too.
    if (const auto* request = std::get_if<CaptureRequest>(&message)) {
        m_packets->setEnabled(request->isEnabled);
        sendPackets();
        return {};
    }
    if (auto* start = std::get_if<StartRequest>(&message); start && !m_sender) {
        return startEngine(std::move(*start));
    }
    const auto* attach = std::get_if<AttachRequest>(&message);
    return attach && !m_sender ? relayToService(*attach) : protocolError();
}

base::Status StreamServer::startEngine(StartRequest request) {
    LiveSettings& settings = request.settings;
    const std::string file = settings.remoteKeyFile;
    if (!file.empty()) {
        const auto keys = readKeySources({{}, file}, std::nullopt);
        if (!keys) {
            return keys.error();
        }
        std::ranges::copy_if(*keys, std::back_inserter(settings.keys), [&](const auto& key) {
            return std::ranges::count(settings.keys, key) == 0;
        });
        m_fileKeys = *keys;
    }
    std::vector<std::string> formerPeers;
    if (std::optional<StateReport>& previous = request.previous) {
        formerPeers = previous->state.peers;
        if (!m_fileKeys.empty()) {
            // If the sealing key has been replaced, the file is more recent than the report.
            previous->state.keys =
                unsealKeys(previous->sealedKeys, m_fileKeys).value_or(settings.keys);
        }
        previous->state.applyTo(settings);
    }
    diagnosis::shiftHistory(request.history, std::chrono::system_clock::now() - request.sentAt);
    const auto feed = std::make_shared<EntryFeed>();
    m_sender.emplace(m_loop, feed, *m_client, /*includePayloads=*/true);
    auto config = checkSettings(std::move(settings), {.entrySink = feed,
                                                      .packets = m_packets,
                                                      .history = std::move(request.history),
                                                      .formerPeers = std::move(formerPeers),
                                                      .pods = std::move(request.pods)});
    if (!config) {
        return config.error();
    }
    config->isRemote = true;
    config->readKeys = [this, file] { return rereadKeys(file); };
    // The entries include the events.
    auto engine = std::make_unique<LiveDriver>(
        m_loop, *std::move(config), [this](const events::EventRecord&) { reportState(); });
    base::Status status = engine->bind();
    if (status) {
        m_engine = std::move(engine);
        m_engine->start();
    }
    return status;
}

base::Result<std::vector<base::Bytes>> StreamServer::rereadKeys(const std::string& file) {
    if (m_client) {
        m_client->send(KeyRequest{});
    }
    auto keys = rereadKeyFile(file);
    if (keys) {
        keys->insert(keys->end(), m_clientKeys.begin(), m_clientKeys.end());
    }
    return keys;
}

void StreamServer::reportState() {
    StateReport report{m_engine->state()};
    if (!m_client || report.state == m_reportedState) {
        return;
    }
    m_reportedState = report.state;
    if (!m_fileKeys.empty()) {
        report.sealedKeys = sealKeys(std::exchange(report.state.keys, {}), m_fileKeys.front());
    }
    m_client->send(report);
}

void StreamServer::sendPackets() {
    m_captureTimer.cancel();
    if (m_client && m_client->queuedBytes() < kMaxPendingCaptureBytes) {
        if (capture::PacketBatch batch = m_packets->take();
            !batch.packets.empty() || batch.dropped > 0) {
            m_client->send(std::move(batch));
        }
    }
    if (m_packets->isEnabled()) {
        m_captureTimer.after(kBatchInterval, [this] { sendPackets(); });
    }
}

base::Status StreamServer::relayToService(const AttachRequest& request) {
    auto service = Channel::connect(
        m_loop, request.settings.socket,
        {[this](const Message& message) { m_client->send(message); },
         [this](const base::Phrase& reason) {
             m_client->send(Refusal{
                 reason.empty() ? base::phrase("The service closed the connection") : reason});
         },
         [this, request] { m_service->send(request); }});
    if (!service) {
        return service.error();
    }
    m_service = *std::move(service);
    return {};
}

}  // namespace swimscope::session::remote
