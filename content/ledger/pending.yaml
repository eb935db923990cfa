claims:
  event:
    - { claim: filter/none-left }
    - { claim: filter/first-refusal }
  limit:
    - { claim: defaulting-and-validation/limit-to-request }
  two-faults:
    - { claim: filter/first-refusal }
    - { claim: filter/limit-as-request }
  requests:
    - { claim: filter/requests }
    - { claim: filter/limit-as-request }
  taints:
    - { claim: filter/keep-out }
  labels:
    - { claim: filter/selector }
waived:
  direction: [It's almost noon, The nodeSelector only allows, Lower it to]
