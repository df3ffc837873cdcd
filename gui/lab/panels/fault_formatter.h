#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// Formats lab actions and active network faults as translated text.
class FaultFormatter {
    Q_DECLARE_TR_FUNCTIONS(FaultFormatter)

public:
    /// Describes a fault without a final period, for example "n-0003 killed".
    static QString formatFault(const LabModel& model, const sim::Fault& fault);
    static QString formatAction(const LabModel& model, const sim::LabAction& action);
    /// Describes the user and script actions at time `at`, separated by "; ". Returns an empty
    /// string if there are none.
    static QString formatActionsAt(const LabModel& model, base::Instant at);
    /// Describes how `link` differs from `before`, for example "20% packet loss, latency 50 ms".
    static QString formatLinkChanges(const sim::Link& link, const sim::Link& before);

    /// Returns one line per cluster-wide fault: the partition, changed default link settings, and
    /// the numbers of cut and modified links.
    static QStringList formatActiveFaults(const LabModel& model);
    /// Describes the faults on one node's links. Returns an empty string if there are none.
    static QString formatNodeLinkFaults(const LabModel& model, sim::HostId host);

private:
    static QString formatLatency(const sim::Latency& latency);
};

}  // namespace swimscope::gui
