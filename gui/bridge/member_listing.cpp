#include "gui/bridge/member_listing.h"

#include <QCoreApplication>
#include <QStringList>
#include <algorithm>

#include "engine/app_protocols/app_protocol.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

constexpr int kMetaChars = 80;
/// A longer value overflows its column instead of widening it for all rows.
constexpr qsizetype kMaxColumnWidth = 64;

struct Listing {
    Q_DECLARE_TR_FUNCTIONS(MemberListing)
};

using Row = std::vector<QString>;

Row makeListingRow(const swim::Member& member) {
    const auto tags = app_protocols::readTags(member.identity->meta());
    return {TextFormat::escapeName(member.name()),
            TextFormat::escapeForDisplay(member.identity->address().toString()),
            TextFormat::stateLabel(member.state), QString::number(member.incarnation),
            tags.empty() ? TextFormat::metadata(member.identity->meta(), kMetaChars)
                         : TextFormat::tags(tags)};
}

/// Returns one line per row. The first row is the header, and all rows have its length.
QString alignColumns(const std::vector<Row>& rows) {
    std::vector<qsizetype> widths(rows.front().size());
    for (const Row& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], std::min(row[i].size(), kMaxColumnWidth));
        }
    }
    QStringList lines;
    for (const Row& row : rows) {
        QString line;
        for (std::size_t i = 0; i + 1 < row.size(); ++i) {
            line += row[i].leftJustified(widths[i]) + QStringLiteral("  ");
        }
        lines.append((line + row.back()).trimmed());
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace

QString formatMemberList(const std::vector<swim::Member>& members) {
    std::vector<Row> rows;
    rows.reserve(members.size() + 1);
    for (const swim::Member& member : members) {
        rows.push_back(makeListingRow(member));
    }
    std::sort(rows.begin(), rows.end());
    rows.insert(rows.begin(), Row{Listing::tr("NAME"), Listing::tr("ADDRESS"), Listing::tr("STATE"),
                                  Listing::tr("INC"), Listing::tr("TAGS")});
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
