// Records the plugins or the error that a KubeSchedulerConfiguration results in, and the default settings.

package main

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/events"
	configv1 "k8s.io/kube-scheduler/config/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/latest"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
	"k8s.io/kubernetes/pkg/scheduler/backend/queue"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

func decodeConfiguration(text []byte) (*config.KubeSchedulerConfiguration, error) {
	object, kind, err := scheme.Codecs.UniversalDecoder().Decode(text, nil, nil)
	if err != nil {
		return nil, err
	}
	settings, ok := object.(*config.KubeSchedulerConfiguration)
	if !ok {
		return nil, fmt.Errorf("couldn't decode as KubeSchedulerConfiguration, got %s: ", kind)
	}
	settings.APIVersion = kind.GroupVersion().String()
	return settings, nil
}

func configuredScheduler(ctx context.Context, text []byte) (*scheduler.Scheduler, error) {
	settings, err := decodeConfiguration(text)
	if err != nil {
		return nil, err
	}
	if err := validation.ValidateKubeSchedulerConfiguration(settings); err != nil {
		return nil, err
	}
	client := fake.NewSimpleClientset()
	return scheduler.New(ctx, client, informers.NewSharedInformerFactory(client, 0), nil,
		func(string) events.EventRecorderLogger { return &events.FakeRecorder{} },
		scheduler.WithComponentConfigVersion(settings.APIVersion),
		scheduler.WithProfiles(settings.Profiles...),
		scheduler.WithPercentageOfNodesToScore(settings.PercentageOfNodesToScore),
		scheduler.WithPodInitialBackoffSeconds(settings.PodInitialBackoffSeconds),
		scheduler.WithPodMaxBackoffSeconds(settings.PodMaxBackoffSeconds),
		scheduler.WithExtenders(settings.Extenders...),
		scheduler.WithParallelism(settings.Parallelism))
}

// byExtensionPoint describes a profile's plugins, in the order in which they're called.
func byExtensionPoint(profile framework.Framework, describe func(config.Plugin) any) map[string][]any {
	all := profile.ListPlugins()
	described := map[string][]any{}
	for point, set := range map[string]config.PluginSet{
		"PreEnqueue": all.PreEnqueue, "QueueSort": all.QueueSort, "PreFilter": all.PreFilter, "Filter": all.Filter,
		"PostFilter": all.PostFilter, "PreScore": all.PreScore, "Score": all.Score, "Reserve": all.Reserve,
		"Permit": all.Permit, "PreBind": all.PreBind, "Bind": all.Bind, "PostBind": all.PostBind,
	} {
		described[point] = []any{}
		for _, plugin := range set.Enabled {
			described[point] = append(described[point], describe(plugin))
		}
	}
	return described
}

func recordConfiguration(ctx context.Context, text []byte) any {
	configured, err := configuredScheduler(ctx, text)
	if err != nil {
		return map[string]any{"refused": err.Error()}
	}
	profiles := map[string]any{}
	for name, profile := range configured.Profiles {
		profiles[name] = byExtensionPoint(profile, func(plugin config.Plugin) any { return []any{plugin.Name, plugin.Weight} })
	}
	return map[string]any{"profiles": profiles}
}

// recordOrder returns the default plugin order, weights and limits, for the recording cycle-order.json.
func recordOrder(ctx context.Context, _ []byte) any {
	c, defaults := newCluster(ctx, &input{}), must(latest.Default())
	plugins := byExtensionPoint(c.profile, func(plugin config.Plugin) any { return plugin.Name })
	for _, plugin := range *privateField[[]fwk.ScorePlugin](c.profile, "scorePlugins") {
		if plugin.ScoreExtensions() != nil {
			plugins["NormalizeScore"] = append(plugins["NormalizeScore"], plugin.Name())
		}
	}
	return map[string]any{
		"plugins":                   plugins,
		"scoreWeights":              privateField[map[string]int](c.profile, "scorePluginWeight"),
		"parallelism":               defaults.Parallelism,
		"percentageOfNodesToScore":  defaults.PercentageOfNodesToScore,
		"podInitialBackoffSeconds":  defaults.PodInitialBackoffSeconds,
		"podMaxBackoffSeconds":      defaults.PodMaxBackoffSeconds,
		"unschedulableFlushSeconds": queue.DefaultPodMaxInUnschedulablePodsDuration / time.Second,
		// One percent of 1,000 nodes is too few, so the scheduler answers with its minimum.
		"minFeasibleNodesToFind": numFeasibleNodesToFind(c.scheduler, new(int32(1)), 1000),
	}
}

// recordDefaults returns the default configuration as YAML.
func recordDefaults(context.Context, []byte) any {
	yaml, _ := runtime.SerializerInfoForMediaType(scheme.Codecs.SupportedMediaTypes(), runtime.ContentTypeYAML)
	encoder := scheme.Codecs.EncoderForVersion(yaml.Serializer, configv1.SchemeGroupVersion)
	return string(must(runtime.Encode(encoder, must(latest.Default()))))
}
