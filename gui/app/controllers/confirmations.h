#pragma once

#include <QString>

#include "gui/models/connection/profile_store.h"

class QWidget;

namespace swimscope::gui {

/// A cluster as one is asked about it.
struct ConfirmationContext {
    explicit ConfirmationContext(const ClusterProfile& cluster, int livePeerCount = 0);

    /// Never empty.
    QString name;
    bool production = false;
    /// Other nodes that are alive.
    int livePeers = 0;
    /// Agents of Serf, who pass on what goes to everybody.
    bool serf = false;
    /// Why it has kept this computer out; empty when it has not.
    QString refusal = {};
    /// Side effect of joining with the configured tags; empty if there is none.
    QString warning;
};

/// Sending to a cluster that is marked production is allowed by a decision.
bool confirmAllowSending(const ConfirmationContext& cluster, QWidget* window);
/// A member is seen, probed and missed by all the others.
bool confirmJoin(const ConfirmationContext& cluster, QWidget* window);
/// The connection had keys, and none is there any more.
bool confirmConnectWithoutKey(const ConfirmationContext& cluster, QWidget* window);
/// The tag `role` makes the others take us for one of their servers.
bool confirmServerRole(const QString& role, QWidget* window);
/// Who goes back to the start page ends the session, and `joined` the others see it.
bool confirmLeave(const QString& cluster, bool joined, QWidget* window);
/// A message to everybody cannot be taken back; to production its name has to be typed.
bool confirmBroadcast(const ConfirmationContext& cluster, QWidget* window);
/// Measuring links sends datagrams, which nobody expects of a session that only reads.
bool confirmMeasureConnectivity(const ConfirmationContext& cluster, QWidget* window);

}  // namespace swimscope::gui
