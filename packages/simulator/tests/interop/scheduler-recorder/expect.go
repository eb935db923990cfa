// The types for a case's recorded result, its `expect` field. Fields are alphabetical, as in the recordings.

package main

import (
	"slices"
	"strings"

	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

type expect struct {
	// The verdict for the nodes that PreFilter ruled out.
	AbsentNodesStatus *verdict `json:"absentNodesStatus,omitempty"`
	Chosen            string   `json:"chosenWithOneWorker,omitempty"`
	// A plugin's error. With scoringBypassed, it's the error that scoring would have had.
	Error          string   `json:"error,omitempty"`
	EvaluatedNodes int      `json:"evaluatedNodes,omitempty"`
	Message        string   `json:"failedSchedulingMessage,omitempty"`
	Feasible       []string `json:"feasible,omitzero"`
	// For each rejected node, the first plugin that rejected it.
	Filter map[string]verdict `json:"filter,omitempty"`
	// For each rejected node, every plugin that would reject it.
	FilterAll              map[string]map[string]verdict `json:"filterAll,omitempty"`
	NextStartNodeIndex     int                           `json:"nextStartNodeIndex"`
	NodeOrder              []string                      `json:"nodeOrder,omitempty"`
	NumFeasibleNodesToFind int32                         `json:"numFeasibleNodesToFind"`
	PodScheduledReason     string                        `json:"podScheduledReason,omitempty"`
	PreEnqueue             *verdict                      `json:"preEnqueue,omitempty"`
	PreFilter              map[string]verdict            `json:"preFilter,omitempty"`
	PreFilterNodes         []string                      `json:"preFilterNodes,omitempty"`
	PreFilterRejected      *verdict                      `json:"preFilterRejected,omitempty"`
	Preemption             preemptionResult              `json:"preemption,omitzero"`
	ScoreSkipped           []string                      `json:"scoreSkipped,omitzero"`
	Scores                 map[string]nodeScore          `json:"scores,omitempty"`
	// Whether the scheduler skipped scoring, because only one node fits. The scores are recorded anyway.
	ScoringBypassed      bool     `json:"scoringBypassed,omitempty"`
	Top                  []string `json:"top,omitempty"`
	TopScore             *int64   `json:"topScore,omitempty"`
	UnschedulablePlugins []string `json:"unschedulablePlugins,omitempty"`
}

type nodeScore struct {
	// Each plugin's raw, normalized and weighted score.
	Plugins map[string][3]int64 `json:"plugins"`
	Total   int64               `json:"total"`
}

type preemptionResult struct {
	Candidates       []candidate        `json:"candidates,omitempty"`
	DryRunRejections map[string]verdict `json:"dryRunRejections,omitempty"`
	Message          string             `json:"message,omitempty"`
	NominatedNode    string             `json:"nominatedNode,omitempty"`
	// The best candidate nodes. A tie is broken at random, so NominatedNode and Victims are then left out.
	Picks          []string `json:"picks,omitempty"`
	PotentialNodes []string `json:"potentialNodes,omitempty"`
	Victims        []string `json:"victims,omitempty"`
}

type candidate struct {
	Node             string   `json:"node"`
	NumPDBViolations int64    `json:"numPDBViolations"`
	Victims          []string `json:"victims"`
}

type verdict struct {
	Code    string   `json:"code"`
	Nodes   []string `json:"nodes,omitempty"`
	Plugin  string   `json:"plugin,omitempty"`
	Reasons []string `json:"reasons,omitempty"`
}

func verdictOf(status *fwk.Status) verdict {
	if status == nil {
		return verdict{Code: "Success"}
	}
	// Sort the reasons about resources other than CPU, memory and storage, which come in Go's random map order.
	reasons := slices.Clone(status.Reasons())
	if first := slices.IndexFunc(reasons, isAboutOtherResource); first >= 0 {
		slices.Sort(reasons[first:])
	}
	return verdict{Code: status.Code().String(), Plugin: status.Plugin(), Reasons: reasons}
}

func isAboutOtherResource(reason string) bool {
	resource, found := strings.CutPrefix(reason, "Insufficient ")
	return found && (strings.Contains(resource, "/") || strings.HasPrefix(resource, "hugepages-"))
}

func verdictsOf(statuses *framework.NodeToStatus) map[string]verdict {
	verdicts := map[string]verdict{}
	statuses.ForEachExplicitNode(func(node string, status *fwk.Status) { verdicts[node] = verdictOf(status) })
	return verdicts
}

func namesOf(nodes []fwk.NodeInfo) []string {
	names := []string{}
	for _, node := range nodes {
		names = append(names, node.Node().Name)
	}
	return names
}
