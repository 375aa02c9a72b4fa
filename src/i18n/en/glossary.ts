// `what` defines a term. `without` says what happens when a component stops or an object is deleted.
export const glossary = {
  components: {
    'kube-apiserver': {
      name: 'API server',
      what: 'The entry point of the cluster. Every user and component reads and changes objects through it. It authenticates, authorizes and validates each request, and is the only component that talks to etcd.',
      without:
        'With no API server, kubectl fails and nothing can be scheduled or changed. Running pods keep serving traffic.',
    },
    etcd: {
      name: 'etcd',
      what: 'The cluster’s database: a consistent key-value store that holds every object. A change counts only once etcd has stored it.',
      without: 'Without a quorum of members, the API server cannot store or read objects. Running pods keep running.',
    },
    'kube-scheduler': {
      name: 'scheduler',
      what: 'Chooses a node for each new pod. It filters out the nodes that cannot run the pod, scores the rest, and binds the pod to the best one. It does not start containers.',
      without: 'With no scheduler, new pods stay Pending. Pods that already have a node are unaffected.',
    },
    'kube-controller-manager': {
      name: 'controller manager',
      what: 'Runs the built-in controllers in one process. Each compares the desired state with the actual state and corrects the difference, for example by replacing a missing pod.',
      without:
        'With no controller manager, Deployments create no pods, deleted pods are not replaced, and failed nodes go unnoticed.',
    },
    'cloud-controller-manager': {
      name: 'cloud controller manager',
      what: 'Connects the cluster to a cloud provider. It creates load balancers for Services and initializes nodes with the provider’s data.',
      without: 'New Services of type LoadBalancer get no external IP. Existing load balancers keep working.',
    },
    kubelet: {
      name: 'kubelet',
      what: 'The agent on every node. It watches for pods assigned to its node, has the container runtime start them, runs their probes, and reports their status.',
      without:
        'Containers keep running, but none are started or restarted. The node becomes NotReady in about a minute, and its pods are evicted five minutes later.',
    },
    containerd: {
      name: 'containerd',
      what: 'The container runtime. It pulls images and starts and stops containers when the kubelet asks through the CRI.',
      without: 'The kubelet cannot start or stop containers, and reports the node as NotReady.',
    },
    'kube-proxy': {
      name: 'kube-proxy',
      what: 'Makes Services work on its node. It writes network rules that send traffic for a Service’s address to one of its Ready pods.',
      without: 'The rules go stale: new Services are unreachable, and traffic may go to pods that no longer exist.',
    },
    coredns: {
      name: 'CoreDNS',
      what: 'The cluster’s DNS server. It resolves a Service’s name to its cluster IP.',
      without: 'With no replica running, pods cannot look up names. Connections by IP address still work.',
    },
    kubectl: {
      name: 'kubectl',
      what: 'The command-line client. It turns your commands and manifests into HTTP requests to the API server named in your kubeconfig file.',
      without: 'The cluster does not need it. Without a kubeconfig file, kubectl cannot find the cluster.',
    },
    kubeadm: {
      name: 'kubeadm',
      what: 'The tool that sets up and upgrades a cluster. It writes certificates and the manifests of the control plane’s static pods.',
      without: 'Nothing breaks: it runs only when you call it.',
    },
    haproxy: {
      name: 'HAProxy',
      what: 'The load balancer in front of the API servers. It gives clients one address and forwards each connection to a healthy server.',
      without: 'kubectl and the worker nodes lose access to the API, although the API servers still run.',
    },
    registry: {
      name: 'registry',
      what: 'A server outside the cluster that stores container images, like Docker Hub. Here it also stands for the internet: public DNS, packages and the URLs that “curl wheelhouse.internal” lists.',
      without:
        'Pods that need to pull an image get stuck in ImagePullBackOff, and downloads fail. Running pods are unaffected.',
    },
    cloud: {
      name: 'cloud provider',
      what: 'The infrastructure that the cluster runs on. It provides machines and external load balancers.',
      without: 'External IPs stop responding, and no load balancers can be created.',
    },
    visitors: {
      name: 'external client',
      what: 'Users of your application. They send requests to a Service, an Ingress or a Gateway.',
      without: 'Nothing breaks. Send traffic to see whether users notice a rollout or a failure.',
    },
  },
  kinds: {
    Pod: {
      name: 'Pod',
      what: 'The smallest unit that Kubernetes runs: one or more containers that share an IP address and volumes on one node.',
      without: 'A controller that owns the pod creates a replacement. A pod with no owner is not replaced.',
    },
    Node: {
      name: 'Node',
      what: 'A machine that runs pods. Each node has a kubelet, a container runtime and kube-proxy.',
      without:
        'It becomes NotReady in about a minute. Five minutes later its pods are evicted, and controllers replace them on other nodes.',
    },
    Deployment: {
      name: 'Deployment',
      what: 'Declares which version of an application to run and how many replicas. It manages one ReplicaSet per version, which allows rolling updates and rollbacks.',
      without: 'Its ReplicaSets and their pods are deleted with it.',
    },
    ReplicaSet: {
      name: 'ReplicaSet',
      what: 'Keeps a set number of identical pods running. It is usually managed by a Deployment.',
      without: 'Its pods are deleted. A Deployment recreates its current ReplicaSet.',
    },
    Service: {
      name: 'Service',
      what: 'A stable name and address for a changing set of pods. It finds them by label and spreads traffic over those that are Ready.',
      without: 'The pods keep running, but the name and the cluster IP stop working.',
    },
    StatefulSet: {
      name: 'StatefulSet',
      what: 'Runs pods that each keep a stable name and their own storage, such as the members of a database.',
      without: 'Its pods are deleted. By default their volumes are kept.',
    },
    DaemonSet: {
      name: 'DaemonSet',
      what: 'Runs one pod on every matching node, for agents such as kube-proxy.',
      without: 'Its pods are deleted with it.',
    },
    Job: {
      name: 'Job',
      what: 'Runs pods until a task completes, and retries those that fail.',
      without: 'Its pods are deleted with it.',
    },
    CronJob: {
      name: 'CronJob',
      what: 'Creates Jobs on a repeating schedule.',
      without: 'No more Jobs are started, and its existing Jobs are deleted.',
    },
    ReplicationController: {
      name: 'ReplicationController',
      what: 'The predecessor of the ReplicaSet. It keeps a set number of pods running.',
      without: 'Its pods are deleted with it.',
    },
    ControllerRevision: {
      name: 'ControllerRevision',
      what: 'A saved version of the pod template of a StatefulSet or DaemonSet.',
      without: 'You cannot roll back to that version.',
    },
    PodTemplate: {
      name: 'PodTemplate',
      what: 'A stored description of a pod. It runs nothing by itself.',
      without: 'Running pods are unaffected.',
    },
    HorizontalPodAutoscaler: {
      name: 'HorizontalPodAutoscaler',
      what: 'Adjusts a workload’s number of replicas to its load, such as CPU usage.',
      without: 'The number of replicas stays where it is.',
    },
    PodDisruptionBudget: {
      name: 'PodDisruptionBudget',
      what: 'Limits how many of an application’s pods a voluntary eviction, such as a drain, may take down at once.',
      without: 'A drain may evict all replicas at once.',
    },
    Namespace: {
      name: 'Namespace',
      what: 'A scope for names, permissions and quotas. It separates teams or environments in one cluster.',
      without: 'Every object in it is deleted. The API server protects default, kube-system and kube-public.',
    },
    ConfigMap: {
      name: 'ConfigMap',
      what: 'Holds configuration that pods read as environment variables or files.',
      without: 'New pods that require it cannot start.',
    },
    Secret: {
      name: 'Secret',
      what: 'Holds passwords, tokens or keys for pods. By default the values are base64-encoded, not encrypted.',
      without: 'New pods that require it cannot start.',
    },
    EndpointSlice: {
      name: 'EndpointSlice',
      what: 'Lists the addresses of the pods behind a Service. kube-proxy builds its rules from it.',
      without: 'These pods get no Service traffic until the slice is recreated.',
    },
    Endpoints: {
      name: 'Endpoints',
      what: 'The older list of the addresses behind a Service, superseded by the EndpointSlice.',
      without: 'It is recreated if the Service has a selector.',
    },
    Ingress: {
      name: 'Ingress',
      what: 'Routes external HTTP requests to Services by host and path. It needs an ingress controller.',
      without: 'Its hosts and paths no longer reach the Services.',
    },
    IngressClass: {
      name: 'IngressClass',
      what: 'Names the controller that implements an Ingress.',
      without: 'No controller is responsible for Ingresses of this class.',
    },
    GatewayClass: {
      name: 'GatewayClass',
      what: 'Names the controller that implements the Gateways of this class.',
      without: 'No controller handles the Gateways of this class.',
    },
    Gateway: {
      name: 'Gateway',
      what: 'An entry point for traffic, with listeners for ports, protocols and hosts. Its controller runs a proxy for it, and routes attach to its listeners.',
      without: 'Its proxy is deleted, and its routes get no traffic.',
    },
    HTTPRoute: {
      name: 'HTTPRoute',
      what: 'Sends the requests of a Gateway to Services by host, path and header, and can split them by weight.',
      without: 'The requests that only it matched get a 404.',
    },
    ReferenceGrant: {
      name: 'ReferenceGrant',
      what: 'Allows routes or Gateways in other namespaces to refer to Services or Secrets in this one.',
      without: 'Those references fail with RefNotPermitted.',
    },
    NetworkPolicy: {
      name: 'NetworkPolicy',
      what: 'Firewall rules for pods. They take effect only with a network plugin that enforces them.',
      without: 'Pods that no other policy selects accept all traffic.',
    },
    IPAddress: {
      name: 'IPAddress',
      what: 'Records that a cluster IP is allocated to a Service.',
      without: 'The Service keeps its address.',
    },
    ServiceCIDR: {
      name: 'ServiceCIDR',
      what: 'A range from which cluster IPs are allocated.',
      without: 'Existing Services keep their addresses.',
    },
    PersistentVolume: {
      name: 'PersistentVolume',
      what: 'A piece of storage that outlives the pods that use it.',
      without: 'Claims cannot bind to it. Deletion waits while one is bound.',
    },
    PersistentVolumeClaim: {
      name: 'PersistentVolumeClaim',
      what: 'A request for storage. It is matched with a PersistentVolume, which pods then mount.',
      without: 'Deletion waits while a pod uses it. Then the reclaim policy decides whether the data is deleted.',
    },
    StorageClass: {
      name: 'StorageClass',
      what: 'Describes a type of storage and the provisioner that creates its volumes on demand.',
      without: 'No volumes are created for new claims of this class.',
    },
    CSIDriver: {
      name: 'CSIDriver',
      what: 'Describes the capabilities of a storage driver.',
      without: 'The driver is assumed to need an attach step for every volume.',
    },
    CSINode: {
      name: 'CSINode',
      what: 'Lists the storage drivers installed on a node.',
      without: 'No CSI volume can be attached to the node.',
    },
    CSIStorageCapacity: {
      name: 'CSIStorageCapacity',
      what: 'Reports how much storage a driver has available.',
      without: 'Nothing changes here: this simulation only stores it.',
    },
    VolumeAttachment: {
      name: 'VolumeAttachment',
      what: 'Requests that a volume be attached to a node.',
      without: 'The driver detaches the volume, and it is attached again if a pod still needs it.',
    },
    VolumeAttributesClass: {
      name: 'VolumeAttributesClass',
      what: 'A set of changeable volume settings, such as throughput.',
      without: 'Nothing changes here: this simulation only stores it.',
    },
    ServiceAccount: {
      name: 'ServiceAccount',
      what: 'The identity that a pod uses to call the API server.',
      without: 'Its tokens stop working, and new pods that name it are rejected. The default account is recreated.',
    },
    Role: {
      name: 'Role',
      what: 'A set of permissions in one Namespace: which verbs are allowed on which resources.',
      without: 'Its subjects lose these permissions, and their requests are rejected as Forbidden.',
    },
    ClusterRole: {
      name: 'ClusterRole',
      what: 'A set of permissions that can be granted across the cluster or in any Namespace.',
      without: 'Its subjects lose these permissions, and their requests are rejected as Forbidden.',
    },
    RoleBinding: {
      name: 'RoleBinding',
      what: 'Grants a Role or ClusterRole to users, groups or ServiceAccounts in one Namespace.',
      without: 'Its subjects lose these permissions, and their requests are rejected as Forbidden.',
    },
    ClusterRoleBinding: {
      name: 'ClusterRoleBinding',
      what: 'Grants a ClusterRole across the whole cluster.',
      without: 'Its subjects lose these permissions, and their requests are rejected as Forbidden.',
    },
    CertificateSigningRequest: {
      name: 'CertificateSigningRequest',
      what: 'Asks the cluster to sign a certificate, for example for a new user or kubelet.',
      without: 'A certificate that was already issued stays valid.',
    },
    ResourceQuota: {
      name: 'ResourceQuota',
      what: 'Limits the total resources and the number of objects in a Namespace.',
      without: 'The Namespace can use resources beyond these limits.',
    },
    LimitRange: {
      name: 'LimitRange',
      what: 'Sets default, minimum and maximum resources for each container in a Namespace.',
      without: 'New pods no longer get these defaults and bounds.',
    },
    PriorityClass: {
      name: 'PriorityClass',
      what: 'Gives pods a priority. The scheduler may preempt lower-priority pods to make room for them.',
      without: 'New pods that name it are rejected.',
    },
    RuntimeClass: {
      name: 'RuntimeClass',
      what: 'Selects the container runtime configuration for a pod.',
      without: 'New pods that name it are rejected.',
    },
    Lease: {
      name: 'Lease',
      what: 'A small object that its holder keeps renewing. It is used for heartbeats and leader election.',
      without: 'Its holder recreates it.',
    },
    Event: {
      name: 'Event',
      what: 'A short-lived report of something that happened to an object. kubectl describe lists them.',
      without: 'Only the report is lost.',
    },
    CustomResourceDefinition: {
      name: 'CustomResourceDefinition',
      what: 'Adds a new kind of object to the API.',
      without: 'All objects of that kind are deleted with it.',
    },
    'custom resource': {
      name: 'custom resource',
      what: 'An object of a kind added by a CustomResourceDefinition. It has an effect only if a controller watches it.',
      without: 'The objects that it owns are deleted with it.',
    },
    APIService: {
      name: 'APIService',
      what: 'Registers an API group and version, served by the API server or by an extension such as metrics-server.',
      without: 'An extension’s API becomes unavailable. Built-in APIs keep working.',
    },
    ValidatingWebhookConfiguration: {
      name: 'ValidatingWebhookConfiguration',
      what: 'Has the API server ask a web service whether to accept an object.',
      without: 'Requests are no longer checked by it.',
    },
    MutatingWebhookConfiguration: {
      name: 'MutatingWebhookConfiguration',
      what: 'Lets a web service change objects during admission.',
      without: 'New objects are stored without these changes.',
    },
    ValidatingAdmissionPolicy: {
      name: 'ValidatingAdmissionPolicy',
      what: 'Rules, written in CEL, that objects must satisfy during admission.',
      without: 'Requests are no longer checked by it.',
    },
    ValidatingAdmissionPolicyBinding: {
      name: 'ValidatingAdmissionPolicyBinding',
      what: 'Applies a ValidatingAdmissionPolicy to a set of resources.',
      without: 'Requests are no longer checked by it.',
    },
    MutatingAdmissionPolicy: {
      name: 'MutatingAdmissionPolicy',
      what: 'Rules, written in CEL, that change objects during admission.',
      without: 'New objects are stored without these changes.',
    },
    MutatingAdmissionPolicyBinding: {
      name: 'MutatingAdmissionPolicyBinding',
      what: 'Applies a MutatingAdmissionPolicy to a set of resources.',
      without: 'New objects are stored without these changes.',
    },
    FlowSchema: {
      name: 'FlowSchema',
      what: 'Assigns API requests to a priority level.',
      without: 'Nothing changes here: this simulation only stores it.',
    },
    PriorityLevelConfiguration: {
      name: 'PriorityLevelConfiguration',
      what: 'Sets a priority level’s share of the API server’s capacity.',
      without: 'Nothing changes here: this simulation only stores it.',
    },
    DeviceClass: {
      name: 'DeviceClass',
      what: 'A category of devices, such as GPUs, that pods can claim.',
      without: 'New pods that require it cannot start.',
    },
    ResourceClaim: {
      name: 'ResourceClaim',
      what: 'A request for devices, which the scheduler allocates.',
      without: 'New pods that require it cannot start.',
    },
    ResourceClaimTemplate: {
      name: 'ResourceClaimTemplate',
      what: 'Gives each pod a ResourceClaim of its own.',
      without: 'New pods that require it cannot start.',
    },
    ResourceSlice: {
      name: 'ResourceSlice',
      what: 'Lists the devices that a driver offers on a node.',
      without: 'These devices cannot be allocated until the driver publishes them again.',
    },
  },
  concepts: {
    cluster: {
      name: 'cluster',
      what: 'A set of machines, called nodes, that Kubernetes manages as one system to run containers.',
    },
    controlPlane: {
      name: 'control plane',
      what: 'The components that manage the cluster: the API server, etcd, the scheduler and the controller manager. Older material calls it the master.',
    },
    container: {
      name: 'container',
      what: 'A process that runs isolated from others, with its own file system from an image.',
    },
    initContainer: {
      name: 'init container',
      what: 'A container that prepares the pod before its main containers start.',
    },
    image: {
      name: 'image',
      what: 'An application packaged with everything it needs to run. Nodes pull images from a registry.',
    },
    manifest: {
      name: 'manifest',
      what: 'A YAML or JSON file that describes an object: its apiVersion, kind, metadata and spec.',
    },
    desiredState: {
      name: 'desired state',
      what: 'What you declare in an object’s spec. Controllers work to make the actual state, reported in status, match it.',
    },
    controller: {
      name: 'controller',
      what: 'A loop that watches objects, compares the desired state with the actual state, and acts on the difference.',
    },
    replica: { name: 'replica', what: 'One of several identical pods created from the same template.' },
    watch: {
      name: 'watch',
      what: 'A long-lived request through which the API server notifies a component of each change, so that it need not poll.',
    },
    admission: {
      name: 'admission',
      what: 'Checks in the API server that may change or reject an object after authorization and before it is stored.',
    },
    binding: {
      name: 'bind',
      what: 'To assign a pod to a node by setting its spec.nodeName. A bound pod never moves to another node.',
    },
    label: { name: 'label', what: 'A key and value attached to an object, such as app=web.' },
    selector: { name: 'selector', what: 'A query on labels. Services and controllers use one to find their pods.' },
    endpoint: { name: 'endpoint', what: 'The IP address and port of one pod behind a Service.' },
    clusterIP: {
      name: 'cluster IP',
      what: 'A Service’s virtual address. No process listens on it: rules on each node redirect it to a pod.',
    },
    nodePort: {
      name: 'node port',
      what: 'A port, by default from 30000 to 32767, that leads to a Service on every node.',
    },
    pending: {
      name: 'Pending',
      what: 'The pod exists, but its containers have not all started. It may be waiting for a node or an image.',
    },
    ready: {
      name: 'Ready',
      what: 'A Ready pod passes its readiness checks and can receive traffic. A Ready node is healthy and can accept pods.',
    },
    notReady: {
      name: 'NotReady',
      what: 'The node is unhealthy, or its heartbeats have stopped. No new pods are scheduled to it.',
    },
    terminating: {
      name: 'Terminating',
      what: 'The pod is being deleted. It stays in the API until its kubelet confirms that the containers have stopped.',
    },
    gracePeriod: {
      name: 'grace period',
      what: 'The time a container has to shut down after SIGTERM before it is killed: 30 seconds by default.',
    },
    probe: {
      name: 'probe',
      what: 'A periodic check by the kubelet. A failed liveness probe restarts the container; a failed readiness probe stops its traffic.',
    },
    heartbeat: { name: 'heartbeat', what: 'The kubelet’s sign of life: it renews its node’s Lease every 10 seconds.' },
    taint: {
      name: 'taint',
      what: 'A property of a node that repels pods. NoSchedule keeps new pods away; NoExecute also evicts running ones.',
    },
    toleration: {
      name: 'toleration',
      what: 'Lets a pod run on a node despite a taint. By default, pods tolerate an unreachable node for 300 seconds.',
    },
    eviction: {
      name: 'eviction',
      what: 'Terminating a pod to remove it from a node. Its controller, if it has one, creates a replacement.',
    },
    rollingUpdate: {
      name: 'rolling update',
      what: 'Replacing pods a few at a time. maxSurge limits the extra pods, and maxUnavailable limits the missing ones.',
    },
    staticPod: {
      name: 'static pod',
      what: 'A pod that a kubelet runs from a file in /etc/kubernetes/manifests. kubeadm runs the control plane this way.',
    },
    sandbox: { name: 'sandbox', what: 'The isolated environment, with one IP address, that a pod’s containers share.' },
    cri: {
      name: 'CRI',
      what: 'The Container Runtime Interface: the API through which the kubelet controls a runtime such as containerd.',
    },
    quorum: {
      name: 'quorum',
      what: 'A majority of etcd members, such as 2 of 3. With the Raft protocol, a write counts only once a quorum has stored it.',
    },
  },
}
