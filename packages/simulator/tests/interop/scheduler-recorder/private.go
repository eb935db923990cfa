// Reaches the parts of the scheduler that it doesn't export.
// The compiler doesn't check these two signatures, so compare them with schedule_one.go for each minor version.

package main

import (
	"context"
	"reflect"
	"strings"
	"unsafe"

	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

//go:linkname findNodesThatFitPod k8s.io/kubernetes/pkg/scheduler.(*Scheduler).findNodesThatFitPod
func findNodesThatFitPod(sched *scheduler.Scheduler, ctx context.Context, profile framework.Framework, state fwk.CycleState, pod *framework.QueuedPodInfo) ([]fwk.NodeInfo, framework.Diagnosis, string, error)

//go:linkname numFeasibleNodesToFind k8s.io/kubernetes/pkg/scheduler.(*Scheduler).numFeasibleNodesToFind
func numFeasibleNodesToFind(sched *scheduler.Scheduler, percentage *int32, nodes int32) int32

// privateField returns a field of the struct that owner points to.
func privateField[T any](owner any, name string) *T {
	field := reflect.ValueOf(owner).Elem().FieldByName(name)
	if !field.IsValid() || field.Type() != reflect.TypeFor[T]() {
		fail("%T has no field %s of type %v in this version.", owner, name, reflect.TypeFor[T]())
	}
	return (*T)(unsafe.Pointer(field.UnsafeAddr()))
}

// unwrap removes the wrapper that the framework puts around a plugin for its metrics.
func unwrap(plugin any) any {
	value := reflect.ValueOf(plugin)
	if value.Kind() == reflect.Pointer && strings.HasPrefix(value.Elem().Type().Name(), "instrumented") {
		return value.Elem().Field(0).Interface()
	}
	return plugin
}
