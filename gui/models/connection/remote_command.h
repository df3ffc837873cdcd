#pragma once

#include <QString>

namespace swimscope::gui {

/// The shell command through which a session reaches another host, such as "ssh bastion", and
/// whether the user has approved it. toLiveSettings() rejects a command without approval, so a
/// command from a file cannot run by accident.
class RemoteCommand {
public:
    /// Maximum number of characters in a profile. A longer command could not be reviewed.
    static constexpr int kMaxLength = 1000;

    /// Creates an empty command, which means this host.
    RemoteCommand() = default;
    /// Creates a command that the user typed or confirmed.
    static RemoteCommand approved(const QString& text) { return {text, /*isApproved=*/true}; }
    /// Creates a command from any other source.
    static RemoteCommand unapproved(const QString& text) { return {text, /*isApproved=*/false}; }

    const QString& text() const { return m_text; }
    bool isEmpty() const { return m_text.isEmpty(); }
    bool needsApproval() const { return !isEmpty() && !m_isApproved; }
    /// Returns the command as one line in which nothing is hidden. Control, bidirectional and
    /// invisible characters and repeated spaces are escaped, as in "\x0a".
    QString displayText() const;

private:
    RemoteCommand(const QString& text, bool isApproved)
        : m_text(text.trimmed()), m_isApproved(isApproved) {}

    QString m_text;
    bool m_isApproved = false;
};

}  // namespace swimscope::gui
