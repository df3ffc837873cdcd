#pragma once

#include <QHash>
#include <QObject>
#include <QThreadPool>
#include <cstdint>
#include <map>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/node_name.h"
#include "gui/models/payload/field_cell.h"

namespace swimscope::gui {

/// Reads the added columns of the node table from each node's application state. It decodes each
/// version of the state once, on a worker thread.
class StateColumns final : public QObject {
    Q_OBJECT

public:
    struct NodeCells {
        /// The time of the poll.
        base::Instant polledAt{};
        /// One per path.
        std::vector<FieldCell> cells{};
    };

    using QObject::QObject;

    const std::vector<payload::FieldPath>& paths() const { return m_paths; }
    /// Discards all cells.
    void configure(std::vector<payload::FieldPath> paths, payload::SchemaRef schema);
    /// A null status discards all cells.
    void setStatus(diagnosis::ClusterStatusRef status);
    /// Returns null for a node without a current poll.
    const NodeCells* find(const NodeName& node) const;

Q_SIGNALS:
    void changed();

private:
    struct Result {
        QHash<NodeName, NodeCells> nodes;
        /// By diagnosis::StateVersion::digest.
        std::map<std::uint32_t, std::vector<FieldCell>> versions;
    };

    static Result readCells(const diagnosis::ClusterStatus& status,
                            const std::vector<payload::FieldPath>& paths,
                            const payload::SchemaRef& schema, const Result& previous);
    void discardCells();
    void startUpdate();

    std::vector<payload::FieldPath> m_paths;
    payload::SchemaRef m_schema;
    diagnosis::ClusterStatusRef m_status;
    Result m_result;
    /// Incremented with discardCells(), which makes a running update obsolete.
    int m_generation = 0;
    bool m_isUpdating = false;
    /// Declared last, so that its destructor waits for the worker first.
    QThreadPool m_worker;
};

}  // namespace swimscope::gui
