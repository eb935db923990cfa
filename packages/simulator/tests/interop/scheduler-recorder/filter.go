// Records PreFilter and Filter: what the framework decides, and what each plugin says by itself.

package main

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

// FilterAll is only recorded up to this many nodes, to keep recordings small.
const filterAllMaxNodes = 40

func (c *cycle) preFilter(ctx context.Context) {
	c.out.PreFilter = map[string]verdict{}
	state := framework.NewCycleState()
	for _, plugin := range *privateField[[]fwk.PreFilterPlugin](c.profile, "preFilterPlugins") {
		result, status := plugin.PreFilter(ctx, state, c.queued.Pod, c.nodes)
		pluginVerdict := verdictOf(status)
		pluginVerdict.Plugin = ""
		if !result.AllNodes() {
			pluginVerdict.Nodes = sets.List(result.NodeNames)
		}
		c.out.PreFilter[plugin.Name()] = pluginVerdict
	}
	result, status, _ := c.profile.RunPreFilterPlugins(ctx, framework.NewCycleState(), c.queued.Pod)
	if !status.IsSuccess() {
		c.out.PreFilterRejected = new(verdictOf(status))
	}
	if !result.AllNodes() {
		c.out.PreFilterNodes = sets.List(result.NodeNames)
	}
}

func (c *cycle) filter(ctx context.Context) ([]fwk.NodeInfo, *framework.NodeToStatus, error) {
	start := privateField[int](c.scheduler, "nextStartNodeIndex")
	*start = c.in.StartNodeIndex
	feasible, diagnosis, _, err := findNodesThatFitPod(c.scheduler, ctx, c.profile, c.state, c.queued)
	// Restore the start index, because the whole cycle runs again later and must start at the same node.
	c.out.NextStartNodeIndex, *start = *start, c.in.StartNodeIndex
	if err != nil {
		return nil, nil, err
	}
	c.out.Feasible = namesOf(feasible)
	if len(c.out.PreFilterNodes) > 0 {
		slices.Sort(c.out.Feasible)
	}
	rejected := diagnosis.NodeToStatus
	c.out.Filter = verdictsOf(rejected)
	c.out.EvaluatedNodes = len(feasible) + rejected.Len()
	if absent := verdictOf(rejected.AbsentNodesStatus()); len(absent.Reasons) > 0 {
		c.out.AbsentNodesStatus = &absent
	}
	c.out.UnschedulablePlugins = sets.List(diagnosis.UnschedulablePlugins)
	if c.out.PreFilterRejected == nil && len(c.nodes) <= filterAllMaxNodes {
		c.filterAll(ctx)
	}
	return feasible, rejected, nil
}

func (c *cycle) filterAll(ctx context.Context) {
	c.out.FilterAll = map[string]map[string]verdict{}
	for _, node := range c.nodes {
		rejections := map[string]verdict{}
		for _, plugin := range *privateField[[]fwk.FilterPlugin](c.profile, "filterPlugins") {
			if c.state.GetSkipFilterPlugins().Has(plugin.Name()) {
				continue
			}
			if status := plugin.Filter(ctx, c.state, c.queued.Pod, node); !status.IsSuccess() {
				pluginVerdict := verdictOf(status)
				pluginVerdict.Plugin = ""
				rejections[plugin.Name()] = pluginVerdict
			}
		}
		if len(rejections) > 0 {
			c.out.FilterAll[node.Node().Name] = rejections
		}
	}
}
