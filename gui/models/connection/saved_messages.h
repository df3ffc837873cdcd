#pragma once

#include <QCoreApplication>
#include <QList>
#include <QStringList>
#include <optional>
#include <vector>

#include "engine/monitor/recording/cluster_nodes.h"
#include "engine/payload/payload_source.h"
#include "gui/models/connection/outgoing_message.h"
#include "gui/models/connection/recipient_entry.h"

namespace swimscope::gui {

/// Identifies the cluster in which the recipients of a saved message were chosen.
struct RecipientScope {
    /// The ID of the profile. Empty for a connection that is not saved.
    QString profile{};
    /// A digest of the label and of the command that reaches the cluster.
    QString route{};
    /// Empty in a file of version 1, whose cluster is therefore unknown.
    std::vector<recording::RunningNode> nodes{};

    /// Applies the test by which a history recognizes its cluster: the routes are equal, no two
    /// profiles differ, and the nodes pass the identity check.
    bool matches(const RecipientScope& current) const;
};

struct SavedMessage {
    QString name;
    /// Its nodes and its envelope are not stored.
    OutgoingMessage message;
    /// Valid only in `scope`. Empty for a gossiped message and in a file of version 0.7.0.
    QList<RecipientEntry> recipients{};
    RecipientScope scope{};
    /// Set if the text has `now()`. The payload of `message` then has the time at which it was
    /// saved.
    std::optional<payload::PayloadSource> input{};
};

/// The messages that the user has saved under a name. Each is a private JSON file, and nothing is
/// cached, so windows and processes do not overwrite each other's messages. A damaged file is never
/// changed, nor is one of a newer version. Each function that changes a file returns a translated
/// error, or an empty string.
class SavedMessages {
    Q_DECLARE_TR_FUNCTIONS(SavedMessages)

public:
    static constexpr int kMaxNameLength = 80;
    static constexpr qsizetype kMaxPayloadBytes = 1 << 20;

    struct Listing {
        /// Sorted by name.
        QList<SavedMessage> messages;
        /// The paths of the files that cannot be read.
        QStringList damagedFiles;
    };

    /// The directory is created by the first save().
    explicit SavedMessages(QString directory) : m_directory(std::move(directory)) {}
    /// Returns the directory next to the settings file.
    static QString defaultDirectory();
    /// Returns why `message` must not be stored, or an empty string.
    static QString checkMessage(const OutgoingMessage& message);

    Listing list() const;
    bool contains(const QString& name) const;
    /// Replaces a message with the same name.
    QString save(const SavedMessage& saved) const;
    /// Fails if `newName` is in use. A symbolic link remains a link to the same file.
    QString rename(const QString& name, const QString& newName) const;
    QString remove(const QString& name) const;

private:
    QString findPath(const QString& name) const;

    QString m_directory;
};

}  // namespace swimscope::gui
