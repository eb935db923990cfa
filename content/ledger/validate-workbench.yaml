waived:
  direction:
    - The one-pod command runs
    - Replace MY_IP with
    - The namespace kube-system is exempt
    - Run kubectl apply -f policy.yaml
    - Run kubectl delete -f policy.yaml
    - Then start the webhook
    - Then create a Pod
    - Look for nginx has to stay
    - When you're done
