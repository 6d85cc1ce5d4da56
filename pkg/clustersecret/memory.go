package clustersecret

import (
	"maps"
	"sync"
	"time"
)

// Memory is an in-memory cache whose entries expire. The zero value is ready to use, and safe for concurrent use.
type Memory[K comparable, V any] struct {
	mu      sync.Mutex
	entries map[K]entry[V]

	// setsUntilSweep is the number of calls to Set before expired entries are removed again.
	setsUntilSweep int
}

type entry[V any] struct {
	value  V
	expiry time.Time
}

// Get returns the value for key. The boolean is false if the entry is missing or has expired.
func (m *Memory[K, V]) Get(key K, now time.Time) (V, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	cached := m.entries[key]
	return cached.value, now.Before(cached.expiry)
}

// Set stores a value until now plus lifetime. It takes constant time on average, because it removes the expired entries only
// after as many calls as there were entries left by the previous removal.
func (m *Memory[K, V]) Set(key K, value V, now time.Time, lifetime time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.entries == nil {
		m.entries = map[K]entry[V]{}
	}
	if m.setsUntilSweep--; m.setsUntilSweep < 0 {
		maps.DeleteFunc(m.entries, func(_ K, old entry[V]) bool { return !now.Before(old.expiry) })
		m.setsUntilSweep = len(m.entries)
	}
	m.entries[key] = entry[V]{value, now.Add(lifetime)}
}
