#pragma once

#include <QObject>
#include <optional>

#include "gui/models/logs/payload_text.h"

class QPlainTextEdit;
class QPushButton;
class QToolButton;
class QWidget;

namespace swimscope::gui {

/// Shows a payload as JSON, text or hex, or its differences from another payload. The owner places
/// toolBar() and editor() in its layout.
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
    /// Shows `payload`, or `placeholder` if it is empty. With `base`, shows the changes from `base`
    /// to `payload`. Keeps the chosen format while the payloads are of the same kind.
    /// `productId` selects the decoder of a product's message.
    void setPayload(const QByteArray& payload, const QString& placeholder,
                    const std::optional<QByteArray>& base = {}, std::string_view productId = {});
    /// Sets whether a part of the payload is missing. The copied text then cannot be sent.
    void setShortened(bool isShortened) { m_isShortened = isShortened; }
    const QByteArray& payload() const { return m_payload; }
    /// Returns a name such as "msgpack", or an empty string if the format is not known.
    QString formatName() const { return m_json ? m_json->format : QString(); }

private:
    enum Format { Json, Text, Hex };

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
