#pragma once

#include <QDialog>
#include <string>

class QComboBox;
class QFormLayout;
class QSpinBox;

namespace swimscope::gui {

/// Asks for the cluster of a free lab, and writes its script.
class NewLabDialog final : public QDialog {
    Q_OBJECT

public:
    explicit NewLabDialog(QWidget* parent);

    /// Returns the script of a free lab that is opened without the dialog.
    static std::string defaultScript();
    std::string script() const;

private:
    QSpinBox* addNumber(const char* name, const QString& label, int minimum, int maximum);
    QComboBox* addList(const char* name, const QString& label);
    void loadPreset();
    void enableOptions();

    QFormLayout* m_form;
    QSpinBox* m_nodes;
    QSpinBox* m_seed;
    QComboBox* m_protocol;
    QComboBox* m_timing;
    QSpinBox* m_gossipNodes;
    QSpinBox* m_gossipInterval;
    QSpinBox* m_retransmitMult;
};

}  // namespace swimscope::gui
