// Defines a case's input, and sets up a real scheduler that reads the case's objects from a fake API client.

package main

import (
	"context"
	"encoding/json"

	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/events"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

type input struct {
	Config struct {
		PercentageOfNodesToScore *int32            `json:"percentageOfNodesToScore"`
		Plugins                  json.RawMessage   `json:"plugins"`
		PluginConfig             []json.RawMessage `json:"pluginConfig"`
	} `json:"config"`
	StartNodeIndex int                             `json:"startNodeIndex"`
	Pod            *v1.Pod                         `json:"pod"`
	Nodes          []*v1.Node                      `json:"nodes"`
	Pods           []*v1.Pod                       `json:"pods"`
	NominatedPods  []*v1.Pod                       `json:"nominatedPods"`
	Namespaces     []*v1.Namespace                 `json:"namespaces"`
	Claims         []*v1.PersistentVolumeClaim     `json:"persistentVolumeClaims"`
	Volumes        []*v1.PersistentVolume          `json:"persistentVolumes"`
	StorageClasses []*storagev1.StorageClass       `json:"storageClasses"`
	CSINodes       []*storagev1.CSINode            `json:"csiNodes"`
	CSIDrivers     []*storagev1.CSIDriver          `json:"csiDrivers"`
	CSICapacities  []*storagev1.CSIStorageCapacity `json:"csiStorageCapacities"`
	Services       []*v1.Service                   `json:"services"`
	Budgets        []*policyv1.PodDisruptionBudget `json:"podDisruptionBudgets"`
}

func (in *input) configuration() *config.KubeSchedulerConfiguration {
	return must(decodeConfiguration(must(json.Marshal(map[string]any{
		"apiVersion":               "kubescheduler.config.k8s.io/v1",
		"kind":                     "KubeSchedulerConfiguration",
		"percentageOfNodesToScore": in.Config.PercentageOfNodesToScore,
		"profiles":                 []any{map[string]any{"plugins": in.Config.Plugins, "pluginConfig": in.Config.PluginConfig}},
	}))))
}

func (in *input) client() *fake.Clientset {
	client := fake.NewSimpleClientset()
	add(client, in.Nodes...)
	add(client, in.Pods...)
	add(client, in.NominatedPods...)
	add(client, in.Namespaces...)
	add(client, in.Claims...)
	add(client, in.Volumes...)
	add(client, in.StorageClasses...)
	add(client, in.CSINodes...)
	add(client, in.CSIDrivers...)
	add(client, in.CSICapacities...)
	add(client, in.Services...)
	add(client, in.Budgets...)
	if in.Pod != nil && in.Pod.Spec.NodeName == "" {
		add(client, in.Pod)
	}
	return client
}

func add[T runtime.Object](client *fake.Clientset, objects ...T) {
	for _, object := range objects {
		check(client.Tracker().Add(object))
	}
}

type cluster struct {
	client    *fake.Clientset
	events    *events.FakeRecorder
	scheduler *scheduler.Scheduler
	profile   framework.Framework
	// The nodes, in the order in which the scheduler tries them.
	nodes []fwk.NodeInfo
}

// newCluster creates a scheduler without starting its loop. It has one worker, so results are repeatable.
func newCluster(ctx context.Context, in *input) *cluster {
	c := &cluster{client: in.client(), events: events.NewFakeRecorder(2000)}
	informers := scheduler.NewInformerFactory(c.client, 0)
	settings := in.configuration()
	c.scheduler = must(scheduler.New(ctx, c.client, informers, nil,
		func(string) events.EventRecorderLogger { return c.events },
		scheduler.WithProfiles(settings.Profiles...),
		scheduler.WithPercentageOfNodesToScore(settings.PercentageOfNodesToScore),
		scheduler.WithParallelism(1)))
	c.profile = c.scheduler.Profiles[v1.DefaultSchedulerName]
	// Add the nodes and Pods to the cache first, because the informers would add them in a random order.
	for _, node := range in.Nodes {
		c.scheduler.Cache.AddNode(klog.Background(), node.DeepCopy())
	}
	for _, pod := range in.Pods {
		check(c.scheduler.Cache.AddPod(klog.Background(), pod.DeepCopy()))
	}
	informers.Start(ctx.Done())
	informers.WaitForCacheSync(ctx.Done())
	check(c.scheduler.WaitForHandlersSync(ctx))
	snapshot := c.profile.SnapshotSharedLister().(*cache.Snapshot)
	check(c.scheduler.Cache.UpdateSnapshot(klog.Background(), snapshot))
	c.nodes = must(snapshot.NodeInfos().List())
	return c
}
