#pragma once

#include <QWidget>

#include "engine/common/base/bytes.h"
#include "engine/payload/schema.h"
#include "gui/models/nodes/node_record.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class DecodingModel;
class PropertyGrid;
struct TagStatistics;

/// Section of the node details that shows the node's metadata and other properties.
class NodeProperties final : public QWidget {
    Q_OBJECT

public:
    explicit NodeProperties(QWidget* parent = nullptr);
    /// `model` must outlive the widget.
    void setDecoding(DecodingModel& model);
    void showRecord(const NodeRecord& record, const TagStatistics& statistics);

private:
    /// Offers *Decode as* for one payload of the node.
    struct DecodeOffer {
        QPushButton* button = nullptr;
        base::Bytes bytes{};
    };

    void makeOffer(DecodeOffer& offer, const char* name, const QString& text,
                   payload::PayloadRole role);
    void showOffer(DecodeOffer& offer, base::BytesView bytes, const payload::PayloadSchema& schema);
    void showMetadata(const NodeRecord& record, const TagStatistics& statistics);

    QLabel* m_metaTitle;
    /// Shows metadata that has no fields.
    QLabel* m_rawMeta;
    PropertyGrid* m_tags;
    PropertyGrid* m_properties;
    DecodingModel* m_decoding = nullptr;
    DecodeOffer m_metaOffer;
    DecodeOffer m_ackOffer;
};

}  // namespace swimscope::gui
