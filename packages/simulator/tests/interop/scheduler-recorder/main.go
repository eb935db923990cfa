// Runs the real kube-scheduler's code for `npm run record`.
// The argument names a question, stdin has its input, and stdout gets the answer as JSON.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/component-base/version"
	"k8s.io/klog/v2"
)

var questions = map[string]func(ctx context.Context, input []byte) any{
	"version":       func(context.Context, []byte) any { return version.Get().GitVersion },
	"cycle":         recordCycle,
	"configuration": recordConfiguration,
	"order":         recordOrder,
	"defaults":      recordDefaults,
}

func main() {
	klog.SetLogger(logr.Discard())
	// Use a timer, because a context deadline would make the plugins return errors that could be recorded.
	time.AfterFunc(time.Minute, func() { fail("The scheduler timed out.") })
	answer := questions[os.Args[1]](context.Background(), must(io.ReadAll(os.Stdin)))
	check(json.NewEncoder(os.Stdout).Encode(answer))
}

// fail ends the program without an answer. The case is then reported as not replayed.
func fail(format string, values ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", values...)
	os.Exit(1)
}

func check(err error) {
	if err != nil {
		fail("%v", err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
