#include "gui/app/controllers/comparison_window.h"

#include <algorithm>

#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/pages/history/compare_dialog.h"

namespace swimscope::gui {
namespace {

/// Time in which a new session discovers the nodes. An earlier instant would list them as added.
constexpr auto kDiscoveryTime = std::chrono::seconds(2);

void connectInstant(CompareDialog& dialog, CompareDialog::Side side, SessionBridge& session,
                    recording::TimeRange range, recording::WallTime time) {
    HistoryModel& model = dialog.history(side);
    auto* bridge = new HistoryBridge(model, &dialog);
    QObject::connect(
        bridge, &HistoryBridge::replayed, &dialog,
        [&dialog, side, bridge,
         status = diagnosis::ClusterStatusRef()](const recording::ReplayStep& step) mutable {
            status = step.isReset ? nullptr : status;
            for (const events::EventRecord& record : step.records) {
                if (const auto* update = std::get_if<events::StatusUpdated>(&record.event)) {
                    status = update->status;
                }
            }
            dialog.setStatus(side, status, translatePhrase(bridge->replayError()));
        });
    QObject::connect(&dialog, &CompareDialog::stepRequested, bridge,
                     [side, bridge](CompareDialog::Side moved, bool forward) {
                         if (moved == side) {
                             bridge->step(forward);
                         }
                     });
    bridge->open(session.historyBridge().location());
    model.setInfo(session.history().info(), session.history().outline());
    model.setRange(range);
    model.seek(time);
    model.setSource(HistoryModel::Source::File);
}

}  // namespace

void openComparison(SessionBridge& bridge, QWidget& window) {
    const HistoryModel& history = bridge.history();
    const recording::TimeRange extent = *history.info().extent;
    const bool isInPast = history.cursor() && history.cursor() < extent.until;
    const recording::WallTime start = std::max(history.range().from, extent.from + kDiscoveryTime);
    const recording::WallTime before = isInPast ? *history.cursor() : start;
    const recording::TimeRange range{std::min(history.range().from, before),
                                     isInPast ? extent.until : history.range().until};
    auto* dialog = new CompareDialog(&window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connectInstant(*dialog, CompareDialog::Before, bridge, range, before);
    connectInstant(*dialog, CompareDialog::After, bridge, range, range.until);
    dialog->open();
}

}  // namespace swimscope::gui
