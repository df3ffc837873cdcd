#include <stdexcept>
#include <string>

#include <benchmark/benchmark.h>

#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"

/// Payload decoding benchmarks. The argument is the number of records in the payload.
namespace {

using namespace swimscope;
using Syntax = payload::PayloadSource::Syntax;

constexpr std::size_t kPreviewChars = 200;

/// Go's encoding of `struct { Name, Address string; Revision int64; Body []byte }`, as a slice with
/// one element.
constexpr std::string_view kGobSample =
    "0dff81020102ff820001ff8000003e7f030101065265636f726401ff8000010401044e616d65010c00010741646472"
    "657373010c0001085265766973696f6e0104000104426f6479010a00000010ff82000101016101016201020101630"
    "0";

base::Bytes encode(Syntax syntax, std::string text) {
    payload::PayloadSource source{syntax, std::move(text)};
    if (syntax == Syntax::Gob) {
        base::fromHex(kGobSample, source.sample);
    }
    auto encoded = payload::encodePayload(source);
    if (!encoded) {
        throw std::runtime_error(encoded.error().text.english());
    }
    return std::move(encoded->bytes);
}

/// Returns a list of records. If `isNested`, the body of each one is a JSON document.
base::Bytes makePayload(Syntax syntax, bool isNested, std::int64_t count) {
    const bool isProtobuf = syntax == Syntax::Protobuf;
    std::string body = R"("set color blue")";
    if (isNested) {
        body = syntax == Syntax::Json ? "base64" : "bytes";
        body += R"(("{\"room\":\"blue\",\"count\":256,\"tags\":[\"a\",\"b\"]}"))";
    }
    std::string records;
    for (std::int64_t i = 0; i < count; ++i) {
        const std::string number = std::to_string(1000 + i);
        records += i == 0 ? "{" : ",{";
        records += (isProtobuf ? R"("1":"node-)" : R"("Name":"node-)") + number + "\",";
        records += isProtobuf ? R"("2":)" : R"("Address":)";
        records += R"("10.0.0.5:7946",)";
        records += (isProtobuf ? R"("3":)" : R"("Revision":)") + number;
        records += (isProtobuf ? R"(,"4":)" : R"(,"Body":)") + body + "}";
    }
    if (syntax == Syntax::Text) {
        return base::toBytes("SET " + records);
    }
    if (syntax == Syntax::Hex) {
        // No format starts with these bytes.
        return base::toBytes("\xc7\xc7\xc7" + records);
    }
    return encode(syntax, isProtobuf ? R"({"1":[)" + records + "]}" : "[" + records + "]");
}

void decodeOuterForm(base::BytesView bytes) {
    benchmark::DoNotOptimize(payload::decodePayload(bytes));
}

void decodeTree(base::BytesView bytes) {
    benchmark::DoNotOptimize(payload::decodePayloadTree(bytes));
}

void formatPreview(base::BytesView bytes) {
    benchmark::DoNotOptimize(payload::previewPayloadTree(bytes, kPreviewChars));
}

void addBenchmark(const std::string& name, void (*decode)(base::BytesView), Syntax syntax,
                  bool isNested) {
    const auto run = [=](benchmark::State& state) {
        const base::Bytes payload = makePayload(syntax, isNested, state.range(0));
        for (auto _ : state) {
            decode(payload);
        }
        state.SetBytesProcessed(state.iterations() * std::ssize(payload));
    };
    const std::string path =
        name + "/" + std::string(payload::syntaxName(syntax)) + (isNested ? "/nested" : "");
    benchmark::RegisterBenchmark(path.c_str(), run)->Arg(3)->Arg(3000);
}

void addBenchmarks(Syntax syntax, bool isNested) {
    addBenchmark("outer", decodeOuterForm, syntax, isNested);
    addBenchmark("tree", decodeTree, syntax, isNested);
    addBenchmark("preview", formatPreview, syntax, isNested);
}

[[maybe_unused]] const bool kIsRegistered = [] {
    for (const Syntax syntax : {Syntax::Json, Syntax::Msgpack, Syntax::Protobuf, Syntax::Gob}) {
        addBenchmarks(syntax, /*isNested=*/false);
        addBenchmarks(syntax, /*isNested=*/true);
    }
    addBenchmarks(Syntax::Text, /*isNested=*/false);
    addBenchmarks(Syntax::Hex, /*isNested=*/false);
    return true;
}();

}  // namespace
