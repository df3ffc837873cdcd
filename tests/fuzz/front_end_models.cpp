#include <QAbstractItemModel>
#include <QCoreApplication>
#include <algorithm>

#include "gui/bridge/session_models.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/models/member_views/member_views_text.h"
#include "tests/fuzz/front_ends.h"

namespace swimscope::fuzz {
namespace {

/// A short input can describe a large matrix.
constexpr int kMaxReadRows = 100;

/// The timers of the models need an application object.
void createApplication() {
    static int argc = 1;
    static char name[] = "fuzz";
    static char* argv[] = {name, nullptr};
    [[maybe_unused]] static const auto* const kApplication = new QCoreApplication(argc, argv);
}

void readCells(const QAbstractItemModel& model) {
    for (int row = 0; row < std::min(model.rowCount(), kMaxReadRows); ++row) {
        for (int column = 0; column < model.columnCount(); ++column) {
            for (const int role : {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole}) {
                model.index(row, column).data(role);
            }
        }
    }
}

void readMemberViews(gui::MemberViewsModel& model) {
    model.startPendingBuild();
    for (int row = 0; row < std::min(model.rowCount(), kMaxReadRows); ++row) {
        for (int column = 0; column < std::min(model.columnCount(), kMaxReadRows); ++column) {
            gui::MemberViewsText::stateExplanation(model.cellDetails(row, column));
        }
    }
}

}  // namespace

void showInModels(const std::vector<events::FeedRecord>& records) {
    createApplication();
    gui::SessionModels models;
    models.console.setGroupVisible(gui::ConsoleModel::Routine, true);
    models.receive(records);
    readCells(models.nodes);
    readCells(models.console);
    readCells(models.findings);
    for (int row = 0; row < std::min(models.findings.rowCount(), kMaxReadRows); ++row) {
        models.findings.toPlainText(row);
    }
    readMemberViews(models.memberViews);
}

void showInModels(const capture::PacketBatch& batch) {
    createApplication();
    gui::PacketLogModel model;
    model.append(batch, nullptr);
    readCells(model);
    model.setFilter(QStringLiteral("text"));
}

}  // namespace swimscope::fuzz
