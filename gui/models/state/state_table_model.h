#pragma once

#include <QAbstractTableModel>
#include <map>

#include "engine/monitor/events/state_report.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"

namespace swimscope::gui {

/// The payloads of a report as searchable text, by diagnosis::StateRow::key.
using StateTexts = std::map<std::string, QString>;

/// Decodes the payloads of `report`: a structured one as JSON, and any other as UTF-8. A row that
/// is in `previous` keeps that text, even if it no longer has its payload. Slow, but thread-safe.
StateTexts decodeStateTexts(const diagnosis::StateReport& report, const StateTexts& previous,
                            const payload::SchemaRef& schema = {});
/// Returns State, or Message for the events of a product.
payload::PayloadRole findPayloadRole(const diagnosis::StateTable& table);

/// The displayed columns of one diagnosis::StateTable, and its rows that match a filter.
class StateTableModel final : public KeyedModel<QAbstractTableModel> {
public:
    /// bool: see diagnosis::StateCell::isMarked.
    static constexpr int kMarkedRole = Qt::UserRole;
    using KeyedModel::KeyedModel;

    /// Keeps the selection if `table` is an update of the current table. Free text in `filter`
    /// matches the cells of a row and its entry in `texts`.
    void setTable(diagnosis::StateTable table, const Filter& filter, const StateTexts& texts);
    const diagnosis::StateTable& table() const { return m_table; }
    /// Returns null if `row` is out of range. Valid until the next setTable().
    const diagnosis::StateRow* rowAt(int row) const;
    bool isFreeText(int column) const;
    ExportTable exportRows(const QList<int>& rows) const;
    /// Returns the fields by which `table` can be filtered.
    static FilterFields filterFields(const diagnosis::StateTable& table);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    /// Return the row with the given StateRow::key or node, or -1.
    int findRowByKey(const std::string& key) const;
    int findRowByNode(const std::string& node) const;

    diagnosis::StateTable m_table;
    /// Indexes into the rows and columns of `m_table`.
    QList<std::size_t> m_rows;
    QList<std::size_t> m_columns;
};

}  // namespace swimscope::gui
