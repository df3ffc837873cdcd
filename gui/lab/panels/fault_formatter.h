#pragma once

#include <QCoreApplication>
#include <QString>
#include <optional>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// What was done to a lab and what is in force there, in words.
class FaultFormatter {
    Q_DECLARE_TR_FUNCTIONS(FaultFormatter)

public:
    /// "n-0003 is killed"; without a full stop.
    static QString formatFault(const LabModel& model, const sim::Fault& fault);
    static QString formatAction(const LabModel& model, const sim::LabAction& action);
    /// What a person or the script did at the instant, "; " between several; empty for nothing.
    static QString formatActionsAt(const LabModel& model, base::Instant at);
    /// "20 % loss, latency 50 ms": in what a link is otherwise than it was.
    static QString formatLinkChanges(const sim::Link& link, const sim::Link& before);

    /// Everything in force that is not about single nodes, a line each: a partition, what all links
    /// are, how many are cut.
    static QStringList activeFaults(const LabModel& model);
    /// What is in force on the links of one node; empty for nothing.
    static QString activeFaultsFor(const LabModel& model, sim::HostId host);

private:
    static QString formatLatency(const sim::Latency& latency);
};

}  // namespace swimscope::gui
