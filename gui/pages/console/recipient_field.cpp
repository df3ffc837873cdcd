#include "gui/pages/console/recipient_field.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QStringListModel>
#include <QToolButton>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/filter/filter.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Further entries share the last chip.
constexpr int kMaxRecipientChips = 3;
/// Width of the text of all chips together, in average characters.
constexpr int kRecipientChipChars = 30;
/// Width of the text field, and of an empty one next to chips, in average characters.
constexpr int kFirstRecipientChars = 26;
constexpr int kNextRecipientChars = 3;
constexpr QLatin1String kAllNodesKeyword("all");
/// Minimum width of the completion popup, in average characters.
constexpr int kRecipientPopupChars = 40;
/// In pixels at 100% zoom.
constexpr int kRecipientGlyphSize = 12;
constexpr qsizetype kMaxNamesInRecipientWarning = 3;

/// Paints a completion with the node's current state.
class RecipientDelegate final : public RowDelegate {
public:
    RecipientDelegate(NodeStateLookup findState, QObject* parent)
        : RowDelegate(parent), m_findState(std::move(findState)) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return {RowDelegate::sizeHint(option, index).width(), scaled(kRowHeight)};
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const QString name = index.data().toString();
        const QFont font = fontForRole(FontRole::Body);
        QRect rest = content.adjusted(scaled(kRecipientGlyphSize + kCellPadding), 0, 0, 0);
        if (name != kAllNodesKeyword) {
            const MemberState state = m_findState(NodeName::fromUserInput(name));
            const QString label = TextFormat::stateLabel(state);
            paintGlyph(painter,
                       QRectF(content.topLeft(), QSize(scaled(kRecipientGlyphSize), rest.height())),
                       severityGlyph(state));
            paintRunsRightAligned(painter, rest, {{label, stateColors(state).text, font}});
            rest.adjust(0, 0, -textCellSize(label, font).width(), 0);
        }
        paintRuns(painter, rest, {{name, theme().text, font}});
    }

private:
    NodeStateLookup m_findState;
};

QString listFirstRecipients(const NodeNames& names) {
    QStringList shown = escapeAll(names.mid(0, kMaxNamesInRecipientWarning));
    if (names.size() > shown.size()) {
        shown << QStringLiteral("…");
    }
    return TextFormat::joinList(shown);
}

void sortUniqueRecipients(NodeNames& names) {
    std::sort(names.begin(), names.end());
    names.erase(std::unique(names.begin(), names.end()), names.end());
}

bool isLeftButtonRelease(const QEvent& event) {
    return event.type() == QEvent::MouseButtonRelease &&
           static_cast<const QMouseEvent&>(event).button() == Qt::LeftButton;
}

bool isCtrlEnterPress(const QEvent& event) {
    if (event.type() != QEvent::KeyPress) {
        return false;
    }
    const auto& press = static_cast<const QKeyEvent&>(event);
    const bool isEnter = press.key() == Qt::Key_Return || press.key() == Qt::Key_Enter;
    return isEnter && press.modifiers().testFlag(Qt::ControlModifier);
}

/// Applies a click outside the completion popup to the widget under the pointer. Qt would only
/// close the popup.
void forwardOutsideClick(QWidget& popup, QWidget& window, const QPoint& globalPosition) {
    QWidget* target = window.childAt(window.mapFromGlobal(globalPosition));
    if (target == nullptr || popup.geometry().contains(globalPosition)) {
        return;
    }
    popup.setAttribute(Qt::WA_NoMouseReplay);
    popup.hide();
    if (auto* button = qobject_cast<QAbstractButton*>(target)) {
        button->animateClick();
    } else if (target->focusProxy() != nullptr || (target->focusPolicy() & Qt::ClickFocus) != 0) {
        target->setFocus(Qt::MouseFocusReason);
    }
}

}  // namespace

RecipientField::RecipientField(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("recipientField"));
    setProperty("panel", QStringLiteral("editor"));
    auto* row = makeRowLayout(this, {}, {.margins = {4, 1, 4, 1}, .spacing = 4});
    for (int i = 0; i < kMaxRecipientChips; ++i) {
        auto* chip = makeWidget<QToolButton>(this, QStringLiteral("recipient%1").arg(i));
        chip->setProperty("kind", QStringLiteral("recipient"));
        chip->setFocusPolicy(Qt::NoFocus);
        connect(chip, &QToolButton::clicked, this, [this, i] {
            m_entries.remove(i, i + 1 < kMaxRecipientChips ? 1 : m_entries.size() - i);
            updateChips();
            Q_EMIT changed();
        });
        row->addWidget(m_chips.emplace_back(chip));
    }
    m_text = makeWidget<QLineEdit>(this, QStringLiteral("recipientText"));
    m_text->setAccessibleName(tr("Recipients"));
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    row->addWidget(m_text, 1);
    m_completions = new QStringListModel(this);
    auto* completer = new QCompleter(m_completions, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    m_text->setCompleter(completer);
    m_text->installEventFilter(this);
    completer->popup()->installEventFilter(this);
    completer->popup()->setItemDelegate(
        new RecipientDelegate([this](const NodeName& name) { return m_findState(name); }, this));
    // Queued, because the line edit inserts the completion after this signal.
    connect(completer, qOverload<const QString&>(&QCompleter::activated), this,
            &RecipientField::commitText, Qt::QueuedConnection);
    connect(m_text, &QLineEdit::returnPressed, this, &RecipientField::commitText,
            Qt::QueuedConnection);
    connect(m_text, &QLineEdit::textChanged, this, [this] {
        updateChips();
        Q_EMIT changed();
    });
    setToolTip(
        tr("Enter a node name, a node filter such as tag.role:db, or all. Press Enter to add "
           "another recipient."));
    m_text->completer()->popup()->setAccessibleName(tr("Nodes"));
    updateChips();
}

void RecipientField::setKnownNodes(const NodeNames& names) {
    if (names != m_known) {
        m_known = names;
        m_completions->setStringList(QStringList{kAllNodesKeyword} + escapeAll(names));
    }
}

void RecipientField::setRecipients(const NodeNames& names) {
    QList<Entry> selected;
    for (const NodeName& name : names) {
        selected.append({Entry::Kind::Node, name.escaped()});
    }
    if (names.isEmpty()) {
        selected.append({Entry::Kind::All, kAllNodesKeyword});
    }
    setEntries(selected);
}

QList<RecipientField::Entry> RecipientField::entries() const {
    QList<Entry> all = m_entries;
    if (const QString typed = m_text->text().trimmed(); !typed.isEmpty()) {
        all.append(parseEntry(typed));
    }
    return all;
}

void RecipientField::setEntries(const QList<Entry>& entries) {
    m_entries = entries;
    m_text->clear();
    updateChips();
    Q_EMIT changed();
}

void RecipientField::clear() {
    setEntries({});
}

bool RecipientField::isEmpty() const {
    return m_entries.isEmpty() && m_text->text().isEmpty();
}

RecipientField::Entry RecipientField::parseEntry(const QString& text) const {
    if (text == kAllNodesKeyword) {
        return {Entry::Kind::All, text};
    }
    // The lists omit the domain of a name.
    if (!m_known.contains(NodeName::fromUserInput(text))) {
        QStringList names = escapeAll(m_known);
        names.removeIf([&text](const QString& name) { return !name.startsWith(text + u'.'); });
        if (names.size() == 1) {
            return {Entry::Kind::Node, names.front()};
        }
    }
    // Free text is not accepted as a filter, because "db-1" would also select db-10.
    const filter::FilterTokens parsed =
        filter::tokenizeFilter(text.toStdString(), FieldSyntax::TagKeys);
    const auto hasField = [](const filter::FilterToken& token) { return !token.field.empty(); };
    const bool isFilter =
        !parsed.error.message.empty() || std::ranges::any_of(parsed.tokens, hasField);
    return {isFilter && !m_known.contains(NodeName::fromUserInput(text)) ? Entry::Kind::Filter
                                                                         : Entry::Kind::Node,
            text};
}

QString RecipientField::describeUnavailableNode(const NodeName& name) const {
    if (m_findState(name) == MemberState::Dead) {
        return tr("Cannot send to %1: the node is dead").arg(name.escaped());
    }
    if (m_findState(name) == MemberState::Left) {
        return tr("Cannot send to %1: the node has left").arg(name.escaped());
    }
    return tr("Unknown node: %1").arg(name.escaped());
}

QString RecipientField::resolve(const Entry& entry, NodeNames& nodes) const {
    if (entry.kind == Entry::Kind::All) {
        // Like `send --all`, this omits dead nodes. A name or a filter still selects them.
        NodeNames live = m_known;
        live.removeIf(
            [this](const NodeName& name) { return m_findState(name) == MemberState::Dead; });
        nodes << live;
        return reasonIf(live.isEmpty(), tr("There are no other nodes to send to."));
    }
    if (entry.kind == Entry::Kind::Node) {
        const NodeName name = NodeName::fromUserInput(entry.text);
        nodes << name;
        return m_known.contains(name) ? QString() : describeUnavailableNode(name);
    }
    if (const QString key = NodeFilter::findAmbiguousKey(entry.text, m_hasTag); !key.isEmpty()) {
        return tr("“%1” is both a field and a tag. Write “tag.%1=” for the tag or “%1:” for the "
                  "field.")
            .arg(key);
    }
    const NodeFilter filter(entry.text, m_hasTag);
    if (!filter.error().message.isEmpty()) {
        return filter.error().message;
    }
    if (const NodeNames matches = findMatches(filter, m_known); !matches.isEmpty()) {
        nodes << matches;
        return {};
    }
    if (!findMatches(filter, m_unavailable).isEmpty()) {
        return tr("Every node that matches %1 is dead or has left.").arg(entry.text);
    }
    return tr("No node matches %1.").arg(entry.text);
}

NodeNames RecipientField::findMatches(const NodeFilter& filter, const NodeNames& names) const {
    NodeNames matches;
    for (const NodeName& name : names) {
        if (m_matcher && m_matcher(filter, name)) {
            matches << name;
        }
    }
    return matches;
}

QString RecipientField::describeInactiveMatches(const QList<Entry>& entered) const {
    NodeNames dead;
    NodeNames skipped;
    for (const Entry& entry : entered) {
        if (entry.kind == Entry::Kind::Filter) {
            const NodeFilter filter(entry.text, m_hasTag);
            dead << findMatches(filter, m_known);
            skipped << findMatches(filter, m_unavailable);
        }
    }
    dead.removeIf([this](const NodeName& name) { return m_findState(name) != MemberState::Dead; });
    sortUniqueRecipients(dead);
    sortUniqueRecipients(skipped);
    QStringList sentences;
    if (!dead.isEmpty()) {
        sentences << tr("The recipients include %n dead node(s) (%1).", nullptr,
                        static_cast<int>(dead.size()))
                         .arg(listFirstRecipients(dead));
    }
    if (!skipped.isEmpty()) {
        sentences << tr("The send skips %n matching node(s) that died or left (%1).", nullptr,
                        static_cast<int>(skipped.size()))
                         .arg(listFirstRecipients(skipped));
    }
    return sentences.join(u' ');
}

RecipientField::Recipients RecipientField::recipients() const {
    const QList<Entry> entered = entries();
    if (m_known.isEmpty() || entered.isEmpty()) {
        return {{},
                false,
                m_known.isEmpty() ? tr("There are no other nodes to send to.")
                                  : tr("Enter a recipient.")};
    }
    Recipients result;
    for (const Entry& entry : entered) {
        if (QString error = resolve(entry, result.nodes); !error.isEmpty()) {
            return {{}, false, std::move(error)};
        }
        if (entry.kind == Entry::Kind::All) {
            result.isAll = true;
        }
    }
    sortUniqueRecipients(result.nodes);
    result.warning = describeInactiveMatches(entered);
    return result;
}

QString RecipientField::completeText(const QString& text) const {
    const Entry typed = parseEntry(text);
    // The name of a node that has left must not select another node, as db-1 would select db-10.
    const bool isUnavailable = std::ranges::any_of(m_unavailable, [&text](const NodeName& name) {
        return name.escaped() == text || name.escaped().startsWith(text + u'.');
    });
    if (text.isEmpty() || typed.kind != Entry::Kind::Node || isUnavailable) {
        return text;
    }
    const QStringList suggestions = m_completions->stringList().filter(text, Qt::CaseInsensitive);
    return suggestions.size() == 1 ? suggestions.first() : text;
}

void RecipientField::commitText() {
    const Entry entry = parseEntry(completeText(m_text->text().trimmed()));
    NodeNames nodes;
    if (entry.text.isEmpty() || !resolve(entry, nodes).isEmpty()) {
        return;
    }
    m_entries.removeAll(entry);
    m_entries << entry;
    updateChips();
    m_text->clear();
}

void RecipientField::updateChips() {
    QStringList texts;
    for (const Entry& entry : std::as_const(m_entries)) {
        texts << (entry.kind == Entry::Kind::All ? tr("all nodes") : entry.text);
    }
    const auto shown = static_cast<int>(std::min(texts.size(), m_chips.size()));
    const int width = kRecipientChipChars * fontMetrics().averageCharWidth() / std::max(shown, 1);
    for (int i = 0; i < kMaxRecipientChips; ++i) {
        const QStringList entries = texts.mid(i, i + 1 < kMaxRecipientChips ? 1 : -1);
        const QString names = TextFormat::joinList(entries);
        QString label = entries.size() > 1 ? QStringLiteral("+%1").arg(entries.size())
                                           : elideMiddle(names, font(), width);
        m_chips[i]->setText(label.replace(u'&', QLatin1String("&&")) + QStringLiteral("  ×"));
        m_chips[i]->setAccessibleName(tr("Remove %1").arg(names));
        m_chips[i]->setToolTip(TextFormat::toolTip(m_chips[i]->accessibleName()));
        m_chips[i]->setVisible(i < shown);
    }
    m_text->setPlaceholderText(shown > 0 ? QString() : tr("To: node, filter or all"));
    m_text->setMinimumWidth(
        fontMetrics().averageCharWidth() *
        (shown > 0 && m_text->text().isEmpty() ? kNextRecipientChars : kFirstRecipientChars));
    m_text->completer()->popup()->setMinimumWidth(fontMetrics().averageCharWidth() *
                                                  kRecipientPopupChars);
    m_text->setAccessibleDescription(TextFormat::joinList(texts));
}

bool RecipientField::eventFilter(QObject* watched, QEvent* event) {
    if (watched != m_text) {
        if (isCtrlEnterPress(*event)) {
            // QCompleter would bypass the event filter that sends the message.
            m_text->completer()->popup()->hide();
            QCoreApplication::sendEvent(m_text, event);
            return true;
        }
        if (event->type() == QEvent::MouseButtonPress) {
            const auto* press = static_cast<QMouseEvent*>(event);
            if (press->button() == Qt::LeftButton) {
                forwardOutsideClick(*m_text->completer()->popup(), *window(),
                                    press->globalPosition().toPoint());
            }
        }
        return false;
    }
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        setStyleProperty(*this, "focused", event->type() == QEvent::FocusIn);
    } else if (key == Qt::Key_Backspace && m_text->text().isEmpty() && !m_entries.isEmpty()) {
        m_entries.removeLast();
        updateChips();
        Q_EMIT changed();
    } else if (key == Qt::Key_Down || isLeftButtonRelease(*event)) {
        m_text->completer()->setCompletionPrefix(m_text->text());
        m_text->completer()->complete();
    }
    return QFrame::eventFilter(watched, event);
}

}  // namespace swimscope::gui

#include "moc_recipient_field.cpp"
