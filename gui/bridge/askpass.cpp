#include "gui/bridge/askpass.h"

#include <QCoreApplication>
#include <cstdio>
#include <filesystem>

#include "engine/common/platform/process.h"
#include "engine/common/platform/unix_socket.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {
namespace {

constexpr char kAskpassLink[] = "swimscope-askpass";
/// These limits keep the buttons of the dialog on the screen.
constexpr int kMaxPromptChars = 1000;
constexpr int kMaxPromptLines = 16;

}  // namespace

void AskpassRequest::reply(const QString& answer) const {
    platform::sendText(socket, answer.toStdString() + '\n');
}

std::vector<std::string> AskpassServer::listen() {
    // The runtime folder is preferred, because old files in /tmp may be deleted during a session.
    for (const QString& parent : {qEnvironmentVariable("XDG_RUNTIME_DIR"), QDir::tempPath()}) {
        if (m_notifier || parent.isEmpty() || !m_folder.emplace(parent + "/swimscope").isValid()) {
            continue;
        }
        const QString link = m_folder->filePath(kAskpassLink);
        m_socket.emplace(platform::listenUnixSocket(link.toStdString() + ".sock"));
        if (*m_socket && QFile::link(QCoreApplication::applicationFilePath(), link)) {
            connect(&m_notifier.emplace(m_socket->get(), QSocketNotifier::Read),
                    &QSocketNotifier::activated, this, &AskpassServer::accept);
        }
    }
    if (!m_notifier) {
        qWarning("Cannot ask for ssh passwords: no socket can be created in the temporary folder");
        return {};
    }
    return {"SSH_ASKPASS=" + m_folder->filePath(kAskpassLink).toStdString(),
            "SSH_ASKPASS_REQUIRE=force"};
}

void AskpassServer::accept() {
    if (platform::Descriptor socket = platform::acceptConnection(*m_socket)) {
        auto* request = new AskpassRequest(std::move(socket), this);
        connect(&request->notifier, &QSocketNotifier::activated, this,
                [this, request] { read(*request); });
    }
}

void AskpassServer::read(AskpassRequest& request) {
    const std::string received = platform::receiveText(request.socket);
    if (received.empty()) {
        request.notifier.setEnabled(false);
        request.deleteLater();
        return;
    }
    const QString text = TextFormat::escapeForDisplay(received);
    const QString hint = text.section(u'\n', 1, 1);
    request.prompt = text.section(u'\n', 2, kMaxPromptLines + 1).left(kMaxPromptChars).trimmed();
    request.isRepeated = std::exchange(m_previousRequest, received) == received;
    // ssh gives no hint for the question about a host key.
    if (hint == u"confirm" || text.contains(u"(yes/no")) {
        request.kind = AskpassRequest::Kind::Confirmation;
    } else if (hint == u"none") {
        request.kind = AskpassRequest::Kind::Notice;
    }
    Q_EMIT requested(&request);
}

bool AskpassServer::runClient(int argc, char** argv) {
    if (argc != 2 || std::filesystem::path(argv[0]).filename() != kAskpassLink) {
        return false;
    }
    const platform::Descriptor socket = platform::connectUnixSocket(std::string(argv[0]) + ".sock");
    platform::sendText(socket, std::to_string(platform::parentProcessId()) + '\n' +
                                   qgetenv("SSH_ASKPASS_PROMPT").toStdString() + '\n' + argv[1]);
    const std::string answer = socket && platform::waitReadable({socket.get()})
                                   ? platform::receiveText(socket)
                                   : std::string();
    if (answer.empty()) {
        // After a failure of its askpass program, ssh would send an empty password and ask again.
        platform::killProcessGroup();
    }
    std::fputs(answer.c_str(), stdout);
    return true;
}

}  // namespace swimscope::gui

#include "moc_askpass.cpp"
