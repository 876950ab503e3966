package delta

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"testing"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

func TestRandomDeltasGiveTheValueOrAnError(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	base := bytes.Repeat([]byte("0123456789"), 30)
	for range 3000 {
		var delta, want []byte
		for range 1 + random.IntN(6) {
			from := random.IntN(len(base))
			piece := base[from : from+1+random.IntN(len(base)-from)]
			if want = append(want, piece...); random.IntN(2) == 0 {
				delta = binary.AppendUvarint(binary.AppendUvarint(delta, uint64(2*len(piece))), uint64(from))
			} else {
				delta = append(binary.AppendUvarint(delta, uint64(2*len(piece)+1)), piece...)
			}
		}
		change := &pb.ConfigChange{Delta: delta, BaseHash: Hash(base), Hash: Hash(want)}
		if got, err := Resolve(change, 1, base); err != nil || !bytes.Equal(got.Value, want) {
			t.Fatalf("%x: %v", delta, err)
		}
		delta[random.IntN(len(delta))] = byte(random.Uint32())
		change.Delta = delta[:len(delta)-random.IntN(2)]
		if got, err := Resolve(change, 1, base); err == nil && !bytes.Equal(got.Value, want) {
			t.Fatalf("the damaged %x gives another value", change.Delta)
		}
	}
}

func TestChunks(t *testing.T) {
	data, _ := proto.Marshal(&pb.Push{Revision: 7, Changes: []*pb.ConfigChange{{Name: "push/room"}}})
	total := uint64(len(data))
	first, rest := &pb.PushChunk{TotalBytes: total, Bytes: data[:4]}, &pb.PushChunk{TotalBytes: total, Offset: 4, Bytes: data[4:]}
	for name, one := range map[string]struct {
		chunks []*pb.PushChunk
		code   string
	}{
		"in order":      {[]*pb.PushChunk{first, rest}, ""},
		"begun anew":    {[]*pb.PushChunk{first, first, rest}, ""},
		"no beginning":  {[]*pb.PushChunk{rest}, fault.FrameGarbage},
		"empty":         {[]*pb.PushChunk{{TotalBytes: total}}, fault.FrameGarbage},
		"another total": {[]*pb.PushChunk{first, {TotalBytes: total + 1, Offset: 4, Bytes: data[4:]}}, fault.FrameGarbage},
		"too long":      {[]*pb.PushChunk{first, {TotalBytes: total, Offset: 4, Bytes: data}}, fault.FrameGarbage},
		"no push":       {[]*pb.PushChunk{{TotalBytes: 1, Bytes: []byte{0xff}}}, fault.FrameGarbage},
		"too large":     {[]*pb.PushChunk{{TotalBytes: limits.PushBytes + 1, Bytes: data}}, fault.TooLarge},
	} {
		var chunks Chunks
		var push *pb.Push
		var err error
		for _, chunk := range one.chunks {
			push, err = chunks.Add(chunk)
		}
		if fault.Code(err) != one.code || (push.GetRevision() == 7) != (one.code == "") {
			t.Errorf("%s: %v, %v", name, push, err)
		}
	}
}
