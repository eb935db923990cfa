claims:
  selects:
    - { claim: coming-back/owners }
    - { source: pkg/controller/controller_ref_manager.go, function: PodControllerRefManager.ReleasePod }
  reconciles:
    - { claim: coming-back/counts }
  same-loop:
    - { claim: story/deployment }
waived:
  said again:
    - A ReplicaSet is only a document
    - This is the central idea
  direction:
    - For a real app
    - This card runs our
    - After any change to a Pod
