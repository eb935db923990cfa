# The sentence on the slide of each scene in content/story/story.mdx. The scene's text becomes the slide's notes.
send: A cluster stores objects, small documents that say what you want.
check: It checks who you are and what you may do, and fills in what you left out.
store: All you've created is a record of what you want.
watch: Each component watches for changes, reads its copy, and does its own job.
schedule: It rules out the nodes that can't take the Pod, and gives points to the rest.
bind: The stored Pod gains a `nodeName`, so that node's kubelet gets a copy.
sandbox: The address belongs to the sandbox, which the Pod's containers will share.
image: containerd downloads the layers that the node doesn't have.
process: runc starts a process, and limits what it can use and see.
report: "`kubectl get pods` reads the stored Pod, and never asks the node."
