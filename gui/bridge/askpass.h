#pragma once

#include <QSocketNotifier>
#include <QTemporaryDir>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/platform/descriptor.h"

namespace swimscope::gui {

/// One prompt of ssh. The object deletes itself when ssh stops waiting. Deleting it without a reply
/// terminates the command.
class AskpassRequest final : public QObject {
public:
    enum class Kind { Secret, Confirmation, Notice };

    AskpassRequest(platform::Descriptor connection, QObject* parent)
        : QObject(parent), socket(std::move(connection)) {}
    void reply(const QString& answer) const;

    platform::Descriptor socket;
    QSocketNotifier notifier{socket.get(), QSocketNotifier::Read};
    Kind kind = Kind::Secret;
    /// Escaped for display. The remote host can choose this text.
    QString prompt;
    /// True if the same process has sent this prompt before, so the answer was rejected.
    bool isRepeated = false;
};

/// Receives the prompts of ssh. SSH_ASKPASS names a link to this program in a private folder.
/// Started through that link, the program relays one prompt to a socket beside the link.
class AskpassServer final : public QObject {
    Q_OBJECT

public:
    /// Starts listening if necessary, and returns the variables for the command's environment.
    std::vector<std::string> listen();
    /// Relays a prompt and returns true if this process was started through the link.
    static bool runClient(int argc, char** argv);

Q_SIGNALS:
    void requested(AskpassRequest* request);

private:
    void accept();
    void read(AskpassRequest& request);

    std::optional<QTemporaryDir> m_folder;
    std::optional<platform::Descriptor> m_socket;
    std::optional<QSocketNotifier> m_notifier;
    std::string m_previousRequest;
};

}  // namespace swimscope::gui
