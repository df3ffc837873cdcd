#pragma once

#include <QDialog>
#include <string>

#include "engine/sim/cluster/cluster_options.h"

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
    /// Fills the fields from an existing cluster.
    void loadCluster(const sim::ClusterOptions& cluster);

private:
    QSpinBox* addNumber(const char* name, const QString& label, int minimum, int maximum);
    QComboBox* addList(const char* name, const QString& label);
    swim::Options presetAt(int row) const;
    void loadPreset();
    void loadOptions(const swim::Options& options);
    void enableOptions();

    QFormLayout* m_form;
    QSpinBox* m_nodes;
    QSpinBox* m_seed;
    QComboBox* m_protocol;
    QComboBox* m_timing;
    QSpinBox* m_probeInterval;
    QSpinBox* m_indirectChecks;
    QSpinBox* m_suspicionMult;
    QSpinBox* m_gossipNodes;
    QSpinBox* m_gossipInterval;
    QSpinBox* m_retransmitMult;
};

}  // namespace swimscope::gui
