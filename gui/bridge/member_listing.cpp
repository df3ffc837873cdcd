#include "gui/bridge/member_listing.h"

#include <QCoreApplication>
#include <QStringList>
#include <algorithm>

#include "engine/app_protocols/app_protocol.h"
#include "engine/base/natural_order.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/monospace.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

namespace {

constexpr int kMetaChars = 80;
/// A longer value overflows its column instead of widening it for all rows.
constexpr qsizetype kMaxColumnWidth = 64;

struct Listing {
    Q_DECLARE_TR_FUNCTIONS(MemberListing)
};

using Row = std::vector<QString>;

Row makeListingRow(const swim::Member& member, const NodeTableModel* nodes) {
    const NodeRecord* record = nodes ? nodes->record(NodeName(member.name())) : nullptr;
    const auto tags = app_protocols::readTags(member.identity->meta());
    return {TextFormat::escapeName(member.name()),
            TextFormat::escapeForDisplay(member.identity->address().toString()),
            TextFormat::stateLabel(member.state),
            QString::number(member.incarnation),
            TextFormat::rtt(record ? displayedRtt(*record) : std::nullopt),
            tags.empty() ? TextFormat::metadata(member.identity->meta(), kMetaChars)
                         : TextFormat::tags(tags)};
}

/// Returns one line per row. The first row is the header, and all rows have its length.
QString alignColumns(const std::vector<Row>& rows) {
    std::vector<qsizetype> widths(rows.front().size());
    for (const Row& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], std::min(countMonospaceCells(row[i]), kMaxColumnWidth));
        }
    }
    QStringList lines;
    for (const Row& row : rows) {
        QString line;
        for (std::size_t i = 0; i + 1 < row.size(); ++i) {
            const qsizetype padding =
                std::max<qsizetype>(0, widths[i] - countMonospaceCells(row[i]));
            line += row[i] + QString(padding, QLatin1Char(' ')) + QStringLiteral("  ");
        }
        lines.append((line + row.back()).trimmed());
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace

QString formatMemberList(std::vector<swim::Member> members, const NodeTableModel* nodes) {
    std::ranges::sort(members, [](const swim::Member& a, const swim::Member& b) {
        return base::compareNatural(a.name(), b.name()) < 0;
    });
    std::vector<Row> rows{{Listing::tr("NAME"), Listing::tr("ADDRESS"), Listing::tr("STATE"),
                           Listing::tr("INC"), Listing::tr("RTT"), Listing::tr("TAGS")}};
    for (const swim::Member& member : members) {
        rows.push_back(makeListingRow(member, nodes));
    }
    return alignColumns(rows);
}

QString formatRecipientList(const events::RecipientsUpdated& update) {
    QString counts = translatePhrase(events::formatRecipientCounts(update.counts));
    if (update.nodes.empty()) {
        return counts;
    }
    std::vector<Row> rows{
        {Listing::tr("NAME"), Listing::tr("STATUS"), Listing::tr("TIME"), Listing::tr("EVIDENCE")}};
    for (const events::RecipientResult& result : update.nodes) {
        rows.push_back({TextFormat::escapeName(result.node),
                        translatePhrase(events::formatRecipientStatus(result.status())),
                        TextFormat::rtt(result.elapsed),
                        translatePhrase(events::formatDeliveryEvidence(result))});
    }
    return alignColumns(rows) + QLatin1Char('\n') + counts;
}

}  // namespace swimscope::gui
