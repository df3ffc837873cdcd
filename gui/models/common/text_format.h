#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <QString>
#include <QStringList>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/format.h"
#include "engine/common/base/localized_text.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/swim/member.h"
#include "engine/payload/schema.h"
#include "gui/models/common/member_state.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Formats values for display. Times, durations and sizes come from engine/common/base/format.h.
/// Their units are translated, and numbers and the names of months follow the user's locale.
class TextFormat {
    Q_DECLARE_TR_FUNCTIONS(TextFormat)

public:
    /// Formats a negative length as zero.
    static QString duration(base::Duration length,
                            base::DurationStyle style = base::DurationStyle::TwoUnits,
                            int decimals = 1);

    /// Formats a round-trip time with one decimal, as in "0.8 ms", so that columns line up. Returns
    /// placeholder() for nullopt.
    static QString rtt(std::optional<base::Duration> length);
    /// Formats a percentage with at most one decimal and no unit, as in "0.8" or "100". Returns
    /// placeholder() for nullopt.
    static QString percent(std::optional<double> percent);
    static QString number(qint64 value);
    /// Formats a byte count, as in "37 B", "1.4 kB" or "3.0 MB". 1 kB is 1000 bytes.
    static QString byteSize(qint64 bytes);
    static QString time(base::WallTime at, base::TimeStyle style);
    /// Formats a time for exports, as in "2026-01-31T12:00:00.123Z".
    static QString isoTime(base::WallTime at);
    /// Formats local time as "14:06:41" or, with milliseconds, "14:06:41.250".
    static QString timeOfDay(base::WallTime at, bool withMilliseconds = false);
    static QString dateAndTime(base::WallTime at);
    /// Returns the prefix for a time of day: empty for today, otherwise the date ("26 Dec ").
    static QString dayPrefix(base::WallTime at);
    /// Formats a time as "03:12:05" for today or "26 Dec 03:12:05" for another day.
    static QString shortTime(base::WallTime at);
    /// Formats a time as "26 Dec 03:12:05", with the year unless it is the current one.
    static QString dayAndTime(base::WallTime at);

    /// Returns shortTime(). If `isStartTimeEstimated` is true, the actual start may be earlier, so
    /// the text has the form "before 03:12:05".
    static QString startTime(base::WallTime at, bool isStartTimeEstimated);
    /// Return "at T", "between T and T" or "before T" with shortTime(); see
    /// diagnosis::Finding::since.
    static QString findingStart(base::WallTime at, base::Duration margin);
    static QString findingEnd(base::WallTime at, base::Duration margin);
    /// Returns duration(). If `isStartTimeEstimated` is true, the actual start may be earlier, so
    /// the text has the form "more than 3 min 08 s".
    static QString age(base::Duration length, bool isStartTimeEstimated);

    /// See payload::previewPayload().
    static QString preview(base::BytesView bytes, int maxChars,
                           const payload::PayloadSchema& schema = {});

    static QString metadata(base::BytesView meta, int maxChars,
                            const payload::SchemaRef& schema = {});

    /// Converts untrusted text for display. Invalid UTF-8 and invisible characters are escaped, as
    /// in "\xff". Line breaks are preserved.
    static QString escapeForDisplay(const std::string& raw);
    /// Deleted to prevent translatable engine messages from being displayed untranslated. Use
    /// translatePhrase() for them.
    static QString escapeForDisplay(const base::LocalizedText& localized) = delete;
    /// Converts an untrusted name or ID to one line of text, with unprintable bytes escaped as in
    /// "\xff". To store a node name or to pass it on, use NodeName.
    static QString escapeName(std::string_view raw);
    /// Applies escapeName() to each name.
    static QStringList escapeNames(const std::vector<std::string>& raw);
    /// Escapes untrusted text so that a tool tip never interprets it as HTML.
    static QString toolTip(const QString& text);
    /// Returns a tool tip with the line `first` above `tip`, which may be plain text or a result of
    /// toolTip().
    static QString toolTip(const QString& first, const QString& tip);
    static QString stateLabel(MemberState state);
    static QString stateLabel(swim::State state);
    /// Formats tags as "role=db zone=a".
    static QString tags(const app_protocols::Tags& tags);
    /// Joins items with the UI language's list separator, as in "n-0001, n-0002".
    static QString joinList(const QStringList& items);
    /// Returns the dash that is shown for a missing value.
    static QString placeholder();
};

base::BytesView toBytesView(const QByteArray& bytes);
QByteArray toByteArray(base::BytesView bytes);

}  // namespace swimscope::gui
