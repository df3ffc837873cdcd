#include "gui/pages/compare/comparison.h"

#include "gui/models/common/node_label.h"
#include "gui/models/status/findings_model.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

QString Comparison::label(const NodeName& name) const {
    return labelNode(name, status());
}

QString Comparison::cellText(int row, int column) const {
    const CellDescription cell = describe(row, column);
    return QStringList{label(model().rowName(row)), cell.subtitle, cell.summary}.join(u'\n');
}

const diagnosis::ClusterStatus* Comparison::status() const {
    return m_findings.status().get();
}

QColor Comparison::verdictColor(MemberState state) {
    return state == MemberState::Alive ? theme().text2 : stateColors(state).text;
}

}  // namespace swimscope::gui
