#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>

namespace swimscope::gui {

/// Kind of lab that a session runs: none, a simulation in virtual time, or a live lab on real
/// sockets.
enum class LabKind { None, Simulation, Live };

/// A network address of this host on which a lab with real sockets can listen, so that users' own
/// programs can join it.
struct LabNetwork {
    QString address;
    /// Interface name, such as "eth0".
    QString interface;
};

/// Parameters for starting a lab.
struct LabRequest {
    /// Shown in the window title. Empty for a lab without a lesson.
    QString title;
    /// Number of nodes. 0 uses the script's value, or else 50 (10 for a live lab).
    int nodes = 0;
    /// Random seed. 0 uses the script's value, or else 1.
    quint64 seed = 0;
    /// Timing preset: "lan", "wan" or "local". Not used with a script.
    QString timing = QStringLiteral("lan");
    /// Options for all nodes, keyed by the option names used in lab scripts. Ignored if `script` is
    /// set.
    QMap<QString, QString> options;
    /// One-way latency of every link, with a jitter of one third. The default is high enough to see
    /// messages in flight.
    int latencyMs = 60;
    double lossPercent = 0;
    double duplicatePercent = 0;
    double reorderPercent = 0;
    /// `script` is the text of a lesson or another script. `savedRun` contains a saved run and, if
    /// set, overrides all other fields.
    QByteArray script;
    QByteArray savedRun;
    /// Uses real sockets instead of a simulation, so that external nodes can join.
    bool live = false;
    /// Live lab only: the bind address. Any host on that network can join.
    QString bind = QStringLiteral("127.0.0.1");
    /// Live lab only: the memberlist label, which isolates the lab from clusters with other labels.
    QString label;
    /// Live lab only: the application protocol that external nodes must use, "plain" or "serf".
    QString app = QStringLiteral("plain");
    /// Starts running immediately instead of paused.
    bool running = true;
};

}  // namespace swimscope::gui
