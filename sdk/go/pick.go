package keeper

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"example.com/keeper/internal/hash"
	"example.com/keeper/internal/pb"
)

// State is the lifecycle state of a process.
type State string

// The states of a process. Only active ones are picked.
const (
	Joined   State = "joined"
	Standby  State = "standby"
	Starting State = "starting"
	Active   State = "active"
	Draining State = "draining"
	Stopping State = "stopping"
)

// String returns the state's name.
func (s State) String() string { return string(s) }

func stateOf(state pb.LifeState) State {
	if states := [...]State{Joined, Standby, Starting, Active, Draining, Stopping}; state >= 0 && int(state) < len(states) {
		return states[state]
	}
	return Joined
}

// Instance is a process of a role, as others see it. Treat its maps as read-only.
type Instance struct {
	Name string
	// Role is cluster/role.
	Role  string
	State State
	// Away says that the instance is disconnected or unhealthy.
	Away bool
	// Unknown says that the keepers have lost the instance, with most of its role. It is still picked, and may be dead.
	Unknown           bool
	Labels, Addresses map[string]string
	// Load runs from 0 to 1, in steps of 0.05.
	Load float64
	// Metadata and Weight are what the process has set by [Client.SetMetadata] and [Client.SetWeight].
	Metadata map[string]string
	Weight   int
	// Slot is the token of its slot. Its Epoch is 0 if it has none.
	Slot Token

	firstAddress string // the key in Addresses of the address that decides the failure domains
}

func (i *Instance) has(labels map[string]string) bool {
	cluster, role, _ := strings.Cut(i.Role, "/")
	for name, wanted := range labels {
		value, found := i.Labels[name]
		switch name {
		case "instance":
			value, found = i.Name, true
		case "cluster":
			value, found = cluster, true
		case "role":
			value, found = i.Role, true
			// The role matches with or without its cluster.
			if wanted == role {
				continue
			}
		}
		if !found || value != wanted {
			return false
		}
	}
	return true
}

// SlotOf returns the slot of a key, from 0 to slots-1. All SDKs compute the same. It returns 0 if slots is below 1.
func SlotOf(key string, slots int) int {
	return hash.Slot(key, uint32(min(max(int64(slots), 0), math.MaxUint32)))
}

// Question is the request to a strategy.
type Question struct {
	// Key is valid only if HasKey is set, because the empty string is a valid key.
	Key    string
	HasKey bool
	// Count is how many instances the caller wants; 0 means all.
	Count int
	// Instances with the labels Near come first. Those with the labels Except are left out.
	Near, Except map[string]string
}

// PickOption adds to a [Question].
type PickOption func(*Question)

// ByKey makes the same key give the same instances.
func ByKey(key string) PickOption { return func(q *Question) { q.Key, q.HasKey = key, true } }

// Near prefers the instances that have all these labels. The names instance, role and cluster count as labels.
func Near(labels map[string]string) PickOption { return func(q *Question) { q.Near = labels } }

// Except leaves out the instances that have all these labels. Without a label it leaves out none.
func Except(labels map[string]string) PickOption { return func(q *Question) { q.Except = labels } }

// view is a role at one moment. It never changes.
type view struct {
	all       []*listed // by name
	choosable []candidate
	holders   map[int]*Instance
	slots     int
	domains   func() []failureDomains // of each choosable instance; computed at the first call
}

type candidate struct {
	*Instance
	hash       uint32
	weightsSum int // of the candidates up to and including this one
}

// score is that of rendezvous hashing: among equal weights, the candidate with the highest score gets the key.
func (c candidate) score(key uint32) uint32 { return hash.Mix(key ^ c.hash) }

// compareScored is negative if a ranks before b for a key, given their scores.
func compareScored(a *Instance, aScore uint32, b *Instance, bScore uint32) int {
	if a.Weight == b.Weight {
		return cmp.Compare(bScore, aScore)
	}
	weighted := func(one *Instance, score uint32) float64 {
		return float64(one.Weight) / -math.Log((float64(score)+0.5)/(1<<32))
	}
	return cmp.Compare(weighted(b, bScore), weighted(a, aScore))
}

func newView(all []*listed, slots int) *view {
	v := &view{all: all, slots: slots}
	v.domains = sync.OnceValue(func() []failureDomains { return domainsOf(v.choosable) })
	active, present := 0, 0
	for _, one := range all {
		if one.State == Active {
			active++
			if !one.Away {
				present++
			}
		}
	}
	// If most instances seem disconnected, the fault is more likely at the keepers. All active ones may then be picked.
	takesAway := 2*present < active
	v.holders = map[int]*Instance{}
	v.choosable = make([]candidate, 0, active)
	isUsable := func(one *listed) bool { return one.State == Active && (!one.Away || takesAway) }
	// The weight 0 leaves out an instance without a slot, unless all have that weight.
	hasWeights := slices.ContainsFunc(all, func(one *listed) bool { return isUsable(one) && one.Weight > 0 })
	weightsSum := 0
	for _, one := range all {
		if !isUsable(one) || hasWeights && one.Weight == 0 && one.Slot.Epoch == 0 {
			continue
		}
		weightsSum += one.Weight
		v.choosable = append(v.choosable, candidate{&one.Instance, one.hash, weightsSum})
		// If two instances claim one slot, the greater epoch wins.
		if other := v.holders[one.Slot.Number]; one.Slot.Epoch != 0 && (other == nil || one.Slot.Epoch > other.Slot.Epoch) {
			v.holders[one.Slot.Number] = &one.Instance
		}
	}
	return v
}

func (v *view) pick(key string) (best *Instance) {
	if v.slots > 0 {
		return v.holders[SlotOf(key, v.slots)]
	}
	hashed, highest := hash.Text(key), uint32(0)
	for _, one := range v.choosable {
		if score := one.score(hashed); best == nil || compareScored(one.Instance, score, best, highest) < 0 {
			best, highest = one.Instance, score
		}
	}
	return best
}

// draw returns a random candidate, with a chance in proportion to its weight.
func (v *view) draw() candidate {
	total := v.choosable[len(v.choosable)-1].weightsSum
	if total == 0 {
		return v.choosable[rand.IntN(len(v.choosable))]
	}
	at, _ := slices.BinarySearchFunc(v.choosable, 1+rand.IntN(total), func(c candidate, sum int) int { return c.weightsSum - sum })
	return v.choosable[at]
}

func (v *view) pickAny() *Instance {
	if len(v.choosable) == 0 {
		return nil
	}
	first, second := v.draw(), v.draw()
	if second.Load < first.Load {
		return second.Instance
	}
	return first.Instance
}

// sortedFromPicks is the number of picks from which a sort costs less than the comparisons that it saves.
const sortedFromPicks = 32

// pickMany adds, in each step, the best-ranked of the instances that share the fewest failure domains with the chosen
// ones. A step is one pass over the list, so a few picks need no sort.
func (v *view) pickMany(q Question) (chosen []Instance) {
	var holder *Instance
	// With a key, the holder of its slot comes first. If only one instance is wanted, a vacant slot gives none.
	if q.HasKey && v.slots > 0 {
		if holder = v.pick(q.Key); holder == nil && q.Count == 1 {
			return nil
		}
	}
	hashed := hash.Text(q.Key)
	ranking := func(at, other int32) int {
		a, b := v.choosable[at], v.choosable[other]
		if q.HasKey {
			return compareScored(a.Instance, a.score(hashed), b.Instance, b.score(hashed))
		}
		return cmp.Or(cmp.Compare(a.Load, b.Load), cmp.Compare(b.Weight, a.Weight))
	}
	domains := v.domains()
	taken := make([]int32, domainKinds*len(domains))
	for _, left := range v.groups(q, holder) {
		isSorted := q.Count-len(chosen) >= sortedFromPicks
		if isSorted {
			slices.SortStableFunc(left, ranking)
		}
		for len(left) > 0 && len(chosen) < q.Count {
			best, least := 0, int32(math.MaxInt32)
			for place, at := range left {
				shared := taken[domains[at].zone] + taken[domains[at].host] + taken[domains[at].port]
				if shared < least || shared == least && !isSorted && ranking(at, left[best]) < 0 {
					best, least = place, shared
				}
				if isSorted && least == 0 {
					break
				}
			}
			own := domains[left[best]]
			taken[own.zone]++
			taken[own.host]++
			taken[own.port]++
			chosen = append(chosen, *v.choosable[left[best]].Instance)
			left = slices.Delete(left, best, best+1)
		}
	}
	return chosen
}

// groups returns the indexes in choosable of the instances without q.Except: the holder, those with q.Near, the others.
func (v *view) groups(q Question, holder *Instance) [][]int32 {
	var held, near []int32
	far := make([]int32, 0, len(v.choosable))
	for at, one := range v.choosable {
		switch {
		case len(q.Except) > 0 && one.has(q.Except):
		case one.Instance == holder:
			held = append(held, int32(at))
		case len(q.Near) > 0 && one.has(q.Near):
			near = append(near, int32(at))
		default:
			far = append(far, int32(at))
		}
	}
	return [][]int32{held, near, far}
}

// failureDomains are what an instance may fail together with.
type failureDomains struct{ zone, host, port int }

const domainKinds = 3

// domainsOf numbers the failure domains of a list from 0. An instance without a zone or an address gets numbers of its own.
func domainsOf(list []candidate) []failureDomains {
	next := 0
	numberIn := func(numbers map[string]int, name string, isSet bool) int {
		if number, isKnown := numbers[name]; isSet && isKnown {
			return number
		} else if isSet {
			numbers[name] = next
		}
		next++
		return next - 1
	}
	zones, hosts, ports := map[string]int{}, map[string]int{}, map[string]int{}
	domains := make([]failureDomains, len(list))
	for at, one := range list {
		zone, hasZone := one.Labels["zone"]
		var first string
		for name, address := range one.Addresses {
			if len(one.Addresses) == 1 || name == one.firstAddress {
				first = address
			}
		}
		host, port, hasPort := strings.CutLast(first, ":")
		domains[at] = failureDomains{numberIn(zones, zone, hasZone), numberIn(hosts, host, hasPort), numberIn(ports, port, hasPort)}
	}
	return domains
}
