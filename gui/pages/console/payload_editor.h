#pragma once

#include <QFrame>
#include <QMap>
#include <QTextDocument>
#include <functional>
#include <memory>
#include <optional>

#include "engine/payload/payload_source.h"
#include "gui/pages/console/payload_file.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QTimer;
class QToolButton;

namespace swimscope::gui {

/// Editor for a payload as text, hex, JSON or a file, with a line for an error.
///
/// The editor stores the bytes, and a view only displays them. The bytes change if the user edits
/// the text, the type byte or the encoding of JSON, or selects, changes or removes a file. A view
/// that cannot represent the bytes is disabled. Invalid input has no bytes, so it disables the
/// other views.
///
/// With useFieldNotation(), text that names its format is encoded as it states, in every view. The
/// Text view and a file are read as `send` reads its input. A sample makes the Text view literal,
/// and a checkbox the file.
class PayloadEditor : public QFrame {
    Q_OBJECT

public:
    /// `name` is the prefix of the object names, and `title` is the accessible name.
    PayloadEditor(QWidget* parent, const QString& name, const QString& title);
    QPlainTextEdit& textEdit() const { return *m_text; }
    /// Returns the buttons that select the view, which the parent adds to its layout.
    QWidget* viewBar() const { return m_viewBar; }
    /// Makes the editor as high as its text, up to a few lines, and moves the type byte and the
    /// encoding to viewBar().
    void useInlineLayout();
    /// Shows the tree of a payload instead of its outer form, and accepts self-contained text.
    void useFieldNotation() { m_usesFieldNotation = true; }
    /// Encodes the input again with the field names of `schema`.
    void setSchema(payload::PayloadSchema schema);
    const payload::PayloadSchema& schema() const { return m_schema; }
    /// Lets the inline layout grow to a third of the window, and indents a received payload.
    void setExpanded(bool isExpanded);
    /// Returns true if the editor needs its own row: for a file, or while it is expanded.
    bool isDocument() const;
    QString viewName() const;
    /// Returns true if the shown format or its types were guessed from received bytes. The context
    /// menu offers the alternatives.
    bool isGuess() const;
    /// Returns a warning if an edit has changed the size of a field in that notation.
    QString describeResizedField() const { return m_content.warning; }
    /// Returns true if an option that viewName() does not name changes the bytes. The type byte is
    /// the only such option.
    bool hasEncodingOptions() const;
    /// Returns the payload, or nullopt if the input is invalid. inputError() then gives the reason.
    /// `now()` is the time of this call.
    std::optional<QByteArray> payload() const;
    QString inputError() const;
    /// Shows `bytes` in the most readable view.
    void setPayload(const QByteArray& bytes);
    /// Like setPayload(), but Undo restores the previous text and its format. Undo and Redo of this
    /// step also call `onUndo` and `onRedo`, which must not change the payload.
    ///
    /// If the editor is empty or shows a file, there is no text to restore. This function then
    /// equals setPayload(): it clears the undo history, and neither callback is ever called.
    void replacePayload(const QByteArray& bytes, std::function<void()> onUndo,
                        std::function<void()> onRedo);
    /// Like replacePayload(), for input that need not be valid.
    void replaceInput(
        const payload::PayloadSource& source, std::function<void()> onUndo = [] {},
        std::function<void()> onRedo = [] {});
    /// Returns true if input() has `now()`, which its bytes would lose.
    bool usesSendTime() const { return m_content.usesSendTime; }
    /// Returns the input with its format. Nullopt for a file.
    const std::optional<payload::PayloadSource>& input() const { return m_content.source; }
    void setInput(const payload::PayloadSource& source);
    /// Removes the text or the file, and keeps the format.
    void clear();
    /// Takes the payload from a regular file. payload() returns its content at the time of the
    /// call.
    void loadFile(const QString& path);
    /// Shows `text` below the payload. `highlighted` selects the error color.
    void setError(const QString& text, bool highlighted);

Q_SIGNALS:
    void changed();

protected:
    /// Hides the views and the type byte, for text that a subclass encodes.
    void useTextOnly();

private:
    enum View { Text, Hex, Json, File, ViewCount };
    using Source = payload::PayloadSource;

    struct Content {
        QByteArray bytes{};
        QString error{};
        /// The input as last edited, which its view restores. Unset for a file.
        std::optional<Source> source{};
        QString warning{};
        /// The format that the text itself names.
        std::optional<Source::Syntax> namedSyntax{};
        /// The position of the error in the text, in bytes.
        std::optional<std::size_t> errorOffset{};
        bool usesSendTime = false;
    };

    static View viewOf(const Source& source);
    Content encodeInput(const Source& input) const;
    /// Returns true if the text overrides the view, the encoding and the type byte.
    bool showsNamedFormat() const;
    void showContextMenu(const QPoint& position);
    /// Returns true if the controls add a format or a type byte to the text.
    bool addsEncoding() const;
    QString addFormatToCopy(const QString& text) const;
    /// Keeps plain text or JSON from inheriting the encoding of the received message that it
    /// replaces. Returns false for an ordinary paste.
    bool pasteAsNewPayload(const QString& text);
    /// Shows another source of the same bytes.
    void showReading(const Source& source);
    /// Like showReading(), as a step that Undo reverts.
    void decodeAs(const Source& source);
    /// Shows `content`, which must have a source, as a step that Undo reverts. `companion` becomes
    /// a part of that step, and can be null.
    void replaceContent(const Content& content, std::unique_ptr<QAbstractUndoItem> companion);
    /// Removes the readings of undone steps once a new edit has made their Redo impossible.
    void discardAbandonedReadings();
    /// Returns the form in which the editor shows an unedited source.
    Source prepareSource(const Source& source) const;
    QWidget* makeTextPane(const QString& name, const QString& title);
    QWidget* makeFilePane(const QString& name);
    void makeViewBar(const QString& name, const QString& title);
    void fitHeightToText();
    void chooseFile();
    void removeFile();
    /// Shows the current content of the file.
    void showFile();
    void pollFile();
    void selectView(View view);
    /// Returns nullopt if `view` cannot represent the payload.
    std::optional<Source> findSource(View view) const;
    /// Returns why `view` cannot be selected, or an empty string if it can.
    QString checkView(View view) const;
    static QString describeUnfitView(View view);
    void showSource(const Source& source);
    /// Updates everything except the text.
    void showEncoding(const Source& source);
    Source readSource() const;
    void applyEdit();
    void markError(std::optional<std::size_t> offset);
    void refresh();

    QWidget* m_viewBar;
    QList<QToolButton*> m_viewButtons;
    QWidget* m_textPane;
    QPlainTextEdit* m_text;
    QWidget* m_encodingPane;
    QLineEdit* m_typeByte;
    QComboBox* m_encoding;
    QWidget* m_filePane;
    QLabel* m_fileLabel;
    QCheckBox* m_sendFileAsText;
    QTimer* m_fileTimer;
    QLabel* m_errorLabel;

    payload::PayloadSchema m_schema;
    View m_view = Text;
    /// The state of the text pane, to which an edit is compared.
    Source m_shown;
    Content m_content;
    Content m_contentBeforeFile;
    /// Set while the view is File.
    std::unique_ptr<PayloadFile> m_file;
    /// The contents before and after each replaceContent(), by their position in the undo history.
    /// Undo and Redo restore only their text.
    QMap<int, Content> m_readings;
    /// The position in the undo history after the last completed change of the text.
    int m_undoPosition = 0;
    bool m_isTextOnly = false;
    bool m_usesFieldNotation = false;
    bool m_isExpanded = false;
};

}  // namespace swimscope::gui
