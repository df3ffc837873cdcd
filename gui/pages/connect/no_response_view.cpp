#include "gui/pages/connect/no_response_view.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

#include "gui/pages/connect/connection_fields.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

// Sizes in pixels at 100% zoom.
constexpr int kNoResponseWidth = 560;
constexpr int kNoResponseDetailsHeight = 112;
constexpr int kNoResponseGlyphSize = 28;

Glyph noResponseGlyph(Banner::Severity severity) {
    switch (severity) {
        case Banner::Severity::Error:
            return Glyph::Error;
        case Banner::Severity::Warning:
            return Glyph::Warning;
        default:
            return Glyph::Info;
    }
}

}  // namespace

NoResponseView::NoResponseView(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("noResponseView"));
    setProperty("panel", QStringLiteral("surface"));
    auto* body = new QWidget;
    auto* column = new QWidget(body);
    m_glyph = new GlyphLabel(Glyph::Info, kNoResponseGlyphSize, column);
    m_title = makeParagraph(column, QStringLiteral("noResponseTitle"), FontRole::Title);
    m_text = makeParagraph(column, QStringLiteral("noResponseText"));
    for (QLabel* label : {m_title, m_text}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_editor = makeWidget<QLineEdit>(column, QStringLiteral("failureEditor"));
    m_retryNote =
        makeParagraph(column, QStringLiteral("noResponseNote"), FontRole::Small, "secondary");
    m_retryNote->setText(tr("Swimscope keeps retrying."));
    m_toggle = makeButton(column, QStringLiteral("noResponseToggle"), "link");
    m_details = makeWidget<QPlainTextEdit>(column, QStringLiteral("noResponseDetails"));
    m_details->setProperty("role", QStringLiteral("field"));
    m_details->setFont(fontForRole(FontRole::Mono));
    m_details->setReadOnly(true);
    m_details->setTabChangesFocus(true);
    m_details->setAccessibleName(tr("Details"));
    setScaledHeight(*m_details, kNoResponseDetailsHeight);
    m_editorRow = makeRowLayout(nullptr, {{m_editor, 1}}, {.spacing = 8});
    m_editorRow->setAlignment(Qt::AlignLeft);
    m_buttonRow = makeRowLayout(nullptr, {m_toggle, Stretch{}}, {.spacing = 8});
    makeColumnLayout(column,
                     {Stretch{},
                      {m_glyph, 0, Qt::AlignLeft},
                      m_title,
                      m_text,
                      m_editorRow,
                      m_buttonRow,
                      m_details,
                      m_retryNote,
                      Stretch{}},
                     {.spacing = 12});
    // The column takes the width before the margins do.
    makeRowLayout(body, {Stretch{}, {column, 100}, Stretch{}}, {.margins = {16, 16, 16, 48}});
    makeColumnLayout(this, {makeScrollArea(this, QStringLiteral("noResponseScroll"), body)});

    const auto limitWidth = [column] { column->setMaximumWidth(scaled(kNoResponseWidth)); };
    connect(&Zoom::instance(), &Zoom::changed, this, limitWidth);
    limitWidth();
    connect(m_toggle, &QPushButton::clicked, this,
            [this] { setDetailsVisible(m_details->isHidden()); });
    connect(m_editor, &QLineEdit::textEdited, this, &NoResponseView::edited);
    connect(m_editor, &QLineEdit::returnPressed, this, &NoResponseView::retryRequested);
    m_toggle->hide();
    setDetailsVisible(false);
}

void NoResponseView::setMessage(const Banner::Message& message, bool isRetrying) {
    m_retryNote->setVisible(isRetrying);
    if (message == m_message) {
        return;
    }
    m_message = message;
    setAccessibleName((message.title + QLatin1Char(' ') + message.text).trimmed());
    m_glyph->setGlyph(noResponseGlyph(message.severity));
    setTextOrHide(*m_title, message.title);
    setTextOrHide(*m_text, message.text);
    m_details->setPlainText(message.details);
    m_toggle->setVisible(!message.details.isEmpty());
    if (message.details.isEmpty()) {
        setDetailsVisible(false);
    }
}

void NoResponseView::setEditedField(std::optional<ConnectionForm::Field> field,
                                    const ConnectionSettings& settings) {
    m_editor->setVisible(field.has_value());
    if (m_editedField == field) {
        return;
    }
    m_editedField = field;
    const bool isKey = field == ConnectionForm::Field::Keys;
    m_editor->setText({});
    m_editor->setEchoMode(isKey ? QLineEdit::Password : QLineEdit::Normal);
    if (!field) {
        return;
    }
    if (isKey) {
        m_editor->setPlaceholderText(tr("Gossip key (base64)"));
        m_editor->setText(formatKeys(settings.keys));
    } else if (field == ConnectionForm::Field::Label) {
        m_editor->setPlaceholderText(tr("Label"));
        m_editor->setText(QString::fromStdString(settings.label));
    } else if (settings.kube()) {
        m_editor->setPlaceholderText(tr("Kubernetes target"));
        m_editor->setText(QString::fromStdString(settings.kube()->target));
    } else {
        m_editor->setPlaceholderText(tr("Address of a node"));
        m_editor->setText(formatSeeds(settings.seeds));
    }
    m_editor->setAccessibleName(m_editor->placeholderText());
    // The address is not selected, so that a pasted key cannot replace it.
    if (isKey) {
        m_editor->selectAll();
    }
    if (!isHidden()) {
        m_editor->setFocus();
    }
}

QString NoResponseView::applyEdit(ConnectionSettings& settings) const {
    if (m_editedField == ConnectionForm::Field::Keys) {
        const auto keys = parseKeys(m_editor->text());
        settings.keys = keys.value;
        settings.keyFile.clear();
        settings.encrypted = !keys.value.empty();
        return keys.error;
    }
    if (m_editedField == ConnectionForm::Field::Label) {
        settings.label = m_editor->text().toStdString();
        return validateLabel(m_editor->text());
    }
    if (settings.kube()) {
        settings.kube()->target = m_editor->text().trimmed().toStdString();
        return {};
    }
    const auto seeds = parseSeeds(m_editor->text());
    settings.seeds = seeds.value;
    if (seeds.value.empty() && seeds.error.isEmpty()) {
        return tr("Enter the address of any node in the cluster");
    }
    return seeds.error;
}

bool NoResponseView::isEdited() const {
    return m_editor->isModified();
}

void NoResponseView::setEditInvalid(bool isInvalid) {
    setStyleProperty(*m_editor, "validity", QLatin1String(isInvalid ? "wrong" : ""));
}

void NoResponseView::focusEditor() {
    if (!m_editor->isHidden()) {
        m_editor->setFocus();
    }
}

void NoResponseView::addButton(const char* name, QAction& action) {
    QToolButton* button = makeToolButton(this, QStringLiteral("noResponse") + QLatin1String(name),
                                         Qt::ToolButtonTextOnly);
    bindButton(*button, action);
    if (m_editorRow->count() == 1) {
        m_editorRow->addWidget(button);
    } else {
        m_buttonRow->insertWidget(m_buttonRow->indexOf(m_toggle), button);
    }
    connect(&action, &QAction::changed, button,
            [button, &action] { button->setVisible(action.isVisible()); });
    setTabOrderFromLayout(*this);
}

void NoResponseView::setDetailsVisible(bool visible) {
    m_details->setVisible(visible);
    m_toggle->setText(visible ? tr("Hide details") : tr("Show details"));
}

}  // namespace swimscope::gui

#include "moc_no_response_view.cpp"
