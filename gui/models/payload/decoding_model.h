#pragma once

#include <QObject>
#include <QStringList>
#include <QThreadPool>
#include <QTimer>
#include <string>
#include <vector>

#include "engine/monitor/session/settings/live_settings.h"
#include "engine/payload/field_path.h"
#include "engine/payload/schema_files.h"

namespace swimscope::gui {

/// The settings of a cluster that decide how its payloads are shown; see session::LiveSettings.
struct DecodingChoices {
    std::vector<std::string> protoPaths{};
    std::vector<std::string> protoTypes{};
    std::vector<std::string> messageColumns{};
    std::vector<std::string> stateColumns{};

    static DecodingChoices fromSettings(const session::LiveSettings& settings);
    void applyTo(session::LiveSettings& settings) const;
    /// Takes the schema and each list of columns from `other` unless this object has them.
    void fillFrom(const DecodingChoices& other);
    bool operator==(const DecodingChoices&) const = default;
};

/// The window's protobuf schema and its added columns. It reads the files on a worker thread, and
/// again whenever one changes. If a change makes them invalid, the previous schema remains.
class DecodingModel final : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxColumns = 12;

    explicit DecodingModel(QObject* parent = nullptr);

    const DecodingChoices& choices() const { return m_choices; }
    /// Replaces the choices for another cluster. Does not emit edited().
    void setChoices(const DecodingChoices& choices);
    const payload::SchemaRef& schema() const { return m_loaded.schema; }
    /// Returns the translated errors and warnings of the last load.
    QStringList problems() const;
    bool isLoading() const { return m_loadedGeneration != m_generation; }

    void addPaths(const QStringList& paths);
    void removePath(const std::string& path);
    /// Replaces the type of the role in "ROLE=NAME".
    void assignType(const std::string& assignment);
    void removeAssignment(const std::string& assignment);

    /// `role` is Message for the Console, and State for the node table.
    std::vector<payload::FieldPath> columns(payload::PayloadRole role) const;
    void setColumnShown(payload::PayloadRole role, const payload::FieldPath& path, bool isShown);

Q_SIGNALS:
    void schemaChanged();
    void columnsChanged();
    /// Emitted when the user has changed choices().
    void edited();
    /// Emitted after each load, with its first error or an empty string.
    void loaded(const QString& error);

private:
    void edit(const DecodingChoices& choices);
    void load();
    void reloadIfOutdated();
    void applyLoad(payload::LoadedSchema result, int generation);

    DecodingChoices m_choices;
    payload::LoadedSchema m_loaded;
    /// Counts the changes of the paths and the types. A load of an earlier one is obsolete.
    int m_generation = 0;
    int m_loadedGeneration = 0;
    QTimer m_fileTimer;
    /// Declared last, so that its destructor waits for the worker first.
    QThreadPool m_worker;
};

}  // namespace swimscope::gui
