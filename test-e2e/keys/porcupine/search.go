package main

import "github.com/anishathalye/porcupine"

// node is a state at one point of the search.
type node struct {
	state
	// The calls that have seen the last value, and have no place yet.
	witnessCount int
	// Whether the search has gone on from here with a call that changes nothing.
	isDecided bool
}

// modelOf returns the model of a key, with two rules that spare Porcupine each subset of the calls that wait through a
// fault. They only refuse steps, so they cannot make a history pass.
//
//   - A value is not replaced while calls that have seen it are left, because it never returns.
//   - A call that changes nothing loses nothing by coming first. If that has led nowhere, no other call is tried.
func modelOf(calls []call) porcupine.Model {
	witnessCounts := map[string]int{}
	for _, c := range calls {
		if value := c.seen(); value != "" {
			witnessCounts[value]++
		}
	}
	return porcupine.Model{
		Partition: byKey,
		Init:      func() any { return &node{} },
		Equal:     func(left, right any) bool { return equal(left.(*node).state, right.(*node).state) },
		Step: func(from, input, _ any) (bool, any) {
			before, c := from.(*node), input.(call)
			isLegal, next := step(before.state, c)
			if !isLegal || before.isDecided {
				return false, nil
			}
			before.isDecided = c.Kind == "get" || c.Kind == "history" || c.Outcome == "conflict"
			left := before.witnessCount
			if c.seen() != "" {
				left--
			}
			if lastOf(next.values) == lastOf(before.values) {
				return true, &node{state: next, witnessCount: left}
			}
			return left == 0, &node{state: next, witnessCount: witnessCounts[lastOf(next.values)]}
		},
	}
}

// seen returns the last value that the key had at the moment of the call, if the outcome tells that.
func (c call) seen() string {
	switch {
	case c.Outcome != "ok":
		return ""
	case c.Kind == "append" || c.Kind == "send" || len(c.Values) == 0:
		return c.Since
	}
	return lastOf(c.Values)
}
