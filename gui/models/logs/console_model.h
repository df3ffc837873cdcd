#pragma once

#include <QAbstractListModel>
#include <QStringList>
#include <deque>

namespace swimscope::gui {

/// Completion candidates for the part of a console line that starts at index `from`.
struct ConsoleCompletion {
    qsizetype from = 0;
    QStringList candidates;
};

/// Bounded list of console input and output lines. Also stores the command history.
class ConsoleModel final : public QAbstractListModel {
    Q_OBJECT

public:
    enum Kind { Input, Output, Failure };
    enum Role { KindRole = Qt::UserRole + 1 };
    static constexpr int kMaxLines = 5000;

    explicit ConsoleModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    /// Appends `text`. An input line that contains an encryption key is replaced by a placeholder
    /// and omitted from the history.
    void add(Kind kind, const QString& text);
    /// Returns true if the line may contain an encryption key. This applies to every key management
    /// command except listing keys, and to any token of 16, 24 or 32 bytes in base64 or hex. False
    /// positives are preferred to false negatives.
    static bool containsSecret(const QString& line);
    void clear();
    /// Returns the input lines, oldest first, without consecutive duplicates.
    QStringList history() const;
    void setHistory(const QStringList& lines);

private:
    struct Line {
        Kind kind;
        QString text;
    };
    std::deque<Line> m_lines;
    QStringList m_history;
};

}  // namespace swimscope::gui
