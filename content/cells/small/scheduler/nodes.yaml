apiVersion: v1
kind: Node
metadata:
  name: node-1
status:
  allocatable:
    pods: "3"
---
apiVersion: v1
kind: Node
metadata:
  name: node-2
status:
  allocatable:
    pods: "3"
