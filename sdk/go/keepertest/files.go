package keepertest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// findCommand looks for the keeper command: in KEEPER_BIN, then in the clone that holds this file, then on the PATH.
func findCommand() ([]string, error) {
	if command := os.Getenv("KEEPER_BIN"); strings.HasSuffix(command, ".js") {
		return []string{"node", command}, nil
	} else if command != "" {
		return []string{command}, nil
	}
	_, source, _, _ := runtime.Caller(0)
	server := filepath.Join(source, "../../../../keeper")
	if _, err := os.Stat(filepath.Join(server, "dist")); err == nil {
		return []string{"node", filepath.Join(server, "bin/keeper.js")}, nil
	}
	command, err := exec.LookPath("keeper")
	if err != nil {
		return nil, errors.New("keepertest: no keeper command: install Keeper, run `npm install` in its clone, or set KEEPER_BIN")
	}
	return []string{command}, nil
}

// copyFolder copies what symbolic links point to, which os.CopyFS does not.
func copyFolder(to, from string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, entry fs.DirEntry, err error) error {
		source, target := filepath.Join(from, name), filepath.Join(to, name)
		if err != nil {
			return fmt.Errorf("%s: %w", source, err)
		}
		if entry.IsDir() && entry.Name() == ".git" {
			return fs.SkipDir
		}
		if entry.IsDir() {
			return os.MkdirAll(target, 0o700)
		}
		if info, err := os.Stat(source); err == nil && info.IsDir() {
			return copyFolder(target, source)
		}
		text, err := os.ReadFile(source)
		if err != nil {
			return err
		}
		return os.WriteFile(target, text, 0o600)
	})
}

func writeOrRemove(file, text string) error {
	if text == "" {
		return os.Remove(file)
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return os.WriteFile(file, []byte(text), 0o600)
}
