// Asks Porcupine whether a history of dev/stage/clients/history.py is linearizable, key by key.
//
// It reads one JSON object for each call from standard input, and prints the keys by their verdict.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

type call struct {
	Kind    string
	Key     string
	Value   string  // empty: there is no such key
	Expects *string // of a check-and-set
	Began   float64
	Ended   *float64 // nil: there was no clear answer
}

// What one key holds, and what it holds in the latest backup.
type state struct{ value, saved string }

func step(before, input, _ any) (bool, any) {
	now, asked := before.(state), input.(call)
	switch asked.Kind {
	case "read":
		return now.value == asked.Value, now
	case "write":
		if asked.Expects != nil && *asked.Expects != now.value {
			return asked.Ended == nil, now
		}
		now.value = asked.Value
	case "delete":
		now.value = ""
	case "backup":
		now.saved = now.value
	case "restore":
		now.value = now.saved
	}
	return true, now
}

// A call without a clear answer never returns. So it may take effect at any later time, or after
// all others, which is the same as never.
func operation(asked call) porcupine.Operation {
	ended := int64(math.MaxInt64)
	if asked.Ended != nil {
		ended = int64(*asked.Ended * 1e9)
	}
	return porcupine.Operation{Input: asked, Call: int64(asked.Began * 1e9), Return: ended}
}

// Backups and restores belong to the history of every key.
func read(input io.Reader) (map[string][]porcupine.Operation, error) {
	byKey, ofAll := map[string][]porcupine.Operation{}, []porcupine.Operation{}
	for decoder := json.NewDecoder(input); ; {
		var asked call
		if err := decoder.Decode(&asked); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		if asked.Ended != nil && *asked.Ended < asked.Began {
			return nil, fmt.Errorf("a %s of %q ends before it begins", asked.Kind, asked.Key)
		}
		switch asked.Kind {
		case "read", "write", "delete":
			byKey[asked.Key] = append(byKey[asked.Key], operation(asked))
		case "backup", "restore":
			ofAll = append(ofAll, operation(asked))
		default:
			return nil, fmt.Errorf("the model has no call %q", asked.Kind)
		}
	}
	for key := range byKey {
		byKey[key] = append(byKey[key], ofAll...)
	}
	return byKey, nil
}

func main() {
	timeout := flag.Duration("timeout", time.Minute, "for each key; the verdict is then Unknown")
	flag.Parse()
	byKey, err := read(os.Stdin)
	if err == nil {
		model := porcupine.Model{Init: func() any { return state{} }, Step: step}
		keys := map[porcupine.CheckResult][]string{}
		for key, history := range byKey {
			verdict := porcupine.CheckOperationsTimeout(model, history, *timeout)
			keys[verdict] = append(keys[verdict], key)
		}
		err = json.NewEncoder(os.Stdout).Encode(keys)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
