// Records each plugin's raw, normalized and weighted score for each node.

package main

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	fwk "k8s.io/kube-scheduler/framework"
)

// score runs the PreScore and Score plugins, and records the scores. It returns a plugin's error, if any.
func (c *cycle) score(ctx context.Context, feasible []fwk.NodeInfo) error {
	if status := c.profile.RunPreScorePlugins(ctx, c.state, c.queued.Pod, feasible); !status.IsSuccess() {
		return status.AsError()
	}
	results, status := c.profile.RunScorePlugins(ctx, c.state, c.queued.Pod, feasible)
	if !status.IsSuccess() {
		return status.AsError()
	}
	raw, normalized := c.unweightedScores(ctx, feasible)
	c.out.ScoreSkipped = sets.List(c.state.GetSkipScorePlugins())
	c.out.Scores = map[string]nodeScore{}
	var top int64
	for i, node := range results {
		plugins := map[string][3]int64{}
		for _, weighted := range node.Scores {
			plugins[weighted.Name] = [3]int64{raw[weighted.Name][i].Score, normalized[weighted.Name][i].Score, weighted.Score}
		}
		c.out.Scores[node.Name] = nodeScore{Plugins: plugins, Total: node.TotalScore}
		top = max(top, node.TotalScore)
	}
	for _, node := range results {
		if node.TotalScore == top {
			c.out.Top = append(c.out.Top, node.Name)
		}
	}
	slices.Sort(c.out.Top)
	c.out.TopScore = &top
	return nil
}

// unweightedScores calls each plugin again, because the framework only returns weighted scores.
func (c *cycle) unweightedScores(ctx context.Context, feasible []fwk.NodeInfo) (raw, normalized map[string]fwk.NodeScoreList) {
	raw, normalized = map[string]fwk.NodeScoreList{}, map[string]fwk.NodeScoreList{}
	for _, plugin := range *privateField[[]fwk.ScorePlugin](c.profile, "scorePlugins") {
		name := plugin.Name()
		if c.state.GetSkipScorePlugins().Has(name) {
			continue
		}
		for _, node := range feasible {
			score, status := plugin.Score(ctx, c.state, c.queued.Pod, node)
			check(status.AsError())
			raw[name] = append(raw[name], fwk.NodeScore{Name: node.Node().Name, Score: score})
		}
		normalized[name] = slices.Clone(raw[name])
		if extensions := plugin.ScoreExtensions(); extensions != nil {
			check(extensions.NormalizeScore(ctx, c.state, c.queued.Pod, normalized[name]).AsError())
		}
	}
	return raw, normalized
}
