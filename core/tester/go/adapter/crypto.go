//go:build paxoscope_crypto
// +build paxoscope_crypto

package adapter

// This file is compiled only for solutions that import crypto/rand, because that package takes long to build.

import (
	cryptorand "crypto/rand"
	"math/rand"
)

type seededReader struct{}

func (seededReader) Read(bytes []byte) (int, error) {
	for i := range bytes {
		bytes[i] = byte(rand.Uint32())
	}
	return len(bytes), nil
}

func init() { cryptorand.Reader = seededReader{} }
