#pragma once

#include <QWidget>

#include "gui/lab/runs/comparison_formatter.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QCompleter;

namespace swimscope::gui {

class LabModel;

/// Selects the node options of a second simulation that is compared with the current run, either
/// from a preset or as typed name-value pairs.
class OptionPanel final : public QWidget {
    Q_OBJECT

public:
    explicit OptionPanel(LabModel& model, QWidget* parent = nullptr);

private:
    void onPresetSelected(int row);
    void onTextEdited();
    void compareWithCustomOptions();
    void onFrame();
    void populatePresets();
    void showOptions(const OptionOverrides& options);
    void showError(const QString& error);

    LabModel& m_model;
    QLabel* m_baselineLabel;
    QLabel* m_variantLabel;
    QComboBox* m_presets;
    QLineEdit* m_options;
    QCompleter* m_completer;
    QPushButton* m_compare;
    QPushButton* m_stop;
    QLabel* m_errorLabel;
    OptionOverrides m_overrides;
};

}  // namespace swimscope::gui
