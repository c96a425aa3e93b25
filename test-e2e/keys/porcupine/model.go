package main

import "slices"

// call is a KeyOperation. JSON's null becomes the empty text, which no value is.
type call struct {
	Key, Kind, Since, Outcome string
	Values                    []string
	HasHistory                bool
	CalledAt, ReturnedAt      float64
}

// state is one key. Values are unique, so the last one stands for the key's version.
type state struct {
	// The values since the last tombstone. Without a history, only the last one.
	values []string
	// A write of unknown outcome takes effect or comes after the end. Were it free to do nothing at any time, each
	// one would double the search.
	isEnded bool
}

// step returns whether a single copy of the key could have answered the call so, and the state after it.
func step(s state, c call) (bool, state) {
	switch {
	case s.isEnded || c.Kind == "end":
		return true, state{isEnded: true}
	case c.Kind == "get":
		return lastOf(c.Values) == lastOf(s.values), s
	case c.Kind == "history":
		at := slices.Index(s.values, c.Since)
		if at < 0 && c.Since != "" {
			return c.Outcome == "conflict", s
		}
		return c.Outcome == "ok" && slices.Equal(c.Values, s.values[at+1:]), s
	case c.Kind == "append" && c.Since != lastOf(s.values):
		return c.Outcome == "conflict", s
	}
	values := slices.Clone(s.values)
	for _, value := range c.Values {
		if value == "" || !c.HasHistory {
			values = nil
		}
		if value != "" {
			values = append(values, value)
		}
	}
	return c.Outcome != "conflict", state{values: values}
}

func lastOf(values []string) string {
	if len(values) == 0 {
		return ""
	}
	return values[len(values)-1]
}

func equal(left, right state) bool {
	return left.isEnded == right.isEnded && slices.Equal(left.values, right.values)
}
