#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/common/base/result.h"
#include "engine/payload/schema.h"

namespace swimscope::payload {

/// Converts .proto text and descriptor sets to the types of a Schema. Only this class uses the
/// descriptors of libprotobuf. The files of google/protobuf are built in, and a copy is ignored.
class DescriptorBuilder {
public:
    /// Adds the file that an import statement names, and returns its `name`, or an empty string.
    using ImportResolver = std::function<std::string(const std::string& import)>;

    DescriptorBuilder();
    ~DescriptorBuilder();

    /// An error names the file and the line, and adds no type of that file.
    base::Status addSource(const std::string& name, const std::string& text,
                           const ImportResolver& resolveImport);
    base::Status addDescriptorSet(const std::string& name, const std::string& bytes);
    void addTypesTo(Schema& schema) const;

private:
    struct Files;
    std::unique_ptr<Files> m_files;
};

}  // namespace swimscope::payload
