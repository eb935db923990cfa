#!/usr/bin/env bash
# Runs one of kubectl's own test suites against the API server on $SECURE_API_PORT.
# The current folder has links to Kubernetes' source. Usage: command-suite.sh run_pod_tests
set -o errexit
source hack/lib/init.sh
source hack/lib/test.sh
source test/cmd/legacy-script.sh

# This check pipes into grep -q, so with pipefail it can fail on a busy machine. It runs once, without pipefail.
set +o pipefail
kube::util::ensure-gnu-sed
set -o pipefail
kube::util::ensure-gnu-sed() { :; }

KUBE_TEMP=$HOME
CONTEXT=test
SUPPORTED_RESOURCES=('*')
# kubectl and the servers come from different builds.
ALLOW_SKEW=true
suite=$1

kubectl config set-cluster local --insecure-skip-tls-verify --server "https://127.0.0.1:$SECURE_API_PORT"
kubectl config set-credentials test-admin --token admin-token
kubectl config set-context $CONTEXT --cluster local --user test-admin
kubectl config use-context $CONTEXT

# Many suites expect this Node object. It has no kubelet.
kubectl create -f - <<< '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "127.0.0.1", "annotations": {"a": "b"}}}'

# Kubernetes' own test run allows every request.
kubectl create clusterrolebinding everyone --clusterrole cluster-admin --group system:authenticated --group the-group

# runTests sets the variables that the suites need, and then calls this function.
record_command() {
  create_and_use_new_namespace
  "$suite"
  exit 0
}
WHAT=$suite runTests
