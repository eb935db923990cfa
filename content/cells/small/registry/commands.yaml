- kubectl run nginx --image nginx
# Ana and Ben each save a copy with their own label.
- kubectl label pod nginx ana=yes --dry-run=client -o yaml > ana
- kubectl label pod nginx ben=yes --dry-run=client -o yaml > ben
# Both send their copy back.
- kubectl replace -f ana
- kubectl replace -f ben
- kubectl get pods --show-labels
