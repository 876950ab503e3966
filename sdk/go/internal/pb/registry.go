// Package pb holds the messages of the session stream. generate.sh writes all files but this one.
package pb

import "google.golang.org/protobuf/reflect/protoregistry"

// The messages stay out of the global registries. A program may generate keeper.v1 for itself,
// and protobuf-go panics when a name is registered twice.
var (
	files = new(protoregistry.Files)
	types = new(protoregistry.Types)
)
