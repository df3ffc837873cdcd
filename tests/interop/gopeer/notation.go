package main

import (
	"bufio"
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"math/big"
	"math/rand"
	"os"
	"os/exec"
	"strings"
)

// A longer preview can be shortened.
const maxPreviewBytes = 4000

var errRefused = errors.New("refused")

// A payloadHost is a running tests/interop/payload_host, which shows and encodes payloads.
type payloadHost struct {
	input  io.Writer
	output *bufio.Reader
}

func (h payloadHost) call(command, view string, payload []byte, text string) ([]byte, error) {
	_, err := fmt.Fprintf(h.input, "%s %s :%x :%x\n", command, view, payload, text)
	mustSucceed(err)
	line, err := h.output.ReadString('\n')
	if err != nil {
		return nil, fmt.Errorf("payload_host has exited: %w", err)
	}
	status, result, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
	if status != "ok" {
		return nil, fmt.Errorf("%w: %s", errRefused, result)
	}
	return hex.DecodeString(result)
}

type recordLevel struct {
	format  string
	content recordContent
	data    []byte
}

// encodeBody returns the bytes with which the level contains `body`.
func (l recordLevel) encodeBody(body []byte) []byte {
	if l.format == "json" {
		return []byte(base64Encodings[l.content.base64Name].EncodeToString(body))
	}
	return body
}

// joinGobMessages returns the messages of a valid gob stream without their lengths.
func joinGobMessages(stream []byte) (joined []byte) {
	for len(stream) > 0 {
		length, start := int(stream[0]), 1
		if length >= 0x80 {
			start += 256 - length
			length = int(new(big.Int).SetBytes(stream[1:start]).Int64())
		}
		joined, stream = append(joined, stream[start:start+length]...), stream[start+length:]
	}
	return joined
}

// compareAroundField returns an error unless `edited` differs from the level only in having
// `newField` for `oldField`, and in the lengths of that field and of gob's messages.
func (l recordLevel) compareAroundField(edited, oldField, newField []byte) error {
	original := l.data
	if l.format == "gob" {
		original, edited = joinGobMessages(original), joinGobMessages(edited)
	}
	oldHead, oldTail, _ := bytes.Cut(original, oldField)
	newHead, newTail, _ := bytes.Cut(edited, newField)
	// The length of a field has at most this many bytes, and JSON has none.
	lengthBytes := map[string]int{"msgpack": 3, "protobuf": 2, "gob": 3}[l.format]
	kept := oldHead[:len(oldHead)-lengthBytes]
	if !bytes.HasPrefix(newHead, kept) || len(newHead) > len(oldHead)+lengthBytes {
		return compareText(string(oldHead), string(newHead))
	}
	return compareText(string(oldTail), string(newTail))
}

// A nestedRecord is a payload in which each level is the body of the level before it.
type nestedRecord struct {
	typeByte []byte
	levels   []recordLevel
}

func randomNestedRecord(random *rand.Rand) nestedRecord {
	formats := []string{"json", "msgpack", "protobuf", "gob"}
	base64Names := []string{"std", "std", "std", "rawstd", "url", "rawurl"}
	// The low type bytes include JSON's whitespace.
	typeBytes := [][]byte{nil, nil, {byte(random.Intn(14))}, {byte(random.Intn(256))}}
	record := nestedRecord{typeBytes[random.Intn(len(typeBytes))], make([]recordLevel, 1+random.Intn(4))}
	var body []byte
	for i := len(record.levels) - 1; i >= 0; i-- {
		format := formats[random.Intn(len(formats))]
		content := recordContent{random.Intn(2), fmt.Sprintf("leaf of level %d", i), body,
			base64Names[random.Intn(len(base64Names))]}
		data, err := recordFormats[format].encode(random, content)
		mustSucceed(err)
		record.levels[i], body = recordLevel{format, content, data}, data
	}
	return record
}

func (r nestedRecord) String() string {
	text := fmt.Sprintf("type byte %v", r.typeByte)
	for _, level := range r.levels {
		text += ", " + level.format
		if level.format == "json" {
			text += " (" + level.content.base64Name + ")"
		}
	}
	return text
}

func (r nestedRecord) payload() []byte {
	return append(append([]byte{}, r.typeByte...), r.levels[0].data...)
}

func (r nestedRecord) hasGob() bool {
	for _, level := range r.levels {
		if level.format == "gob" {
			return true
		}
	}
	return false
}

// hasAmbiguousBase64 returns true if a level before `index` has a variant of Base64 that its body
// does not reveal. An edit of such a body can have the wrong alphabet or padding.
func (r nestedRecord) hasAmbiguousBase64(index int) bool {
	for _, level := range r.levels[:index] {
		name := level.content.base64Name
		if level.format != "json" || name == "std" {
			continue
		}
		text := base64Encodings[name].EncodeToString(level.content.body)
		hidesAlphabet := strings.HasSuffix(name, "url") && !strings.ContainsAny(text, "-_")
		hidesPadding := name == "rawstd" && len(text)%4 == 0
		if hidesAlphabet || hidesPadding {
			return true
		}
	}
	return false
}

// isShownAsFields returns false if the level `index` is the body of JSON, and is protobuf or needs the
// URL alphabet. Swimscope shows such a body as a plain string.
func (r nestedRecord) isShownAsFields(index int) bool {
	if index == 0 || r.levels[index-1].format != "json" {
		return true
	}
	text := r.levels[index-1].encodeBody(r.levels[index].data)
	return r.levels[index].format != "protobuf" && !bytes.ContainsAny(text, "-_")
}

// decode returns the values and types that a receiver of `payload` gets at all levels.
func (r nestedRecord) decode(payload []byte) (string, error) {
	if !bytes.HasPrefix(payload, r.typeByte) {
		return "", errors.New("the type byte is missing")
	}
	all, data := "", payload[len(r.typeByte):]
	for i, level := range r.levels {
		values, body, err := recordFormats[level.format].decode(data, false)
		if err != nil {
			return "", fmt.Errorf("level %d: %w", i, err)
		}
		all, data = all+values+"\n", body
	}
	return all + string(data), nil
}

// overwriteLeaf returns the payload with another leaf of the same length, and no other change.
func (r nestedRecord) overwriteLeaf(index int, leaf string) []byte {
	level := r.levels[index]
	data := bytes.Replace(level.data, []byte(level.content.leaf), []byte(leaf), 1)
	for i := index - 1; i >= 0; i-- {
		level = r.levels[i]
		data = bytes.Replace(level.data, level.encodeBody(level.content.body), level.encodeBody(data), 1)
	}
	return append(append([]byte{}, r.typeByte...), data...)
}

// compareAroundLeaf returns an error unless `payload` differs from the record only in having another
// leaf, and in the lengths that enclose it.
func (r nestedRecord) compareAroundLeaf(payload []byte, index int, leaf string) error {
	data := payload[len(r.typeByte):]
	for i, level := range r.levels[:index] {
		_, body, err := recordFormats[level.format].decode(data, false)
		if err == nil {
			err = level.compareAroundField(data, level.encodeBody(level.content.body), level.encodeBody(body))
		}
		if err != nil {
			return fmt.Errorf("level %d: %w", i, err)
		}
		data = body
	}
	level := r.levels[index]
	return level.compareAroundField(data, []byte(level.content.leaf), []byte(leaf))
}

type notationChecker struct {
	host payloadHost
	// Number of edited leaves at each level.
	edits [4]int
	// Numbers of results without a sample.
	equal, refused int
}

func (c *notationChecker) expectBytes(view, text string, sample, want []byte) error {
	got, err := c.host.call("encode", view, sample, text)
	if err != nil {
		return err
	}
	return compareText(string(want), string(got))
}

// expectValues also returns the encoded text.
func (c *notationChecker) expectValues(record nestedRecord, view, text string, sample []byte, want string) ([]byte, error) {
	payload, err := c.host.call("encode", view, sample, text)
	if err != nil {
		return nil, err
	}
	got, err := record.decode(payload)
	if err != nil {
		return nil, err
	}
	return payload, compareText(want, got)
}

// checkView checks the text that `view` has for the record.
func (c *notationChecker) checkView(record nestedRecord, view string) error {
	payload := record.payload()
	values, err := record.decode(payload)
	mustSucceed(err)
	shown, err := c.host.call("show", view, payload, "")
	if err != nil {
		return err
	}
	text := string(shown)
	if view == "preview" && len(text) > maxPreviewBytes {
		return nil
	}
	if err := c.expectBytes(view, text, payload, payload); err != nil {
		return fmt.Errorf("unedited, with the sample: %w", err)
	}
	for i, level := range record.levels {
		leaf := level.content.leaf
		edit := func(other string) string { return strings.Replace(text, `"`+leaf+`"`, `"`+other+`"`, 1) }
		if !record.isShownAsFields(i) || record.hasAmbiguousBase64(i) {
			break
		}
		if edit("") == text {
			return fmt.Errorf("%s is not shown as a field", leaf)
		}
		c.edits[i]++
		upper := strings.ToUpper(leaf)
		if err := c.expectBytes(view, edit(upper), payload, record.overwriteLeaf(i, upper)); err != nil {
			return fmt.Errorf("overwritten %s: %w", leaf, err)
		}
		// This length needs a wider header in every format.
		long := strings.Repeat("节 ", 70)
		resized, err := c.expectValues(record, view, edit(long), payload, strings.Replace(values, leaf, long, 1))
		if err == nil {
			err = record.compareAroundLeaf(resized, i, long)
		}
		if err != nil {
			return fmt.Errorf("resized %s: %w", leaf, err)
		}
	}
	// The editor always has the sample.
	if view == "editor" {
		return nil
	}
	for i, level := range record.levels {
		// Nested JSON loses its whitespace, which has the effect of an edit.
		if level.format == "json" && record.hasAmbiguousBase64(i) {
			return nil
		}
	}
	_, err = c.expectValues(record, view, text, nil, values)
	switch {
	case err == nil:
		c.equal++
	case record.hasGob() && errors.Is(err, errRefused) && strings.Contains(err.Error(), "types of a received message"):
		c.refused++
	default:
		return fmt.Errorf("without a sample: %w", err)
	}
	return nil
}

// checkRandomSchema compares the host with Go's protobuf, which only the old generation has.
var checkRandomSchema func(host payloadHost, seed int64) bool

// checkNotation lets the program at `hostPath` show `count` nested records and encode the text
// again, and then the messages of as many random schemas. It fails if a receiver would get other
// bytes or values than the text promises.
func checkNotation(hostPath string, firstSeed, count int64) {
	command := exec.Command(hostPath)
	command.Stderr = os.Stderr
	input, err := command.StdinPipe()
	mustSucceed(err)
	output, err := command.StdoutPipe()
	mustSucceed(err)
	mustSucceed(command.Start())
	checker := notationChecker{host: payloadHost{input, bufio.NewReader(output)}}
	const maxFailures = 10
	failures := 0
	for seed := firstSeed; seed < firstSeed+count && failures < maxFailures; seed++ {
		record := randomNestedRecord(rand.New(rand.NewSource(seed)))
		for _, view := range []string{"copy", "editor", "preview"} {
			if err := checker.checkView(record, view); err != nil {
				// Go encodes maps in random order, so the seed does not determine the bytes.
				log.Printf("seed %d (%v), %s: %v\n  payload %x", seed, record, view, err, record.payload())
				failures++
				break
			}
		}
	}
	schemas := 0
	for seed := firstSeed; seed < firstSeed+count && failures < maxFailures; seed++ {
		if checkRandomSchema(checker.host, seed) {
			schemas++
		} else {
			failures++
		}
	}
	mustSucceed(input.Close())
	mustSucceed(command.Wait())
	mustSucceed(json.NewEncoder(os.Stdout).Encode(map[string]interface{}{
		"edits": checker.edits, "equal": checker.equal, "refused": checker.refused, "schemas": schemas}))
	if failures > 0 {
		os.Exit(1)
	}
}
