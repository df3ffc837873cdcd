#pragma once

#include <QCoreApplication>

#include "gui/models/member_views/member_views_model.h"
#include "gui/pages/compare/comparison.h"

namespace swimscope::gui {

/// Compares the entries of the member views, with one column per observer.
class ViewComparison : public Comparison {
    Q_DECLARE_TR_FUNCTIONS(ViewComparison)

public:
    ViewComparison(const MemberViewsModel& views, const FindingsModel& findings)
        : Comparison(findings), m_views(views) {}

    const MemberViewsModel& model() const override { return m_views; }
    Structure structure() const override;
    MatrixTile tile(int row, int column) const override;
    Note rowNote(int row) const override;
    CellDescription describe(int row, int column) const override;
    QList<MatrixLegendEntry> legend() const override;
    QString describeCoverage(base::WallTime now) const override;
    ExportTable exportRows(const QList<int>& rows) const override {
        return m_views.exportRows(rows);
    }

protected:
    virtual MatrixTile entryTile(int row, const poller::ViewRow& entry) const = 0;
    virtual QList<MatrixLegendEntry> entryLegend() const = 0;

private:
    const MemberViewsModel& m_views;
};

/// Shows the state and the incarnation of each entry.
class StateComparison final : public ViewComparison {
    Q_DECLARE_TR_FUNCTIONS(StateComparison)

public:
    using ViewComparison::ViewComparison;

private:
    MatrixTile entryTile(int row, const poller::ViewRow& entry) const override;
    QList<MatrixLegendEntry> entryLegend() const override;
};

/// Shows how the metadata of each entry differs from the metadata in the node table.
class MetaComparison final : public ViewComparison {
    Q_DECLARE_TR_FUNCTIONS(MetaComparison)

public:
    using ViewComparison::ViewComparison;
    CellDescription describe(int row, int column) const override;
    bool hasDifferences() const;

private:
    MatrixTile entryTile(int row, const poller::ViewRow& entry) const override;
    QList<MatrixLegendEntry> entryLegend() const override;
    bool isCurrent(int row, const poller::ViewRow& entry) const;
};

}  // namespace swimscope::gui
