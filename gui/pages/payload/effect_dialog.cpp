#include "gui/pages/payload/effect_dialog.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

#include "gui/pages/payload/payload_highlighter.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// In pixels at 100% zoom.
constexpr QSize kEffectDialogSize(760, 420);

}  // namespace

EffectDialog::EffectDialog(const QString& subject, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("effectDialog"));
    setWindowTitle(tr("Effect on the application state"));
    setAccessibleName(windowTitle());
    QLabel* title = makeLabel(this, QStringLiteral("effectTitle"), FontRole::Title);
    title->setText(windowTitle());
    QLabel* note = makeParagraph(this, QStringLiteral("effectNote"), FontRole::Small, "secondary");
    note->setText(subject + u' ' +
                  tr("Anything else between the two polls can have changed the state too."));
    m_result = makeWidget<QPlainTextEdit>(this, QStringLiteral("effectResult"));
    m_result->setAccessibleName(tr("Result"));
    m_result->setReadOnly(true);
    m_result->setTabChangesFocus(true);
    m_result->setFont(fontForRole(FontRole::Mono));
    highlightPayload(*m_result, [] { return true; });
    m_again = makeButton(this, QStringLiteral("checkAgainButton"));
    m_again->setText(tr("Check again"));
    QPushButton* close = makeButton(this, QStringLiteral("effectClose"));
    close->setText(tr("Close"));
    makeColumnLayout(this,
                     {title,
                      note,
                      {m_result, 1},
                      makeRowLayout(nullptr, {Stretch{}, m_again, close}, {.spacing = 8})},
                     {.margins = {20, 16, 20, 16}, .spacing = 8});
    resize(scaled(kEffectDialogSize.width()), scaled(kEffectDialogSize.height()));
    connect(m_again, &QPushButton::clicked, this, &EffectDialog::checkRequested);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
}

void EffectDialog::showPolling() {
    m_result->setPlainText(tr("Polling…"));
    setDisabledReason(*m_again, tr("The polls are running"));
}

void EffectDialog::showResult(const QString& text) {
    m_result->setPlainText(text);
    setDisabledReason(*m_again, {});
}

}  // namespace swimscope::gui

#include "moc_effect_dialog.cpp"
