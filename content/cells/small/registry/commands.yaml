- kubectl run nginx --image nginx
# Save the Pod in a file called pod.
- kubectl get pod nginx -o yaml > pod
# Ana and Ben each label a copy, in a file of their own.
- kubectl label --local -f pod ana=yes -o yaml > ana
- kubectl label --local -f pod ben=yes -o yaml > ben
# Both send their file back. Our server has no schemas,
# so kubectl can't validate it first.
- kubectl replace -f ana --validate=false
- kubectl replace -f ben --validate=false
- kubectl get pods --show-labels
