//go:build !modern

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"math"
	"math/rand"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	_ "google.golang.org/protobuf/types/known/timestamppb"
)

const (
	timestampType    = ".google.protobuf.Timestamp"
	typesPerSchema   = 3
	valuesPerSchema  = 5
	maxRandomNesting = 3
)

var (
	mapKeyTypes = []string{"int32", "int64", "uint32", "uint64", "sint32", "sint64", "fixed32",
		"fixed64", "sfixed32", "sfixed64", "bool", "string"}
	scalarTypes = append([]string{"double", "float", "bytes"}, mapKeyTypes...)
)

// A randomSchema is one file as source text and as the text format of its descriptor.
type randomSchema struct {
	random             *rand.Rand
	isProto2           bool
	source, descriptor string
}

func describeField(name string, number int, fieldType string) string {
	kind := fmt.Sprintf("type: TYPE_%s", strings.ToUpper(fieldType))
	if strings.HasPrefix(fieldType, ".") {
		kind = fmt.Sprintf("type_name: %q", fieldType)
	}
	return fmt.Sprintf("name: %q number: %d %s", name, number, kind)
}

func (s *randomSchema) addField(owner string, index, number int) {
	name := fmt.Sprintf("f%d", index)
	types := append([]string{".Color", timestampType, ".M0", ".M1", ".M2"}, scalarTypes...)
	fieldType := types[s.random.Intn(len(types))]
	field := describeField(name, number, fieldType)
	declaration := fmt.Sprintf("%s %s = %d", fieldType, name, number)
	switch form := s.random.Intn(6); {
	case form == 0:
		key, entry := mapKeyTypes[s.random.Intn(len(mapKeyTypes))], fmt.Sprintf("F%dEntry", index)
		s.source += fmt.Sprintf("map<%s, %s> %s = %d;\n", key, fieldType, name, number)
		s.descriptor += fmt.Sprintf(`field { %s label: LABEL_REPEATED }
			nested_type { name: %q options { map_entry: true } field { %s } field { %s } }`,
			describeField(name, number, "."+owner+"."+entry), entry, describeField("key", 1, key),
			describeField("value", 2, fieldType))
	case form == 1:
		s.source += fmt.Sprintf("repeated %s;\n", declaration)
		s.descriptor += fmt.Sprintf("field { %s label: LABEL_REPEATED }", field)
	case form == 2 && !strings.ContainsAny(fieldType[:1], ".b") && fieldType != "string":
		// This is the opposite of the syntax's default.
		s.source += fmt.Sprintf("repeated %s [packed = %t];\n", declaration, s.isProto2)
		s.descriptor += fmt.Sprintf("field { %s label: LABEL_REPEATED options { packed: %t } }", field, s.isProto2)
	case s.isProto2:
		s.source += fmt.Sprintf("optional %s;\n", declaration)
		s.descriptor += fmt.Sprintf("field { %s }", field)
	default:
		s.source += declaration + ";\n"
		s.descriptor += fmt.Sprintf("field { %s }", field)
	}
}

func (s *randomSchema) addMessage(name string) {
	s.source += fmt.Sprintf("message %s { oneof choice { sint64 left = 1; string right = 2; }\n", name)
	s.descriptor += fmt.Sprintf(`message_type { name: %q oneof_decl { name: "choice" }
		field { %s oneof_index: 0 } field { %s oneof_index: 0 }`,
		name, describeField("left", 1, "sint64"), describeField("right", 2, "string"))
	number := 2
	for index := s.random.Intn(8); index >= 0; index-- {
		number += 1 + s.random.Intn(1<<s.random.Intn(11))
		s.addField(name, index, number)
	}
	s.source += "}\n"
	s.descriptor += "}"
}

// makeRandomSchema returns the content of a .proto file or of a descriptor set, a name for that
// file, and its type M0.
func makeRandomSchema(random *rand.Rand) ([]byte, string, protoreflect.MessageDescriptor) {
	s := randomSchema{random: random, isProto2: random.Intn(2) == 0}
	syntax := map[bool]string{true: "proto2", false: "proto3"}[s.isProto2]
	s.source = fmt.Sprintf(`syntax = %q; import "google/protobuf/timestamp.proto";
		enum Color { NONE = 0; RED = 1; BLUE = 300; BLACK = -1; }`, syntax)
	s.descriptor = fmt.Sprintf(`name: "random.proto" syntax: %q dependency: "google/protobuf/timestamp.proto"
		enum_type { name: "Color" value { name: "NONE" number: 0 } value { name: "RED" number: 1 }
		value { name: "BLUE" number: 300 } value { name: "BLACK" number: -1 } }`, syntax)
	for i := 0; i < typesPerSchema; i++ {
		s.addMessage(fmt.Sprintf("M%d", i))
	}
	var descriptor descriptorpb.FileDescriptorProto
	mustSucceed(prototext.Unmarshal([]byte(s.descriptor), &descriptor))
	file, err := protodesc.NewFile(&descriptor, protoregistry.GlobalFiles)
	mustSucceed(err)
	if random.Intn(4) > 0 {
		return []byte(s.source), "random.proto", file.Messages().Get(0)
	}
	set, err := proto.Marshal(&descriptorpb.FileDescriptorSet{
		File: []*descriptorpb.FileDescriptorProto{protodesc.ToFileDescriptorProto(file)}})
	mustSucceed(err)
	return set, "random.pb", file.Messages().Get(0)
}

// A namedValue is a value of Go's protobuf and the same value as encoding/json would store it.
type namedValue struct {
	value protoreflect.Value
	plain interface{}
}

// randomNumber returns false for a field that is not a number or a Boolean.
func randomNumber(random *rand.Rand, kind protoreflect.Kind) (interface{}, bool) {
	bits := random.Uint64() >> random.Intn(65)
	if random.Intn(3) == 0 {
		bits = ^bits
	}
	switch strings.TrimPrefix(kind.String(), "s") {
	case "bool":
		return bits%2 == 0, true
	case "int32":
		return int32(bits), true
	case "int64":
		return int64(bits), true
	case "uint32":
		return uint32(bits), true
	case "uint64":
		return bits, true
	case "float":
		// A larger float has several spellings as an integer.
		return float32(random.NormFloat64() * math.Pow(10, float64(random.Intn(36)-30))), true
	case "double":
		return random.NormFloat64() * math.Pow(10, float64(random.Intn(600)-300)), true
	}
	number, isFixed := map[protoreflect.Kind]interface{}{
		protoreflect.Fixed32Kind: uint32(bits), protoreflect.Sfixed32Kind: int32(bits),
		protoreflect.Fixed64Kind: bits, protoreflect.Sfixed64Kind: int64(bits)}[kind]
	return number, isFixed
}

// JSON has a call of the notation as a string with this prefix and with single quotes.
const callMark = "@"

var (
	markedCall = regexp.MustCompile(`"@([^"]*)"`)
	shownCall  = regexp.MustCompile(`bytes\(hex\("\w*"\)\)|time\("[^"]*"\)`)
	literalKey = regexp.MustCompile(`([{,])(-?\d+|true|false):`)
)

func unmarkCalls(text string) string {
	return markedCall.ReplaceAllStringFunc(text, func(call string) string {
		return strings.ReplaceAll(strings.Trim(call, `"@`), "'", `"`)
	})
}

// markCalls also quotes the keys that are not strings.
func markCalls(text string) string {
	return shownCall.ReplaceAllStringFunc(literalKey.ReplaceAllString(text, `$1"$2":`), func(call string) string {
		return `"` + callMark + strings.ReplaceAll(call, `"`, "'") + `"`
	})
}

func randomNamedValue(random *rand.Rand, field protoreflect.FieldDescriptor, depth int) namedValue {
	if number, isNumber := randomNumber(random, field.Kind()); isNumber {
		return namedValue{protoreflect.ValueOf(number), number}
	}
	switch field.Kind() {
	case protoreflect.EnumKind:
		value := field.Enum().Values().Get(random.Intn(field.Enum().Values().Len()))
		return namedValue{protoreflect.ValueOfEnum(value.Number()), string(value.Name())}
	case protoreflect.StringKind:
		texts := []string{"", "attic", "节点\n", `"quoted" \`, "12", "\x08\x01"}
		text := texts[random.Intn(len(texts))]
		return namedValue{protoreflect.ValueOfString(text), text}
	case protoreflect.BytesKind:
		// No format starts with this byte, so the content stays opaque.
		content := []byte{0xff, 0xff, byte(random.Intn(256))}
		return namedValue{protoreflect.ValueOfBytes(content), fmt.Sprintf("%sbytes(hex('%x'))", callMark, content)}
	}
	message := dynamicpb.NewMessage(field.Message())
	if "."+field.Message().FullName() != timestampType {
		return namedValue{protoreflect.ValueOfMessage(message), fillRandomly(random, message, depth+1)}
	}
	at := time.Unix(random.Int63n(1<<32), random.Int63n(1e9)*int64(random.Intn(2))).UTC()
	message.Set(field.Message().Fields().Get(0), protoreflect.ValueOfInt64(at.Unix()))
	message.Set(field.Message().Fields().Get(1), protoreflect.ValueOfInt32(int32(at.Nanosecond())))
	return namedValue{protoreflect.ValueOfMessage(message), callMark + "time('" + at.Format(time.RFC3339Nano) + "')"}
}

// fillRandomly returns the fields that are present on the wire.
func fillRandomly(random *rand.Rand, message protoreflect.Message, depth int) map[string]interface{} {
	plain := map[string]interface{}{}
	fields := message.Descriptor().Fields()
	for i := 0; i < fields.Len(); i++ {
		field := fields.Get(i)
		isTaken := field.ContainingOneof() != nil && message.WhichOneof(field.ContainingOneof()) != nil
		if isTaken || random.Intn(maxRandomNesting+1) <= depth {
			continue
		}
		entries, elements := map[string]interface{}{}, []interface{}{}
		var result interface{}
		for count := 1 + random.Intn(3); count > 0; count-- {
			switch {
			case field.IsMap():
				key := randomNamedValue(random, field.MapKey(), depth)
				value := randomNamedValue(random, field.MapValue(), depth)
				message.Mutable(field).Map().Set(key.value.MapKey(), value.value)
				entries[fmt.Sprint(key.plain)] = value.plain
				result = entries
			case field.IsList():
				value := randomNamedValue(random, field, depth)
				message.Mutable(field).List().Append(value.value)
				elements = append(elements, value.plain)
				result = elements
			default:
				value := randomNamedValue(random, field, depth)
				message.Set(field, value.value)
				result = value.plain
			}
		}
		if message.Has(field) {
			plain[string(field.Name())] = result
		}
	}
	return plain
}

// normalizeNumbers gives each number of parsed JSON one spelling.
func normalizeNumbers(value interface{}) interface{} {
	switch typed := value.(type) {
	case json.Number:
		if number, err := typed.Float64(); err == nil && strings.ContainsAny(string(typed), ".e") {
			return json.Number(strconv.FormatFloat(number, 'f', -1, 64))
		}
	case []interface{}:
		for i := range typed {
			typed[i] = normalizeNumbers(typed[i])
		}
	case map[string]interface{}:
		for key := range typed {
			typed[key] = normalizeNumbers(typed[key])
		}
	}
	return value
}

// normalizeJSON sorts the keys and respells the numbers.
func normalizeJSON(text []byte) (string, error) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var value interface{}
	if err := decoder.Decode(&value); err != nil {
		return "", fmt.Errorf("%w in %s", err, text)
	}
	normal, err := json.Marshal(normalizeNumbers(value))
	return string(normal), err
}

// checkNamedMessage checks both directions for one random value.
func checkNamedMessage(host payloadHost, random *rand.Rand, descriptor protoreflect.MessageDescriptor) error {
	message := dynamicpb.NewMessage(descriptor)
	plain := fillRandomly(random, message, 0)
	if len(plain) == 0 {
		return nil
	}
	marked, err := json.Marshal(plain)
	mustSucceed(err)
	text := "protobuf(" + unmarkCalls(string(marked)) + ")"
	encoded, err := host.call("encode", "copy", nil, text)
	if err != nil {
		return fmt.Errorf("%w in %s", err, text)
	}
	received := dynamicpb.NewMessage(descriptor)
	if err := proto.Unmarshal(encoded, received); err != nil || !proto.Equal(message, received) {
		return fmt.Errorf("%s was received as %v: %w", text, received, err)
	}

	payload, err := proto.MarshalOptions{Deterministic: true}.Marshal(message)
	mustSucceed(err)
	shown, err := host.call("show", "copy", payload, "")
	if err != nil {
		return err
	}
	got, err := normalizeJSON([]byte(markCalls(strings.TrimPrefix(string(shown), "protobuf("))))
	if err != nil {
		return err
	}
	want, err := normalizeJSON(marked)
	mustSucceed(err)
	if err := compareText(want, got); err != nil {
		return err
	}
	resent, err := host.call("encode", "copy", nil, string(shown))
	if err != nil {
		return err
	}
	return compareText(string(payload), string(resent))
}

func init() {
	checkRandomSchema = func(host payloadHost, seed int64) bool {
		random := rand.New(rand.NewSource(seed))
		content, name, descriptor := makeRandomSchema(random)
		folder, err := os.MkdirTemp("", "gopeer")
		mustSucceed(err)
		defer os.RemoveAll(folder)
		mustSucceed(os.WriteFile(filepath.Join(folder, name), content, 0o600))
		_, err = host.call("schema", "M0", nil, filepath.Join(folder, name))
		for i := 0; i < valuesPerSchema && err == nil; i++ {
			err = checkNamedMessage(host, random, descriptor)
		}
		if err != nil {
			log.Printf("seed %d: %v\n  schema %q", seed, err, content)
		}
		return err == nil
	}
}
