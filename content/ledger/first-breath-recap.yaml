claims:
  process:
    - { claim: runc/ordinary-process }
    - { claim: runc/own-namespaces }
    - { claim: runc/cgroup-first }
    - { claim: runc/less }
  restarts:
    - { claim: pleg/round }
    - { claim: pleg/wakes-sync }
    - { claim: pleg/back-off }
  status:
    - { claim: status-patch/get-first }
    - { claim: status-patch/welcome }
