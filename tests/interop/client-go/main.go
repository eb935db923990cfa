// Uses client-go as a controller does, in protobuf. Usage: go run main.go KUBECONFIG
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	apply "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/metadata/metadatainformer"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"

	informers "k8s.io/client-go/informers/core/v1"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	time.AfterFunc(2*time.Minute, func() { panic("timed out") })
	ctx := context.Background()
	config := must(clientcmd.BuildConfigFromFlags("", os.Args[1]))
	config.ContentType = "application/vnd.kubernetes.protobuf"
	client := must(kubernetes.NewForConfig(config))
	writeAndWatch(ctx, client)
	watchMetadata(ctx, must(metadata.NewForConfig(config)))
	lead(ctx, client)
}

func writeAndWatch(ctx context.Context, client kubernetes.Interface) {
	seen := make(chan map[string]string)
	informer := informers.NewFilteredConfigMapInformer(client, "default", 0, nil, func(options *meta.ListOptions) {
		options.FieldSelector = "metadata.name=settings"
	})
	must(informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(object any) { seen <- object.(*core.ConfigMap).Data },
		UpdateFunc: func(_, object any) { seen <- object.(*core.ConfigMap).Data },
	}))
	go informer.RunWithContext(ctx)
	cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)

	configMaps := client.CoreV1().ConfigMaps("default")
	settings := &core.ConfigMap{ObjectMeta: meta.ObjectMeta{Name: "settings"}, Data: map[string]string{"color": "red"}}
	settings = must(configMaps.Create(ctx, settings, meta.CreateOptions{}))
	fmt.Println("informer:", <-seen)

	settings.Data["color"] = "blue"
	must(configMaps.Update(ctx, settings, meta.UpdateOptions{}))
	fmt.Println("informer:", <-seen)
	settings.ResourceVersion = "1"
	_, err := configMaps.Update(ctx, settings, meta.UpdateOptions{})
	fmt.Println("conflict:", errors.IsConflict(err))

	size := apply.ConfigMap("settings", "default").WithData(map[string]string{"size": "large"})
	must(configMaps.Apply(ctx, size, meta.ApplyOptions{FieldManager: "test"}))
	fmt.Println("informer:", <-seen)
}

func watchMetadata(ctx context.Context, client metadata.Interface) {
	resource := core.SchemeGroupVersion.WithResource("configmaps")
	informer := metadatainformer.NewFilteredMetadataInformer(client, resource, "default", 0, nil, nil).Informer()
	go informer.RunWithContext(ctx)
	cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)
	fmt.Println("metadata:", len(informer.GetStore().List()), "objects")
}

func lead(ctx context.Context, client kubernetes.Interface) {
	ctx, cancel := context.WithCancel(ctx)
	leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
		Lock: &resourcelock.LeaseLock{
			LeaseMeta:  meta.ObjectMeta{Namespace: "default", Name: "leader"},
			Client:     client.CoordinationV1(),
			LockConfig: resourcelock.ResourceLockConfig{Identity: "test"},
		},
		LeaseDuration: 15 * time.Second,
		RenewDeadline: 10 * time.Second,
		RetryPeriod:   2 * time.Second,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(context.Context) {
				fmt.Println("leading")
				cancel()
			},
			OnStoppedLeading: func() {},
		},
	})
}
