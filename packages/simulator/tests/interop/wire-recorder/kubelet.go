// A fake kubelet that serves logs, exec, attach and port-forward, using the same streaming packages as the
// real kubelet and containerd. Its "container" is a folder in which commands run.
package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"strings"

	"k8s.io/apimachinery/pkg/util/proxy"
	translator "k8s.io/apiserver/pkg/util/proxy"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
	"k8s.io/cri-streaming/pkg/streaming"
	"k8s.io/cri-streaming/pkg/streaming/remotecommand"
	utilexec "k8s.io/utils/exec"
)

type container struct{ folder string }

func (c container) Exec(ctx context.Context, _ string, words []string, in io.Reader, out, errors io.WriteCloser, _ bool, _ <-chan remotecommand.TerminalSize) error {
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	command.Dir, command.Stdin, command.Stdout, command.Stderr = c.folder, in, out, errors
	err := command.Run()
	if exit, ok := err.(*exec.ExitError); ok {
		return utilexec.CodeExitError{Err: fmt.Errorf("error executing command %v, exit code %d", words, exit.ExitCode()), Code: exit.ExitCode()}
	}
	return err
}

func (c container) Attach(ctx context.Context, id string, in io.Reader, out, errors io.WriteCloser, tty bool, _ <-chan remotecommand.TerminalSize) error {
	return c.Exec(ctx, id, []string{"sh", "-c", "echo hello; sleep 1; cat"}, in, out, errors, tty, nil)
}

func (container) PortForward(_ context.Context, _ string, port int32, stream io.ReadWriteCloser) error {
	if port != 80 {
		return fmt.Errorf("failed to connect to localhost:%d", port)
	}
	http.ReadRequest(bufio.NewReader(stream))
	io.WriteString(stream, "HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello\n")
	io.Copy(io.Discard, stream)
	return nil
}

func serveKubelet(pki string) {
	config := streaming.DefaultConfig
	config.Addr = "127.0.0.1:10010"
	runtime := must(streaming.NewServer(config, container{must(os.MkdirTemp(pki, "container"))}))
	go runtime.Start(true)
	go http.ListenAndServeTLS("172.18.0.2:10250", pki+"/apiserver.crt", pki+"/apiserver.key", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		streams := translator.Options{Stdin: query.Has("input"), Stdout: query.Has("output"), Stderr: query.Has("error"), Tty: query.Has("tty")}
		action, address := strings.Split(r.URL.Path, "/")[1], ""
		switch action {
		case "exec":
			address = must(runtime.GetExec(&cri.ExecRequest{ContainerId: "1", Cmd: query["command"], Stdin: streams.Stdin, Stdout: streams.Stdout, Stderr: streams.Stderr, Tty: streams.Tty})).Url
		case "attach":
			address = must(runtime.GetAttach(&cri.AttachRequest{ContainerId: "1", Stdin: streams.Stdin, Stdout: streams.Stdout, Stderr: streams.Stderr, Tty: streams.Tty})).Url
		case "portForward":
			address = must(runtime.GetPortForward(&cri.PortForwardRequest{PodSandboxId: "1"})).Url
		default:
			io.WriteString(w, "first line\nsecond line\n")
			w.(http.Flusher).Flush()
			if query.Has("follow") {
				<-r.Context().Done()
			}
			return
		}
		location := must(url.Parse(address))
		var handler http.Handler = proxy.NewUpgradeAwareHandler(location, nil, false, true, nil)
		if r.Header.Get("Upgrade") == "websocket" && action == "portForward" {
			handler = translator.NewTunnelingHandler(handler)
		} else if r.Header.Get("Upgrade") == "websocket" {
			handler = translator.NewStreamTranslatorHandler(location, nil, 0, streams)
		}
		handler.ServeHTTP(w, r)
	}))
}
