#include "gui/widgets/confirm_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <algorithm>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kQuestionWidth = 420;
constexpr int kMaxCommandLines = 16;
/// Height of the border and the padding around the command, in pixels.
constexpr int kCommandInset = 18;

QLabel* setWrappedText(QLabel* label, const QString& text) {
    label->setText(text);
    label->setWordWrap(true);
    // A long word must not be cut off. A word on its own line, such as the fingerprint of a host
    // key, must not wrap at a slash either.
    int width = label->minimumSizeHint().width();
    static const QRegularExpression singleWord(QStringLiteral("^[!-~]+$"));
    for (const QString& line : text.split(QLatin1Char('\n')).filter(singleWord)) {
        width = std::max(width, label->fontMetrics().horizontalAdvance(line + QLatin1Char(' ')));
    }
    label->setMinimumWidth(std::clamp(width, kQuestionWidth, 2 * kQuestionWidth));
    label->setVisible(!text.isEmpty());
    return label;
}

/// A label cannot wrap inside a word, so it could cut off the end of a command.
QWidget* makeCommandView(QWidget* parent, const QString& command) {
    auto* view = makeWidget<QPlainTextEdit>(parent, QStringLiteral("confirmCommand"));
    view->setProperty("role", QStringLiteral("field"));
    view->setFont(fontForRole(FontRole::Mono));
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->setWordWrapMode(QTextOption::WrapAnywhere);
    view->setPlainText(command);
    view->setAccessibleName(ConfirmDialog::tr("Command"));
    const QFontMetrics metrics(view->font());
    const int lines = metrics.horizontalAdvance(command) / (kQuestionWidth - 3 * kCommandInset) + 1;
    view->setFixedHeight(std::min(lines, kMaxCommandLines) * (metrics.lineSpacing() + 1) +
                         kCommandInset);
    return view;
}

}  // namespace

ConfirmDialog::ConfirmDialog(const Confirmation& question, QWidget* parent)
    : QDialog(parent), m_requiredInput(question.requiredInput) {
    setObjectName(QStringLiteral("confirmDialog"));
    setWindowTitle(question.title);
    setAccessibleName(question.title);
    m_textLayout = makeColumnLayout(
        nullptr,
        {setWrappedText(makeLabel(this, QStringLiteral("confirmMessage"), FontRole::Title),
                        question.message),
         setWrappedText(makeLabel(this, QStringLiteral("confirmDetail"), FontRole::Body,
                                  question.footnote.isEmpty() ? "secondary" : nullptr),
                        question.detail)},
        {.spacing = 8});
    if (!question.footnote.isEmpty()) {
        m_textLayout->addWidget(setWrappedText(
            makeLabel(this, QStringLiteral("confirmFootnote"), FontRole::Small, "secondary"),
            question.footnote));
    }
    if (!question.command.isEmpty()) {
        m_textLayout->insertWidget(1, makeCommandView(this, question.command));
    }
    auto* cancel = makeButton(this, QStringLiteral("confirmCancel"));
    cancel->setText(question.confirmLabel.isEmpty() ? tr("Close") : tr("Cancel"));
    if (!question.cancelLabel.isEmpty()) {
        cancel->setText(question.cancelLabel);
    }
    const bool isRed = question.isDangerous && !question.asksForSecret;
    m_confirmButton = makeButton(this, QStringLiteral("confirmDo"), isRed ? "danger" : "primary");
    m_confirmButton->setText(question.confirmLabel);
    m_confirmButton->setVisible(!question.confirmLabel.isEmpty());
    if (!question.requiredInput.isEmpty()) {
        const QString request = tr("Type “%1” to confirm").arg(question.requiredInput);
        m_textLayout->addWidget(setWrappedText(
            makeLabel(this, QStringLiteral("confirmTypeLabel"), FontRole::Body), request));
        m_input = makeWidget<QLineEdit>(this, QStringLiteral("confirmTyped"));
        m_input->setAccessibleName(request);
        m_textLayout->addWidget(m_input);
        updateConfirmButton();
        connect(m_input, &QLineEdit::textChanged, this, [this, cancel](const QString& text) {
            updateConfirmButton();
            // Typing the name is confirmation enough, so the confirm button becomes the
            // default.
            (text == m_requiredInput ? m_confirmButton : cancel)->setDefault(true);
        });
    } else if (question.asksForSecret) {
        m_input = makeWidget<QLineEdit>(this, QStringLiteral("confirmSecret"));
        m_input->setEchoMode(QLineEdit::Password);
        m_input->setAccessibleName(question.detail);
        m_textLayout->addWidget(m_input);
    }
    const Glyph glyph = question.asksForSecret ? Glyph::Info : Glyph::Warning;
    auto* top = makeRowLayout(
        nullptr, {{new GlyphLabel(glyph, 20, this), 0, Qt::AlignTop}, {m_textLayout, 1}},
        {.spacing = 12});
    auto* footer = makeRowLayout(nullptr, {Stretch{}, cancel, m_confirmButton}, {.spacing = 8});
    makeColumnLayout(this, {top, footer}, {.margins = {20, 16, 20, 16}, .spacing = 16});
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_confirmButton, &QPushButton::clicked, this, &QDialog::accept);
    // Cancel is the default so that pressing Enter cannot confirm by accident.
    (question.asksForSecret ? m_confirmButton : cancel)->setDefault(true);
    if (m_input) {
        m_input->setFocus();
    } else {
        cancel->setFocus();
    }
    if (!question.alternativeLabel.isEmpty()) {
        addAlternative(*footer, question.alternativeLabel);
    }
}

void ConfirmDialog::addAlternative(QLayout& footer, const QString& label) {
    QPushButton* button = makeButton(this, QStringLiteral("confirmAlternative"), "primary");
    button->setText(label);
    footer.addWidget(button);
    button->setDefault(true);
    button->setFocus();
    connect(button, &QPushButton::clicked, this, [this] { done(kAlternativeResult); });
}

void ConfirmDialog::addForm(QWidget* form) {
    constexpr int kAfterDetail = 2;
    m_textLayout->insertWidget(kAfterDetail, form);
    setTabOrderFromLayout(*this);
}

void ConfirmDialog::focusConfirmButton() {
    m_confirmButton->setFocus(Qt::TabFocusReason);
}

void ConfirmDialog::setBlockReason(const QString& reason) {
    m_blockReason = reason;
    updateConfirmButton();
}

void ConfirmDialog::updateConfirmButton() {
    QString reason = m_blockReason;
    if (reason.isEmpty() && !m_requiredInput.isEmpty() && input() != m_requiredInput) {
        reason = tr("Type “%1” to confirm").arg(m_requiredInput);
    }
    m_confirmButton->setEnabled(reason.isEmpty());
    m_confirmButton->setToolTip(reason);
}

QString ConfirmDialog::input() const {
    return m_input != nullptr ? m_input->text() : QString();
}

bool ConfirmDialog::confirm(const Confirmation& question, QWidget* parent) {
    return ConfirmDialog(question, parent).exec() == QDialog::Accepted;
}

void ConfirmDialog::showError(QWidget& parent, const QString& title, const QString& reason) {
    confirm({title, title, reason, {}, {}}, &parent);
}

}  // namespace swimscope::gui

#include "moc_confirm_dialog.cpp"
