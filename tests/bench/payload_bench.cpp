#include <algorithm>
#include <format>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include <benchmark/benchmark.h>

#include "engine/monitor/filter/message_filter.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"
#include "tests/support/sensor_schema.h"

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

/// Returns a State of sensor_schema.h. With three readings, it has about 200 bytes.
base::Bytes makeSensorState(const std::string& format, std::int64_t count, int seed) {
    static const payload::SchemaRef kSchema = test::loadSensorSchema({"State"});
    static const std::map<std::string, std::string> kFillers{
        {"json", R"("unit":"C")"},
        {"msgpack", R"("unit":"C","host":"ip-10-12-200")"},
        {"protobuf", R"("samples":[4,5],"counters":{"a":1},"host":"ip-10-12-200-31.eu")"}};
    std::string readings;
    for (std::int64_t i = 0; i < count; ++i) {
        readings += std::format(R"({}{{"room":"payment-service-{}","temp":{},"id":{},{}}})",
                                i == 0 ? "" : ",", i, (seed + i) % 100, seed * 7919 + i,
                                kFillers.at(format));
    }
    return test::encodeNotation(std::format(R"({}({{"readings":[{}]}}))", format, readings),
                                kSchema);
}

void decodeSensorState(benchmark::State& state, const std::vector<std::string>& types) {
    const payload::PayloadSchema schema{test::loadSensorSchema(types)};
    const base::Bytes bytes = makeSensorState("protobuf", state.range(0), /*seed=*/1);
    for (auto _ : state) {
        benchmark::DoNotOptimize(payload::decodePayloadTree(bytes, schema));
    }
    state.SetBytesProcessed(state.iterations() * std::ssize(bytes));
}
BENCHMARK_CAPTURE(decodeSensorState, guessed, {})->Arg(3)->Arg(3000);
BENCHMARK_CAPTURE(decodeSensorState, named, {"State"})->Arg(3)->Arg(3000);

/// The argument is the number of messages.
void filterMessages(benchmark::State& state, const std::string& format, bool hasSchema) {
    const payload::SchemaRef schema = hasSchema ? test::loadSensorSchema({"State"}) : nullptr;
    std::vector<events::MessageRecord> messages(static_cast<std::size_t>(state.range(0)));
    for (int seed = 0; events::MessageRecord& message : messages) {
        message.payload = makeSensorState(format, /*count=*/3, seed++);
    }
    const bool isNumbered = format == "protobuf" && !hasSchema;
    const filter::Filter filter(isNumbered ? "field.1.2>180" : "field.readings.temp>90",
                                filter::messageFields());
    for (auto _ : state) {
        state.counters["matches"] = static_cast<double>(
            std::ranges::count_if(messages, [&](const events::MessageRecord& message) {
                filter::MessageMatcher matcher(message, schema);
                return filter.evaluate([&](const filter::FilterTerm& term) {
                    return matcher.match(term);
                }) == filter::Match::Yes;
            }));
    }
    state.counters["bytes"] = static_cast<double>(messages.back().payload->size());
}
BENCHMARK_CAPTURE(filterMessages, json, "json", false)->Arg(20'000);
BENCHMARK_CAPTURE(filterMessages, msgpack, "msgpack", false)->Arg(20'000);
BENCHMARK_CAPTURE(filterMessages, guessed, "protobuf", false)->Arg(20'000);
BENCHMARK_CAPTURE(filterMessages, named, "protobuf", true)->Arg(20'000);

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
