// Package labgob encodes messages and persistent state with gob.
package labgob

import (
	"encoding/gob"
	"io"
)

// Encoder writes values to a stream.
type Encoder struct{ stream *gob.Encoder }

// Decoder reads what an Encoder has written.
type Decoder struct{ stream *gob.Decoder }

// Register makes a type known that is sent in an interface.
func Register(value interface{}) { gob.Register(value) }

func NewEncoder(w io.Writer) *Encoder { return &Encoder{gob.NewEncoder(w)} }

func NewDecoder(r io.Reader) *Decoder { return &Decoder{gob.NewDecoder(r)} }

func (e *Encoder) Encode(value interface{}) error { return e.stream.Encode(value) }

func (d *Decoder) Decode(value interface{}) error { return d.stream.Decode(value) }
