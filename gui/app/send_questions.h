#pragma once

#include <QString>

#include "gui/models/profile_store.h"

class QWidget;

namespace swimscope::gui {

/// A cluster as one is asked about it.
struct AskedCluster {
    explicit AskedCluster(const ClusterProfile& cluster, int livingOthers = 0);

    /// Never empty.
    QString name;
    bool production = false;
    /// Other nodes that are alive.
    int others = 0;
    /// Agents of Serf, who pass on what goes to everybody.
    bool serf = false;
    /// Why it has kept this computer out; empty when it has not.
    QString refusal = {};
    /// Side effect of joining with the configured tags; empty if there is none.
    QString warning;
};

/// Sending to a cluster that is marked production is allowed by a decision.
bool mayAllowSending(const AskedCluster& cluster, QWidget* window);
/// A member is seen, probed and missed by all the others.
bool mayJoin(const AskedCluster& cluster, QWidget* window);
/// The connection had keys, and none is there any more.
bool mayGoWithoutKey(const AskedCluster& cluster, QWidget* window);
/// The tag `role` makes the others take us for one of their servers.
bool mayActAsServer(const QString& role, QWidget* window);
/// Who goes back to the start page ends the session, and `joined` the others see it.
bool mayLeave(const QString& cluster, bool joined, QWidget* window);
/// A message to everybody cannot be taken back; to production its name has to be typed.
bool mayBroadcast(const AskedCluster& cluster, QWidget* window);
/// Measuring links sends datagrams, which nobody expects of a session that only reads.
bool mayMeasureLinks(const AskedCluster& cluster, QWidget* window);

}  // namespace swimscope::gui
