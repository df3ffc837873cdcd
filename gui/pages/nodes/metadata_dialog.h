#pragma once

#include <QDialog>
#include <optional>

#include "engine/app_protocols/event.h"
#include "engine/base/bytes.h"

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;

namespace swimscope::gui {

/// A change of the local node's metadata. Exactly one field is set.
struct MetadataChange {
    /// New raw metadata. Empty metadata restores the default.
    std::optional<base::Bytes> meta = {};
    /// Tags to merge into the current tags. A tag with an empty value is removed.
    std::optional<app_protocols::Tags> tags = {};
};

/// Editor for the local node's tags or raw metadata. The dialog stays open after applyRequested(),
/// until the caller accepts it or calls showError().
class MetadataDialog final : public QDialog {
    Q_OBJECT

public:
    /// `meta` is the current metadata. `isSerf` selects Serf's tag map instead of "k=v k=v" text.
    MetadataDialog(base::BytesView meta, bool isSerf, QWidget* parent = nullptr);

    /// Shows why a command failed and enables the Apply button again.
    void showError(const QString& text);

Q_SIGNALS:
    void applyRequested(const MetadataChange& change);

private:
    enum Format { TagLines, Text, Hex };
    struct Input {
        MetadataChange change = {};
        /// Encoded size in bytes.
        std::size_t size = 0;
        QString error = {};
    };

    QPlainTextEdit& editor(int format) const;
    /// Fills the editors and returns the format that shows `meta` without loss.
    Format loadMetadata(base::BytesView meta);
    Input parseInput() const;
    Input parseTagLines(const QString& text) const;
    void showStatus(const QString& text, const char* tone);
    void refresh();

    const bool m_isSerf;
    /// The current tags, without the automatic `swimscope` tag.
    app_protocols::Tags m_tags;
    QStackedWidget* m_editors;
    QLabel* m_hint;
    QLabel* m_size;
    QLabel* m_status;
    QPushButton* m_apply;
};

}  // namespace swimscope::gui
