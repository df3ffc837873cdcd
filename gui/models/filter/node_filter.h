#pragma once

#include <QString>
#include <QStringList>
#include <functional>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Filter expression for the node table. Adjacent terms are ANDed, `|` is OR, `!` negates the next
/// term, and parentheses group terms:
///
///   state:suspect   name~web   tag.role:db   rtt>50   loss>=1   inc:3   "free text"
///   agree<100   agree:all   agree:partial   suspectedby:web-1   lastseen>10s
///
/// `:` and `=` test for equality, ignoring case, and `~` matches a substring. `<`, `>`, `<=` and
/// `>=` take a number and may follow a colon. `agree` is a percentage of observers, `all` or
/// `partial`. `lastseen` is a duration in seconds or with a suffix (ms, s, m, h, d). Free text is
/// matched against the name, address, status, tags and metadata.
class NodeFilter {
public:
    struct Parsed;
    /// The second argument is the current time in milliseconds since the epoch.
    using Predicate = std::function<bool(const NodeRecord&, qint64)>;

    /// Constructs a filter that matches all nodes.
    NodeFilter() = default;

    static Parsed parse(const QString& text);
    bool matches(const NodeRecord& record, qint64 now) const {
        return !m_predicate || m_predicate(record, now);
    }
    /// Returns true if the result can change as time passes.
    bool isTimeDependent() const { return m_timeDependent; }
    bool isEmpty() const { return !m_predicate; }
    /// Returns the valid field names, for completion and error messages.
    static QStringList fields();
    /// Returns the operator to suggest after `field`: a colon, or `<` or `>` for a numeric field.
    static QString defaultComparison(const QString& field);
    /// Returns the valid values of the `state` field.
    static QStringList states();

    /// Returns the non-numeric values of the `agree` field.
    static QStringList agreementKeywords();

private:
    Predicate m_predicate;
    bool m_timeDependent = false;
};

struct NodeFilter::Parsed {
    NodeFilter filter;
    /// Error message that describes what was expected. Empty if the text is valid.
    QString error;
    /// True if the text is merely unfinished. `error` then describes how it can continue.
    bool incomplete = false;
};

/// Returns a filter term that matches nodes with a value like the one in this table cell. For a
/// measurement, the term matches nodes with the same or a worse value. Returns an empty string if
/// no such term exists.
QString makeCellFilterTerm(const NodeRecord& record, int column, qint64 now);

}  // namespace swimscope::gui
