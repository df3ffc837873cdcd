#pragma once

#include <QFrame>
#include <optional>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;

/// What the doctor says: one sentence, what to do, and below it what that rests on.
class DiagnosisPanel final : public QFrame {
    Q_OBJECT

public:
    explicit DiagnosisPanel(QWidget* parent = nullptr);
    void showFinding(const diagnosis::EndpointDiagnosis& finding);
    /// While it is examined: only a sentence.
    void showProgress(const QString& summary);
    /// What stopped it: only a sentence.
    void showError(const QString& summary);
    /// The evidence takes room; a press brings it back.
    void setEvidenceVisible(bool visible);
    /// For buttons at the right of the sentence.
    QHBoxLayout& actions() { return *m_actions; }

private:
    void showSummary(int glyph, const char* banner, const QString& summary);
    void refresh();
    QLabel* makeValueLabel(const char* name, bool bytes);

    GlyphLabel* m_glyph;
    QLabel* m_summary;
    QLabel* m_advice;
    QHBoxLayout* m_actions;
    QPushButton* m_toggle;
    QFrame* m_body;
    QLabel* m_evidenceName;
    QLabel* m_evidence;
    QLabel* m_bytesName;
    QLabel* m_bytes;
    /// Said anew in another language.
    std::optional<diagnosis::EndpointDiagnosis> m_diagnosis;
    bool m_hasEvidence = false;
    bool m_evidenceVisible = true;
};

}  // namespace swimscope::gui
