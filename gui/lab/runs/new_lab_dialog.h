#pragma once

#include <QDialog>
#include <QList>

#include "gui/models/lab/lab_request.h"

class QComboBox;
class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QToolButton;

namespace swimscope::gui {

/// Dialog for configuring a new lab: simulated or live, node count, protocol variant and network
/// conditions.
class NewLabDialog final : public QDialog {
    Q_OBJECT

public:
    /// Maximum node count of a live lab, whose nodes use real sockets and all run on a single
    /// thread in the GUI's process.
    static constexpr int kMaxLiveNodes = 60;
    static constexpr int kMaxNodes = 10000;

    /// `networks` lists the interfaces on which a lab with real sockets can accept joins from other
    /// programs.
    explicit NewLabDialog(const QList<LabNetwork>& networks = {}, QWidget* parent = nullptr);
    void setRequest(const LabRequest& request);
    LabRequest request() const;

private:
    QWidget* makeKindSelector();
    QWidget* makeForm(const QList<LabNetwork>& networks);
    void addExternalNodeRows(QFormLayout& form, const QList<LabNetwork>& networks);
    QWidget* makeButtonRow();
    QSpinBox* addSpinBox(QFormLayout& form, const char* name, const QString& label, int minimum,
                         int maximum);
    QDoubleSpinBox* addPercentBox(QFormLayout& form, const char* name, const QString& label);
    void updateControls();
    bool isLive() const;
    /// Returns true if the lab will accept nodes from other hosts.
    bool isOpenToNetwork() const;

    QList<QToolButton*> m_kinds;
    QLabel* m_description;
    QSpinBox* m_nodes;
    QSpinBox* m_seed;
    QComboBox* m_timing;
    QComboBox* m_variant;
    QComboBox* m_bind;
    QLineEdit* m_label;
    QComboBox* m_appProtocol;
    QSpinBox* m_latency;
    QDoubleSpinBox* m_loss;
    QDoubleSpinBox* m_duplicate;
    QDoubleSpinBox* m_reorder;
    QPushButton* m_open;
};

}  // namespace swimscope::gui
