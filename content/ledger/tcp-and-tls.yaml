simulator:
  - wire/certificates/certificate.ts
  - wire/certificates/rsa.ts
  - wire/tls/record.ts
  - wire/dial-tcp-tls.ts
  - wire/tls/handshake.ts
  - wire/tls/key-schedule.ts
  - wire/certificates/certificate-fields.ts
upstream:
  - { source: staging/src/k8s.io/apiserver/pkg/server/secure_serving.go }
  - { source: staging/src/k8s.io/client-go/transport/transport.go }
notes:
  post-quantum: On your cluster, ClientHello and ServerHello may be bigger, because kubectl can agree on the key with ML-KEM, a method that’s designed to resist quantum computers. It was turned off in our recording.
claims:
  knows-the-ca:
    - { cell: client/config-view.ts, holds: certificate-authority-data }
    - { source: staging/src/k8s.io/client-go/transport/transport.go, function: TLSConfigFor }
  signed-by-the-ca:
    - { cell: steps/tcp-and-tls.ts, whatIf: Send in an impostor, holds: [unknown authority, No such request] }
    - { recording: kubectl/run-server.json, at: tls-wrong-ca, holds: 'x509: certificate signed by unknown authority' }
  address:
    - { recording: wire/run-warm.json, at: server, holds: 172.18.0.2 }
  agree-on-a-key:
    - { recording: wire/run-warm.json, at: [connections.0.tlsRecords.3, connections.0.tlsRecords.5, connections.0.tlsRecords.9], holds: ['encrypted: true', Certificate] }
  server-shows:
    - { recording: wire/run-warm.json, at: [connections.0.tlsRecords.5, connections.0.tlsRecords.6], holds: [CN=kube-apiserver, CertificateVerify] }
  strict-client:
    - { recording: kubectl/run-server.json, at: tls-server-othername, holds: 'x509: certificate is valid for 10.96.0.1, 172.18.0.2, not 127.0.0.1' }
    - { recording: kubectl/run-server.json, at: tls-wrong-ca, holds: 'x509: certificate signed by unknown authority' }
    - { recording: kubectl/run-server.json, at: tls-server-expired, holds: 'x509: certificate has expired or is not yet valid' }
  client-shows:
    - { recording: wire/run-warm.json, at: [connections.0.tlsRecords.9, connections.0.tlsRecords.10], holds: [CN=kubernetes-admin, CertificateVerify] }
  agree-on-http-2:
    - { recording: wire/run-cold.json, at: connections.0, holds: h2 }
    - { recording: wire/run-cold.json, at: connections.0.http2, holds: [HEADERS, DATA, 'stream: 1', 'stream: 3', 'stream: 5'] }
  both-finish:
    - { recording: wire/run-warm.json, at: [connections.0.tlsRecords.7, connections.0.tlsRecords.9, connections.0.tlsRecords.10], holds: [Finished, CN=kubernetes-admin, CertificateVerify] }
  who-can-read:
    - { source: staging/src/k8s.io/client-go/transport/transport.go, function: TLSConfigFor }
    - { cell: evidence/impostor.ts, holds: failed to verify certificate }
  router:
    - { recording: wire/real-run-warm.json, at: [connections.0.tlsRecords.0, connections.0.tlsRecords.1, connections.0.tlsRecords.3], holds: [ClientHello, ServerHello, 'encrypted: true'] }
  decrypt:
    - { cell: client/decrypt.ts, holds: '"image":"nginx"' }
  post-quantum:
    - { recording: wire/goclient-go126.json, at: connections.0.serverHello, holds: X25519MLKEM768 }
    - { cell: evidence/records.ts, holds: [ClientHello, x25519] }
  certificate:
    - { cell: client/certificate.ts, holds: ['signatureValue: 256 bytes', 'subjectAltName: 8 names'] }
  recorded-bytes:
    - { recording: wire/real-run-warm.json, at: tcp, holds: ['SYN,ACK'] }
    - { recording: wire/run-warm.json, at: [connections.0.tlsRecords.11, connections.0.tlsRecords.13], holds: [Finished, 'dir: client'] }
  any-certificate:
    - { ledger: c08 }
waived:
  guess:
    - How does kubectl know who
