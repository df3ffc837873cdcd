#include "gui/models/nodes/state_columns.h"

#include <utility>

#include "engine/payload/limits.h"
#include "gui/models/payload/state_effect.h"

namespace swimscope::gui {

namespace {

/// Returns false if the state lacks the format or the type that would show whether it has the
/// field.
bool canHaveField(const payload::DecodedPayload& state, const payload::FieldPath& path) {
    if (state.format != payload::DecodedPayload::Format::Protobuf || state.type != nullptr) {
        return state.isStructured();
    }
    const payload::FieldPath::Step& first = path.steps.front();
    return !first.selector.empty() || payload::ExactNumber::parse(first.text).has_value();
}

std::vector<FieldCell> readStateFields(const poller::MemberView& view,
                                       const std::vector<payload::FieldPath>& paths,
                                       const payload::SchemaRef& schema) {
    std::vector<FieldCell> cells(paths.size());
    if (!hasWholeRawState(view) || view.userState.size() > payload::kMaxDecodedBytes) {
        return cells;
    }
    const payload::DecodedPayload decoded = payload::decodePayload(
        view.userState, payload::PayloadForm::Typed, {schema, payload::PayloadRole::State});
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (view.userState.empty() || canHaveField(decoded, paths[i])) {
            cells[i] = payload::readField(decoded, paths[i]);
        }
    }
    return cells;
}

}  // namespace

void StateColumns::configure(std::vector<payload::FieldPath> paths, payload::SchemaRef schema) {
    m_paths = std::move(paths);
    m_schema = std::move(schema);
    discardCells();
    startUpdate();
}

void StateColumns::setStatus(diagnosis::ClusterStatusRef status) {
    if (status == m_status) {
        return;
    }
    m_status = std::move(status);
    if (!m_status) {
        discardCells();
    }
    startUpdate();
}

void StateColumns::discardCells() {
    ++m_generation;
    m_result = {};
}

const StateColumns::NodeCells* StateColumns::find(const NodeName& node) const {
    const auto cells = m_result.nodes.constFind(node);
    return cells == m_result.nodes.constEnd() ? nullptr : &*cells;
}

StateColumns::Result StateColumns::readCells(const diagnosis::ClusterStatus& status,
                                             const std::vector<payload::FieldPath>& paths,
                                             const payload::SchemaRef& schema,
                                             const Result& previous) {
    Result result;
    for (const poller::MemberViewRef& view : status.applicationViews()) {
        NodeCells& node = result.nodes[NodeName(view->observer)] = {view->receivedAt};
        const auto version = status.stateVersions.find(diagnosis::ObserverKey(*view));
        if (version == status.stateVersions.end() || view->userState.empty()) {
            node.cells = readStateFields(*view, paths, schema);
            continue;
        }
        const auto [cells, isNew] = result.versions.try_emplace(version->second.digest);
        if (isNew) {
            const auto known = previous.versions.find(cells->first);
            cells->second = known != previous.versions.end()
                                ? known->second
                                : readStateFields(*view, paths, schema);
        }
        node.cells = cells->second;
    }
    return result;
}

void StateColumns::startUpdate() {
    if (m_isUpdating || m_paths.empty() || !m_status) {
        return;
    }
    m_isUpdating = true;
    m_worker.start([this, status = m_status, paths = m_paths, schema = m_schema,
                    previous = m_result, generation = m_generation] {
        QMetaObject::invokeMethod(
            this, [this, status, generation, result = readCells(*status, paths, schema, previous)] {
                m_isUpdating = false;
                if (generation == m_generation) {
                    m_result = result;
                    Q_EMIT changed();
                }
                if (generation != m_generation || status != m_status) {
                    startUpdate();
                }
            });
    });
}

}  // namespace swimscope::gui

#include "moc_state_columns.cpp"
