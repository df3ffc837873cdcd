#include "gui/pages/console/composer_form.h"

#include <QComboBox>
#include <QPlainTextEdit>
#include <QPushButton>

#include "gui/pages/console/payload_editor.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// In pixels at 100% zoom. The form wraps if less width remains for the payload.
constexpr int kMinPayloadWidth = 160;

}  // namespace

ComposerForm::ComposerForm(const Fields& fields, QWidget* parent)
    : QWidget(parent), m_delivery(fields.delivery), m_editor(fields.editor) {
    setObjectName(QStringLiteral("composerForm"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeButtons();
    m_addressRow = makeRowLayout(nullptr, {m_delivery, {fields.recipients, 1}, {fields.name, 1}},
                                 {.spacing = 8});
    // A broadcast has no field that would push the buttons of this row to the right.
    m_addressRow->addStretch();
    m_addressRow->setAlignment(Qt::AlignBottom);
    m_payloadRow = makeRowLayout(nullptr, {{m_editor, 1}}, {.spacing = 8});
    m_rows = makeRowLayout(this, {m_addressRow, {m_payloadRow, 1}}, {.spacing = 8});
    onWidgetEvents(*this, {QEvent::Resize, QEvent::LayoutRequest}, [this] { updateWrapping(); });
    onWidgetEvents(m_editor->textEdit(), {QEvent::Resize, QEvent::FontChange},
                   [this] { refreshPlaceholder(); });
}

void ComposerForm::makeButtons() {
    m_expand =
        makeButton(this, QStringLiteral("expandEditorButton"), nullptr, QStringLiteral("expand"));
    m_expand->setCheckable(true);
    m_expand->setAccessibleName(tr("Expand the editor"));
    m_expand->setToolTip(tr("Expand the editor. Enter then adds a line, and Ctrl+Enter sends."));
    connect(m_expand, &QPushButton::toggled, this, [this](bool isChecked) {
        m_editor->setExpanded(isChecked);
        refreshPlaceholder();
        Q_EMIT toggled(isChecked);
    });
    connect(m_expand, &QPushButton::clicked, &m_editor->textEdit(),
            qOverload<>(&QWidget::setFocus));

    m_newMessage =
        makeButton(this, QStringLiteral("newMessageButton"), nullptr, QStringLiteral("plus"));
    m_newMessage->setAccessibleName(tr("New message"));
    m_newMessage->setToolTip(tr("New message with the fields of a protobuf type"));
    m_newMessage->hide();

    m_showSaved = makeButton(this, QStringLiteral("savedMessagesButton"), nullptr,
                             QStringLiteral("bookmark"));

    m_showOptions = makeButton(this, QStringLiteral("payloadOptionsButton"), nullptr,
                               QStringLiteral("settings"));
    m_showOptions->setCheckable(true);
    m_showOptions->setAccessibleName(tr("Format and options"));
    m_showOptions->setToolTip(m_showOptions->accessibleName());
    connect(m_showOptions, &QPushButton::toggled, this, &ComposerForm::toggled);

    for (QPushButton* button : {m_newMessage, m_expand, m_showOptions, m_showSaved}) {
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    }
    // The height of a button without text does not follow the font.
    onWidgetEvents(*m_showOptions, {QEvent::Resize}, [this] {
        for (QPushButton* button : {m_newMessage, m_expand, m_showSaved}) {
            button->setFixedHeight(m_showOptions->sizeHint().height());
        }
    });
}

void ComposerForm::expand() {
    m_expand->setChecked(true);
}

bool ComposerForm::isExpanded() const {
    return m_expand->isChecked();
}

/// Omits the shortcut in a narrow field, where Qt would wrap and clip the placeholder.
void ComposerForm::refreshPlaceholder() {
    QPlainTextEdit& field = m_editor->textEdit();
    const QString text =
        isExpanded() ? tr("Payload (Ctrl+Enter sends)") : tr("Payload (Enter sends)");
    const double available = field.contentsRect().width() - 2 * field.document()->documentMargin();
    const bool fits = field.fontMetrics().horizontalAdvance(text) <= available;
    field.setPlaceholderText(fits ? text : tr("Payload"));
}

void ComposerForm::updateWrapping() {
    // Beside a document, the buttons would leave an empty column.
    QBoxLayout* buttonRow = m_editor->isDocument() ? m_addressRow : m_payloadRow;
    QBoxLayout* otherRow = m_editor->isDocument() ? m_payloadRow : m_addressRow;
    int buttonWidth = 0;
    for (QPushButton* button : {m_newMessage, m_expand, m_showOptions, m_showSaved}) {
        buttonWidth += button->isHidden() ? 0 : button->sizeHint().width();
        if (buttonRow->indexOf(button) < 0) {
            otherRow->removeWidget(button);
            buttonRow->addWidget(button, 0, Qt::AlignBottom | Qt::AlignRight);
        }
    }
    // QComboBox caches the minimum width of its first items.
    m_delivery->setMaximumWidth(m_delivery->sizeHint().width());
    const int addressWidth = m_addressRow->sizeHint().width();
    const bool fits = width() - addressWidth - buttonWidth >= scaled(kMinPayloadWidth);
    m_rows->setDirection(fits && !m_editor->isDocument() ? QBoxLayout::LeftToRight
                                                         : QBoxLayout::TopToBottom);
}

}  // namespace swimscope::gui

#include "moc_composer_form.cpp"
