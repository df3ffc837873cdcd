#include "gui/models/logs/console_model.h"

#include <QFontDatabase>
#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/redactor.h"

namespace swimscope::gui {

namespace {

/// Maximum number of input lines in the command history, which persists across runs.
constexpr qsizetype kMaxHistory = 500;

}  // namespace

ConsoleModel::ConsoleModel(QObject* parent) : QAbstractListModel(parent) {}

int ConsoleModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_lines.size());
}

QVariant ConsoleModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Line& line = m_lines[static_cast<std::size_t>(index.row())];
    switch (role) {
        case Qt::DisplayRole:
            return line.text;
        case Qt::FontRole:
            return QFontDatabase::systemFont(QFontDatabase::FixedFont);
        case Qt::AccessibleTextRole:
            return line.kind == Failure ? tr("Error: %1").arg(line.text) : line.text;
        case KindRole:
            return line.kind;
        default:
            return {};
    }
}

void ConsoleModel::add(Kind kind, const QString& text) {
    QString displayText = text;
    if (kind == Input) {
        if (containsSecret(text)) {
            displayText = tr("(input hidden because it may contain a key)");
        } else if (!text.trimmed().isEmpty() && (m_history.isEmpty() || m_history.last() != text)) {
            m_history.append(text);
            m_history = m_history.mid(qMax<qsizetype>(0, m_history.size() - kMaxHistory));
        }
    }
    QStringList lines = displayText.split(QLatin1Char('\n'));
    if (lines.size() > 1 && lines.last().isEmpty()) {
        lines.removeLast();
    }
    lines = lines.mid(qMax<qsizetype>(0, lines.size() - kMaxLines));
    const qsizetype surplus = static_cast<qsizetype>(m_lines.size()) + lines.size() - kMaxLines;
    if (surplus > 0) {
        beginRemoveRows({}, 0, static_cast<int>(surplus) - 1);
        m_lines.erase(m_lines.begin(), m_lines.begin() + surplus);
        endRemoveRows();
    }
    beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(lines.size()) - 1);
    for (const QString& line : std::as_const(lines)) {
        m_lines.push_back({kind, line});
    }
    endInsertRows();
}

bool ConsoleModel::containsSecret(const QString& line) {
    // The console accepts quotes and backslashes anywhere in a token. Strip them so that they
    // cannot hide an encryption key from this check.
    QString unquoted = line;
    unquoted.remove(QLatin1Char('"')).remove(QLatin1Char('\\'));
    const QStringList tokens = unquoted.simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    if (tokens.isEmpty() || tokens == QStringList{QStringLiteral("keys")} ||
        tokens == QStringList{QStringLiteral("keys"), QStringLiteral("list")}) {
        return false;
    }
    return tokens.first().startsWith(QLatin1String("key"), Qt::CaseInsensitive) ||
           base::containsPossibleKey(line.toStdString()) ||
           base::containsPossibleKey(unquoted.toStdString());
}

void ConsoleModel::clear() {
    beginResetModel();
    m_lines.clear();
    endResetModel();
}

QStringList ConsoleModel::history() const {
    return m_history;
}

void ConsoleModel::setHistory(const QStringList& lines) {
    m_history.clear();
    std::copy_if(lines.begin(), lines.end(), std::back_inserter(m_history),
                 [](const QString& line) { return !containsSecret(line); });
    m_history = m_history.mid(qMax<qsizetype>(0, m_history.size() - kMaxHistory));
}

}  // namespace swimscope::gui

#include "moc_console_model.cpp"
