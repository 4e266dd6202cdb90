package main

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
)

// writeImage writes an image of one layer that holds only a static program, in the format that `docker load` and
// `ctr images import` read. The same program gives the same bytes.
func writeImage(file, reference, programFile string, defaultArguments []string) error {
	name := filepath.Base(programFile)
	program, err := os.ReadFile(programFile)
	if err != nil {
		return err
	}
	layer, err := archive(entry{name, program, 0o755})
	if err != nil {
		return err
	}
	config, err := json.Marshal(map[string]any{
		"architecture": runtime.GOARCH,
		"os":           "linux",
		"config":       map[string]any{"Entrypoint": []string{"/" + name}, "Cmd": defaultArguments, "User": "65532:65532"},
		"rootfs":       map[string]any{"type": "layers", "diff_ids": []string{fmt.Sprintf("sha256:%x", sha256.Sum256(layer))}},
	})
	if err != nil {
		return err
	}
	configName := fmt.Sprintf("%x.json", sha256.Sum256(config))
	manifest, err := json.Marshal([]map[string]any{
		{"Config": configName, "RepoTags": []string{reference}, "Layers": []string{"layer.tar"}},
	})
	if err != nil {
		return err
	}
	image, err := archive(entry{"layer.tar", layer, 0o644}, entry{configName, config, 0o644}, entry{"manifest.json", manifest, 0o644})
	if err != nil {
		return err
	}
	return os.WriteFile(file, image, 0o644)
}

type entry struct {
	name    string
	content []byte
	mode    int64
}

func archive(entries ...entry) ([]byte, error) {
	var written bytes.Buffer
	writer := tar.NewWriter(&written)
	for _, e := range entries {
		if err := writer.WriteHeader(&tar.Header{Name: e.name, Size: int64(len(e.content)), Mode: e.mode}); err != nil {
			return nil, err
		}
		if _, err := writer.Write(e.content); err != nil {
			return nil, err
		}
	}
	err := writer.Close()
	return written.Bytes(), err
}
