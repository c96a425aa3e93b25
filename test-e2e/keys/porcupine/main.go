// Gives each named file, a JSON list of KeyOperation (@moldau/history), to Porcupine, and prints one verdict a line:
// Ok, Illegal, or Unknown if the search takes too long. It sees only what clients were told, and no log.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"math"
	"os"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

const searchTimeMax = time.Minute

func main() {
	for _, file := range os.Args[1:] {
		text, err := os.ReadFile(file)
		if err != nil {
			log.Fatal(err)
		}
		var calls []call
		if err := json.Unmarshal(text, &calls); err != nil {
			log.Fatalf("%s: %v", file, err)
		}
		fmt.Println(porcupine.CheckOperationsTimeout(modelOf(calls), operationsOf(calls), searchTimeMax))
	}
}

// operationsOf leaves out the calls that tell nothing. A write of unknown outcome never returns, and each key gets an end.
func operationsOf(calls []call) []porcupine.Operation {
	var operations []porcupine.Operation
	keys := map[string]bool{}
	for _, each := range calls {
		if each.Outcome == "failed" || each.Outcome == "unknown" && len(each.Values) == 0 {
			continue
		}
		returnedAt := int64(each.ReturnedAt * 1e6)
		if each.Outcome == "unknown" {
			returnedAt = math.MaxInt64
		}
		operations = append(operations, porcupine.Operation{Input: each, Call: int64(each.CalledAt * 1e6), Return: returnedAt})
		keys[each.Key] = true
	}
	for key := range keys {
		operations = append(operations, porcupine.Operation{Input: call{Key: key, Kind: "end"}, Call: math.MaxInt64 - 2, Return: math.MaxInt64 - 1})
	}
	return operations
}

func byKey(operations []porcupine.Operation) [][]porcupine.Operation {
	groups := map[string][]porcupine.Operation{}
	for _, operation := range operations {
		key := operation.Input.(call).Key
		groups[key] = append(groups[key], operation)
	}
	return slices.Collect(maps.Values(groups))
}
