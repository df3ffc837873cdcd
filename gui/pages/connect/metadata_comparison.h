#pragma once

#include <QWidget>
#include <map>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/payload/schema.h"
#include "gui/models/common/node_name.h"
#include "gui/widgets/style/type_scale.h"

class QGridLayout;
class QLabel;
class QLineEdit;

namespace swimscope::gui {

/// Shows each metadata field of a peer beside an editor for the local node's value. Metadata
/// without named fields takes one read-only row. The rows never change, so typing moves nothing.
class MetadataComparison final : public QWidget {
    Q_OBJECT

public:
    MetadataComparison(const NodeName& peerName, base::Bytes peerMeta, QWidget* parent);

    /// Applies to metadata that takes one row.
    void useSchema(const payload::SchemaRef& schema);
    void setLocalMetadata(base::BytesView meta);
    /// Shows `error` below the fields until the next setLocalMetadata().
    void showError(const QString& error);
    /// Returns the keys of the peer that the local node lacks.
    const std::vector<std::string>& missingFields() const { return m_missingFields; }
    /// Returns whether typing the displayed values into `initialMeta` gives the local metadata,
    /// apart from the order of the fields.
    bool showsAllChangesTo(base::BytesView initialMeta) const;

Q_SIGNALS:
    void edited(const base::Bytes& meta);

private:
    QLabel* makeCell(const QString& text, int width, FontRole role, const char* tone);
    QLineEdit* addRow(const QString& name, const QString& peerValue);
    void addField(const std::string& key, const std::string& peerValue);
    void showNote(const QString& text, const char* tone);

    const base::Bytes m_peerMeta;
    base::Bytes m_meta;
    QGridLayout* m_grid;
    std::map<std::string, QLineEdit*> m_fields;
    /// Null if the peer has named fields.
    QLineEdit* m_wholeValue = nullptr;
    payload::SchemaRef m_schema;
    QLabel* m_note;
    std::vector<std::string> m_missingFields;
};

}  // namespace swimscope::gui
