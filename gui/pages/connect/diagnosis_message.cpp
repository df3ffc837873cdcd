#include "gui/pages/connect/diagnosis_message.h"

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

Banner::Message makeDiagnosisMessage(const diagnosis::EndpointDiagnosis& finding) {
    constexpr int kMaxDumpBytes = 128;
    auto severity = finding.responds ? Banner::Severity::Warning : Banner::Severity::Error;
    if (finding.isHealthy() && finding.inbound != diagnosis::InboundStatus::Closed) {
        severity = Banner::Severity::Ok;
    }
    QStringList advice{translatePhrase(finding.joinAdvice), translatePhrase(finding.advice)};
    advice.removeAll(QString());
    QStringList evidence = translatePhrase(finding.evidence);
    if (!finding.bytes.empty()) {
        evidence << TextFormat::preview(finding.bytes, 3 * kMaxDumpBytes);
    }
    return {severity, translatePhrase(finding.text), advice.join(QLatin1Char('\n')),
            evidence.join(QLatin1Char('\n'))};
}

ConnectionForm::Field findFaultyField(const diagnosis::EndpointDiagnosis& finding,
                                      const ConnectionSettings& settings) {
    using diagnosis::CauseCode;
    switch (finding.cause.value_or(CauseCode::Unreachable).builtin()) {
        case CauseCode::NoKey:
        case CauseCode::WrongKey:
        case CauseCode::KeyOrder:
        case CauseCode::NotEncrypted:
        case CauseCode::PartlyEncrypted:
            return ConnectionForm::Field::Keys;
        case CauseCode::Label:
            return ConnectionForm::Field::Label;
        default:
            return settings.kube() ? ConnectionForm::Field::Kube : ConnectionForm::Field::Seeds;
    }
}

}  // namespace swimscope::gui
