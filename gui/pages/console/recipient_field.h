#pragma once

#include <QFrame>
#include <functional>

#include "gui/models/common/member_state.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/recipient_entry.h"
#include "gui/models/filter/node_filter.h"

class QLineEdit;
class QStringListModel;
class QToolButton;

namespace swimscope::gui {

/// Returns true if the node with this name matches the filter.
using NodeMatcher = std::function<bool(const NodeFilter&, const NodeName&)>;
/// Returns the state in the node table, or Unknown if the table has no such node.
using NodeStateLookup = std::function<MemberState(const NodeName&)>;

/// The To field of a message. An entry is a node name, a node filter such as "tag.role:db", or
/// "all". Enter turns the typed entry into a chip, and Backspace or a click removes a chip.
class RecipientField final : public QFrame {
    Q_OBJECT

public:
    using Entry = RecipientEntry;

    struct Recipients {
        /// The nodes that any entry selects, including the entry that is being typed. Sorted.
        NodeNames nodes;
        bool isAll = false;
        /// Why the entries are invalid or select no node, or an empty string.
        QString error;
        /// Names the dead nodes and the nodes that have left, if a filter matches any.
        QString warning{};
    };

    explicit RecipientField(QWidget* parent = nullptr);
    /// Sets the nodes that can be selected. Entries are kept even if their node is gone.
    void setKnownNodes(const NodeNames& names);
    /// Sets the listed nodes that cannot be selected, because they have left or were reaped.
    void setUnavailableNodes(const NodeNames& names) { m_unavailable = names; }
    void setStateLookup(NodeStateLookup findState) { m_findState = std::move(findState); }
    void setMatcher(NodeMatcher matcher) { m_matcher = std::move(matcher); }
    void setTagLookup(TagLookup hasTag) { m_hasTag = std::move(hasTag); }
    /// Replaces the entries with these nodes, or with "all" if `names` is empty.
    void setRecipients(const NodeNames& names);
    /// Returns the entries as entered, including the one that is being typed.
    QList<Entry> entries() const;
    void setEntries(const QList<Entry>& entries);
    void clear();
    bool isEmpty() const;
    Recipients recipients() const;

Q_SIGNALS:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    Entry parseEntry(const QString& text) const;
    /// Appends the nodes of `entry` to `nodes`. Returns an error message or an empty string.
    QString resolve(const Entry& entry, NodeNames& nodes) const;
    /// Returns why a node that is not among the known nodes cannot be a recipient.
    QString describeUnavailableNode(const NodeName& name) const;
    NodeNames findMatches(const NodeFilter& filter, const NodeNames& names) const;
    /// Returns Recipients::warning for valid entries.
    QString describeInactiveMatches(const QList<Entry>& entered) const;
    /// Returns the only suggestion for `text` if that is an incomplete name, or else `text`.
    QString completeText(const QString& text) const;
    void commitText();
    void updateChips();

    QLineEdit* m_text;
    QList<QToolButton*> m_chips;
    QStringListModel* m_completions;
    QList<Entry> m_entries;
    NodeNames m_known;
    NodeNames m_unavailable;
    NodeStateLookup m_findState = [](const NodeName&) { return MemberState::Unknown; };
    NodeMatcher m_matcher;
    TagLookup m_hasTag;
};

}  // namespace swimscope::gui
