package main

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"log"
	"math/rand"
	"reflect"
	"sort"
	"strings"
	"time"
)

const editedRevision = 42

// The test enters these bytes as escaped text.
const editedRaw = "SET \"k\"\r\n\x00\xff节"

// recordContent is the part of a record that is not random.
type recordContent struct {
	// Number of records that are nested in the same format.
	depth int
	leaf  string
	// Another encoded record, or nothing.
	body []byte
	// The key in base64Encodings with which JSON encodes the body.
	base64Name string
}

// A recordFormat encodes a random record. It decodes one into its body and a text with all other
// values and their types.
type recordFormat struct {
	encode func(random *rand.Rand, content recordContent) ([]byte, error)
	decode func(data []byte, applyEdit bool) (values string, body []byte, err error)
}

var recordFormats = map[string]recordFormat{}

var base64Encodings = map[string]*base64.Encoding{
	"std": base64.StdEncoding, "rawstd": base64.RawStdEncoding,
	"url": base64.URLEncoding, "rawurl": base64.RawURLEncoding,
}

func mustSucceed(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func randomBytes(random *rand.Rand) []byte {
	data := make([]byte, random.Intn(34)>>random.Intn(3))
	random.Read(data)
	return data
}

func randomTime(random *rand.Rand) time.Time {
	instants := []time.Time{{}, time.Unix(random.Int63n(2e9), 0),
		time.Unix(random.Int63n(2e10)-1e10, random.Int63n(1e9))}
	zones := []*time.Location{time.UTC, time.FixedZone("", 0), time.FixedZone("", 19800),
		time.FixedZone("", -8*3600)}
	return instants[random.Intn(len(instants))].In(zones[random.Intn(len(zones))])
}

// formatValue returns equal text only for equal values of equal types. Unlike reflect.DeepEqual,
// it treats NaN as equal to itself and distinguishes -0 from 0.
func formatValue(value interface{}) string {
	if instant, isTime := value.(time.Time); isTime {
		return "time(" + instant.String() + ")"
	}
	var parts []string
	switch v := reflect.ValueOf(value); v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			parts = append(parts, formatValue(v.Elem().Interface()))
		}
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			parts = append(parts, formatValue(v.Field(i).Interface()))
		}
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len(); i++ {
			parts = append(parts, formatValue(v.Index(i).Interface()))
		}
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			parts = append(parts,
				formatValue(entry.Key().Interface())+": "+formatValue(entry.Value().Interface()))
		}
		sort.Strings(parts)
	default:
		parts = append(parts, fmt.Sprintf("%#v", value))
	}
	return fmt.Sprintf("%T(%s)", value, strings.Join(parts, ", "))
}

// compareText returns an error with the surroundings of the first difference, if there is one.
func compareText(want, got string) error {
	if want == got {
		return nil
	}
	at := 0
	for at < len(want) && at < len(got) && want[at] == got[at] {
		at++
	}
	const context = 60
	start := 0
	if at > context {
		start = at - context
	}
	return fmt.Errorf("difference at %d:\n  expected %.140q\n  got      %.140q", at, want[start:], got[start:])
}

// checkRecord prints a random record in hex. Given the hex of an edit, it instead fails unless the
// edit differs from that record only in having editedRevision and editedRaw.
func checkRecord(name string, seed int64, edited string) {
	format := recordFormats[name]
	original, err := format.encode(rand.New(rand.NewSource(seed)), recordContent{depth: 3, base64Name: "std"})
	mustSucceed(err)
	// `send --json` decodes only a payload that is not text.
	var prefix []byte
	if name == "json" {
		prefix = []byte{1}
	}
	if edited == "" {
		fmt.Printf("%x%x\n", prefix, original)
		return
	}
	data, err := hex.DecodeString(edited)
	mustSucceed(err)
	if !bytes.HasPrefix(data, prefix) {
		log.Fatal("the type byte is missing")
	}
	want, _, err := format.decode(original, true)
	mustSucceed(err)
	got, _, err := format.decode(data[len(prefix):], false)
	mustSucceed(err)
	mustSucceed(compareText(want, got))
}
