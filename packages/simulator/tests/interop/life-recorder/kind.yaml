# How the recorder reaches a cluster from `kind create cluster`. We haven't tried these settings.
# The recorder reads kube-proxy's log, so add -v=2 to the command in its DaemonSet first.
kubectl: [kubectl, --context, kind-kind]
# Put before a command, this runs it on the node, as root.
node: [docker, exec, -i, kind-control-plane]
# The rest are command lines for the node.
kubeProxyLog: tail -n 0 -F /var/log/containers/kube-proxy-*.log
containerdLog: journalctl -n 0 -f -o cat -u containerd
stopKubelet: systemctl stop kubelet
startKubelet: systemctl start kubelet
