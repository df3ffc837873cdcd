#include "gui/pages/compare/view_comparison.h"

#include <algorithm>
#include <map>

#include "engine/node/app_protocols/display_tags.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/member_views/member_views_text.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {
namespace {

MatrixTile makeStateTile(MemberState state) {
    if (state == MemberState::Alive) {
        return {.fill = theme().sunken, .glyph = Glyph::Alive};
    }
    return {.fill = stateColors(state).tint,
            .glyph = severityGlyph(state),
            .textColor = stateColors(state).text};
}

MatrixTile makeMetadataTile(bool isEqual) {
    if (isEqual) {
        return {.fill = theme().sunken, .texts = {QStringLiteral("=")}};
    }
    return {
        .fill = theme().warningTint, .texts = {QStringLiteral("≠")}, .textColor = theme().warning};
}

struct ComparedMetaValue {
    QString reported = MetaComparison::tr("(none)");
    QString current = MetaComparison::tr("(none)");
};

/// Pairs the values of an entry and of the node table by key. Metadata without keys is one value.
std::map<QString, ComparedMetaValue> pairMetaValues(const poller::ViewRow& entry,
                                                    const diagnosis::MemberStatus& node) {
    constexpr int kMaxChars = 1600;
    std::map<QString, ComparedMetaValue> values;
    const auto add = [&](base::BytesView meta, QString ComparedMetaValue::* side) {
        const app_protocols::Tags tags = app_protocols::readDisplayTags(meta);
        for (const auto& [key, value] : tags) {
            values[TextFormat::escapeName(key)].*side =
                value.empty() ? QStringLiteral("\"\"") : TextFormat::escapeName(value);
        }
        if (tags.empty() && !meta.empty()) {
            values[MetaComparison::tr("Value")].*side = TextFormat::metadata(meta, kMaxChars);
        }
    };
    add(entry.identity->meta(), &ComparedMetaValue::reported);
    add(node.identity()->meta(), &ComparedMetaValue::current);
    return values;
}

}  // namespace

MatrixContent::Structure ViewComparison::structure() const {
    Structure result{tr("Node"), tr("Reported by"), tr("Verdict")};
    result.rowBreaks.push_back(m_views.snapshot().disputedRowCount);
    int number = 0;
    for (const PartitionBlock& group : m_views.snapshot().groups) {
        ++number;
        const QRect cells(group.firstColumn, group.firstRow, group.columns, group.rows);
        if (!cells.isEmpty()) {
            result.blocks << Block{cells, tr("Group %1").arg(number)};
        }
    }
    return result;
}

MatrixTile ViewComparison::tile(int row, int column) const {
    const MemberViewsSnapshot& snapshot = m_views.snapshot();
    MatrixTile result;
    if (const poller::ViewRow* entry = snapshot.entry(row, column)) {
        result = entryTile(row, *entry);
    } else if (snapshot.isPartialResponse(column)) {
        result.texts = {tr("unknown"), QStringLiteral("?")};
    } else {
        result.texts = {tr("not listed"), TextFormat::placeholder()};
        // The absence of a dead node is normal, because member lists reap it.
        if (snapshot.memberStatus(row).verdict() == diagnosis::Verdict::Alive) {
            result.fill = theme().disputedTint;
            result.textColor = theme().disputedText;
        }
    }
    result.isOutlined = snapshot.isSelf(row, column);
    result.isDimmed = snapshot.isStale(column);
    return result;
}

MatrixContent::Note ViewComparison::rowNote(int row) const {
    const diagnosis::MemberStatus& member = m_views.snapshot().memberStatus(row);
    const MemberState state = member.nodeVerdict().state();
    QString text = TextFormat::stateLabel(state);
    if (member.isOnlyInHistory()) {
        text = tr("history", "source of a node's state");
    } else if (member.agreeingObserverCount() < member.observerCount()) {
        text += QStringLiteral(" %1/%2")
                    .arg(member.agreeingObserverCount())
                    .arg(member.observerCount());
    }
    return {text, verdictColor(state)};
}

CellDescription ViewComparison::describe(int row, int column) const {
    const ViewCellDetails details = m_views.cellDetails(row, column);
    CellDescription result;
    result.subtitle =
        details.isSelf ? tr("Self-reported") : tr("Reported by %1").arg(label(details.observer));
    result.heading = tr("State");
    result.summary = MemberViewsText::describeCell(details.cell);
    result.explanation = MemberViewsText::stateExplanation(details, status());
    const auto add = [&result](const QString& name, const QString& value) {
        result.properties.append({name, value});
    };
    if (details.cell.listed) {
        result.glyph = severityGlyph(toMemberState(details.cell.state));
        add(tr("Since"), TextFormat::startTime(details.since, details.cell.isStartTimeEstimated));
    }
    add(tr("Last response"), TextFormat::shortTime(details.responseTime));
    add(tr("Verdict"), tr("%1 (%2 of %3 agree)")
                           .arg(TextFormat::stateLabel(details.verdict.state()))
                           .arg(details.agreeing)
                           .arg(details.observers));
    if (details.selfReported && !details.isSelf) {
        add(tr("Self-reported"), MemberViewsText::describeCell(*details.selfReported));
    }
    add(tr("First report"), MemberViewsText::describeFirstReport(details, status()));
    add(tr("Partial response"), details.partialResponseReason.value_or(QString()));
    QStringList suspecters;
    for (const NodeName& name : details.suspectedBy) {
        suspecters << label(name);
    }
    add(tr("Suspected by"), suspecters.join(u'\n'));
    return result;
}

QList<MatrixLegendEntry> ViewComparison::legend() const {
    QList<MatrixLegendEntry> entries = entryLegend();
    MatrixTile outdated = entries.first().tiles.first();
    outdated.isDimmed = true;
    entries.append({{MatrixTile{.texts = {TextFormat::placeholder()}}}, tr("not listed")});
    entries.append({{MatrixTile{.isOutlined = true}}, tr("own entry")});
    entries.append({{outdated}, tr("outdated")});
    return entries;
}

QString ViewComparison::describeCoverage(base::WallTime now) const {
    const std::size_t lists = m_views.snapshot().matrix().responderCount();
    const diagnosis::ResponseCount responses = m_views.responseCounts();
    QString summary = tr("Member lists from %1 of %2 nodes")
                          .arg(lists)
                          .arg(std::max<std::size_t>(responses.expected, lists));
    std::optional<base::WallTime> oldest;
    for (int column = 0; column < m_views.columnCount(); ++column) {
        if (!m_views.snapshot().isStale(column)) {
            oldest = std::min(oldest.value_or(base::WallTime::max()),
                              m_views.snapshot().responseTime(column));
        }
    }
    if (!oldest) {
        return summary;
    }
    const base::Duration age = std::max<base::Duration>(
        timeBetween(*oldest, m_views.referenceTime(now)), std::chrono::seconds(1));
    return tr("%1 · up to %2 old")
        .arg(summary, TextFormat::duration(std::chrono::ceil<std::chrono::seconds>(age),
                                           base::DurationStyle::Rounded));
}

MatrixTile StateComparison::entryTile(int, const poller::ViewRow& entry) const {
    MatrixTile result = makeStateTile(toMemberState(entry.state));
    const QString incarnation = QString::number(entry.incarnation);
    if (entry.state != wire::NodeState::Alive) {
        result.texts << QStringLiteral("%1 %2").arg(TextFormat::stateLabel(entry.state),
                                                    incarnation);
    }
    result.texts << incarnation;
    return result;
}

QList<MatrixLegendEntry> StateComparison::entryLegend() const {
    QList<MatrixLegendEntry> entries;
    for (const MemberState state :
         {MemberState::Alive, MemberState::Suspect, MemberState::Dead, MemberState::Left}) {
        entries.append({{makeStateTile(state)}, TextFormat::stateLabel(state)});
    }
    entries.append(
        {{MatrixTile{.fill = theme().sunken, .texts = {QStringLiteral("1")}}}, tr("incarnation")});
    return entries;
}

bool MetaComparison::isCurrent(int row, const poller::ViewRow& entry) const {
    return diagnosis::isSameMetadata(entry.identity->meta(),
                                     model().snapshot().memberStatus(row).identity()->meta());
}

bool MetaComparison::hasDifferences() const {
    for (int row = 0; row < model().rowCount(); ++row) {
        for (int column = 0; column < model().columnCount(); ++column) {
            const poller::ViewRow* entry = model().snapshot().entry(row, column);
            if (entry != nullptr && !isCurrent(row, *entry)) {
                return true;
            }
        }
    }
    return false;
}

MatrixTile MetaComparison::entryTile(int row, const poller::ViewRow& entry) const {
    if (isCurrent(row, entry)) {
        return makeMetadataTile(/*isEqual=*/true);
    }
    QStringList keys;
    QStringList tags;
    for (const auto& [key, value] : pairMetaValues(entry, model().snapshot().memberStatus(row))) {
        if (value.reported != value.current) {
            keys << key;
            tags << QStringLiteral("%1=%2").arg(key, value.reported);
        }
    }
    MatrixTile result = makeMetadataTile(/*isEqual=*/false);
    if (!keys.isEmpty()) {
        result.texts =
            QStringList{tags.join(u' '), QStringLiteral("≠ %1").arg(TextFormat::joinList(keys))} +
            result.texts;
    }
    return result;
}

QList<MatrixLegendEntry> MetaComparison::entryLegend() const {
    return {{{makeMetadataTile(/*isEqual=*/true)}, tr("same as in the node table")},
            {{makeMetadataTile(/*isEqual=*/false)}, tr("different")}};
}

CellDescription MetaComparison::describe(int row, int column) const {
    CellDescription result = ViewComparison::describe(row, column);
    const MemberViewsSnapshot& snapshot = model().snapshot();
    const poller::ViewRow* entry = snapshot.entry(row, column);
    if (entry == nullptr) {
        return result;
    }
    const diagnosis::MemberStatus& node = snapshot.memberStatus(row);
    const bool isEqual = isCurrent(row, *entry);
    const QString time = TextFormat::shortTime(snapshot.responseTime(column));
    result.heading =
        tr("Metadata (%1)").arg(TextFormat::byteSize(std::ssize(entry->identity->meta())));
    result.glyph = isEqual ? Glyph::Ok : Glyph::Warning;
    result.summary =
        isEqual ? tr("same as in the node table") : tr("different from the node table");
    if (entry->incarnation < node.incarnation()) {
        result.explanation =
            tr("At %1, this entry had incarnation %2. The node has reached incarnation %3.")
                .arg(time)
                .arg(entry->incarnation)
                .arg(node.incarnation());
    } else if (isEqual) {
        result.explanation =
            tr("At %1, this entry had incarnation %2.").arg(time).arg(entry->incarnation);
    } else {
        result.explanation = tr("The member lists have different metadata at incarnation %1. Only "
                                "a higher incarnation replaces an entry.")
                                 .arg(entry->incarnation);
    }
    result.properties.clear();
    for (const auto& [key, value] : pairMetaValues(*entry, node)) {
        const bool differs = value.reported != value.current;
        result.properties.append(
            {key,
             differs ? tr("%1 instead of %2").arg(value.reported, value.current) : value.reported,
             differs});
    }
    std::stable_partition(
        result.properties.begin(), result.properties.end(),
        [](const CellDescription::Property& property) { return property.isEmphasized; });
    return result;
}

}  // namespace swimscope::gui
