#pragma once

#include <QObject>
#include <optional>

#include "engine/payload/field_values.h"
#include "gui/models/logs/payload_text.h"

class QMenu;
class QPlainTextEdit;
class QPushButton;
class QToolButton;
class QWidget;

namespace swimscope::gui {

class DecodingModel;

/// Shows a payload as JSON, text or hex, or its differences from another payload. The owner places
/// toolBar(), editor() and decodeAsButton() in its layout.
class PayloadView final : public QObject {
    Q_OBJECT

public:
    /// `action` is placed next to Copy, unless null. `prefix` starts the object names of the
    /// widgets.
    PayloadView(QWidget* parent, QPushButton* action, const QString& prefix = {});

    /// Makes the controls small, and lets the editor grow to the height of its text.
    void useCompactLayout();
    QWidget* toolBar() const { return m_toolBar; }
    QPlainTextEdit* editor() const { return m_editor; }
    QPushButton* decodeAsButton() const { return m_decodeAs; }
    /// Applies the schema of `model`, which must outlive the view, and offers *Decode as*.
    void setDecoding(DecodingModel& model);
    /// Takes effect with the next payload.
    void setRole(payload::PayloadRole role) { m_role = role; }
    /// Shows `payload`, or `placeholder` if it is empty. With `base`, shows the changes from `base`
    /// to `payload`. Keeps the chosen format while the payloads are of the same kind.
    /// `productId` selects the decoder of a product's message.
    void setPayload(const QByteArray& payload, const QString& placeholder,
                    const std::optional<QByteArray>& base = {}, std::string_view productId = {});
    /// Sets whether a part of the payload is missing from the next one. The copied text then cannot
    /// be sent.
    void setShortened(bool isShortened) { m_isShortened = isShortened; }
    const QByteArray& payload() const { return m_payload; }
    /// Returns a name such as "msgpack", or an empty string if the format is not known.
    QString formatName() const { return m_formatName; }
    /// Adds *Add as column* or *Remove column*, for the table of the view's role.
    void addColumnAction(QMenu& menu, const payload::FieldPath& path);

Q_SIGNALS:
    /// Emitted when formatName() may have changed.
    void decoded();
    /// Lets the owner add its actions to the context menu of a field.
    void fieldMenuAboutToShow(QMenu& menu, const swimscope::payload::LocatedField& field);

private:
    enum Format { Json, Text, Hex };

    payload::PayloadSchema schema() const;
    void decode();
    bool canDecodeAs() const;
    void decodeAs();
    std::optional<payload::LocatedField> findFieldAt(const QPoint& position) const;
    void showContextMenu(const QPoint& position);
    QString format(const QByteArray& bytes, qsizetype start) const;
    QString formatLineDifferences(qsizetype start) const;
    void fitHexToWidth();
    void fitHeightToText();
    void showPayload();
    void copyPayload();

    QWidget* m_toolBar;
    QList<QToolButton*> m_formats;
    QPushButton* m_copy;
    QPlainTextEdit* m_editor;
    QPushButton* m_decodeAs;
    DecodingModel* m_decoding = nullptr;
    payload::PayloadRole m_role = payload::PayloadRole::Message;
    QString m_formatName;
    int m_bytesPerLine = 8;
    QByteArray m_payload;
    bool m_isShortened = false;
    std::string m_productId;
    std::optional<QByteArray> m_base;
    /// The differences from `m_base` by key. Unset unless both payloads are structured.
    std::optional<QString> m_differences;
    std::optional<PayloadJson> m_json;
    std::optional<Format> m_defaultFormat;
};

}  // namespace swimscope::gui
