//go:build !modern

package main

import (
	"fmt"
	"math"
	"math/rand"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

const recordSchema = `name: "record.proto" syntax: "proto3" message_type { name: "Record"
	field { name: "revision" number: 1 type: TYPE_INT64 }
	field { name: "signed" number: 2 type: TYPE_INT64 }
	field { name: "zigzag" number: 3 type: TYPE_SINT64 }
	field { name: "count" number: 4 type: TYPE_UINT64 }
	field { name: "hash" number: 5 type: TYPE_FIXED64 }
	field { name: "price" number: 6 type: TYPE_DOUBLE }
	field { name: "ratio" number: 7 type: TYPE_FLOAT }
	field { name: "text" number: 8 type: TYPE_STRING }
	field { name: "raw" number: 9 type: TYPE_BYTES label: LABEL_REPEATED }
	field { name: "packed" number: 10 type: TYPE_INT32 label: LABEL_REPEATED }
	field { name: "labels" number: 11 type_name: "LabelsEntry" label: LABEL_REPEATED }
	field { name: "next" number: 12 type_name: "Record" }
	field { name: "blob" number: 13 type: TYPE_BYTES }
	field { name: "leaf" number: 14 type: TYPE_STRING }
	field { name: "body" number: 15 type: TYPE_BYTES }
	nested_type { name: "LabelsEntry" options { map_entry: true }
		field { name: "key" number: 1 type: TYPE_STRING }
		field { name: "value" number: 2 type: TYPE_BYTES } } }`

func parseRecordSchema() protoreflect.MessageDescriptor {
	var schema descriptorpb.FileDescriptorProto
	mustSucceed(prototext.Unmarshal([]byte(recordSchema), &schema))
	file, err := protodesc.NewFile(&schema, nil)
	mustSucceed(err)
	return file.Messages().Get(0)
}

func randomProtobufText(random *rand.Rand, depth int) string {
	noise := randomBytes(random)
	floats := []float64{1, 1.5, math.MaxFloat64, 5e-324, math.Copysign(0, -1), math.NaN(),
		random.NormFloat64()}
	text := fmt.Sprintf(`revision: 7 blob: "x" signed: %d zigzag: %d count: %d hash: %d price: %g ratio: %g
		text: "节点\n" raw: [%+q, %+q] packed: [%d, -1] labels { key: "a" value: %+q } labels { key: "b" }`,
		-random.Int63(), int64(random.Uint64()), random.Uint64()>>random.Intn(65), random.Uint64(),
		floats[random.Intn(len(floats))], random.Float32(), randomGobText(random), noise,
		random.Int31(), randomGobText(random))
	if depth > 0 {
		text += " next { " + randomProtobufText(random, depth-1) + " }"
	}
	return text
}

func init() {
	schema := parseRecordSchema()
	bodyField := schema.Fields().ByName("body")
	deterministic := proto.MarshalOptions{Deterministic: true}
	recordFormats["protobuf"] = recordFormat{
		encode: func(random *rand.Rand, content recordContent) ([]byte, error) {
			record := dynamicpb.NewMessage(schema)
			mustSucceed(prototext.Unmarshal([]byte(randomProtobufText(random, content.depth)), record))
			record.Set(schema.Fields().ByName("leaf"), protoreflect.ValueOfString(content.leaf))
			record.Set(bodyField, protoreflect.ValueOfBytes(content.body))
			return deterministic.Marshal(record)
		},
		decode: func(data []byte, applyEdit bool) (string, []byte, error) {
			record := dynamicpb.NewMessage(schema)
			err := proto.Unmarshal(data, record)
			if applyEdit {
				revision := record.Descriptor().Fields().ByNumber(1)
				record.Set(revision, protoreflect.ValueOfInt64(editedRevision))
				blob := record.Descriptor().Fields().ByNumber(13)
				record.Set(blob, protoreflect.ValueOfBytes([]byte(editedRaw)))
			}
			body := record.Get(bodyField).Bytes()
			record.Clear(bodyField)
			return prototext.Format(record), body, err
		},
	}
}
