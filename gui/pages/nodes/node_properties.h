#pragma once

#include <QWidget>

#include "gui/models/nodes/node_record.h"

class QLabel;

namespace swimscope::gui {

/// Section of the node details that shows the node's suspecters, metadata, undecoded application
/// state and protocol versions. Empty entries are hidden.
class NodeProperties final : public QWidget {
    Q_OBJECT

public:
    explicit NodeProperties(QWidget* parent = nullptr);
    void showRecord(const NodeRecord& record);

private:
    struct Section {
        QLabel* title = nullptr;
        QLabel* value = nullptr;
    };
    Section makeSection(const QString& name);
    void showMetadata(const NodeRecord& record);

    Section m_suspectedBy;
    Section m_pod;
    Section m_meta;
    Section m_ack;
    Section m_undecoded;
    Section m_versions;
};

}  // namespace swimscope::gui
