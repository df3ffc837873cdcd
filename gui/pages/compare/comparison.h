#pragma once

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "gui/models/export/export_table.h"
#include "gui/widgets/tables/matrix_content.h"

namespace swimscope::gui {

class FindingsModel;

/// The text of the inspector for one cell.
struct CellDescription {
    struct Property {
        QString name;
        /// A property without a value is hidden.
        QString value;
        bool isEmphasized = false;
    };

    QString subtitle;
    QString heading;
    Glyph glyph = Glyph::Unknown;
    QString summary;
    QString explanation;
    QList<Property> properties;
};

struct MatrixLegendEntry {
    QList<MatrixTile> tiles;
    QString caption;
};

/// One of the matrix views of the Compare tab. A row is a node, and a column is the node that
/// reports on it or probes it.
class Comparison : public MatrixContent {
public:
    /// `findings` supplies the cluster status of the displayed instant.
    explicit Comparison(const FindingsModel& findings) : m_findings(findings) {}

    QString label(const NodeName& name) const override;
    QString cellText(int row, int column) const override;
    virtual CellDescription describe(int row, int column) const = 0;
    virtual QList<MatrixLegendEntry> legend() const = 0;
    /// Returns a line about the completeness and the age of the data.
    virtual QString describeCoverage(base::WallTime now) const = 0;
    virtual ExportTable exportRows(const QList<int>& rows) const = 0;

protected:
    /// Returns null before the first status.
    const diagnosis::ClusterStatus* status() const;
    /// Returns the color for a verdict. Only exceptions are colored.
    static QColor verdictColor(MemberState state);

private:
    const FindingsModel& m_findings;
};

}  // namespace swimscope::gui
