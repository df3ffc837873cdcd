#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <QString>
#include <optional>
#include <string>
#include <string_view>

#include "engine/apps/event.h"
#include "engine/base/bytes.h"
#include "engine/base/localized_text.h"
#include "engine/swim/member.h"

namespace swimscope::gui {

enum class MemberState;

/// Values as people read them. Numbers follow the user's locale; units stay as the field writes
/// them.
class TextFormat {
    Q_DECLARE_TR_FUNCTIONS(TextFormat)

public:
    /// An age of `milliseconds`: "3.2 s", "11 min 08 s", "1 h 52 min", "12 d 04:38".
    static QString duration(qint64 milliseconds);
    /// The same where there is little room: "3.2 s", "11 min", "1 h", "12 d".
    static QString shortDuration(qint64 milliseconds);
    /// "0.8 ms": one decimal always, so a column of them lines up. What was not measured is none().
    static QString rtt(std::optional<double> milliseconds);
    /// "0", "0.8", "100": at most one decimal, no unit. What was not measured is none().
    static QString percent(std::optional<double> percent);
    static QString number(qint64 value);
    /// "37 B", "1.4 kB", "3.0 MB"; 1 kB is 1000 bytes.
    static QString size(qint64 bytes);
    /// "14:06:41" or, with milliseconds, "14:06:41.250", in local time.
    static QString timeOfDay(qint64 millisecondsSinceEpoch, bool withMilliseconds = false);
    static QString dateAndTime(qint64 millisecondsSinceEpoch);
    /// Nothing for today, "Thu " for a day of the last week, the date before that: what stands in
    /// front of a time of day.
    static QString dayPrefix(qint64 millisecondsSinceEpoch);
    /// "03:12" of today, "Thu 03:12" of another day.
    static QString shortTime(qint64 millisecondsSinceEpoch);

    /// shortTime() or "before 03:12", when only the latest possible beginning is known.
    static QString startTime(qint64 millisecondsSinceEpoch, bool isBound);
    /// duration() or "more than 3 min 08 s", when only the latest possible beginning is known.
    static QString age(qint64 milliseconds, bool isBound);

    /// "01 02 2a", with an ellipsis after `maxBytes`.
    static QString hex(base::BytesView bytes, int maxBytes);
    /// One line: the text itself when the bytes are printable UTF-8, hexadecimal otherwise; cut to
    /// about `maxChars` characters.
    static QString preview(base::BytesView bytes, int maxChars);

    /// Metadata that is no tags, as preview() shows it; nothing when it only says in Serf's way
    /// that there are no tags.
    /// "12.345 s" of a time that begins at nothing.
    static QString seconds(base::Instant instant);
    static QString metadata(base::BytesView meta, int maxChars);

    /// What others say need not be UTF-8, and may hold letters that nobody sees: those are shown as
    /// bytes, such as "\xff". Lines stay lines.
    static QString text(const std::string& raw);
    /// What the engine says comes in the window's language from engineText.
    static QString text(const base::LocalizedText& localized) = delete;
    /// A node's name as it is shown, found and clicked: different names always look different. One
    /// that is no printable UTF-8 shows the bytes in question as "\xff".
    static QString nodeName(std::string_view raw);
    /// The bytes that nodeName() showed; a name a person typed is taken as UTF-8.
    static std::string rawName(const QString& visible);
    /// What a tool tip may say of a peer's words: never taken for HTML.
    static QString toolTip(const QString& text);
    /// `tip`, as toolTip() made it or as it is, below another line.
    static QString toolTip(const QString& first, const QString& tip);
    static QString stateLabel(MemberState state);
    static QString stateLabel(swim::State state);
    /// "role=db zone=a".
    static QString tags(const apps::Tags& tags);
    /// "n-0001, n-0002", as the window's language sets commas.
    static QString list(const QStringList& items);
    /// Stands where a value does not exist.
    static QString placeholder();
};

base::BytesView toBytesView(const QByteArray& bytes);
QByteArray toByteArray(base::BytesView bytes);

}  // namespace swimscope::gui
