#include "gui/models/common/text_format.h"

#include <QDateTime>
#include <QLocale>
#include <QTextDocument>
#include <algorithm>

#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/member_state.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

/// Smaller round-trip times are shown as "< 0.1 ms", because "0.0" would be misleading.
constexpr base::Duration kMinDisplayedRtt = std::chrono::microseconds(100);

/// Translates a duration or a size, and converts its leading number to the user's locale.
QString localizeQuantity(const base::Phrase& quantity) {
    const QString number = QString::fromStdString(quantity.arguments().front().text);
    const auto decimals = static_cast<int>(number.section(QLatin1Char('.'), 1).size());
    QString text = translatePhrase(quantity);
    return text.replace(text.indexOf(number), number.size(),
                        QLocale().toString(number.toDouble(), 'f', decimals));
}

QString formatDay(QDate day) {
    return QLocale().toString(day, day.year() == QDate::currentDate().year()
                                       ? TextFormat::tr("d MMM", "QDate format")
                                       : TextFormat::tr("d MMM yyyy", "QDate format"));
}

}  // namespace

QString TextFormat::duration(base::Duration length, base::DurationStyle style, int decimals) {
    return localizeQuantity(base::formatDuration(length, style, decimals));
}

QString TextFormat::rtt(std::optional<base::Duration> length) {
    if (!length) {
        return placeholder();
    }
    const QString text =
        duration(std::max(*length, kMinDisplayedRtt), base::DurationStyle::Milliseconds);
    return *length < kMinDisplayedRtt ? QStringLiteral("< ") + text : text;
}

QString TextFormat::percent(std::optional<double> percent) {
    if (!percent) {
        return placeholder();
    }
    const double rounded = static_cast<double>(qRound64(*percent * 10)) / 10;
    const bool whole = qFuzzyCompare(rounded + 1, static_cast<double>(qRound64(rounded)) + 1);
    return QLocale().toString(rounded, 'f', whole ? 0 : 1);
}

QString TextFormat::number(qint64 value) {
    return QLocale().toString(value);
}

QString TextFormat::byteSize(qint64 bytes) {
    return localizeQuantity(
        base::formatSize(static_cast<std::uint64_t>(std::max<qint64>(bytes, 0))));
}

QString TextFormat::time(base::WallTime at, base::TimeStyle style) {
    return QString::fromStdString(base::formatTime(at, style));
}

QString TextFormat::isoTime(base::WallTime at) {
    return time(at, base::TimeStyle::Iso);
}

QString TextFormat::timeOfDay(base::WallTime at, bool withMilliseconds) {
    return time(at, withMilliseconds ? base::TimeStyle::Millisecond : base::TimeStyle::Second);
}

QString TextFormat::dateAndTime(base::WallTime at) {
    return QLocale().toString(toDateTime(at), QLocale::LongFormat);
}

QString TextFormat::dayPrefix(base::WallTime at) {
    const QDate day = toDateTime(at).date();
    return day == QDate::currentDate() ? QString() : formatDay(day) + QLatin1Char(' ');
}

QString TextFormat::dayAndTime(base::WallTime at) {
    return formatDay(toDateTime(at).date()) + QLatin1Char(' ') + timeOfDay(at);
}

QString TextFormat::shortTime(base::WallTime at) {
    return dayPrefix(at) + timeOfDay(at);
}

QString TextFormat::startTime(base::WallTime at, bool isStartTimeEstimated) {
    const QString text = shortTime(at);
    return isStartTimeEstimated ? tr("before %1", "a time of day").arg(text) : text;
}

static std::string formatShortTime(base::WallTime time) {
    return TextFormat::shortTime(time).toStdString();
}

QString TextFormat::findingStart(base::WallTime at, base::Duration margin) {
    return translatePhrase(diagnosis::formatStart(at, margin, formatShortTime));
}

QString TextFormat::findingEnd(base::WallTime at, base::Duration margin) {
    return translatePhrase(diagnosis::formatEnd(at, margin, formatShortTime));
}

QString TextFormat::age(base::Duration length, bool isStartTimeEstimated) {
    const QString least = duration(length);
    return isStartTimeEstimated ? tr("more than %1", "a duration").arg(least) : least;
}

QString TextFormat::preview(base::BytesView bytes, int maxChars,
                            const payload::PayloadSchema& schema) {
    return translatePhrase(
        payload::previewPayload(bytes, static_cast<std::size_t>(maxChars), schema));
}

QString TextFormat::metadata(base::BytesView meta, int maxChars, const payload::SchemaRef& schema) {
    return translatePhrase(
        app_protocols::previewMeta(meta, static_cast<std::size_t>(maxChars), schema));
}

QString TextFormat::escapeForDisplay(const std::string& raw) {
    std::string visible;
    for (std::size_t at = 0; at <= raw.size();) {
        const std::size_t end = std::min(raw.find('\n', at), raw.size());
        if (at > 0) {
            visible += "\n";
        }
        visible += base::printable(raw.substr(at, end - at));
        at = end + 1;
    }
    return QString::fromStdString(visible);
}

QString TextFormat::escapeName(std::string_view raw) {
    if (raw.empty()) {
        return {};
    }
    return QString::fromStdString(base::printableName(raw));
}

QStringList TextFormat::escapeNames(const std::vector<std::string>& raw) {
    QStringList names;
    for (const std::string& name : raw) {
        names << escapeName(name);
    }
    return names;
}

namespace {

constexpr QLatin1String kRichTextTag("<qt>");

QString toRichText(const QString& text) {
    return kRichTextTag + text.toHtmlEscaped().replace(QLatin1Char('\n'), QLatin1String("<br>")) +
           QLatin1String("</qt>");
}

}  // namespace

QString TextFormat::toolTip(const QString& text) {
    return Qt::mightBeRichText(text) ? toRichText(text) : text;
}

QString TextFormat::toolTip(const QString& first, const QString& tip) {
    if (!tip.startsWith(kRichTextTag)) {
        return toolTip(tip.isEmpty() ? first : first + QLatin1Char('\n') + tip);
    }
    return toRichText(first + QLatin1Char('\n')).chopped(5) + tip.sliced(kRichTextTag.size());
}

QString TextFormat::stateLabel(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return tr("alive");
        case MemberState::Suspect:
            return tr("suspect");
        case MemberState::Dead:
            return tr("dead");
        case MemberState::Left:
            return tr("left");
        case MemberState::Disputed:
            return tr("disputed");
        case MemberState::Unknown:
            break;
    }
    return tr("unknown");
}

QString TextFormat::stateLabel(swim::State state) {
    return stateLabel(toMemberState(state));
}

QString TextFormat::tags(const app_protocols::Tags& tags) {
    QString line;
    for (const auto& [key, value] : tags) {
        if (!line.isEmpty()) {
            line += QLatin1Char(' ');
        }
        line += escapeForDisplay(key) + QLatin1Char('=') + escapeForDisplay(value);
    }
    return line;
}

QString TextFormat::joinList(const QStringList& items) {
    return items.join(tr(", "));
}

QString TextFormat::placeholder() {
    return QStringLiteral("–");
}

base::BytesView toBytesView(const QByteArray& bytes) {
    return {reinterpret_cast<const std::uint8_t*>(bytes.constData()),
            static_cast<std::size_t>(bytes.size())};
}

QByteArray toByteArray(base::BytesView bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), static_cast<qsizetype>(bytes.size())};
}

}  // namespace swimscope::gui
