#pragma once

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "gui/pages/connect/connection_form.h"
#include "gui/widgets/banner.h"

namespace swimscope::gui {

/// Returns the summary of `finding` as the title, its advice as the text and its evidence as the
/// details.
Banner::Message makeDiagnosisMessage(const diagnosis::EndpointDiagnosis& finding);
/// Returns the setting that the user must correct: Keys, Label or Seeds.
ConnectionForm::Field findFaultyField(const diagnosis::EndpointDiagnosis& finding,
                                      const ConnectionSettings& settings);

}  // namespace swimscope::gui
