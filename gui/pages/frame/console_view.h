#pragma once

#include <QFrame>
#include <functional>

#include "gui/models/logs/console_model.h"

class QLabel;
class QLineEdit;
class QListView;

namespace swimscope::gui {

/// Console that runs CLI commands inside the GUI. Up and Down browse the history, Tab completes,
/// and text typed in the log goes to the input line.
class ConsoleView final : public QFrame {
    Q_OBJECT

public:
    /// Returns completions for the last word of `line`, the text up to the cursor. Called when Tab
    /// is pressed.
    using Completer = std::function<ConsoleCompletion(const QString& line)>;

    explicit ConsoleView(ConsoleModel& model, QWidget* parent = nullptr);
    void setCompleter(Completer completer) { m_completer = std::move(completer); }
    void focusInput();

Q_SIGNALS:
    void lineEntered(const QString& line);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool handleInputKey(int key);
    void navigateHistory(int step);
    void complete();
    void submitLine();

    ConsoleModel& m_model;
    Completer m_completer;
    QListView* m_log;
    QLabel* m_prompt;
    QLineEdit* m_input;
    QLabel* m_candidates;
    /// Offset from the end of the history; 0 is the line being edited.
    int m_historyOffset = 0;
    QString m_draft;
};

}  // namespace swimscope::gui
