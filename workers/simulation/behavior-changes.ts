// The changes that would give an earlier release's input another outcome, each with the release that introduced it. The names
// are part of the recording format; see "Changing the simulation" in docs/recording-format.md.

export const behaviorChanges = {
  /** A restarted kubelet prepares a ResourceClaim again before it creates a sandbox. */
  'claims-after-reboot': '0.7.0',
  /** `code` exists, so a list of commands goes on after it. */
  'code-command': '1.0.0',
  /** In psql, a carriage return ends a `--` comment. */
  'comment-ends-at-cr': '1.0.0',
  /** MySQL and MongoDB keep a second server out of their data directory. */
  'data-directory-lock': '0.6.0',
  /** Apache httpd lists a directory without an index, and redirects to a directory's trailing slash. */
  'directory-listing': '0.7.0',
  /** A distroless image has no shell, and its Node.js variant runs programs. */
  'distroless-images': '0.7.0',
  /** On a base without a model, a CMD that names a configuration file is an argument of the entrypoint. */
  'entrypoint-takes-file': '0.7.0',
  /** kubectl drops the carriage returns at the line ends of an env file. */
  'env-file-lines': '1.1.0',
  /** An eviction marks pods in every phase, and that write does not fail its own precondition. */
  'eviction-condition': '0.7.0',
  /** PostgreSQL, MySQL and MongoDB store data, and their clients read statements of several lines. */
  'database-queries': '0.7.0',
  /** A stand-in for an ext4 disk has `lost+found`, so PostgreSQL rejects its root. */
  'ext4-lost-found': '0.6.0',
  /** A Helm command group prints its help for an unknown subcommand, and succeeds. */
  'helm-group-help': '0.7.0',
  /** A Helm hook can use a CRD that its release has just created. */
  'helm-hook-discovery': '0.7.0',
  /** Validation, suspended Jobs, WebSocket authorization, kubeadm's images and the Gateway API's kinds are those of 1.36. A withdrawn image gets an Event. */
  'kubernetes-1-36': '1.0.0',
  /** An image's VOLUME covers a mount of its parent, only an entrypoint initializes a database, MariaDB needs a password, and only root can write to a new ext4 disk. */
  'image-start-up': '1.0.0',
  /** kind, `minikube service`, the databases and OwnerReferencesPermissionEnforcement reject what the real ones do. */
  'input-checks': '1.0.0',
  /** GRANT, Redis's INFO, `minikube dashboard` and the `liveness` image work, minikube records `--cni` and adds its class, a stand-in logs requests, provisioners and the scheduler read the beta class annotation, and policies apply to a new pod at once. */
  'tutorial-steps': '1.0.0',
  /** A login to a public registry prints its warning with the first prompt. */
  'login-warns-first': '1.1.0',
  /** kubectl rejects labels and annotations that are not a map. */
  'metadata-maps': '0.7.0',
  /** A claim with `volumeName` binds only if that volume has its size, class and modes. */
  'named-volume-match': '1.0.0',
  /** A stand-in's own messages go to the container's log, whatever the script redirects. */
  'notices-in-log': '0.7.0',
  /** Before Node.js 15, `npm install` needs no package.json. */
  'npm-6-install': '0.7.0',
  /** minikube and kind add contexts, storage, nodes and ports, and have more commands, add-ons, manifests and images. The laptop has Docker. */
  'local-clusters': '0.7.0',
  /** local-path-provisioner takes its directory from its ConfigMap. */
  'local-path-config': '0.7.0',
  /** Servers stop on SIGINT, and a stand-in with ports serves under `docker run -it`. */
  'server-interrupt': '0.7.0',
  /** Tags, versions, users and start-up rules are those of the published images, and a tag beside a digest gives the version. */
  'published-images': '1.1.0',
  /** A MariaDB or PostgreSQL 18 that started before 1.0.0 also starts in a new pod. */
  'old-database-restart': '1.1.0',
  /** A forwarded port connects to 127.0.0.1 in the pod's network namespace. */
  'forward-to-loopback': '1.1.0',
  /** A forwarded response to HEAD keeps the server's Content-Length. */
  'forward-head-length': '1.1.0',
  /** The server of kubernetes-bootcamp ignores SIGTERM. */
  'bootcamp-ignores-term': '1.1.0',
  /** kubectl reads nothing of a file after a syntax error. */
  'stop-at-syntax-error': '1.1.0',
  /** The API server accepts image volumes. */
  'image-volumes': '1.1.0',
  /** The cgroup mount is listed, a container has `cpu.weight`, and its CPU quota is at least 1 ms. */
  'cgroup-files': '1.1.0',
  /** A container's status has no memory request of 0 that its spec lacks. */
  'no-zero-memory-request': '1.1.0',
  /** An image with a placeholder changes with the stage that it was copied from, and runs under the tag that its container names. */
  'placeholder-inputs': '1.1.0',
  /** Configuration files can have YAML merge keys. */
  'config-merge-keys': '1.1.0',
  /** The pod of `kubectl run -i` logs notices for its client without `-t` too. */
  'notices-without-tty': '1.1.0',
  /** A `file` input keeps the directories in its name. */
  'nested-file-input': '1.1.0',
  /** minikube's Docker accepts plain HTTP from registries at cluster IPs. */
  'minikube-insecure-range': '1.1.0',
  /** cert-manager creates, approves and signs a CertificateRequest before it writes the Secret. */
  'certificate-request-first': '1.1.0',
  /** The Gateway controller creates a proxy's Service and then its Deployment, before it writes any status. */
  'gateway-proxy-first': '1.1.0',
  /** MetalLB writes its webhook's Secret before the `caBundle`. */
  'metallb-secret-first': '1.1.0',
  /** flannel and Calico annotate their node first, and clear NetworkUnavailable after they have set up its network. */
  'node-annotations-first': '1.1.0',
  /** An HTTP probe sends a Host header, and follows redirects to the same host. */
  'probe-redirects': '1.2.0',
  /** LimitRanges and ResourceQuotas judge the resize subresource. */
  'resize-admission': '1.2.0',
  /** The kubelet does not lower a memory limit below the container's usage. */
  'resize-checks-usage': '1.2.0',
  /** A container's own restart policy decides the pod's phase, and the restart after a failed probe or init container. */
  'container-restart-policy': '1.2.0',
  /** A sidecar's preStop hook starts with those of the main containers, and only an init container is a sidecar. */
  'sidecar-hooks-first': '1.2.0',
  /** A `subPathExpr` with an undefined or empty variable keeps its container from being created. */
  'subpath-variables': '1.2.0',
  /** The runtime cannot create a mount point inside a read-only volume. */
  'nested-mounts': '1.2.0',
  /** /proc/PID/status of a pod's process has the line `Seccomp`. */
  'seccomp-status': '1.2.0',
  /** curl and wget reach an HTTPS server through a published port. */
  'https-through-proxy': '1.2.0',
  /** curl keeps a connection for all requests to one server, and a published port keeps its own to the target. */
  'kept-connections': '1.2.0',
  /** In ingress-nginx, a canary needs pods behind the main backend, and the oldest Ingress of its Service sets its policy. */
  'canary-rules': '1.2.0',
  /** A repository that the user has built or pushed to gives no stand-in for another tag. */
  'own-repositories': '1.2.0',
  /** The stand-in for a built image's development server listens only on loopback, if its command line does. */
  'stand-in-loopback': '1.2.0',
  /** The official images have what their Dockerfiles install and copy, and servers write the log files that they are given. */
  'dockerfile-files': '1.2.0',
  /** nginx does not start if it cannot open a log file. */
  'log-file-errors': '1.2.0',
  /** nginx's workers exit if they cannot switch to their user, and need not switch with `user root`. */
  'nginx-worker-user': '1.2.0',
  /** nginx resolves a name in a variable only through `resolver`. */
  'nginx-resolver': '1.2.0',
  /** nginx redirects to a path with an absolute URL that has its own port, unless its configuration says otherwise. */
  'nginx-redirects': '1.2.0',
  /** The ping of the BusyBox image needs NET_RAW. */
  'ping-needs-raw-socket': '1.2.0',
  /** containerd ignores a pod's capability whose name starts with CAP_. */
  'capability-prefix': '1.2.0',
  /** A database server exits if its socket or temporary files belong on a read-only file system. */
  'database-runtime-files': '1.2.0',
  /** mongod rejects the options that its version has removed. */
  'mongo-removed-options': '1.2.0',
  /** A database's dump and restore tools log in, and fail if they cannot, before they say that they are not supported. */
  'backup-login': '1.2.0',
  /** A Job whose backup tool is not simulated fails, and no stand-in completes it. */
  'backup-fails': '1.2.0',
  /** A Redis replica gets each write at once. */
  'redis-streams-writes': '1.2.0',
  /** Redis rejects writes after a failed background save, and retries it. */
  'redis-failed-save': '1.2.0',
  /** Redis takes patterns in `CONFIG GET`, and reports the settings whose values are not modeled. */
  'redis-config-patterns': '1.2.0',
  /** kubectl apply and Helm pair a list's items with equal merge keys one by one. */
  'duplicate-merge-keys': '1.2.0',
  /** kubectl and Helm take time to start before their first request. */
  'client-start-up': '1.2.0',
  /** Pods that share a new claim go to the node on which it is being provisioned, also before the claim says so. */
  'assumed-claim-node': '1.2.0',
  /** curl connects to a `telnet://` URL. */
  'curl-telnet': '1.2.0',
  /** Helm names the given values that a compact equivalent of a public chart does not read. */
  'unread-chart-values': '1.2.0',
  /** whoami echoes every header of a request. */
  'whoami-headers': '1.2.0',
  /** `kubectl rollout status` reports a StatefulSet with the default partition of 0 as partitioned. */
  'partition-zero-status': '1.2.0',
  /** A file cannot be mounted inside a ConfigMap, a Secret or a projected volume, where the kubelet has made its mount point a directory. */
  'nested-file-mounts': '1.2.0',
  /** `etcdctl get` says that real etcd has the values of an unencrypted Secret in plain text. */
  'etcd-secret-notice': '1.2.0',
  /** PostgreSQL 18 has a data directory of its own. */
  'postgres-18': '0.7.0',
  /** A Redis client notices a lost server without sending a command. */
  'redis-connection-loss': '0.6.0',
  /** unzip restores symbolic links and modes. */
  'unzip-attributes': '1.2.0',
  /** An uploaded directory keeps its modes, links and empty directories, and `~/` names the home directory. */
  'upload-attributes': '1.1.0',
} as const satisfies Readonly<Record<string, `${number}.${number}.${number}`>>

export type BehaviorChange = keyof typeof behaviorChanges
