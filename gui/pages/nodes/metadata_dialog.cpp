#include "gui/pages/nodes/metadata_dialog.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>

#include "gui/pages/nodes/metadata_editor.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

MetadataDialog::MetadataDialog(base::BytesView meta, bool isSerf, QWidget* parent)
    : QDialog(parent) {
    setObjectName(QStringLiteral("metadataDialog"));
    setWindowTitle(tr("Tags and metadata of the local node"));
    setAccessibleName(windowTitle());
    m_editor = new MetadataEditor(this, QStringLiteral("metadata"), windowTitle(), meta, isSerf);
    m_editor->textEdit().setPlaceholderText(tr("Default metadata"));
    m_status = makeParagraph(this, QStringLiteral("metadataStatus"));
    // This button is apart from Apply, so that a double click cannot accept an unread risk.
    m_confirm = makeButton(this, QStringLiteral("metadataConfirm"));
    m_confirm->setText(tr("Apply anyway"));
    QPushButton* cancel = makeButton(this, QStringLiteral("metadataCancel"));
    cancel->setText(tr("Cancel"));
    m_apply = makeButton(this, QStringLiteral("metadataApply"), "primary");
    m_apply->setText(tr("Apply"));
    m_apply->setDefault(true);
    makeColumnLayout(
        this,
        {makeRowLayout(nullptr, {m_editor->viewBar(), Stretch{}}),
         {m_editor, 1},
         m_status,
         makeRowLayout(nullptr, {m_confirm, Stretch{}, cancel, m_apply}, {.spacing = 8})},
        {.margins = {20, 16, 20, 16}, .spacing = 10});
    setTabOrderFromLayout(*this);
    resize(scaled(600), scaled(340));

    m_editor->textEdit().moveCursor(QTextCursor::End);
    m_editor->textEdit().setFocus();
    connect(m_editor, &PayloadEditor::changed, this, &MetadataDialog::refresh);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_apply, &QPushButton::clicked, this, [this] { apply(/*isConfirmed=*/false); });
    connect(m_confirm, &QPushButton::clicked, this, [this] { apply(/*isConfirmed=*/true); });
    connect(new QShortcut(Qt::CTRL | Qt::Key_Return, this), &QShortcut::activated, m_apply,
            &QPushButton::click);
    refresh();
}

void MetadataDialog::apply(bool isConfirmed) {
    const std::optional<base::Bytes> meta = m_editor->editedBytes();
    if (!meta) {
        accept();
        return;
    }
    // The risks in the result must describe the displayed input.
    setEditable(false);
    m_apply->setEnabled(false);
    m_confirm->hide();
    showStatus(tr("Announcing the change…"), "secondary");
    Q_EMIT applyRequested(*meta, isConfirmed);
}

void MetadataDialog::useSchema(const payload::SchemaRef& schema) {
    m_editor->useSchema({schema, payload::PayloadRole::Meta});
}

void MetadataDialog::showFailure(const QString& text, bool canConfirm) {
    setEditable(true);
    m_editor->textEdit().setFocus();
    m_apply->setEnabled(!canConfirm);
    m_confirm->setVisible(canConfirm);
    showStatus(text, "error");
}

void MetadataDialog::setEditable(bool isEditable) {
    m_editor->setEnabled(isEditable);
    m_editor->viewBar()->setEnabled(isEditable);
}

void MetadataDialog::showStatus(const QString& text, const char* tone) {
    setTextOrHide(*m_status, text);
    setStyleProperty(*m_status, "tone", QLatin1String(tone));
}

void MetadataDialog::refresh() {
    m_confirm->hide();
    showStatus({}, "secondary");
    setDisabledReason(*m_apply, m_editor->error());
}

}  // namespace swimscope::gui

#include "moc_metadata_dialog.cpp"
