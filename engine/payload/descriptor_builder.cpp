#include "engine/payload/descriptor_builder.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <google/protobuf/any.pb.h>
#include <google/protobuf/api.pb.h>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/duration.pb.h>
#include <google/protobuf/empty.pb.h>
#include <google/protobuf/field_mask.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/source_context.pb.h>
#include <google/protobuf/struct.pb.h>
#include <google/protobuf/timestamp.pb.h>
#include <google/protobuf/type.pb.h>
#include <google/protobuf/wrappers.pb.h>

#include "engine/payload/limits.h"

// Version 22 has renamed the callbacks for errors, and logs through Abseil.
#if GOOGLE_PROTOBUF_VERSION >= 4022000
#define SWIMSCOPE_ON_PROTOBUF_ERROR RecordError
#else
#define SWIMSCOPE_ON_PROTOBUF_ERROR AddError
#endif

namespace swimscope::payload {

namespace {

namespace pb = google::protobuf;

#if GOOGLE_PROTOBUF_VERSION >= 4022000
using ProtobufText = absl::string_view;
struct ProtobufLogSilencer {};
#else
using ProtobufText = const std::string&;
using ProtobufLogSilencer = pb::LogSilencer;
#endif

/// Keeps the first error of the tokenizer, the parser or the pool.
class FirstSchemaError final : public pb::io::ErrorCollector,
                               public pb::DescriptorPool::ErrorCollector {
public:
    explicit FirstSchemaError(std::string file) : m_file(std::move(file)) {}

    /// `line` starts at 0, and is negative if it is unknown.
    void record(int line, const base::Phrase& reason) {
        if (!m_error.empty()) {
            return;
        }
        m_line = line;
        m_error = line < 0 ? base::phrase("Cannot read {0}: {1}", m_file, reason)
                           : base::phrase("Invalid schema in {0}, line {1}: {2}", m_file,
                                          std::to_string(line + 1), reason);
    }

    void SWIMSCOPE_ON_PROTOBUF_ERROR(int line, pb::io::ColumnNumber, ProtobufText text) override {
        record(line, base::verbatim(std::string(text)));
    }

    void SWIMSCOPE_ON_PROTOBUF_ERROR(ProtobufText, ProtobufText, const pb::Message* element,
                                     ErrorLocation location, ProtobufText text) override {
        int line = -1;
        int column = 0;
        locations.Find(element, location, &line, &column);
        record(line, base::verbatim(std::string(text)));
    }

    int line() const { return m_line; }
    base::Error error() const { return {m_error}; }

    pb::compiler::SourceLocationTable locations;

private:
    const std::string m_file;
    int m_line = -1;
    base::Phrase m_error;
};

/// What the tokens show before the parser runs.
struct SourceOutline {
    /// The line of the edition statement.
    std::optional<int> editionLine;
    /// The first line that is nested so deeply that the parser could overflow the stack.
    std::optional<int> overlyNestedLine;
};

SourceOutline outlineSource(const std::string& text) {
    pb::io::ArrayInputStream input(text.data(), static_cast<int>(text.size()));
    FirstSchemaError ignored("");
    pb::io::Tokenizer tokenizer(&input, &ignored);
    SourceOutline outline;
    if (tokenizer.Next() && tokenizer.current().text == "edition") {
        outline.editionLine = tokenizer.current().line;
    }
    for (int depth = 0; !outline.overlyNestedLine && tokenizer.Next();) {
        if (tokenizer.current().text == "{") {
            ++depth;
        } else if (tokenizer.current().text == "}") {
            depth = std::max(0, depth - 1);
        }
        if (depth > kMaxSchemaDepth) {
            outline.overlyNestedLine = tokenizer.current().line;
        }
    }
    return outline;
}

/// Replaces each import with the name that `resolve` returns for it, and removes it if `pool` has
/// no such file.
void resolveDependencies(pb::FileDescriptorProto& file, const pb::DescriptorPool& pool,
                         const DescriptorBuilder::ImportResolver& resolve) {
    std::map<std::string, bool> isPublicByName;
    for (int i = 0; i < file.dependency_size(); ++i) {
        const std::string name = resolve(file.dependency(i));
        if (pool.FindFileByName(name) != nullptr) {
            isPublicByName[name] = std::ranges::contains(file.public_dependency(), i);
        }
    }
    file.clear_dependency();
    file.clear_public_dependency();
    file.clear_weak_dependency();
    for (const auto& [name, isPublic] : isPublicByName) {
        if (isPublic) {
            file.add_public_dependency(file.dependency_size());
        }
        file.add_dependency(name);
    }
}

FieldKind toFieldKind(pb::FieldDescriptor::Type type) {
    using Field = pb::FieldDescriptor;
    static const std::map<Field::Type, FieldKind> kKinds{
        {Field::TYPE_DOUBLE, FieldKind::Double},     {Field::TYPE_FLOAT, FieldKind::Float},
        {Field::TYPE_INT32, FieldKind::Int32},       {Field::TYPE_INT64, FieldKind::Int64},
        {Field::TYPE_UINT32, FieldKind::UInt32},     {Field::TYPE_UINT64, FieldKind::UInt64},
        {Field::TYPE_SINT32, FieldKind::SInt32},     {Field::TYPE_SINT64, FieldKind::SInt64},
        {Field::TYPE_FIXED32, FieldKind::Fixed32},   {Field::TYPE_FIXED64, FieldKind::Fixed64},
        {Field::TYPE_SFIXED32, FieldKind::SFixed32}, {Field::TYPE_SFIXED64, FieldKind::SFixed64},
        {Field::TYPE_BOOL, FieldKind::Bool},         {Field::TYPE_ENUM, FieldKind::Enum},
        {Field::TYPE_STRING, FieldKind::String},     {Field::TYPE_BYTES, FieldKind::Bytes},
        {Field::TYPE_MESSAGE, FieldKind::Message}};
    const auto kind = kKinds.find(type);
    return kind == kKinds.end() ? FieldKind::Missing : kind->second;
}

MessageType::Kind classifyMessageType(const pb::Descriptor& message) {
    if (message.full_name() == "google.protobuf.Timestamp") {
        return MessageType::Kind::Timestamp;
    }
    if (message.full_name() == "google.protobuf.Duration") {
        return MessageType::Kind::Duration;
    }
    const bool isEntry = message.options().map_entry() && message.field_count() == 2;
    return isEntry ? MessageType::Kind::MapEntry : MessageType::Kind::Plain;
}

/// Copies the types first and their fields afterward, because types can refer to each other.
class TypeCopier {
public:
    explicit TypeCopier(Schema& schema) : m_schema(schema) {}

    void addTypes(const pb::FileDescriptor& file, bool isBuiltIn) {
        for (int i = 0; i < file.enum_type_count(); ++i) {
            addEnum(*file.enum_type(i));
        }
        for (int i = 0; i < file.message_type_count(); ++i) {
            addMessage(*file.message_type(i), isBuiltIn);
        }
    }

    void addFields() {
        for (const auto& [message, type] : m_messages) {
            for (int i = 0; i < message->field_count(); ++i) {
                type->fields.push_back(copyField(*message->field(i)));
            }
            std::ranges::sort(type->fields, {}, &SchemaField::number);
        }
    }

private:
    void addEnum(const pb::EnumDescriptor& enumeration) {
        EnumType& type = m_schema.addEnumType({});
        for (int i = 0; i < enumeration.value_count(); ++i) {
            type.values.emplace_back(enumeration.value(i)->name(), enumeration.value(i)->number());
        }
        m_enums[&enumeration] = &type;
    }

    void addMessage(const pb::Descriptor& message, bool isBuiltIn) {
        m_messages[&message] = &m_schema.addMessageType(
            {std::string(message.full_name()), classifyMessageType(message), isBuiltIn});
        for (int i = 0; i < message.enum_type_count(); ++i) {
            addEnum(*message.enum_type(i));
        }
        for (int i = 0; i < message.nested_type_count(); ++i) {
            addMessage(*message.nested_type(i), isBuiltIn);
        }
    }

    SchemaField copyField(const pb::FieldDescriptor& field) const {
        SchemaField copy{.name = std::string(field.name()),
                         .number = static_cast<std::uint32_t>(field.number()),
                         .kind = toFieldKind(field.type()),
                         .isRepeated = field.is_repeated(),
                         .isPacked = field.is_packed(),
                         .hasPresence = field.has_presence()};
        if (const pb::OneofDescriptor* oneof = field.real_containing_oneof()) {
            copy.oneof = oneof->index();
        }
        // The pool substitutes a placeholder for a missing type.
        if (const auto message = m_messages.find(field.message_type());
            message != m_messages.end()) {
            copy.message = message->second;
        } else if (const auto type = m_enums.find(field.enum_type()); type != m_enums.end()) {
            copy.enumeration = type->second;
        } else if (copy.kind == FieldKind::Message || copy.kind == FieldKind::Enum) {
            copy.kind = FieldKind::Missing;
        }
        return copy;
    }

    Schema& m_schema;
    std::map<const pb::Descriptor*, MessageType*> m_messages;
    std::map<const pb::EnumDescriptor*, const EnumType*> m_enums;
};

}  // namespace

struct DescriptorBuilder::Files {
    bool isBuiltIn(const std::string& name) const {
        return std::ranges::any_of(builtIn, [&](const auto* file) { return file->name() == name; });
    }

    bool isCopyOfBuiltIn(const pb::FileDescriptorProto& file) const {
        const std::string_view name = file.name();
        return file.package() == "google.protobuf" &&
               isBuiltIn("google/protobuf/" + std::string(name.substr(name.rfind('/') + 1)));
    }

    base::Status build(const pb::FileDescriptorProto& file, FirstSchemaError& errors) {
        const pb::FileDescriptor* descriptor = pool.BuildFileCollectingErrors(file, &errors);
        if (descriptor == nullptr) {
            return errors.error();
        }
        given.push_back(descriptor);
        return {};
    }

    pb::DescriptorPool pool;
    std::vector<const pb::FileDescriptor*> builtIn;
    std::vector<const pb::FileDescriptor*> given;
};

DescriptorBuilder::DescriptorBuilder() : m_files(std::make_unique<Files>()) {
    m_files->pool.AllowUnknownDependencies();
    // Each file follows its imports.
    for (const pb::Descriptor* type :
         {pb::Any::descriptor(), pb::SourceContext::descriptor(), pb::Type::descriptor(),
          pb::Api::descriptor(), pb::Duration::descriptor(), pb::Empty::descriptor(),
          pb::FieldMask::descriptor(), pb::Struct::descriptor(), pb::Timestamp::descriptor(),
          pb::BoolValue::descriptor(), pb::FileDescriptorSet::descriptor()}) {
        pb::FileDescriptorProto file;
        type->file()->CopyTo(&file);
        m_files->builtIn.push_back(m_files->pool.BuildFile(file));
    }
}

DescriptorBuilder::~DescriptorBuilder() = default;

base::Status DescriptorBuilder::addSource(const std::string& name, const std::string& text,
                                          const ImportResolver& resolveImport) {
    // The parser logs a warning for a file without a syntax statement.
    [[maybe_unused]] const ProtobufLogSilencer silencer{};
    FirstSchemaError errors(name);
    const SourceOutline outline = outlineSource(text);
    if (outline.overlyNestedLine) {
        errors.record(*outline.overlyNestedLine,
                      base::phrase("more than {0} nested levels", kMaxSchemaDepth));
        return errors.error();
    }
    pb::io::ArrayInputStream input(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokenizer(&input, &errors);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&errors);
    parser.RecordSourceLocationsTo(&errors.locations);
    pb::FileDescriptorProto file;
    file.set_name(name);
    const bool isParsed = parser.Parse(&tokenizer, &file);
    if (errors.line() == outline.editionLine) {
        FirstSchemaError edition(name);
        edition.record(errors.line(),
                       base::phrase("the installed libprotobuf cannot parse this edition"));
        return edition.error();
    }
    if (!isParsed || errors.line() >= 0) {
        return errors.error();
    }
    if (m_files->isCopyOfBuiltIn(file)) {
        return {};
    }
    resolveDependencies(file, m_files->pool, [&](const std::string& import) {
        return m_files->isBuiltIn(import) ? import : resolveImport(import);
    });
    return m_files->build(file, errors);
}

base::Status DescriptorBuilder::addDescriptorSet(const std::string& name,
                                                 const std::string& bytes) {
    [[maybe_unused]] const ProtobufLogSilencer silencer{};
    FirstSchemaError errors(name);
    pb::FileDescriptorSet set;
    const auto isNamed = [](const pb::FileDescriptorProto& file) { return !file.name().empty(); };
    if (!set.ParseFromString(bytes) || set.file().empty() ||
        !std::ranges::all_of(set.file(), isNamed)) {
        errors.record(-1, base::phrase("expected a descriptor set, or a name that ends in .proto"));
        return errors.error();
    }
    // protoc and buf write each file after its imports.
    for (pb::FileDescriptorProto& file : *set.mutable_file()) {
        if (m_files->pool.FindFileByName(file.name()) != nullptr) {
            continue;
        }
        resolveDependencies(file, m_files->pool, std::identity());
        if (base::Status status = m_files->build(file, errors); !status) {
            return status;
        }
    }
    return {};
}

void DescriptorBuilder::addTypesTo(Schema& schema) const {
    TypeCopier copier(schema);
    for (const pb::FileDescriptor* file : m_files->builtIn) {
        copier.addTypes(*file, /*isBuiltIn=*/true);
    }
    for (const pb::FileDescriptor* file : m_files->given) {
        copier.addTypes(*file, /*isBuiltIn=*/false);
    }
    copier.addFields();
}

}  // namespace swimscope::payload
