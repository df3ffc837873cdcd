#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVector>
#include <optional>

#include "engine/events/connection_state.h"
#include "gui/models/lab/lab_request.h"

namespace swimscope::gui {

using events::AccessMode;

/// What the connection dialog asks for, as the user gave it. Keys are raw bytes, primary first, and
/// are never stored.
struct ConnectionSettings {
    AccessMode mode = AccessMode::Join;
    QStringList seeds;
    /// They may be of several clusters; said for one start, and never stored.
    bool allowMerge = false;
    QString name;
    QString bind;
    QString advertise;
    QString label;
    QVector<QByteArray> keys;
    /// It had keys when they were last known, which is all of them that a file may hold.
    bool encrypted = false;
    /// "lan", "wan", "local".
    QString timing = QStringLiteral("lan");
    /// "auto", "plain", "serf", "alertmanager" of what is read; a member speaks "plain", which
    /// "auto" then means, or "serf".
    QString app = QStringLiteral("auto");
    QMap<QString, QString> tags;
    /// Tags that make us somebody's server were confirmed.
    bool allowServerTags = false;
    QString meta;
    /// Where what is known of the cluster is kept from one start to the next; empty: nowhere. Of a
    /// saved profile, and no part of it.
    QString stateFile;
    /// As session::LiveSettings; no part of a profile either.
    QString pendingLeaveDir;
    /// More than 0: the embedded demo with that many nodes.
    int demoNodes = 0;
    /// A lab instead of all of that.
    std::optional<LabRequest> lab;

    /// To go on would mean to speak in the clear with an encrypted cluster.
    bool isMissingKeys() const { return encrypted && keys.isEmpty(); }
    void clearKeys() {
        encrypted = encrypted || !keys.isEmpty();
        keys.clear();
    }
    LabKind labKind() const {
        return !lab ? LabKind::None : lab->live ? LabKind::Live : LabKind::Simulation;
    }
};

}  // namespace swimscope::gui
