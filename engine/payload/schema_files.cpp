#include "engine/payload/schema_files.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <system_error>
#include <utility>

#include "engine/common/base/text_file.h"
#include "engine/payload/descriptor_builder.h"
#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

namespace fs = std::filesystem;

FileStamp stampFile(const fs::path& path) {
    std::error_code ignored;
    return {path, fs::last_write_time(path, ignored), fs::file_size(path, ignored)};
}

bool isProtoFileName(const fs::path& path) {
    return path.extension() == ".proto" || path.extension() == ".PROTO";
}

std::size_t countEqualLastComponents(const fs::path& a, const fs::path& b) {
    const std::vector<fs::path> first(a.begin(), a.end());
    const std::vector<fs::path> second(b.begin(), b.end());
    const auto mismatch =
        std::mismatch(first.rbegin(), first.rend(), second.rbegin(), second.rend());
    return static_cast<std::size_t>(mismatch.first - first.rbegin());
}

/// Finds the files, and builds each one once, after its imports. A file is named by its canonical
/// path, so that different imports of one file do not define its types twice.
class SchemaLoader {
public:
    LoadedSchema load(const std::vector<std::string>& paths,
                      const std::vector<std::string>& assignments) {
        std::vector<std::vector<fs::path>> groups;
        groups.reserve(paths.size());
        for (const std::string& path : paths) {
            groups.push_back(listFiles(path));
        }
        for (const std::vector<fs::path>& files : groups) {
            buildGroup(files);
        }
        for (const auto& [file, status] : m_statuses) {
            if (!status && !m_reported.contains(file)) {
                m_result.warnings.push_back(status.error().phrase());
            }
        }
        auto schema = std::make_shared<Schema>();
        m_builder.addTypesTo(*schema);
        for (const std::string& assignment : assignments) {
            if (const base::Status status = schema->assign(assignment); !status) {
                m_result.assignmentErrors.push_back(status.error().phrase());
            }
        }
        m_result.schema = std::move(schema);
        return std::move(m_result);
    }

private:
    std::vector<fs::path> refuse(const std::string& path, const base::Phrase& reason) {
        m_result.fileErrors.push_back(base::phrase("Cannot read {0}: {1}", path, reason));
        return {};
    }

    std::vector<fs::path> listFiles(const std::string& given) {
        m_result.stamps.push_back(stampFile(given));
        std::error_code error;
        const fs::path path = fs::canonical(given, error);
        if (error) {
            return refuse(given, base::verbatim(error.message()));
        }
        std::vector<fs::path> files{path};
        if (fs::is_directory(path, error)) {
            m_folders.push_back(path);
            files = listFolder(path);
        } else if (!fs::is_regular_file(path, error)) {
            return refuse(given, base::phrase("not a regular file"));
        }
        for (const fs::path& file : files) {
            m_givenByName.emplace(file.filename(), file);
        }
        return files;
    }

    std::vector<fs::path> listFolder(const fs::path& folder) {
        std::vector<fs::path> files;
        std::size_t entryCount = 0;
        std::error_code error;
        fs::recursive_directory_iterator entry(
            folder, fs::directory_options::skip_permission_denied, error);
        for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
            ++entryCount;
            if (entryCount > kMaxSchemaFolderEntries || files.size() > kMaxSchemaFiles) {
                return refuse(
                    folder.string(),
                    base::phrase("the folder has more than {0} entries or {1} .proto files",
                                 kMaxSchemaFolderEntries, kMaxSchemaFiles));
            }
            std::error_code ignored;
            if (entry->path().filename().string().starts_with('.')) {
                entry.disable_recursion_pending();
            } else if (entry->is_directory(ignored)) {
                m_result.stamps.push_back(stampFile(entry->path()));
            } else if (isProtoFileName(entry->path()) && entry->is_regular_file(ignored)) {
                files.push_back(fs::canonical(entry->path(), ignored));
            }
        }
        if (error) {
            return refuse(folder.string(), base::verbatim(error.message()));
        }
        if (files.empty()) {
            return refuse(folder.string(), base::phrase("the folder has no .proto file"));
        }
        std::ranges::sort(files);
        return files;
    }

    void buildGroup(const std::vector<fs::path>& files) {
        std::size_t failures = 0;
        for (const fs::path& file : files) {
            if (!build(file, /*depth=*/0)) {
                ++failures;
            }
        }
        if (failures > 0 && failures == files.size()) {
            m_reported.insert(files.front());
            m_result.fileErrors.push_back(m_statuses[files.front()].error().phrase());
        }
    }

    /// A file that is being built counts as built, which ends a cycle of imports.
    const base::Status& build(const fs::path& file, int depth) {
        const auto [entry, isNew] = m_statuses.try_emplace(file);
        if (isNew) {
            m_result.stamps.push_back(stampFile(file));
            entry->second = readAndBuild(file, depth);
        }
        return entry->second;
    }

    base::Status readAndBuild(const fs::path& file, int depth) {
        const base::Result<std::string> bytes = base::readFile(file.string(), kMaxSchemaFileBytes);
        if (!bytes) {
            return bytes.error();
        }
        if (!isProtoFileName(file)) {
            return m_builder.addDescriptorSet(file.string(), *bytes);
        }
        const base::Result<std::string> text = base::decodeText(*bytes);
        if (!text) {
            return base::Error{
                base::phrase("Cannot read {0}: {1}", file.string(), text.error().phrase())};
        }
        return m_builder.addSource(file.string(), *text, [&](const std::string& import) {
            const fs::path found = findImport(file, import);
            const bool isBuilt =
                !found.empty() && depth < kMaxSchemaImportDepth && build(found, depth + 1);
            return isBuilt ? found.string() : std::string();
        });
    }

    fs::path findImport(const fs::path& importer, const fs::path& import) const {
        std::vector<fs::path> roots;
        for (fs::path folder = importer; folder.has_relative_path();) {
            folder = folder.parent_path();
            roots.push_back(folder);
        }
        roots.insert(roots.end(), m_folders.begin(), m_folders.end());
        for (const fs::path& root : roots) {
            std::error_code error;
            fs::path file = fs::canonical(root / import, error);
            if (isProtoFileName(file) && file != importer && fs::is_regular_file(file, error)) {
                return file;
            }
        }
        // Go programs import by module path, which a checkout need not have as its folders.
        fs::path best;
        const auto [first, last] = m_givenByName.equal_range(import.filename());
        for (auto given = first; given != last; ++given) {
            const bool isBetter = countEqualLastComponents(given->second, import) >
                                  countEqualLastComponents(best, import);
            if (isBetter && given->second != importer) {
                best = given->second;
            }
        }
        return best;
    }

    DescriptorBuilder m_builder;
    std::vector<fs::path> m_folders;
    std::multimap<fs::path, fs::path> m_givenByName;
    std::map<fs::path, base::Status> m_statuses;
    /// The files whose errors are in LoadedSchema::fileErrors.
    std::set<fs::path> m_reported;
    LoadedSchema m_result;
};

}  // namespace

base::Phrase LoadedSchema::firstError() const {
    if (!fileErrors.empty()) {
        return fileErrors.front();
    }
    return assignmentErrors.empty() ? base::Phrase() : assignmentErrors.front();
}

bool LoadedSchema::isOutdated() const {
    return std::ranges::any_of(
        stamps, [](const FileStamp& stamp) { return stampFile(stamp.path) != stamp; });
}

LoadedSchema loadSchema(const std::vector<std::string>& paths,
                        const std::vector<std::string>& assignments) {
    if (paths.empty() && assignments.empty()) {
        return {};
    }
    return SchemaLoader().load(paths, assignments);
}

}  // namespace swimscope::payload
