#pragma once

#include <QSplitter>

#include "engine/monitor/capture/packet_description.h"

class QLabel;
class QPlainTextEdit;
class QTreeWidget;
class QTreeWidgetItem;

namespace swimscope::gui {

/// The tree of one packet, beside the bytes of the selected part. The bytes of a selected field are
/// highlighted.
class PacketInspector final : public QSplitter {
    Q_OBJECT

public:
    explicit PacketInspector(QWidget* parent);
    /// Shows `root`, or nothing for null.
    void setPacket(const capture::Field* root);

private:
    void showBytes();

    QLabel* m_hint;
    QTreeWidget* m_tree;
    QPlainTextEdit* m_bytes;
};

}  // namespace swimscope::gui
