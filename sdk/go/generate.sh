#!/bin/sh
# Writes internal/pb/*.pb.go from proto/. It needs protoc and Go.
# With --check it writes nothing, and fails when the committed code is stale.
set -eu
cd "$(dirname "$0")"
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

plugin=$(go -C ../../test/go tool -n protoc-gen-go)
set -- "${1:-}" --go_opt=module=internal/pb
for name in agent calls kv life session; do
  set -- "$@" "--go_opt=Mkeeper/v1/$name.proto=internal/pb;pb" "keeper/v1/$name.proto"
done
mode=$1
shift
protoc --proto_path=../../proto --plugin=protoc-gen-go="$plugin" --go_out="$out" "$@"

# The version of protoc differs between machines. registry.go explains the two registries.
for file in "$out"/*.pb.go; do
  sed -e '/^\/\/.*protoc  *v[0-9]/d' \
    -e 's/protoimpl\.TypeBuilder{$/&TypeRegistry: types,/' \
    -e 's/protoimpl\.DescBuilder{$/&FileRegistry: files,/' "$file" | gofmt >"$out/edited"
  mv "$out/edited" "$file"
done

if [ "$mode" != --check ]; then
  rm -f internal/pb/*.pb.go
  cp "$out"/*.pb.go internal/pb/
elif ! diff -r -q -x registry.go "$out" internal/pb; then
  echo 'sdk/go/internal/pb is stale: run sdk/go/generate.sh' >&2
  exit 1
fi
