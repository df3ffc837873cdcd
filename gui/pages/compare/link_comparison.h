#pragma once

#include <QCoreApplication>

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/pages/compare/comparison.h"

namespace swimscope::gui {

/// Shows the results of indirect probes, with targets as rows and source nodes as columns.
class LinkComparison final : public Comparison {
    Q_DECLARE_TR_FUNCTIONS(LinkComparison)

public:
    LinkComparison(const ConnectivityModel& links, const FindingsModel& findings)
        : Comparison(findings), m_links(links) {}

    const ConnectivityModel& model() const override { return m_links; }
    Structure structure() const override;
    MatrixTile tile(int to, int from) const override;
    Note rowNote(int row) const override;
    CellDescription describe(int to, int from) const override;
    QList<MatrixLegendEntry> legend() const override;
    QString describeCoverage(base::WallTime now) const override;
    ExportTable exportRows(const QList<int>& rows) const override {
        return m_links.exportRows(rows);
    }

private:
    enum class Result { SameNode, NodeDown, NotMeasured, NoResponse, Unreachable, Reachable };

    Result classify(int from, int to) const;
    QString summarize(int from, int to) const;
    static QString resultLabel(Result result);
    static MatrixTile makeTile(Result result);

    const ConnectivityModel& m_links;
};

}  // namespace swimscope::gui
