#pragma once

#include <QFrame>
#include <optional>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;

/// Shows the result of a connection diagnosis: a one-sentence summary, advice, and the evidence
/// below.
class DiagnosisPanel final : public QFrame {
    Q_OBJECT

public:
    explicit DiagnosisPanel(QWidget* parent = nullptr);
    void showDiagnosis(const diagnosis::EndpointDiagnosis& finding);
    /// Shows only a progress message, while the diagnosis is running.
    void showProgress(const QString& summary);
    /// Shows only the error that aborted the diagnosis.
    void showError(const QString& summary);
    /// Expands or collapses the evidence. The user can toggle it with a button.
    void setEvidenceVisible(bool visible);
    /// Returns the layout for buttons to the right of the summary.
    QHBoxLayout& buttonLayout() { return *m_buttonLayout; }

private:
    void showSummary(int glyph, const char* banner, const QString& summary);
    void refresh();
    QLabel* makeValueLabel(const char* name, bool bytes);

    GlyphLabel* m_glyph;
    QLabel* m_summary;
    QLabel* m_advice;
    QHBoxLayout* m_buttonLayout;
    QPushButton* m_toggle;
    QFrame* m_body;
    QLabel* m_evidenceName;
    QLabel* m_evidence;
    QLabel* m_bytesName;
    QLabel* m_bytes;
    bool m_hasEvidence = false;
    bool m_evidenceVisible = true;
};

}  // namespace swimscope::gui
