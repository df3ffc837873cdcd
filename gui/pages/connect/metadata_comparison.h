#pragma once

#include <QStringList>
#include <QTableWidget>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Shows the decoded metadata of a peer beside that of the local node, and marks the fields that
/// the local node lacks. Metadata without named fields takes one row.
class MetadataComparison final : public QTableWidget {
    Q_OBJECT

public:
    MetadataComparison(const NodeName& peerName, base::Bytes peerMeta, QWidget* parent);

    void setLocalMetadata(base::BytesView meta);
    /// Returns the keys of the peer that the local node lacks.
    const std::vector<std::string>& missingFields() const { return m_missingFields; }

private:
    void addFormatRowIfDifferent(base::BytesView meta);
    void addRow(const QStringList& texts);

    const base::Bytes m_peerMeta;
    std::vector<std::string> m_missingFields;
};

}  // namespace swimscope::gui
