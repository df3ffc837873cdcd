//go:build !modern

package main

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math"
	"math/rand"

	"github.com/hashicorp/go-msgpack/codec"
)

func randomRecordMap(random *rand.Rand, depth int) map[string]interface{} {
	record := map[string]interface{}{
		"Revision": random.Intn(40),
		"Signed":   []int64{0, 200, math.MinInt64, math.MaxInt64, -random.Int63()},
		"Count":    random.Uint64() >> random.Intn(65),
		"Prices":   []float64{0, 1, math.MaxFloat64, 5e-324, random.NormFloat64()},
		"Ratio":    random.Float32(),
		"Text":     randomGobText(random),
		"Raw":      []byte(randomGobText(random)),
		"Labels":   map[string]string{"a" + randomGobText(random): "b"},
		"Shards":   map[int32][]string{random.Int31() - 1<<30: {randomGobText(random)}},
		"Created":  randomTime(random),
		"Nothing":  nil,
	}
	if depth > 0 {
		record["Next"] = randomRecordMap(random, depth-1)
	}
	return record
}

func randomScalar(random *rand.Rand) interface{} {
	// Each integer width ends at a power of two.
	boundary := uint64(1)<<random.Intn(65) - uint64(random.Intn(2))
	floats := []float64{0, math.Copysign(0, -1), 1, -3, 1e21, 0.1, 5e-324, random.NormFloat64()}
	float := floats[random.Intn(len(floats))]
	choices := []interface{}{nil, true, false, boundary, int64(boundary), -int64(boundary), float,
		float32(float), randomGobText(random), []byte(randomGobText(random)), randomBytes(random),
		randomTime(random)}
	return choices[random.Intn(len(choices))]
}

// randomMsgpackScalar returns a value that JSON cannot express.
func randomMsgpackScalar(random *rand.Rand) interface{} {
	choices := []interface{}{math.NaN(), math.Inf(1), float32(math.Inf(-1)),
		string(randomBytes(random)),
		codec.RawExt{Tag: byte(random.Intn(256)), Data: append(randomBytes(random), 1)}}
	return choices[random.Intn(len(choices))]
}

func randomValue(random *rand.Rand, depth int, isMsgpack bool) interface{} {
	size := random.Intn(5)
	switch kind := random.Intn(5); {
	case kind == 0 && depth > 0:
		list := []interface{}{}
		for len(list) < size {
			list = append(list, randomValue(random, depth-1, isMsgpack))
		}
		return list
	case kind == 1 && depth > 0:
		object := map[string]interface{}{}
		for i := 0; i < size; i++ {
			object[randomGobText(random)] = randomValue(random, depth-1, isMsgpack)
		}
		return object
	case kind == 2 && depth > 0 && isMsgpack:
		keys := []interface{}{7, "7", -200, uint64(math.MaxUint64), true, "true", 1.5, 7.0, "\xff"}
		object := map[interface{}]interface{}{}
		for i := 0; i < size; i++ {
			object[keys[random.Intn(len(keys))]] = randomValue(random, depth-1, isMsgpack)
		}
		return object
	case kind == 3 && isMsgpack:
		return randomMsgpackScalar(random)
	}
	return randomScalar(random)
}

func randomSchemalessRecord(random *rand.Rand, content recordContent, isMsgpack bool) map[string]interface{} {
	record := randomRecordMap(random, content.depth)
	record["Leaf"] = content.leaf
	for _, key := range []string{"A", "B", "C"} {
		record[key] = randomValue(random, 3, isMsgpack)
	}
	return record
}

// The records are decoded without a schema, so that a changed type is a difference too.
func init() {
	recordFormats["msgpack"] = recordFormat{
		encode: func(random *rand.Rand, content recordContent) (data []byte, err error) {
			record := randomSchemalessRecord(random, content, true)
			record["Body"] = content.body
			handle := &codec.MsgpackHandle{WriteExt: random.Intn(2) == 0}
			err = codec.NewEncoderBytes(&data, handle).Encode(record)
			return data, err
		},
		decode: func(data []byte, applyEdit bool) (string, []byte, error) {
			var record map[string]interface{}
			handle := &codec.MsgpackHandle{WriteExt: true, RawToString: true}
			if err := codec.NewDecoderBytes(data, handle).Decode(&record); err != nil {
				return "", nil, err
			}
			if applyEdit {
				record["Revision"] = int64(editedRevision)
				// The field keeps its type, which depends on the encoder's WriteExt.
				if _, isString := record["Raw"].(string); isString {
					record["Raw"] = editedRaw
				} else {
					record["Raw"] = []byte(editedRaw)
				}
			}
			// The type of the body remains in the record.
			body, _ := record["Body"].([]byte)
			if text, isString := record["Body"].(string); isString {
				body, record["Body"] = []byte(text), ""
			} else if body != nil {
				record["Body"] = []byte{}
			}
			return formatValue(record), body, nil
		},
	}
	recordFormats["json"] = recordFormat{
		encode: func(random *rand.Rand, content recordContent) ([]byte, error) {
			record := randomSchemalessRecord(random, content, false)
			record["Encoding"] = content.base64Name
			record["Body"] = base64Encodings[content.base64Name].EncodeToString(content.body)
			if random.Intn(2) == 0 {
				return json.Marshal(record)
			}
			var out bytes.Buffer
			encoder := json.NewEncoder(&out)
			encoder.SetEscapeHTML(random.Intn(2) == 0)
			encoder.SetIndent("", []string{"", "\t"}[random.Intn(2)])
			err := encoder.Encode(record)
			return out.Bytes(), err
		},
		decode: func(data []byte, applyEdit bool) (string, []byte, error) {
			var record map[string]interface{}
			decoder := json.NewDecoder(bytes.NewReader(data))
			decoder.UseNumber()
			if err := decoder.Decode(&record); err != nil {
				return "", nil, err
			}
			if applyEdit {
				record["Revision"] = json.Number(fmt.Sprint(editedRevision))
				record["Raw"] = base64.StdEncoding.EncodeToString([]byte(editedRaw))
			}
			body, err := base64Encodings[record["Encoding"].(string)].DecodeString(record["Body"].(string))
			delete(record, "Body")
			return formatValue(record), body, err
		},
	}
}
