#pragma once

#include <QWidget>

#include "gui/models/nodes/node_record.h"

class QLabel;

namespace swimscope::gui {

class PropertyGrid;
struct TagStatistics;

/// Section of the node details that shows the node's metadata and other properties.
class NodeProperties final : public QWidget {
    Q_OBJECT

public:
    explicit NodeProperties(QWidget* parent = nullptr);
    void showRecord(const NodeRecord& record, const TagStatistics& statistics);

private:
    void showMetadata(const NodeRecord& record, const TagStatistics& statistics);

    QLabel* m_metaTitle;
    /// Shows metadata that has no fields.
    QLabel* m_rawMeta;
    PropertyGrid* m_tags;
    PropertyGrid* m_properties;
};

}  // namespace swimscope::gui
