#pragma once

#include <QMenu>
#include <string>

#include "engine/payload/schema.h"

namespace swimscope::gui {

/// Lists the message types of a schema: first those that are assigned to messages, and then all.
class NewMessageMenu final : public QMenu {
    Q_OBJECT

public:
    explicit NewMessageMenu(QWidget* parent);
    void setSchema(payload::SchemaRef schema) { m_schema = std::move(schema); }

Q_SIGNALS:
    /// `text` is the notation of the chosen type with its fields.
    void messageChosen(const std::string& text);

private:
    void fill();
    void addType(QMenu& menu, const QString& text, const payload::MessageType& type,
                 std::optional<std::uint8_t> typeByte);

    payload::SchemaRef m_schema;
};

}  // namespace swimscope::gui
