// A proxy that terminates TLS with the API server's settings, and forwards the data to the real API server.
// It prints the encrypted bytes, the decrypted bytes and the TLS keys as lines of JSON.
package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"time"
)

var printing sync.Mutex

// report prints an event. The kind is "listening", "raw", "plain", "keys" or "closed".
func report(connection int, dir, kind string, data []byte) {
	printing.Lock()
	defer printing.Unlock()
	json.NewEncoder(os.Stdout).Encode(map[string]any{
		"connection": connection, "dir": dir, "kind": kind, "data": data, "us": time.Now().UnixMicro(),
	})
}

type reporter struct {
	connection int
	dir, kind  string
}

func (r reporter) Write(data []byte) (int, error) {
	report(r.connection, r.dir, r.kind, data)
	return len(data), nil
}

type tapped struct {
	net.Conn
	id int
}

func (t tapped) Read(data []byte) (int, error) {
	return io.TeeReader(t.Conn, reporter{t.id, "client", "raw"}).Read(data)
}

func (t tapped) Write(data []byte) (int, error) {
	return io.MultiWriter(reporter{t.id, "server", "raw"}, t.Conn).Write(data)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func keyPair(path string) tls.Certificate {
	return must(tls.LoadX509KeyPair(path+".crt", path+".key"))
}

func pool(path string) *x509.CertPool {
	certificates := x509.NewCertPool()
	certificates.AppendCertsFromPEM(must(os.ReadFile(path)))
	return certificates
}

// certificateFor maps a client's certificate to the same user's certificate from the real API server's CA.
func certificateFor(shown *x509.Certificate, pki string) func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
	certificate := keyPair(pki + "/stranger")
	for _, user := range []string{"admin", "jane"} {
		if bytes.Equal(shown.Raw, keyPair(pki + "/" + user).Certificate[0]) {
			certificate = keyPair(pki + "/upstream-" + user)
		}
	}
	return func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &certificate, nil }
}

func relay(raw net.Conn, id int, pki, upstream string) {
	down := tls.Server(tapped{raw, id}, &tls.Config{
		Certificates: []tls.Certificate{keyPair(pki + "/apiserver")},
		ClientAuth:   tls.RequestClientCert,
		ClientCAs:    pool(pki + "/ca.crt"),
		NextProtos:   []string{"h2", "http/1.1"},
		KeyLogWriter: reporter{id, "server", "keys"},
	})
	defer down.Close()
	if down.Handshake() != nil {
		return
	}
	state := down.ConnectionState()
	config := &tls.Config{RootCAs: pool(pki + "/../ca.crt")}
	if state.NegotiatedProtocol != "" {
		config.NextProtos = []string{state.NegotiatedProtocol}
	}
	if len(state.PeerCertificates) > 0 {
		config.GetClientCertificate = certificateFor(state.PeerCertificates[0], pki)
	}
	up := must(tls.Dial("tcp", upstream, config))
	defer up.Close()
	done := make(chan bool, 2)
	pass := func(dir string, from, to net.Conn) {
		_, err := io.Copy(to, io.TeeReader(from, reporter{id, dir, "plain"}))
		if err == nil {
			err = io.EOF
		}
		if !errors.Is(err, net.ErrClosed) {
			report(id, dir, "closed", []byte(err.Error()))
		}
		done <- true
	}
	go pass("client", down, up)
	go pass("server", up, down)
	<-done
}

func main() {
	pki, upstream := os.Args[1], os.Args[2]
	serveKubelet(pki)
	listener := must(net.Listen("tcp", "172.18.0.2:7443"))
	report(0, "server", "listening", nil)
	for id := 1; ; id++ {
		go relay(must(listener.Accept()), id, pki, upstream)
	}
}
