package main

import (
	"bytes"
	"encoding/gob"
	"math"
	"math/rand"
	"time"
)

type gobItem struct {
	Name  string
	Extra interface{}
}

type gobRecord struct {
	Revision int64
	Count    uint64
	Price    float64
	Ratio    float32
	Phase    complex128
	Active   bool
	Text     string
	Raw      []byte
	Digest   [3]uint16
	Labels   map[string]string
	Shards   map[int32][]string
	Items    []gobItem
	Created  time.Time
	Command  interface{}
	Next     *gobRecord
	Leaf     string
	Body     []byte
}

func randomGobText(random *rand.Rand) string {
	choices := []string{"", "payment-service-04", "节点", "\xff\x00", "\"\\\n", "NaN", "hex", "\u2028",
		"<a&b>", "😀", "\\xff", "…", "0x0a", "7", "bytes(\"a\")", "a · msgpack", "{\"a\":1}",
		"U0VUIGNvbG9yIGJsdWU=", "U0VUIGNvbG9yIGJsdWU", "2027-01-04T09:30:00Z"}
	return choices[random.Intn(len(choices))]
}

func randomGobInterface(random *rand.Rand, depth int) interface{} {
	switch random.Intn(5) {
	case 0:
		return randomGobText(random)
	case 1:
		return []int{random.Int(), 0}
	case 2:
		return map[string]float64{randomGobText(random): random.NormFloat64()}
	case 3:
		if depth > 0 {
			return gobItem{randomGobText(random), randomGobInterface(random, depth-1)}
		}
	}
	return nil
}

func randomGobRecord(random *rand.Rand, depth int) *gobRecord {
	floats := []float64{0, 1, 1.5, math.MaxFloat64, 5e-324, math.Inf(-1), random.NormFloat64()}
	record := &gobRecord{
		Revision: []int64{0, math.MinInt64, math.MaxInt64, -random.Int63()}[random.Intn(4)],
		Count:    random.Uint64() >> random.Intn(65),
		Price:    floats[random.Intn(len(floats))],
		Ratio:    random.Float32(),
		Phase:    complex(float64(random.Intn(2)), float64(random.Intn(2))),
		Active:   random.Intn(2) == 0,
		Text:     randomGobText(random),
		Raw:      []byte(randomGobText(random)),
		Digest:   [3]uint16{0, uint16(random.Intn(2)), 0},
		Command:  randomGobInterface(random, 3),
	}
	if random.Intn(2) == 0 {
		record.Created = randomTime(random)
		record.Labels, record.Shards = map[string]string{}, map[int32][]string{}
		for i := random.Intn(3); i > 0; i-- {
			record.Labels[randomGobText(random)] = randomGobText(random)
			record.Shards[-random.Int31()] = []string{randomGobText(random)}
			record.Items = append(record.Items, gobItem{"item", randomGobInterface(random, 2)})
		}
	}
	if depth > 0 {
		record.Next = randomGobRecord(random, depth-1)
	}
	return record
}

func init() {
	gob.Register(gobItem{})
	gob.Register(map[string]float64{})
	recordFormats["gob"] = recordFormat{
		encode: func(random *rand.Rand, content recordContent) ([]byte, error) {
			record := randomGobRecord(random, content.depth)
			record.Leaf, record.Body = content.leaf, content.body
			var out bytes.Buffer
			err := gob.NewEncoder(&out).Encode(record)
			return out.Bytes(), err
		},
		decode: func(data []byte, applyEdit bool) (string, []byte, error) {
			var record gobRecord
			err := gob.NewDecoder(bytes.NewReader(data)).Decode(&record)
			if applyEdit {
				record.Revision, record.Raw = editedRevision, []byte(editedRaw)
			}
			body := record.Body
			record.Body = nil
			return formatValue(record), body, err
		},
	}
}
