#pragma once

#include <QDialog>
#include <QThreadPool>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/payload/schema.h"

class QLabel;
class QListWidget;
class QPlainTextEdit;
class QPushButton;
class QTreeWidget;

namespace swimscope::gui {

class DecodingModel;

/// Lists the protobuf files and the assigned types, and suggests the types that fit one payload. It
/// assigns a type only when the user applies one.
class DecodeAsDialog final : public QDialog {
    Q_OBJECT

public:
    /// Without `bytes`, the dialog has no suggestions.
    DecodeAsDialog(DecodingModel& model, base::BytesView bytes, payload::PayloadRole role,
                   QWidget* parent);
    /// Shows a dialog that deletes itself.
    static void openFor(DecodingModel& model, base::BytesView bytes, payload::PayloadRole role,
                        QWidget& parent);

private:
    struct Suggestion {
        std::string assignment;
        QStringList cells;
        base::BytesView content;
        const payload::MessageType* type = nullptr;
    };

    QLayout* makeChoices();
    QLayout* makeSuggestions();
    void removeChoice();
    void showChoices();
    void findSuggestions();
    void showSuggestions(std::vector<Suggestion> suggestions);
    void showPreview();
    void apply();

    DecodingModel& m_model;
    const base::Bytes m_bytes;
    const payload::PayloadRole m_role;
    QListWidget* m_choices;
    QPushButton* m_remove;
    QLabel* m_problems;
    QWidget* m_suggestionPane;
    QLabel* m_hint;
    QTreeWidget* m_list;
    QPlainTextEdit* m_preview;
    QPushButton* m_apply;
    /// The schema into which `m_suggestions` point.
    payload::SchemaRef m_schema;
    std::vector<Suggestion> m_suggestions;
    /// Declared last, so that its destructor waits for the worker first.
    QThreadPool m_worker;
};

/// Returns true unless `bytes` is empty or clearly has another format.
bool mayBeProtobuf(base::BytesView bytes, const payload::PayloadSchema& schema);

}  // namespace swimscope::gui
