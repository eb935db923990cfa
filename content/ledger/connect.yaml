claims:
  both-files:
    - { cell: first-day/intranet.ts, holds: 'x509: certificate signed by unknown authority' }
    - { claim: kubeconfig/merged }
  minify:
    - { claim: kubeconfig/view-minify }
  same-name:
    - { claim: kubeconfig/first-keeps }
  first-wins:
    - { claim: kubeconfig/first-keeps }
    - { claim: tcp-and-tls/signed-by-the-ca }
  no-context:
    - { claim: kubeconfig/localhost }
  wrong-ca:
    - { claim: tcp-and-tls/knows-the-ca }
  expired:
    - { claim: tcp-and-tls/strict-client }
waived:
  direction: [It's nine o'clock]
