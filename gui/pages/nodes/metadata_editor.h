#pragma once

#include <optional>

#include "engine/node/app_protocols/event.h"
#include "gui/pages/console/payload_editor.h"

namespace swimscope::gui {

/// Editor for the local node's metadata or ack payload, before and after the join. It shows Serf's
/// tag map as "key=value" lines, and anything else in the views of PayloadEditor.
class MetadataEditor final : public PayloadEditor {
    Q_OBJECT

public:
    /// `isSerf` is true if the peers read `initial` as Serf's tags.
    MetadataEditor(QWidget* parent, const QString& name, const QString& title,
                   base::BytesView initial, bool isSerf);

    /// Shows the initial payload with the field names of `schema`. Call it before any edit.
    void useSchema(const payload::PayloadSchema& schema);
    /// Replaces the input, as an edit by the user does.
    void setBytes(const base::Bytes& bytes);
    /// Returns at most 512 bytes, or nullopt if the input is unchanged or invalid.
    std::optional<base::Bytes> editedBytes() const;
    /// Returns why the input is invalid, or an empty string.
    QString error() const { return m_input.error; }

private:
    struct Input {
        base::Bytes bytes{};
        QString error{};
    };

    /// Shows the tags as lines, unless the lines would not encode to the same bytes.
    bool loadTags();
    Input encodeTagLines(const QString& text) const;
    void validate();

    const base::Bytes m_initial;
    /// The `swimscope` tag, which the lines omit.
    app_protocols::Tags m_hiddenTags;
    bool m_hasTagLines = false;
    Input m_input;
};

}  // namespace swimscope::gui
