// Package delta turns the wire forms of a config's value into the value: chunks and deltas.
package delta

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"strings"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// Hash returns the hash of a value as the wire has it.
func Hash(value []byte) string {
	sum := sha256.Sum256(value)
	return hex.EncodeToString(sum[:])
}

// Resolve returns the change with its whole value, hash and revision. base is the process's current value, or nil.
// After an error the stream must be dropped.
func Resolve(change *pb.ConfigChange, pushRevision uint64, base []byte) (*pb.ConfigChange, error) {
	const checkBytes = 8
	// A brief change has only Check, the first bytes of the new hash, in place of the two whole hashes.
	isBrief := len(change.Check) > 0
	isWhole := !isBrief && change.BaseHash == "" && len(change.Delta) == 0
	if change.Removed || isWhole {
		return change, nil
	}
	whole := &pb.ConfigChange{Name: change.Name, Revision: change.Revision, Secret: change.Secret, Value: base, Hash: Hash(base)}
	if isBrief && whole.Revision == 0 {
		whole.Revision = pushRevision
	}
	matches := func() bool {
		if isBrief {
			return len(change.Check) >= checkBytes && strings.HasPrefix(whole.Hash, hex.EncodeToString(change.Check))
		}
		return whole.Hash == change.Hash
	}
	// The process already has the new value.
	if base != nil && matches() {
		return whole, nil
	}
	if base != nil && (isBrief || whole.Hash == change.BaseHash) {
		value, ok := apply(base, change.Delta)
		whole.Value, whole.Hash = value, Hash(value)
		if ok && matches() {
			return whole, nil
		}
	}
	return nil, fault.New(fault.FrameGarbage, "the delta of %s does not fit the value of this process", change.Name)
}

// apply builds a value from base and a delta. Each instruction begins with a varint n. If n is even, it copies n/2
// bytes of base from the offset in the next varint. If n is odd, it inserts the n/2 bytes that follow.
func apply(base, delta []byte) (value []byte, ok bool) {
	varint := func() uint64 {
		n, size := binary.Uvarint(delta[:min(len(delta), 8)])
		ok = ok && size > 0
		delta = delta[max(size, 0):]
		return n
	}
	for ok = true; len(delta) > 0; {
		n := varint()
		length, source, offset := n/2, delta, uint64(0)
		if n%2 == 0 {
			source, offset = base, varint()
		}
		if !ok || offset+length > uint64(len(source)) || uint64(len(value))+length > limits.PushBytes {
			return nil, false
		}
		value = append(value, source[offset:offset+length]...)
		if n%2 == 1 {
			delta = delta[length:]
		}
	}
	return value, true
}

// Chunks collects the pieces of a large push.
type Chunks struct {
	total uint64
	bytes bytes.Buffer
}

// Add appends a chunk. It returns the push after the last chunk, else nil. After an error the stream must be dropped.
func (c *Chunks) Add(chunk *pb.PushChunk) (*pb.Push, error) {
	if chunk.Offset == 0 {
		*c = Chunks{total: chunk.TotalBytes}
	}
	if c.total > limits.PushBytes {
		return nil, fault.New(fault.TooLarge, "a push has %d bytes; the limit is %d", c.total, limits.PushBytes)
	}
	have, size := uint64(c.bytes.Len()), uint64(len(chunk.Bytes))
	if size == 0 || chunk.Offset != have || chunk.TotalBytes != c.total || have+size > c.total {
		return nil, fault.New(fault.FrameGarbage, "a piece of a push is out of order")
	}
	c.bytes.Write(chunk.Bytes)
	if have+size < c.total {
		return nil, nil
	}
	push := new(pb.Push)
	err := proto.Unmarshal(c.bytes.Bytes(), push)
	*c = Chunks{}
	if err != nil {
		return nil, fault.New(fault.FrameGarbage, "the pieces of a push do not form a valid push")
	}
	return push, nil
}
