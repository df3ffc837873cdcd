#include "gui/pages/diagnosis_panel.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kMaxDumpBytes = 128;

/// Wraps the label's text and makes it selectable for copying.
void makeSelectable(QLabel& label) {
    label.setWordWrap(true);
    label.setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
}

}  // namespace

DiagnosisPanel::DiagnosisPanel(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("verdictPanel"));
    setProperty("panel", QStringLiteral("verdict"));
    auto* header = makeWidget<QFrame>(this, QStringLiteral("verdictHead"));
    m_glyph = new GlyphLabel(Glyph::Info, 18, header);
    m_summary = makeLabel(header, QStringLiteral("verdictMessage"), FontRole::Heading);
    m_advice = makeLabel(header, QStringLiteral("verdictFix"));
    makeSelectable(*m_summary);
    makeSelectable(*m_advice);
    m_toggle = makeButton(header, QStringLiteral("verdictToggle"), "link");
    auto* textLayout = makeColumnLayout(
        nullptr, {m_summary, m_advice, {m_toggle, 0, Qt::AlignLeft}}, {.spacing = 2});
    m_buttonLayout = makeRowLayout(nullptr, {}, {.spacing = 8});
    auto* line =
        makeRowLayout(header, {{m_glyph, 0, Qt::AlignTop}, {textLayout, 1}, m_buttonLayout},
                      {.margins = {12, 8, 12, 8}, .spacing = 12});
    line->setAlignment(m_buttonLayout, Qt::AlignTop);
    m_body = makePanel(this, QStringLiteral("verdictBody"), "verdictBody");
    auto* grid = new QGridLayout(m_body);
    grid->setContentsMargins(12, 8, 12, 8);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(6);
    grid->setColumnStretch(1, 1);
    m_evidenceName =
        makeLabel(m_body, QStringLiteral("verdictSeenName"), FontRole::Small, "secondary");
    m_evidence = makeValueLabel("verdictEvidence", false);
    m_bytesName =
        makeLabel(m_body, QStringLiteral("verdictBytesName"), FontRole::Small, "secondary");
    m_bytes = makeValueLabel("verdictBytes", true);
    grid->addWidget(m_evidenceName, 0, 0, Qt::AlignTop);
    grid->addWidget(m_evidence, 0, 1);
    grid->addWidget(m_bytesName, 1, 0, Qt::AlignTop);
    grid->addWidget(m_bytes, 1, 1);
    makeColumnLayout(this, {header, m_body}, {.margins = {1, 1, 1, 1}});
    connect(m_toggle, &QPushButton::clicked, this,
            [this] { setEvidenceVisible(!m_evidenceVisible); });
    refresh();
}

QLabel* DiagnosisPanel::makeValueLabel(const char* name, bool bytes) {
    QLabel* label =
        makeLabel(m_body, QLatin1String(name), bytes ? FontRole::Mono : FontRole::Small);
    makeSelectable(*label);
    return label;
}

void DiagnosisPanel::showDiagnosis(const diagnosis::EndpointDiagnosis& finding) {
    const QString summary = translatePhrase(finding.text);
    const bool joins = finding.inbound != diagnosis::InboundStatus::Closed;
    if (finding.isHealthy() && joins) {
        showSummary(int(Glyph::Ok), "ok", summary);
    } else if (finding.responds) {
        showSummary(int(Glyph::Warning), "warning", summary);
    } else {
        showSummary(int(Glyph::Error), "error", summary);
    }
    QStringList rest{translatePhrase(finding.joinAdvice), translatePhrase(finding.advice)};
    rest.removeAll(QString());
    setTextOrHide(*m_advice, rest.join(QLatin1Char('\n')));
    m_evidence->setText(translatePhrase(finding.evidence).join(QLatin1Char('\n')));
    m_bytes->setText(TextFormat::hex(finding.bytes, kMaxDumpBytes));
    m_hasEvidence = !finding.evidence.empty() || !finding.bytes.empty();
    setAccessibleDescription(m_advice->text());
    refresh();
}

void DiagnosisPanel::showProgress(const QString& summary) {
    showSummary(int(Glyph::Info), "info", summary);
}

void DiagnosisPanel::showError(const QString& summary) {
    showSummary(int(Glyph::Error), "error", summary);
}

void DiagnosisPanel::showSummary(int glyph, const char* banner, const QString& summary) {
    m_glyph->setGlyph(static_cast<Glyph>(glyph));
    setStyleProperty(*findChild<QFrame*>(QStringLiteral("verdictHead")), "banner",
                     QLatin1String(banner));
    m_summary->setText(summary);
    m_advice->clear();
    m_advice->hide();
    m_hasEvidence = false;
    setAccessibleDescription({});
    refresh();
}

void DiagnosisPanel::setEvidenceVisible(bool visible) {
    m_evidenceVisible = visible;
    refresh();
}

void DiagnosisPanel::refresh() {
    m_evidenceName->setText(tr("Evidence"));
    m_bytesName->setText(tr("Bytes"));
    m_toggle->setText(m_evidenceVisible ? tr("Hide evidence") : tr("Show evidence"));
    m_toggle->setVisible(m_hasEvidence);
    m_body->setVisible(m_hasEvidence && m_evidenceVisible);
    m_bytesName->setVisible(!m_bytes->text().isEmpty());
    m_bytes->setVisible(!m_bytes->text().isEmpty());
    m_evidence->setAccessibleName(tr("Requests and responses"));
    m_bytes->setAccessibleName(tr("Raw response bytes"));
    setAccessibleName(m_summary->text().isEmpty() ? tr("Diagnosis") : m_summary->text());
}

}  // namespace swimscope::gui

#include "moc_diagnosis_panel.cpp"
