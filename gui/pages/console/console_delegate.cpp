#include "gui/pages/console/console_delegate.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/logs/console_model.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// In pixels at 100% zoom.
constexpr int kConsoleDetailsWidth = 800;
/// Enough for most names, so that a new row rarely moves the columns.
constexpr int kMinConsoleNodeWidth = 145;
/// A longer name is elided, so that it does not take the width of the payload.
constexpr int kMaxConsoleNodeWidth = 200;
constexpr int kConsoleGlyphSize = 12;
constexpr int kConsoleGlyphWidth = 22;
/// Aligns the times with the title of the pane.
constexpr int kConsoleIndent = 4;
constexpr int kPayloadChipPadding = 6;

bool isResolution(events::JournalKind kind) {
    return kind == events::JournalKind::FindingResolved ||
           kind == events::JournalKind::IncidentResolved;
}

Glyph findEntryGlyph(const events::JournalEntry& entry) {
    if (isResolution(entry.kind)) {
        return Glyph::Ok;
    }
    if (entry.kind == events::JournalKind::Disputed) {
        return Glyph::Disputed;
    }
    if (entry.state) {
        return severityGlyph(*entry.state);
    }
    switch (entry.severity) {
        case events::JournalSeverity::Error:
            return Glyph::Error;
        case events::JournalSeverity::Warning:
            return Glyph::Warning;
        case events::JournalSeverity::Notice:
            return Glyph::Info;
        default:
            return Glyph::Notice;
    }
}

void paintConsoleSymbol(QPainter& painter, const QRect& content, const ConsoleRow& row) {
    if (row.entry()) {
        paintGlyph(
            painter,
            QRectF(content.left(), content.top(), scaled(kConsoleGlyphSize), content.height()),
            findEntryGlyph(*row.entry()));
        return;
    }
    QString arrow = row.message()->isOutgoing() ? QStringLiteral("→") : QStringLiteral("←");
    if (row.message()->direction == events::MessageDirection::BetweenPeers) {
        arrow = QStringLiteral("⇄");
    }
    paintRuns(painter, content,
              {{arrow, packetColor(capture::PacketKind::User), fontForRole(FontRole::Body)}});
}

/// Returns true if the details of the row would mislead without its type.
bool needsTypeLabel(const ConsoleRow& row) {
    if (const events::MessageRef message = row.message()) {
        return message->delivery == events::Delivery::Response ||
               (message->delivery == events::Delivery::Query && !row.nodes().isEmpty());
    }
    const events::JournalKind kind = row.entry()->kind;
    return isResolution(kind) || kind == events::JournalKind::FindingUnchecked ||
           kind == events::JournalKind::Gossip;
}

QString formatTypeLabel(const ConsoleRow& row) {
    const QString type = row.text(ConsoleRow::Kind);
    return type.left(1).toUpper() + type.mid(1);
}

QFont consoleCodeFont() {
    QFont font = fontForRole(FontRole::Mono);
    font.setPointSizeF(fontForRole(FontRole::Small).pointSizeF());
    return font;
}

/// Returns the width of the chip.
int paintPayloadChip(QPainter& painter, QRect rect, const QString& payload) {
    const QFont font = consoleCodeFont();
    const QFontMetrics metrics(font);
    const int padding = scaled(kPayloadChipPadding);
    const QString text = metrics.elidedText(payload, Qt::ElideRight, rect.width() - 2 * padding);
    rect.setWidth(metrics.horizontalAdvance(text) + 2 * padding);
    QColor tint = packetColor(capture::PacketKind::User);
    tint.setAlphaF(theme().isDark ? 0.2f : 0.11f);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(tint);
    painter.drawRoundedRect(rect.adjusted(0, 2, 0, -2), 4, 4);
    painter.setFont(font);
    painter.setPen(theme().text);
    painter.drawText(rect, Qt::AlignCenter | Qt::TextSingleLine, text);
    return rect.width();
}

/// Paints the call only if the details remain whole. Returns the part of `rect` that remains.
QRect paintConsoleCall(QPainter& painter, const QRect& rect, const QString& call,
                       int detailsWidth) {
    const QFont font = consoleCodeFont();
    const QRect rest = rect.adjusted(0, 0, -textCellSize(call, font).width(), 0);
    if (call.isEmpty() || rest.width() < detailsWidth) {
        return rect;
    }
    paintRunsRightAligned(painter, rect.adjusted(0, 0, -kConsoleIndent, 0),
                          {{call, theme().text3, font}});
    return rest;
}

QColor findResultColor(const events::MessageRecord& message) {
    return message.hasFailed() ? theme().error : theme().text2;
}

void paintConsoleDetails(QPainter& painter, QRect rest, const ConsoleRow& row,
                         const QString& text) {
    const QFont font = fontForRole(FontRole::Body);
    const QFontMetrics metrics(font);
    if (needsTypeLabel(row)) {
        const QString label = formatTypeLabel(row) + QStringLiteral(" · ");
        paintRuns(painter, rest, {{label, theme().text2, font}});
        rest.adjust(metrics.horizontalAdvance(label), 0, 0, 0);
    }
    const events::MessageRef message = row.message();
    const QString call = row.text(ConsoleRow::Call);
    if (!message) {
        rest = paintConsoleCall(painter, rest, call, metrics.horizontalAdvance(text));
        paintRuns(painter, rest,
                  {{text, row.entry()->isRoutine ? theme().text2 : theme().text, font}});
        return;
    }
    const QString result = row.text(ConsoleRow::Note);
    const int resultWidth = textCellSize(result, font).width();
    rest = paintConsoleCall(painter, rest, call,
                            textCellSize(text, consoleCodeFont()).width() + resultWidth);
    if (!text.isEmpty()) {
        // A long payload is shortened first, but keeps half of the cell.
        QRect chip = rest;
        chip.setWidth(std::max(rest.width() / 2, rest.width() - resultWidth));
        rest.adjust(paintPayloadChip(painter, chip, text) + kCellPadding, 0, 0, 0);
    }
    paintRuns(painter, rest, {{result, findResultColor(*message), font}});
}

}  // namespace

QSize ConsoleDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
    if (index.column() == ConsoleRow::Detail) {
        // The column takes the remaining width, so its texts need not be measured.
        return {scaled(kConsoleDetailsWidth), kRowHeight};
    }
    const TextRun run = makeRun(index);
    const QSize size = textCellSize(run.text, run.font);
    if (index.column() >= ConsoleRow::ColumnCount) {
        return size.boundedTo({scaled(kMaxConsoleNodeWidth), size.height()}) +
               QSize(kConsoleIndent, 0);
    }
    if (index.column() == ConsoleRow::Node) {
        const int width =
            std::clamp(size.width(), scaled(kMinConsoleNodeWidth), scaled(kMaxConsoleNodeWidth));
        return {width + scaled(kConsoleGlyphWidth), size.height()};
    }
    return size + QSize(kConsoleIndent, 0);
}

void ConsoleDelegate::paintContent(QPainter& painter, const QRect& content,
                                   const QModelIndex& index) const {
    const ConsoleRow& row = m_model.at(index.row());
    switch (index.column()) {
        case ConsoleRow::Node:
            paintConsoleSymbol(painter, content, row);
            paintRuns(painter, content.adjusted(scaled(kConsoleGlyphWidth), 0, 0, 0),
                      {makeRun(index)});
            break;
        case ConsoleRow::Detail:
            paintConsoleDetails(painter, content, row, m_model.describeDetail(row));
            break;
        default:
            paintRuns(painter, content.adjusted(kConsoleIndent, 0, 0, 0), {makeRun(index)});
    }
}

TextRun ConsoleDelegate::makeRun(const QModelIndex& index) const {
    const ConsoleRow& row = m_model.at(index.row());
    const QFont font = fontForRole(FontRole::Body);
    if (index.column() >= ConsoleRow::ColumnCount) {
        return {index.data().toString(), theme().text, font};
    }
    if (index.column() != ConsoleRow::Node) {
        return {row.text(index.column()), theme().text2, font};
    }
    const QString subject = m_model.describeSubject(row);
    if (subject.isEmpty() && !needsTypeLabel(row)) {
        return {formatTypeLabel(row), theme().text2, font};
    }
    return {subject, theme().text, font};
}

}  // namespace swimscope::gui
