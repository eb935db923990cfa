// Records a cycle in which no node fits: the candidates for preemption, and what the scheduler reports.

package main

import (
	"context"
	"slices"
	"strings"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/defaultpreemption"
)

// How often to call SelectCandidate, which breaks ties at random, to find every candidate that can win.
const draws = 200

func (c *cycle) findCandidates(ctx context.Context, rejected *framework.NodeToStatus) {
	pod, out := c.queued.Pod, &c.out.Preemption
	potential := must(rejected.NodesForStatusCode(c.profile.SnapshotSharedLister().NodeInfos(), fwk.Unschedulable))
	out.PotentialNodes = slices.Sorted(slices.Values(namesOf(potential)))
	plugin := c.defaultPreemption()
	eligible, _ := plugin.PodEligibleToPreemptOthers(ctx, pod, rejected.Get(pod.Status.NominatedNodeName))
	if !eligible || len(potential) == 0 {
		return
	}
	_, wanted := plugin.GetOffsetAndNumCandidates(int32(len(potential)))
	found, rejections, err := plugin.Evaluator.DryRunPreemption(ctx, c.state, pod, potential, c.in.Budgets, 0, wanted)
	check(err)
	out.DryRunRejections = verdictsOf(rejections)
	if len(found) == 0 {
		return
	}
	for _, each := range found {
		recorded := candidate{Node: each.Name(), NumPDBViolations: each.Victims().NumPDBViolations}
		for _, victim := range each.Victims().Pods {
			recorded.Victims = append(recorded.Victims, victim.Namespace+"/"+victim.Name)
		}
		out.Candidates = append(out.Candidates, recorded)
	}
	slices.SortFunc(out.Candidates, func(a, b candidate) int { return strings.Compare(a.Node, b.Node) })
	picks := sets.New[string]()
	for range draws {
		picks.Insert(plugin.Evaluator.SelectCandidate(ctx, slices.Clone(found)).Name())
	}
	out.Picks = sets.List(picks)
}

func (c *cycle) defaultPreemption() *defaultpreemption.DefaultPreemption {
	plugins := *privateField[[]fwk.PostFilterPlugin](c.profile, "postFilterPlugins")
	at := slices.IndexFunc(plugins, func(plugin fwk.PostFilterPlugin) bool { return plugin.Name() == defaultpreemption.Name })
	return unwrap(plugins[at]).(*defaultpreemption.DefaultPreemption)
}

// recordFailure runs the scheduler's whole cycle, and reads the Event and the status that it writes.
func (c *cycle) recordFailure(ctx context.Context) {
	c.scheduler.NextPod = func(klog.Logger) (*framework.QueuedPodInfo, error) { return c.queued, nil }
	c.scheduler.ScheduleOne(ctx)
	for found := false; !found; {
		c.out.Message, found = strings.CutPrefix(<-c.events.Events, "Warning FailedScheduling ")
	}
	status := must(c.client.CoreV1().Pods(c.in.Pod.Namespace).Get(ctx, c.in.Pod.Name, metav1.GetOptions{})).Status
	for _, condition := range status.Conditions {
		if condition.Type == v1.PodScheduled {
			c.out.PodScheduledReason = condition.Reason
		}
	}
	out := &c.out.Preemption
	if at := strings.Index(c.out.Message, " preemption: "); at >= 0 {
		out.Message = c.out.Message[at+1:]
	}
	victims := c.confirmVictims(status.NominatedNodeName)
	if len(out.Picks) <= 1 {
		out.NominatedNode, out.Victims = status.NominatedNodeName, victims
	}
}

// confirmVictims checks that the scheduler deletes exactly the dry run's victims, and returns them.
func (c *cycle) confirmVictims(nominated string) []string {
	out := &c.out.Preemption
	if len(out.Picks) == 0 {
		return nil
	}
	if !slices.Contains(out.Picks, nominated) {
		fail("The scheduler nominated %q, but the recorder expected one of %v.", nominated, out.Picks)
	}
	victims := out.Candidates[slices.IndexFunc(out.Candidates, func(each candidate) bool { return each.Node == nominated })].Victims
	expected := sets.New(victims...)
	for _, pod := range c.in.Pods {
		if pod.DeletionTimestamp != nil {
			expected.Delete(pod.Namespace + "/" + pod.Name)
		}
	}
	for c.deletedPods().Len() < expected.Len() {
		time.Sleep(10 * time.Millisecond)
	}
	if deleted := c.deletedPods(); !deleted.Equal(expected) {
		fail("The scheduler deleted %v, but the recorder expected %v.", sets.List(deleted), sets.List(expected))
	}
	return victims
}

func (c *cycle) deletedPods() sets.Set[string] {
	deleted := sets.New[string]()
	for _, action := range c.client.Actions() {
		if action.Matches("delete", "pods") {
			deleted.Insert(action.GetNamespace() + "/" + action.(clienttesting.DeleteAction).GetName())
		}
	}
	return deleted
}
