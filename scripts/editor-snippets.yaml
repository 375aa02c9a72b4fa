# Skeletons that the editor offers on an empty line; ${1:name} is a place to fill in, $0 where the cursor ends.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${1:web}
spec:
  replicas: ${2:3}
  selector:
    matchLabels:
      app: ${1:web}
  template:
    metadata:
      labels:
        app: ${1:web}
    spec:
      containers:
        - name: ${1:web}
          image: ${3:nginx:1.29}
          ports:
            - containerPort: ${4:80}
$0
---
apiVersion: v1
kind: Service
metadata:
  name: ${1:web}
spec:
  selector:
    app: ${1:web}
  ports:
    - port: ${2:80}
      targetPort: ${3:80}
$0
---
apiVersion: v1
kind: Pod
metadata:
  name: ${1:web}
  labels:
    app: ${1:web}
spec:
  containers:
    - name: ${1:web}
      image: ${2:nginx:1.29}
$0
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ${1:agent}
spec:
  selector:
    matchLabels:
      app: ${1:agent}
  template:
    metadata:
      labels:
        app: ${1:agent}
    spec:
      containers:
        - name: ${1:agent}
          image: ${2:busybox:1.37}
          command: ["sh", "-c", "sleep infinity"]
$0
---
apiVersion: batch/v1
kind: Job
metadata:
  name: ${1:once}
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: ${1:once}
          image: ${2:busybox:1.37}
          command: ["sh", "-c", "${3:echo done}"]
$0
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${1:settings}
data:
  ${2:color}: ${3:blue}
$0
---
apiVersion: v1
kind: Secret
metadata:
  name: ${1:password}
stringData:
  ${2:password}: ${3:change-me}
$0
---
apiVersion: v1
kind: Namespace
metadata:
  name: ${1:playground}
$0
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: ${1:important}
value: ${2:1000}
$0
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${1:db}
spec:
  serviceName: ${1:db}
  replicas: ${2:3}
  selector:
    matchLabels:
      app: ${1:db}
  template:
    metadata:
      labels:
        app: ${1:db}
    spec:
      containers:
        - name: ${1:db}
          image: ${3:redis:7.4}
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: ${4:1Gi}
$0
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ${1:report}
spec:
  schedule: "${2:*/5 * * * *}"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: ${1:report}
              image: ${3:busybox:1.37}
              command: ["sh", "-c", "${4:date}"]
$0
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ${1:data}
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: ${2:1Gi}
$0
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: ${1:web}
spec:
  rules:
    - host: ${2:web.example.com}
      http:
        paths:
          - path: ${3:/}
            pathType: Prefix
            backend:
              service:
                name: ${1:web}
                port:
                  number: ${4:80}
$0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ${1:web}
spec:
  minAvailable: ${2:2}
  selector:
    matchLabels:
      app: ${1:web}
$0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ${1:pod-reader}
rules:
  - apiGroups: [""]
    resources: ["${2:pods}"]
    verbs: ["get", "list", "watch"]
$0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ${1:read-pods}
subjects:
  - kind: ${2:User}
    name: ${3:alice}
    apiGroup: rbac.authorization.k8s.io
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ${4:pod-reader}
$0
---
apiVersion: wheelhouse/v1
kind: ImageDescription
metadata:
  name: ${1:my-images}
images:
  - name: ${2:example/api}
    tags: ["${3:1.0}"]
    ports: [${4:8080}]
    responses:
      /: ${5:hello}
      /healthz: ok
$0
---
apiVersion: wheelhouse/v1
kind: ClusterDescription
metadata:
  name: ${1:production}
storageClasses:
  - ${2:gp3}
secrets:
  - name: ${3:db-credentials}
    keys:
      - ${4:password}
