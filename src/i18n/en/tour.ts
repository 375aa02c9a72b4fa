export const tour = {
  title: 'Tour of the cluster',
  invitation: 'New to Kubernetes? Meet each component in two minutes.',
  start: 'Start the tour',
  again: 'Tour',
  hint: 'Select any component to see what it does, or apply a manifest to follow a pod.',
  decline: 'No, thanks',
  leave: 'End the tour',
  next: 'Next',
  back: 'Back',
  deploy: 'Deploy an app',
  addPod: 'Add a pod',
  finishWithShop: {
    name: 'See them work together',
    text: 'Follow one more shop pod from kubectl to Ready, or run your own in the first lesson.',
  },
  followed: 'That is how every pod starts. In the first lesson, you run one yourself.',
  welcome: {
    title: 'Welcome',
    starting: 'Starting a Kubernetes cluster in this tab…',
    invitation: 'Three pods run this shop, and customers are using it. What happens if you delete one?',
    deletePod: 'Delete a pod',
    empty: 'Empty cluster',
    replaced: 'Kubernetes replaced the pod by itself. Meet the parts that did it, or learn by doing.',
    tour: 'Take the tour',
    lesson: 'First lesson',
    close: 'Close',
  },
  stops: {
    controlPlane: {
      name: 'Control plane',
      text: 'This is a simulated Kubernetes cluster. You say what should run, and the control plane makes it happen.',
    },
    workers: {
      name: 'Worker nodes',
      text: 'Each ship is a machine that runs your applications. Its cargo is pods: small groups of containers.',
    },
    kubectl: {
      name: 'kubectl',
      text: 'Your command-line client. It runs outside the cluster and sends your commands and manifests to the API server.',
    },
    'kube-apiserver': {
      name: 'kube-apiserver',
      text: 'The API server is the hub. It checks every request, and the other components coordinate through it.',
    },
    etcd: {
      name: 'etcd',
      text: 'The database. It stores the desired state and the status of everything. Only the API server talks to it.',
    },
    'kube-controller-manager': {
      name: 'kube-controller-manager',
      text: 'Its controllers compare what you want with what exists. Want three pods but have two? They create one.',
    },
    'kube-scheduler': {
      name: 'kube-scheduler',
      text: 'Chooses a node for each new pod. It filters out the nodes that do not fit, then scores the rest.',
    },
    kubelet: {
      name: 'kubelet',
      text: 'The agent on each node. It runs the pods assigned to its node and reports their status to the API server.',
    },
    containerd: {
      name: 'containerd',
      text: 'The container runtime. When the kubelet asks, it pulls images from a registry and starts the containers.',
    },
    'kube-proxy': {
      name: 'kube-proxy',
      text: 'A Service gives a group of pods one stable address. On each node, kube-proxy routes that address to a pod.',
    },
    coredns: {
      name: 'CoreDNS',
      text: 'Lets applications find a Service by name. It runs in system pods (the small gray boxes), behind the kube-dns Service.',
    },
    finish: {
      name: 'See them work together',
      text: 'Follow a pod of a new app from kubectl to Ready, or run your own in the first lesson.',
    },
  },
}
