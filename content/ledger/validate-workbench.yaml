waived:
  direction:
    - The one-pod command runs
    - Replace MY_IP with
    - It only sees the namespace default
    - The file's binding has validationActions
    - Run kubectl apply -f policy.yaml
    - Once you only get the warnings
    - Run kubectl delete -f policy.yaml
    - Then create a Pod
    - This one is for the starter
    - When you're done
