#!/usr/bin/env bash
# Checks every Go module of the repository: gofmt, generated code, go vet, staticcheck, and the tests with the race detector.
# It needs Go 1.27, protoc and a C compiler, and ends with `N passed, N failed`.
set -euo pipefail
cd "$(dirname "$0")/.."

# A failed check does not stop the later ones.
status=0
unformatted=$(git ls-files -z '*.go' | xargs -0 gofmt -l)
if [ -n "$unformatted" ]; then
  printf 'run gofmt -w on:\n%s\n' "$unformatted" >&2
  status=1
fi
sdk/go/generate.sh --check || status=1

staticcheck=$(go -C test/go tool -n staticcheck)
# test/go only pins tools.
for file in $(git ls-files '*go.mod' ':!test/go'); do
  echo "go vet, staticcheck: $(dirname "$file")"
  (cd "$(dirname "$file")" && go vet ./... && "$staticcheck" ./...) || status=1
done

run_tests() {
  for module in sdk/go sdk/go/keeperprom; do CGO_ENABLED=1 go -C "$module" test -race -count=1 -v ./... || status=1; done
  return "$status"
}
run_tests | awk '
  { lines = lines $0 "\n" }
  /^--- PASS/ { passed++ }
  /^--- (FAIL|SKIP)/ { failed++ }
  /^ok/ { print; lines = "" }
  /^FAIL\t/ { printf "%s", lines; lines = "" }
  END { printf "%d passed, %d failed\n", passed, failed; exit failed > 0 }'
