#pragma once

#include <QDialog>
#include <map>
#include <string_view>

#include "engine/simulator/lab/play/free_lab.h"

class QComboBox;
class QFormLayout;
class QSpinBox;

namespace swimscope::gui {

/// Asks for the cluster of a free lab.
class NewLabDialog final : public QDialog {
    Q_OBJECT

public:
    explicit NewLabDialog(QWidget* parent);

    lab::FreeLabSettings settings() const;
    /// Fills the fields, and limits each value to its range.
    void load(const lab::FreeLabSettings& initial);

private:
    void addNumber(const lab::FreeLabParameter& parameter);
    QComboBox* addList(const char* name, const QString& label);
    void loadPreset();
    void enableOptions();

    QFormLayout* m_form;
    QComboBox* m_protocol;
    QComboBox* m_timing;
    /// By lab::FreeLabParameter::key.
    std::map<std::string_view, QSpinBox*> m_numbers;
};

}  // namespace swimscope::gui
