#pragma once

#include <QDialog>

#include "engine/common/base/bytes.h"
#include "engine/payload/schema.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class MetadataEditor;

/// Changes the metadata of the running local node. The dialog stays open after applyRequested(),
/// until the caller accepts it or reports a failure.
class MetadataDialog final : public QDialog {
    Q_OBJECT

public:
    /// `meta` is the current metadata. See MetadataEditor for `isSerf`.
    MetadataDialog(base::BytesView meta, bool isSerf, QWidget* parent = nullptr);

    void useSchema(const payload::SchemaRef& schema);
    /// Shows why the edit has failed. With `canConfirm`, `text` names risks that the user can
    /// accept until the input changes.
    void showFailure(const QString& text, bool canConfirm);

Q_SIGNALS:
    /// The arguments are those of session::SetMetaCommand.
    void applyRequested(const base::Bytes& meta, bool isConfirmed);

private:
    void apply(bool isConfirmed);
    void setEditable(bool isEditable);
    void showStatus(const QString& text, const char* tone);
    void refresh();

    MetadataEditor* m_editor;
    QLabel* m_status;
    QPushButton* m_confirm;
    QPushButton* m_apply;
};

}  // namespace swimscope::gui
