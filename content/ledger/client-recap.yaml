claims:
  context:
    - { claim: kubeconfig/current-context }
    - { claim: kubeconfig/entries }
    - { claim: kubeconfig/default-namespace }
  tls:
    - { claim: tcp-and-tls/strict-client }
    - { claim: tcp-and-tls/knows-the-ca }
  post:
    - { claim: post/http-2 }
