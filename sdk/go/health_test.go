package keeper_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

func (s *scripted) assign(a *pb.Assignment) {
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: a}}
}

// life returns the next report that is wanted.
func (s *scripted) life(isWanted func(*pb.Life) bool) *pb.Life {
	s.t.Helper()
	return s.await(func(f *pb.ClientFrame) bool { return f.GetLife() != nil && isWanted(f.GetLife()) }).GetLife()
}

func isFaulty(life *pb.Life) bool { return life.ProbeFault != "" }

func inState(state pb.LifeState) func(*pb.Life) bool {
	return func(life *pb.Life) bool { return life.State == state }
}

func TestThreeFailedHealthChecksInARowAreAFaultUntilOnePasses(t *testing.T) {
	t.Parallel()
	for want, fail := range map[string]func() error{
		"no database":    func() error { return errors.New("no database" + strings.Repeat(".", 100_000)) },
		"panic: nil map": func() error { panic("nil map") },
	} {
		s, calls := script(t, &pb.Welcome{}), atomic.Int32{}
		s.join().ReportHealthEvery(time.Millisecond, patience, func(ctx context.Context) error {
			if _, ok := ctx.Deadline(); !ok {
				t.Error("the context has no deadline")
			}
			if call := calls.Add(1); call == 3 || call == 8 {
				return nil
			} else if call > 8 {
				<-ctx.Done()
			}
			return fail()
		})
		s.life(func(life *pb.Life) bool { return life.Probes == 1 })
		next := func() *pb.Life { return s.life(func(*pb.Life) bool { return true }) }
		passed, failed, recovered := next(), next(), next()
		if passed.Probes != 2 || isFaulty(passed) || recovered.Probes != 3 || isFaulty(recovered) {
			t.Error(passed, recovered)
		}
		if fault := failed.ProbeFault; !strings.HasPrefix(fault, "the health function failed: "+want) || len(fault) > limits.ReasonBytes {
			t.Errorf("%.100s, %d bytes", fault, len(fault))
		}
	}
}

func TestHealthIsCheckedOnlyWhileActiveAndAFaultEndsOnStandby(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k, proceed := s.join(), make(chan struct{})
	var calls atomic.Int32
	go k.Run(t.Context(), func(_ context.Context, run *keeper.Run) error {
		<-proceed
		<-run.Ready()
		<-proceed
		return nil
	})
	// A check that began before the state may still reach the function.
	isUnchecked := func(state pb.LifeState, callsMax int32) *pb.Life {
		life, before := s.life(inState(state)), calls.Load()
		receive(t, s.beats)
		receive(t, s.beats)
		if more := calls.Load() - before; more > callsMax {
			t.Errorf("%d calls in %v", more, state)
		}
		return life
	}
	s.life(inState(pb.LifeState_LIFE_STATE_STANDBY))
	k.ReportHealthEvery(time.Millisecond, patience, func(context.Context) error {
		calls.Add(1)
		return errors.New("no")
	})
	isUnchecked(pb.LifeState_LIFE_STATE_STANDBY, 0)
	s.assign(&pb.Assignment{})
	isUnchecked(pb.LifeState_LIFE_STATE_STARTING, 0)
	proceed <- struct{}{}
	s.life(isFaulty)
	s.assign(&pb.Assignment{Stopped: true})
	draining := isUnchecked(pb.LifeState_LIFE_STATE_DRAINING, 1)
	proceed <- struct{}{}
	if standby := isUnchecked(pb.LifeState_LIFE_STATE_STANDBY, 0); !isFaulty(draining) || isFaulty(standby) || standby.Probes != 0 {
		t.Error(draining, standby)
	}
}

func TestAStandbyIsUnhealthyAndRefusesSlotsWhileUserCodeHangs(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{"health": "the health function did not return", "run": "its last run has not returned"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// The run keeps its slot for one TTL after its time limit.
			s := script(t, &pb.Welcome{TtlMs: 1_000})
			k, epochs := s.join(), make(chan uint64, 10)
			var deadlock sync.RWMutex
			var calls atomic.Int32
			pass := func() {
				deadlock.RLock()
				defer deadlock.RUnlock()
			}
			deadlock.Lock()
			go k.RunSlot(t.Context(), func(_ context.Context, run *keeper.Run, slot keeper.Slot) error {
				epochs <- slot.Epoch
				if <-run.Ready(); name == "run" {
					pass()
				}
				return nil
			})
			slot := func(epoch uint64, isStopped bool) *pb.Assignment {
				return &pb.Assignment{HasSlots: true, Slots: 1, Epoch: epoch, Stopped: isStopped, AtOnce: isStopped, StopMs: 20, KeepWhenCutOff: true}
			}
			s.life(inState(pb.LifeState_LIFE_STATE_STANDBY))
			s.assign(slot(5, false))
			s.life(inState(pb.LifeState_LIFE_STATE_ACTIVE))
			if name == "health" {
				k.ReportHealthEvery(time.Millisecond, time.Millisecond, func(context.Context) error {
					calls.Add(1)
					pass()
					return nil
				})
				s.life(isFaulty)
			}
			for _, a := range []*pb.Assignment{slot(5, true), slot(6, false)} {
				s.assign(a)
				life := s.life(func(life *pb.Life) bool {
					return life.State == pb.LifeState_LIFE_STATE_STANDBY && life.Epoch == a.Epoch
				})
				if !strings.HasPrefix(life.ProbeFault, want) || life.Reason != life.ProbeFault || calls.Load() > 1 {
					t.Error(life, calls.Load())
				}
			}
			deadlock.Unlock()
			s.life(func(life *pb.Life) bool { return !isFaulty(life) && life.Reason == "" })
			s.assign(slot(7, false))
			if first, second := receive(t, epochs), receive(t, epochs); first != 5 || second != 7 {
				t.Error(first, second)
			}
		})
	}
}

func TestAProcessThatStartsAtOnceReportsTwoStates(t *testing.T) {
	t.Parallel()
	// A stall of the machine may make a start slow, so one quick join is the proof.
	eventually(t, "a join without a report of standby or starting", func() bool {
		s := script(t, &pb.Welcome{})
		k, reports := s.join(), 0
		s.assign(&pb.Assignment{})
		ctx, stop := context.WithCancel(t.Context())
		go k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
			<-run.Ready()
			return nil
		})
		s.life(func(life *pb.Life) bool {
			reports++
			return life.State == pb.LifeState_LIFE_STATE_ACTIVE
		})
		stop()
		s.result(&pb.Result{Id: s.call(func(*pb.Call) bool { return true }).Id})
		return reports == 2
	})
}
