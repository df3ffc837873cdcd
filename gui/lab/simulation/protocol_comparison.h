#pragma once

#include <QDialog>
#include <QTimer>

#include "engine/lab/run/comparison.h"

class QLabel;
class QTableWidget;

namespace swimscope::gui {

/// One table that compares the protocols on the current run. Run it modally, because the lesson of
/// the run must stay open.
class ProtocolComparisonDialog final : public QDialog {
    Q_OBJECT

public:
    ProtocolComparisonDialog(const lab::Run& run, QWidget* parent);

private:
    void advance();
    void showResults();
    void fitToTable();

    lab::Comparison m_comparison;
    QLabel* m_summary;
    QTableWidget* m_table;
    QTimer m_timer{this};
};

}  // namespace swimscope::gui
