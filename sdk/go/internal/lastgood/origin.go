package lastgood

import (
	"maps"
	"slices"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// Origin says where a State came from. Files of releases up to 0.12.0 lack it. It is replaced, never changed.
type Origin struct {
	// Endpoints has the configured ones, and those that the keepers named.
	Endpoints  []string          `json:"endpoints"`
	StoreEpoch uint64            `json:"storeEpoch"`
	Labels     map[string]string `json:"labels"`
}

func overlap(some, others []string) bool {
	return slices.ContainsFunc(some, func(one string) bool { return slices.Contains(others, one) })
}

// fitRun checks a file against the endpoints and labels of this run, and drops the values that are for other labels.
func (s *Store) fitRun() {
	origin, labels := s.state.Origin, s.settings.Identity.GetLabels()
	if origin == nil {
		return
	}
	if !overlap(origin.Endpoints, s.settings.Endpoints) {
		s.Found = false
		s.log.Warn("the last good values are from other endpoints, so this start needs a keeper", "endpoints", origin.Endpoints)
	}
	changed := slices.Concat(missingIn(labels, origin.Labels), missingIn(origin.Labels, labels))
	for name, selectors := range s.state.Selectors {
		if overlap(selectors, changed) && s.state.Configs[name] != nil {
			delete(s.state.Configs, name)
			s.log.Warn("the last good value is for other labels, and is not used", "config", name)
		}
	}
	s.state.Origin = &Origin{origin.Endpoints, origin.StoreEpoch, labels}
}

// missingIn returns all selectors that name one of the labels which others lacks, or has with another value.
func missingIn(others, labels map[string]string) (selectors []string) {
	for label, value := range labels {
		if other, has := others[label]; !has || other != value {
			selectors = append(selectors, "*", label, label+"="+value)
		}
	}
	return selectors
}

// Welcomed notes the keepers that have accepted the process, and drops what came from another keeper cluster.
func (s *Store) Welcomed(welcome *pb.Welcome, endpoint string) {
	labels := s.settings.Identity.GetLabels()
	endpoints := slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.settings.Endpoints, welcome.Endpoints))))
	s.Change(limits.SaveDelay, func(state *State) {
		before := state.knownOrigin()
		// A restore gives a new id and a greater epoch. A process under an agent may need its values at new addresses, too.
		_, isDeployed := labels["deployed"]
		isRestored := welcome.StoreEpoch > before.StoreEpoch && (isDeployed || overlap(before.Endpoints, endpoints))
		if state.ClusterID != welcome.ClusterId && !isRestored {
			clear(state.Configs)
			clear(state.Roles)
		}
		state.ClusterID, state.Endpoint = welcome.ClusterId, endpoint
		state.Origin = &Origin{endpoints, welcome.StoreEpoch, labels}
		maps.DeleteFunc(state.Configs, func(_ string, value *Value) bool { return !state.Owns(value) })
	})
	s.Select(welcome.Selectors)
}

// knownOrigin returns the Origin. For a file without one, it derives the Origin from the other fields.
func (s *State) knownOrigin() *Origin {
	if s.Origin != nil {
		return s.Origin
	}
	origin := &Origin{Endpoints: []string{s.Endpoint}, StoreEpoch: 1}
	for _, value := range s.Configs {
		if value != nil {
			origin.StoreEpoch = max(origin.StoreEpoch, value.StoreEpoch)
		}
	}
	return origin
}

// Owns reports whether a value may be of the keeper cluster of the last welcome, or from before its restore.
func (s *State) Owns(value *Value) bool {
	return value != nil && (value.ClusterID == s.ClusterID || s.Origin != nil && value.StoreEpoch < s.Origin.StoreEpoch)
}

// Select notes the labels on which configs depend.
func (s *Store) Select(all []*pb.ConfigSelectors) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, one := range all {
		if slices.Equal(s.state.Selectors[one.Name], one.Labels) {
			continue
		}
		if s.state.Selectors[one.Name] = one.Labels; len(one.Labels) == 0 {
			delete(s.state.Selectors, one.Name)
		}
		s.writeWithin(limits.SaveDelay)
	}
}
