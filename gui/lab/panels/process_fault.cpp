#include "gui/lab/panels/process_fault.h"

#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

bool hasLiveProcess(sim::HostStatus state) {
    return state != sim::HostStatus::NotStarted && state != sim::HostStatus::Killed &&
           state != sim::HostStatus::Left;
}

}  // namespace

QString ProcessFault::unavailableReason(Kind kind, const LabModel& model, sim::HostId host) {
    const sim::LabNode* node = model.node(host);
    if (node == nullptr) {
        return tr("Select a node first.");
    }
    if (model.hasEnded()) {
        return tr("The lab has ended.");
    }
    const QString name = model.nodeName(host);
    if (node->external) {
        return tr("%1 is an external node. You can cut its links, but you cannot control its "
                  "process.")
            .arg(name);
    }
    const bool paused = node->truth == sim::HostStatus::Paused;
    const bool restarts = kind == Restart || kind == RestartAtNewAddress;
    if (!restarts && !hasLiveProcess(node->truth)) {
        return tr("%1 is not running.").arg(name);
    }
    if (kind == Resume && !paused) {
        return tr("%1 is not suspended.").arg(name);
    }
    if ((kind == Pause || kind == Leave) && paused) {
        return tr("%1 is suspended.").arg(name);
    }
    return {};
}

sim::Fault ProcessFault::make(Kind kind, sim::HostId host, base::Duration by) {
    switch (kind) {
        case Kill:
            return sim::Kill{host};
        case Pause:
            return sim::Pause{host};
        case Resume:
            return sim::Resume{host};
        case Restart:
            return sim::Restart{host, /*newAddress=*/false, std::nullopt};
        case RestartAtNewAddress:
            return sim::Restart{host, /*newAddress=*/true, std::nullopt};
        case Leave:
            return sim::LeaveGracefully{host};
        case Slow:
            return sim::Slow{host, sim::Latency::constant(by)};
    }
    return sim::Heal{};
}

}  // namespace swimscope::gui
