#include "gui/models/payload/decoding_model.h"

#include <QFile>
#include <QFileInfo>
#include <algorithm>
#include <chrono>
#include <utility>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

namespace {

/// Unlike QFileSystemWatcher, polling also works for a replaced file and on a network share.
constexpr std::chrono::seconds kSchemaPollInterval{1};

auto selectColumnList(payload::PayloadRole role) {
    return role == payload::PayloadRole::State ? &DecodingChoices::stateColumns
                                               : &DecodingChoices::messageColumns;
}

}  // namespace

DecodingChoices DecodingChoices::fromSettings(const session::LiveSettings& settings) {
    return {settings.protoPaths, settings.protoTypes, settings.messageColumns,
            settings.stateColumns};
}

void DecodingChoices::applyTo(session::LiveSettings& settings) const {
    settings.protoPaths = protoPaths;
    settings.protoTypes = protoTypes;
    settings.messageColumns = messageColumns;
    settings.stateColumns = stateColumns;
}

void DecodingChoices::fillFrom(const DecodingChoices& other) {
    if (protoPaths.empty()) {
        protoPaths = other.protoPaths;
    }
    if (protoTypes.empty() && protoPaths == other.protoPaths) {
        protoTypes = other.protoTypes;
    }
    for (const auto list : {&DecodingChoices::messageColumns, &DecodingChoices::stateColumns}) {
        if ((this->*list).empty()) {
            this->*list = other.*list;
        }
    }
}

DecodingModel::DecodingModel(QObject* parent) : QObject(parent) {
    m_worker.setMaxThreadCount(1);
    m_fileTimer.setInterval(kSchemaPollInterval);
    connect(&m_fileTimer, &QTimer::timeout, this, &DecodingModel::reloadIfOutdated);
}

void DecodingModel::setChoices(const DecodingChoices& choices) {
    const DecodingChoices previous = std::exchange(m_choices, choices);
    if (previous.protoPaths != choices.protoPaths || previous.protoTypes != choices.protoTypes) {
        load();
    }
    if (previous.messageColumns != choices.messageColumns ||
        previous.stateColumns != choices.stateColumns) {
        Q_EMIT columnsChanged();
    }
}

void DecodingModel::edit(const DecodingChoices& choices) {
    if (choices != m_choices) {
        setChoices(choices);
        Q_EMIT edited();
    }
}

QStringList DecodingModel::problems() const {
    return translatePhrase(m_loaded.fileErrors) + translatePhrase(m_loaded.assignmentErrors) +
           translatePhrase(m_loaded.warnings);
}

void DecodingModel::addPaths(const QStringList& paths) {
    DecodingChoices choices = m_choices;
    for (const QString& path : paths) {
        std::string absolute = QFile::encodeName(QFileInfo(path).absoluteFilePath()).toStdString();
        if (!std::ranges::contains(choices.protoPaths, absolute)) {
            choices.protoPaths.push_back(std::move(absolute));
        }
    }
    edit(choices);
}

void DecodingModel::removePath(const std::string& path) {
    DecodingChoices choices = m_choices;
    std::erase(choices.protoPaths, path);
    if (choices.protoPaths.empty()) {
        choices.protoTypes.clear();
    }
    edit(choices);
}

void DecodingModel::assignType(const std::string& assignment) {
    DecodingChoices choices = m_choices;
    // The user may have named a bytes field without its package.
    const std::string role = '.' + payload::findAssignedRole(assignment);
    std::erase_if(choices.protoTypes, [&role](const std::string& other) {
        const std::string otherRole = payload::findAssignedRole(other);
        return role == '.' + otherRole ||
               (otherRole.contains('.') && role.ends_with('.' + otherRole));
    });
    choices.protoTypes.push_back(assignment);
    edit(choices);
}

void DecodingModel::removeAssignment(const std::string& assignment) {
    DecodingChoices choices = m_choices;
    std::erase(choices.protoTypes, assignment);
    edit(choices);
}

std::vector<payload::FieldPath> DecodingModel::columns(payload::PayloadRole role) const {
    std::vector<payload::FieldPath> paths;
    for (const std::string& text : m_choices.*selectColumnList(role)) {
        if (auto path = payload::FieldPath::parse(text); path && paths.size() < kMaxColumns) {
            paths.push_back(*std::move(path));
        }
    }
    return paths;
}

void DecodingModel::setColumnShown(payload::PayloadRole role, const payload::FieldPath& path,
                                   bool isShown) {
    DecodingChoices choices = m_choices;
    std::vector<std::string>& list = choices.*selectColumnList(role);
    std::erase_if(
        list, [&path](const std::string& text) { return payload::FieldPath::parse(text) == path; });
    if (isShown) {
        list.push_back(path.toString());
    }
    edit(choices);
}

void DecodingModel::load() {
    ++m_generation;
    m_worker.clear();
    if (m_choices.protoPaths.empty() && m_choices.protoTypes.empty()) {
        applyLoad({}, m_generation);
        return;
    }
    m_worker.start([this, choices = m_choices, generation = m_generation] {
        QMetaObject::invokeMethod(
            this, [this, generation,
                   result = payload::loadSchema(choices.protoPaths, choices.protoTypes)] {
                applyLoad(result, generation);
            });
    });
}

void DecodingModel::reloadIfOutdated() {
    if (isLoading() || m_worker.activeThreadCount() > 0) {
        return;
    }
    m_worker.start([this, previous = m_loaded, choices = m_choices, generation = m_generation] {
        if (!previous.isOutdated()) {
            return;
        }
        payload::LoadedSchema result = payload::loadSchema(choices.protoPaths, choices.protoTypes);
        // A file is often invalid for a moment while the user edits it.
        if (!result.firstError().empty()) {
            result.schema = previous.schema;
        }
        QMetaObject::invokeMethod(this,
                                  [this, generation, result] { applyLoad(result, generation); });
    });
}

void DecodingModel::applyLoad(payload::LoadedSchema result, int generation) {
    if (generation != m_generation) {
        return;
    }
    m_loadedGeneration = generation;
    const payload::SchemaRef previous = std::exchange(m_loaded, std::move(result)).schema;
    if (m_loaded.stamps.empty()) {
        m_fileTimer.stop();
    } else {
        m_fileTimer.start();
    }
    if (previous != m_loaded.schema) {
        Q_EMIT schemaChanged();
    }
    Q_EMIT loaded(translatePhrase(m_loaded.firstError()));
}

}  // namespace swimscope::gui

#include "moc_decoding_model.cpp"
