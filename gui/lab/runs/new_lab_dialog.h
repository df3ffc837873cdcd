#pragma once

#include <QDialog>
#include <QList>
#include <functional>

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

/// Asks what a lab shall be made of: simulated or on real sockets, how many nodes, which protocol,
/// what network.
class NewLabDialog final : public QDialog {
    Q_OBJECT

public:
    /// More would not fit on one thread beside the window.
    static constexpr int kMaxLiveNodes = 60;
    static constexpr int kMaxNodes = 10000;

    /// `networks`: whose members can be let into a live lab.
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
    /// More than this computer can join.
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
