// Records one scheduling cycle.

package main

import (
	"context"
	"errors"
	"slices"

	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"sigs.k8s.io/json"
)

type cycle struct {
	*cluster
	in     *input
	queued *framework.QueuedPodInfo
	state  fwk.CycleState
	out    expect
}

func recordCycle(ctx context.Context, text []byte) any {
	in := &input{}
	check(errors.Join(must(json.UnmarshalStrict(text, in))...))
	c := &cycle{cluster: newCluster(ctx, in), in: in, state: framework.NewCycleState()}
	c.out.NodeOrder = namesOf(c.nodes)
	c.out.NextStartNodeIndex = in.StartNodeIndex
	if !c.enqueue(ctx) {
		return c.out
	}
	c.out.NumFeasibleNodesToFind = numFeasibleNodesToFind(c.scheduler, c.profile.PercentageOfNodesToScore(), int32(len(c.nodes)))
	if err := c.schedule(ctx); err != nil {
		// A cycle that ends with an error has no result.
		return expect{
			Error:                  err.Error(),
			NextStartNodeIndex:     c.out.NextStartNodeIndex,
			NodeOrder:              c.out.NodeOrder,
			NumFeasibleNodesToFind: c.out.NumFeasibleNodesToFind,
			PreFilter:              c.out.PreFilter,
		}
	}
	return c.out
}

// enqueue runs the PreEnqueue plugins and pops the Pod from the queue. It returns false if one rejects it.
func (c *cycle) enqueue(ctx context.Context) bool {
	for _, plugin := range c.profile.PreEnqueuePlugins() {
		if status := plugin.PreEnqueue(ctx, c.in.Pod); !status.IsSuccess() {
			c.out.PreEnqueue = new(verdictOf(status.WithPlugin(plugin.Name())))
			return false
		}
	}
	// Queue a Pod with a nodeName by hand. A cluster never would, but it's the only way to test NodeName.
	if c.in.Pod.Spec.NodeName != "" {
		c.scheduler.SchedulingQueue.Add(ctx, c.in.Pod.DeepCopy())
	}
	if c.queued = c.scheduler.SchedulingQueue.PopSpecificPod(klog.Background(), c.in.Pod); c.queued == nil {
		fail("The scheduler didn't queue the Pod. Its schedulerName must be default-scheduler.")
	}
	return true
}

// schedule runs and records filtering, and then scoring or preemption. It returns a plugin's error, if any.
func (c *cycle) schedule(ctx context.Context) error {
	if len(c.nodes) == 0 {
		c.out.Feasible = []string{}
		c.recordFailure(ctx)
		return nil
	}
	c.preFilter(ctx)
	feasible, rejected, err := c.filter(ctx)
	if err != nil {
		return err
	}
	if len(feasible) > 0 {
		return c.choose(ctx, feasible)
	}
	if c.in.Pod.Spec.NodeName == "" {
		c.findCandidates(ctx, rejected)
		c.recordFailure(ctx)
	}
	return nil
}

func (c *cycle) choose(ctx context.Context, feasible []fwk.NodeInfo) error {
	c.out.ScoringBypassed = len(feasible) == 1
	scoreError := c.score(ctx, feasible)
	result, err := c.scheduler.SchedulePod(ctx, c.profile, framework.NewCycleState(), c.queued)
	if err != nil {
		return err
	}
	if scoreError != nil {
		c.out.Error = scoreError.Error()
	} else if !slices.Contains(c.out.Top, result.SuggestedHost) || result.FeasibleNodes != len(feasible) {
		fail("The scheduler chose %s of %d nodes, but the recorder expected one of %v.", result.SuggestedHost, result.FeasibleNodes, c.out.Top)
	}
	// If PreFilter names nodes, their order is random, and so is the winner of a tie.
	if len(c.out.PreFilterNodes) == 0 || len(c.out.Top) <= 1 {
		c.out.Chosen = result.SuggestedHost
	}
	return nil
}
