- kubectl run nginx --image nginx
# Ana and Ben read the Pod, and each labels a copy.
- kubectl get pod nginx -o yaml > pod
- kubectl label --local -f pod ana=yes -o yaml > ana
- kubectl label --local -f pod ben=yes -o yaml > ben
# Both send their copy back.
- kubectl replace -f ana --validate=false
- kubectl replace -f ben --validate=false
- kubectl get pods --show-labels
