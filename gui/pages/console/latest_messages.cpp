#include "gui/pages/console/latest_messages.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/logs/console_model.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"

namespace swimscope::gui {
namespace {

constexpr int kLatestMessageCount = 3;
/// In pixels at 100% zoom.
constexpr int kLatestMessageHeight = 20;
constexpr int kLatestMessagesPadding = 3;
/// In pixels. Equal to the margin of the composer.
constexpr int kLatestMessagesIndent = 12;

/// Returns the recipients of a sent message, or else the kind of the message.
QString describeMessageRoute(const ConsoleModel& model, const ConsoleRow& row) {
    if (row.message()->isOutgoing() && !row.message()->addressees.empty()) {
        return QStringLiteral("→ ") + model.describeSubject(row);
    }
    return row.text(ConsoleRow::Kind);
}

}  // namespace

LatestMessages::LatestMessages(const ConsoleModel& model, QWidget* parent)
    : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("latestMessages"));
    setAccessibleName(tr("Latest messages"));
    setScaledHeight(*this, kLatestMessageCount * kLatestMessageHeight + 2 * kLatestMessagesPadding);
    const auto refresh = [this] { update(); };
    connect(&model, &ConsoleModel::messagesChanged, this, refresh);
    connect(&model, &QAbstractItemModel::modelReset, this, refresh);
    connect(&model, &QAbstractItemModel::layoutChanged, this, refresh);
}

void LatestMessages::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const QFont body = fontForRole(FontRole::Body);
    const QFont strong = fontForRole(FontRole::Heading);
    QRect line(kLatestMessagesIndent, scaled(kLatestMessagesPadding),
               width() - 2 * kLatestMessagesIndent, scaled(kLatestMessageHeight));
    const std::vector<ConsoleRow> rows = m_model.listLatestMessages(kLatestMessageCount);
    if (rows.empty()) {
        paintRuns(painter, line, {{tr("No messages"), theme().text2, body}});
    }
    int senderWidth = 0;
    for (const ConsoleRow& row : rows) {
        senderWidth =
            std::max(senderWidth, textCellSize(m_model.describeSender(row), strong).width());
    }
    senderWidth = std::min(senderWidth, line.width() / 3);
    for (const ConsoleRow& row : rows) {
        const bool hasFailed = row.message()->hasFailed();
        const TextRun note{
            hasFailed ? row.text(ConsoleRow::Note) : describeMessageRoute(m_model, row),
            hasFailed ? theme().error : theme().text2, body};
        const int noteWidth = std::min(textCellSize(note.text, body).width(), line.width() / 3);
        paintRuns(painter, line.adjusted(0, 0, senderWidth - line.width(), 0),
                  {{m_model.describeSender(row), packetColor(capture::PacketKind::User), strong}});
        paintRuns(painter, line.adjusted(senderWidth, 0, -noteWidth, 0),
                  {{m_model.describeDetail(row), theme().text, body}});
        paintRunsRightAligned(painter, line.adjusted(line.width() - noteWidth, 0, 0, 0), {note});
        line.translate(0, line.height());
    }
}

}  // namespace swimscope::gui
