#pragma once

#include <QDialog>
#include <functional>

#include "gui/models/connection/connection_settings.h"

class QLineEdit;

namespace swimscope::gui {

/// Asks for the name, the port and the metadata of the first node of a cluster, and starts that
/// node.
class NewClusterDialog final : public QDialog {
    Q_OBJECT

public:
    /// Returns an error message, which keeps the dialog open, or an empty string.
    using Starter = std::function<QString(const ConnectionSettings&)>;

    NewClusterDialog(Starter start, QWidget* parent);

private:
    /// Returns an error message, or an empty string.
    QString startNode();

    Starter m_start;
    QLineEdit* m_name;
    QLineEdit* m_port;
    QLineEdit* m_meta;
};

}  // namespace swimscope::gui
