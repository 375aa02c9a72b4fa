// The examples in kubectl's help. `[path]` starts a command, `#` describes an example, and the lines after it are the example.
// examples.full.test.ts runs each of them, in this order.
export const exampleText: string = String.raw`
[create]
# Create the objects in a file
kubectl create -f ./pod.yaml
# Read the manifest from standard input
cat pod.yaml | kubectl create -f -
# Edit the manifest as JSON first, and create the result
kubectl create -f pod.yaml --edit -o json

[create clusterrole]
# Allow reading pods in every namespace
kubectl create clusterrole pod-viewer --verb=get,list,watch --resource=pods
# Allow reading only two named pods
kubectl create clusterrole two-pods --verb=get --resource=pods --resource-name=web-0 --resource-name=web-1
# Name a resource with its API group
kubectl create clusterrole deployment-viewer --verb=get,list,watch --resource=deployments.apps
# Include a subresource
kubectl create clusterrole log-viewer --verb=get,list --resource=pods,pods/log
# Allow a URL that is not a resource
kubectl create clusterrole health-viewer --verb=get --non-resource-url='/healthz/*'
# Combine the rules of all ClusterRoles that have a label
kubectl create clusterrole support --aggregation-rule="example.com/aggregate-to-support=true"

[create clusterrolebinding]
# Grant the ClusterRole "view" to two users and a group
kubectl create clusterrolebinding viewers --clusterrole=view --user=user1 --user=user2 --group=auditors
# Grant it to the ServiceAccount "builder" of the namespace "staging"
kubectl create clusterrolebinding builder-view --clusterrole=view --serviceaccount=staging:builder

[create configmap]
# Set keys on the command line
kubectl create configmap colors --from-literal=text=black --from-literal=background=white
# Store a file under its own name
kubectl create configmap app-file --from-file=config/app.conf
# Choose the key of each file
kubectl create configmap app-keys --from-file=main=config/app.conf --from-file=logging=config/log.conf
# Store every file of a directory
kubectl create configmap app-files --from-file=config/
# Make a key of each KEY=value line
kubectl create configmap app-env --from-env-file=common.env --from-env-file=prod.env

[create cronjob]
# Run an image every five minutes
kubectl create cronjob tick --image=busybox --schedule="*/5 * * * *"
# Run a command at 02:30 every day
kubectl create cronjob nightly --image=busybox --schedule="30 2 * * *" -- date

[create deployment]
# Run one replica of nginx
kubectl create deployment site --image=nginx
# Replace the image's command
kubectl create deployment sleeper --image=busybox -- sleep 3600
# Run three replicas
kubectl create deployment front --image=nginx --replicas=3
# Declare the container's port
kubectl create deployment cache --image=redis --port=6379
# Put two containers in each pod
kubectl create deployment pair --image=nginx --image=redis
# Write the manifest to a file, and create nothing
kubectl create deployment draft --image=nginx --dry-run=client -o yaml > draft.yaml

[create ingress]
# Send exactly shop.example.com/cart to port 80 of the Service "web", with the certificate in the Secret "shop-tls"
kubectl create ingress cart --rule="shop.example.com/cart=web:80,tls=shop-tls"
# A path that ends in * has the pathType Prefix, so it also matches everything below it
kubectl create ingress prefix --class=nginx --rule="shop.example.com/api*=api:8080"
# Match any host
kubectl create ingress any-host --class=nginx --rule="/status=web:80"
# Add annotations
kubectl create ingress rewritten --class=nginx --rule="shop.example.com/old=web:80" \
  --annotation nginx.ingress.kubernetes.io/rewrite-target=/ \
  --annotation nginx.ingress.kubernetes.io/ssl-redirect=false
# Route two paths of one host, the second to a named port
kubectl create ingress two-paths --class=nginx \
  --rule="shop.example.com/=web:80" \
  --rule="shop.example.com/admin/=admin:http"
# Route two hosts
kubectl create ingress two-hosts --class=nginx \
  --rule="shop.example.com/*=web:80" \
  --rule="api.example.com/v1*=api:8080"
# Use TLS with the controller's default certificate
kubectl create ingress default-tls --class=nginx --rule="shop.example.com/*=web:80,tls"
# Send requests that match no rule to the Service "fallback"
kubectl create ingress with-fallback --class=nginx --default-backend=fallback:http \
  --rule="shop.example.com/*=web:80,tls=shop-tls"

[create job]
# Run an image once
kubectl create job once --image=busybox
# Run a command once
kubectl create job today --image=busybox -- date
# Run the CronJob "backup" now
kubectl create job backup-now --from=cronjob/backup

[create namespace]
# Create the namespace "testing"
kubectl create namespace testing

[create poddisruptionbudget]
# Keep at least one pod with the label app=shop available during evictions
kubectl create poddisruptionbudget shop --selector=app=shop --min-available=1
# Keep at least half of the pods available
kubectl create pdb search --selector=app=search --min-available=50%
# Allow one pod at a time to be unavailable
kubectl create pdb queue --selector=app=queue --max-unavailable=1

[create priorityclass]
# Create a class with the priority 10000
kubectl create priorityclass urgent --value=10000 --description="Customer traffic"
# Use a class for all pods that name none
kubectl create priorityclass normal --value=100 --global-default=true
# Go first in the queue, but do not preempt other pods
kubectl create priorityclass patient --value=10000 --preemption-policy=Never

[create quota]
# Limit the resources and objects of the namespace "staging"
kubectl create quota team -n staging --hard=cpu=2,memory=4Gi,pods=10,services=5,secrets=10,persistentvolumeclaims=4
# Count only pods without requests and limits
kubectl create quota best-effort -n staging --hard=pods=5 --scopes=BestEffort

[create role]
# Allow reading the pods of the namespace
kubectl create role pod-viewer --verb=get --verb=list --verb=watch --resource=pods
# Allow reading only two named ConfigMaps
kubectl create role two-maps --verb=get --resource=configmaps --resource-name=colors --resource-name=settings
# Name a resource with its API group
kubectl create role deployer --verb=get,create,update --resource=deployments.apps
# Include a subresource
kubectl create role log-viewer --verb=get,list --resource=pods,pods/log

[create rolebinding]
# Grant the ClusterRole "edit" to two users and a group, in this namespace only
kubectl create rolebinding editors --clusterrole=edit --user=user1 --user=user2 --group=developers
# Grant a Role to the ServiceAccount "builder" of the namespace "staging"
kubectl create rolebinding builder --role=pod-viewer --serviceaccount=staging:builder

[create secret docker-registry]
# Store the login for a registry, for use in imagePullSecrets
kubectl create secret docker-registry pull --docker-server=registry.example.com --docker-username=ci --docker-password=changeme
# Take the logins from Docker's configuration file
kubectl create secret docker-registry pull-all --from-file=.dockerconfigjson=docker/config.json

[create secret generic]
# Set keys on the command line
kubectl create secret generic login --from-literal=username=app --from-literal=password=changeme
# Store every file of a directory
kubectl create secret generic app-files --from-file=config/
# Choose the key of each file
kubectl create secret generic key-pair --from-file=private=tls.key --from-file=public=tls.crt
# Combine a file and a literal
kubectl create secret generic signing --from-file=key=tls.key --from-literal=passphrase=changeme
# Make a key of each KEY=value line
kubectl create secret generic app-env --from-env-file=common.env --from-env-file=prod.env

[create secret tls]
# Store a certificate and its private key
kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key

[create service clusterip]
# Forward port 80 to port 8080 of the pods with the label app=api
kubectl create service clusterip api --tcp=80:8080
# Create a headless Service
kubectl create service clusterip peers --clusterip=None

[create service externalname]
# Make "billing" a DNS alias of an outside name
kubectl create service externalname billing --external-name=billing.example.com

[create service loadbalancer]
# Ask for a load balancer that forwards port 80 to port 8080
kubectl create service loadbalancer public --tcp=80:8080

[create service nodeport]
# Open a port on every node
kubectl create service nodeport preview --tcp=80:8080
# Choose that port
kubectl create service nodeport demo --tcp=80:8080 --node-port=30080

[create serviceaccount]
# Create the ServiceAccount "reporter"
kubectl create serviceaccount reporter

[create token]
# Print a token of the ServiceAccount "builder"
kubectl create token builder
# Use a ServiceAccount of another namespace
kubectl create token builder --namespace staging
# Let the token expire after 15 minutes
kubectl create token builder --duration 15m
# Issue it for another audience than the API server
kubectl create token builder --audience https://vault.example.com
# Keep it valid only while a Secret exists
kubectl create token builder --bound-object-kind Secret --bound-object-name db
# Also require that Secret's UID
kubectl create token builder --bound-object-kind Secret --bound-object-name db \
  --bound-object-uid "$(kubectl get secret db -o jsonpath='{.metadata.uid}')"

[expose]
# Create a Service whose port 8080 leads to port 80 of a Deployment's pods
kubectl expose deployment web --port=8080 --target-port=80 --name=web-internal
# Also open a port on every node
kubectl expose deployment web --port=80 --type=NodePort --name=web-public
# Expose the object that a file names
kubectl expose -f deployment.yaml --port=80 --name=web-from-file
# Expose one pod, by its labels
kubectl expose pod mypod --port=80 --name=frontend
# Create a second Service with the selector of an existing one
kubectl expose service web --port=443 --target-port=8443 --name=web-https
# Expose a ReplicaSet over UDP
kubectl expose rs workers --port=5140 --protocol=UDP --name=syslog

[run]
# Start a pod
kubectl run nginx --image=nginx
# Declare the container's port
kubectl run redis --image=redis --port=6379
# Set environment variables
kubectl run with-env --image=nginx --env="MODE=test" --env="REGION=eu"
# Set labels
kubectl run with-labels --image=nginx --labels="app=shop,tier=front"
# Print the manifest, and create nothing
kubectl run draft --image=nginx --dry-run=client -o yaml
# Set fields that have no flag
kubectl run with-account --image=nginx --overrides='{"apiVersion": "v1", "spec": {"serviceAccountName": "builder"}}'
# Open a shell in a pod that is deleted when you exit
kubectl run -it shell --image=busybox --restart=Never --rm
# Keep the image's entrypoint, and replace its arguments
kubectl run with-args --image=redis -- --port 7000
# Replace the entrypoint too
kubectl run with-command --image=busybox --command -- sleep 3600

[explain]
# Describe a resource and its top-level fields
kubectl explain pods
# Describe one field
kubectl explain pods.spec.containers.livenessProbe
# List the fields at every depth
kubectl explain services --recursive
# Choose the API version
kubectl explain horizontalpodautoscalers --api-version=autoscaling/v1
# Choose the output format
kubectl explain deployments --output=plaintext

[get]
# List the pods of the current namespace
kubectl get pods
# Add columns such as the address and the node
kubectl get pods -o wide
# List another namespace
kubectl get deployments.apps --namespace kube-system
# List all namespaces
kubectl get pods --all-namespaces
# Select by label, and sort by a field
kubectl get pods -l app=web --sort-by=.metadata.creationTimestamp
# Show one object
kubectl get deployment web
# Print it as YAML
kubectl get pod mypod -o yaml
# Name the version and the group, and print JSON
kubectl get deployments.v1.apps -o json
# Show the objects that a file names
kubectl get -f deployment.yaml -o json
# Show the objects of a kustomization
kubectl get -k overlay/
# Print one field
kubectl get pod mypod -o jsonpath='{.status.podIP}'
# Print it with a Go template
kubectl get pod mypod -o template --template='{{.status.phase}}'
# Choose the columns
kubectl get pods -o custom-columns='NAME:.metadata.name,IMAGE:.spec.containers[0].image'
# List several kinds
kubectl get deployments,services
# Show objects of different kinds by name
kubectl get deployment/web service/web pod/mypod
# Read a subresource
kubectl get deployment web --subresource=scale

[describe]
# Show a node with its conditions, pods and events
kubectl describe node worker-1
# Show a pod
kubectl describe pod/mypod
# Show the objects that a file names
kubectl describe -f deployment.yaml
# Show all Services
kubectl describe services
# Select by label
kubectl describe pods -l app=web
# Show the pods whose names begin with "web"
kubectl describe pods web

[logs]
# Print the log of a pod's default container
kubectl logs mypod
# Choose the container
kubectl logs mypod -c sidecar
# Print all containers, with the source before each line
kubectl logs mypod --all-containers --prefix
# Print the log from before the container's last restart
kubectl logs crashing --previous
# Keep printing new lines
kubectl logs -f mypod -c app
# Follow all pods with a label, up to ten at once, and continue if one fails
kubectl logs -f -l app=web --max-log-requests=10 --ignore-errors
# Print the last 20 lines
kubectl logs mypod --tail=20
# Print at most 500 bytes
kubectl logs mypod --limit-bytes=500
# Print the last hour
kubectl logs mypod --since=1h
# Print the lines after a time, with timestamps
kubectl logs mypod --since-time=2025-01-01T09:00:00Z --timestamps
# Print one pod of a Job, and wait up to 30 seconds for it to run
kubectl logs job/hello --pod-running-timeout=30s
# Print one container of every pod of a Deployment
kubectl logs deployment/web -c nginx --all-pods
# Read from a kubelet whose serving certificate has expired
kubectl logs mypod --insecure-skip-tls-verify-backend

[attach]
# Follow the output of a pod's default container
kubectl attach mypod
# Choose the container
kubectl attach mypod -c sidecar
# Type into a container that has stdin and tty set
kubectl attach mypod -c sidecar -it
# Attach to one pod of a Deployment
kubectl attach deployment/web

[exec]
# Run a command in a pod's default container
kubectl exec mypod -- date
# Choose the container
kubectl exec mypod -c sidecar -- date
# Open a shell
kubectl exec -it mypod -- sh
# Flags after -- belong to the command
kubectl exec mypod -- ls -l /etc
# Use one pod of a Deployment
kubectl exec deployment/web -- hostname
# Use one pod behind a Service
kubectl exec service/web -- hostname

[port-forward]
# Forward the local port 8080 to port 80 of a pod
kubectl port-forward pod/mypod 8080:80
# Forward two ports under their own numbers, to one pod of a Deployment
kubectl port-forward deployment/web 5000 6000
# Forward to the target of a Service's named port
kubectl port-forward service/web 8080:http
# Listen on all addresses
kubectl port-forward --address 0.0.0.0 pod/mypod 8080:80
# Use any free local port
kubectl port-forward pod/mypod :80

[proxy]
# Serve the API at localhost:8001, with your credentials
kubectl proxy
# Choose the port; 0 picks a free one
kubectl proxy --port=8011

[cp]
# Copy a directory into a pod. The container needs tar.
kubectl cp config mypod:/tmp/config
# Choose the container
kubectl cp config/app.conf mypod:/tmp/app.conf -c sidecar
# Name the namespace
kubectl cp config/app.conf default/mypod:/tmp/app.conf
# Copy a file out of a pod
kubectl cp default/mypod:/tmp/app.conf copy.conf
# Use tar yourself, for example to keep symbolic links
tar cf - config | kubectl exec -i mypod -- tar xf - -C /tmp
# The same in the other direction
kubectl exec mypod -- tar cf - -C /tmp config | tar xf - -C /tmp

[auth can-i]
# Check whether you may create pods in every namespace
kubectl auth can-i create pods --all-namespaces
# Name a resource with its API group
kubectl auth can-i list deployments.apps
# Check for the ServiceAccount "builder" of the namespace "staging"
kubectl auth can-i list pods --as=system:serviceaccount:staging:builder -n default
# Check whether you may do everything in this namespace
kubectl auth can-i '*' '*'
# Check one object
kubectl auth can-i get jobs.batch/hello
# Check a subresource
kubectl auth can-i get pods --subresource=log
# Check a URL that is not a resource
kubectl auth can-i get /healthz
# List all your permissions in a namespace
kubectl auth can-i --list --namespace=staging

[auth reconcile]
# Add the rules and subjects of a file to the roles and bindings that it names
kubectl auth reconcile -f rbac.yaml

[auth whoami]
# Show your user name and groups
kubectl auth whoami
# Print them as JSON
kubectl auth whoami -o json

[events]
# List the recent events of the namespace
kubectl events
# List all namespaces
kubectl events --all-namespaces
# List the events of one object, and wait for more
kubectl events --for pod/mypod --watch
# List only warnings
kubectl events --types=Warning
# Print them as YAML
kubectl events -o yaml

[top node]
# Show the CPU and memory use of all nodes
kubectl top node
# Show one node
kubectl top node worker-1

[top pod]
# Show the CPU and memory use of the namespace's pods
kubectl top pod
# Sort another namespace by memory
kubectl top pod --namespace=kube-system --sort-by=memory
# Show each container of a pod
kubectl top pod mypod --containers
# Select by label
kubectl top pod -l app=web

[debug]
# Open a shell in a new ephemeral container of a pod
kubectl debug mypod -it --image=busybox
# Do so for the pod that a file names
kubectl debug -f mypod.yaml -it --image=busybox
# Name the new container, and let it see the processes of the container "app"
kubectl debug mypod --image=busybox -c debugger --target=app -- sleep 600
# Add the container to a copy of the pod
kubectl debug mypod -it --image=busybox --copy-to=mypod-copy
# In a copy, replace a container's command with a shell
kubectl debug mypod -it --copy-to=mypod-shell --container=app -- sh
# In a copy, replace every image
kubectl debug mypod --copy-to=mypod-busybox --set-image='*=busybox'
# In a copy, add a container and replace the images of others
kubectl debug mypod -it --copy-to=mypod-images --image=busybox --set-image=app=nginx:alpine,sidecar=alpine
# Open a shell on a node, whose files are under /host
kubectl debug node/worker-1 -it --image=busybox

[wait]
# Wait until a pod is ready
kubectl wait --for=condition=Ready pod/mypod
# Wait until a condition is false
kubectl wait --for=condition=MemoryPressure=false node/worker-1
# Wait until a field has a value
kubectl wait --for=jsonpath='{.status.phase}'=Running pod/mypod
# Select a list entry with a filter
kubectl wait --for='jsonpath={.status.conditions[?(@.type=="Ready")].status}=True' pod/mypod
# Wait until a field exists
kubectl wait --for=jsonpath='{.status.podIP}' pod/mypod
# Wait up to a minute for an object to exist
kubectl wait --for=create secret/db --timeout=60s
# Wait until an object is gone
kubectl delete pod/crashing --wait=false
kubectl wait --for=delete pod/crashing --timeout=60s

[diff]
# Show what applying a file would change
kubectl diff -f deployment.yaml
# Read the manifest from standard input
cat deployment.yaml | kubectl diff -f -

[apply]
# Create or update the objects in a file
kubectl apply -f ./deployment.yaml
# Apply a kustomization
kubectl apply -k overlay/
# Read the manifest from standard input
cat deployment.yaml | kubectl apply -f -
# Apply all files that match a pattern
kubectl apply -f 'manifests/*.yaml'
# Also delete the applied objects with this label that the files no longer have
kubectl apply --prune -f manifests/ -l app=notes
# Also delete every applied ConfigMap that the files do not have
kubectl apply --prune -f manifests/ --all --prune-allowlist=core/v1/ConfigMap

[apply edit-last-applied]
# Edit the configuration that the next apply compares with
kubectl apply edit-last-applied deployment/web
# Edit it as JSON, for the object that a file names
kubectl apply edit-last-applied -f deployment.yaml -o json

[apply set-last-applied]
# Record a file as the last applied configuration
kubectl apply set-last-applied -f deployment.yaml
# Do so for every file of a directory
kubectl apply set-last-applied -f manifests/
# Add the annotation if the object has none
kubectl apply set-last-applied -f deployment.yaml --create-annotation=true

[apply view-last-applied]
# Print the last applied configuration
kubectl apply view-last-applied deployment/web
# Print it as JSON, for the object that a file names
kubectl apply view-last-applied -f deployment.yaml -o json

[edit]
# Edit a Service in vi
kubectl edit service/web
# Use another editor
KUBE_EDITOR=nano kubectl edit service/web
# Name the version and the group, and edit JSON
kubectl edit job.v1.batch/hello -o json
# Also record the result as the last applied configuration
kubectl edit deployment/web -o yaml --save-config
# Edit a subresource
kubectl edit deployment web --subresource=status

[label]
# Add a label
kubectl label pod mypod tier=front
# Change its value
kubectl label pod mypod tier=back --overwrite
# Label all pods of the namespace
kubectl label pods --all team=shop
# Label the objects that a file names
kubectl label -f deployment.yaml team=shop
# Label an object only if it still has this resource version
kubectl label secret db checked=true --resource-version="$(kubectl get secret db -o jsonpath='{.metadata.resourceVersion}')"
# Remove a label
kubectl label pod mypod tier-

[annotate]
# Add an annotation
kubectl annotate pod mypod note='serves the shop'
# Change its value
kubectl annotate pod mypod note='serves the old shop' --overwrite
# Annotate all pods of the namespace
kubectl annotate pods --all owner='shop team'
# Annotate the objects that a file names
kubectl annotate -f deployment.yaml kubernetes.io/change-cause='first release'
# Annotate an object only if it still has this resource version
kubectl annotate secret db checked=true --resource-version="$(kubectl get secret db -o jsonpath='{.metadata.resourceVersion}')"
# Remove an annotation
kubectl annotate pod mypod note-

[patch]
# Change a field with a strategic merge patch
kubectl patch service web -p '{"spec":{"type":"NodePort"}}'
# Write the patch as YAML
kubectl patch deployment web -p $'spec:\n  minReadySeconds: 1'
# Patch the object that a file names
kubectl patch -f deployment.yaml -p '{"spec":{"revisionHistoryLimit":20}}'
# Change one container, which is matched by its name
kubectl patch pod mypod -p '{"spec":{"containers":[{"name":"app","image":"nginx:1.28"}]}}'
# Change it by its position, with a JSON patch
kubectl patch pod mypod --type=json -p '[{"op":"replace","path":"/spec/containers/0/image","value":"nginx:1.27"}]'
# Patch a subresource with a merge patch
kubectl patch deployment web --subresource=scale --type=merge -p '{"spec":{"replicas":2}}'

[replace]
# Replace an object with the one in a file
kubectl replace -f ./deployment.yaml
# Read the manifest from standard input
cat deployment.yaml | kubectl replace -f -
# Change an image on the way
kubectl get pod mypod -o yaml | sed 's/image: nginx:.*/image: nginx:1.28/' | kubectl replace -f -
# Delete the object and create it again, to change an immutable field
kubectl replace --force -f ./pod.yaml

[set env]
# Set a variable in all containers of a Deployment
kubectl set env deployment/web LOG_LEVEL=debug
# List its variables
kubectl set env deployment/web --list
# List the variables of all pods
kubectl set env pods --all --list
# Print the result, and change nothing
kubectl set env deployment/web LOG_LEVEL=info --dry-run=client -o yaml
# Set a variable in all Deployments
kubectl set env deployments --all STAGE=prod
# Add a variable for each key of a Secret
kubectl set env deployment/web --from=secret/db
# Add the keys of a ConfigMap, with a prefix
kubectl set env deployment/web --from=configmap/settings --prefix=APP_
# Add only some keys
kubectl set env deployment/web --from=configmap/settings --keys=mode
# Remove a variable from the containers named "nginx"
kubectl set env deployments --all --containers=nginx STAGE-
# Remove a variable from the object that a file names
kubectl set env -f deployment.yaml LOG_LEVEL-
# Read the variables from standard input
grep REGION prod.env | kubectl set env deployment/web -e -

[set image]
# Change the image of the container "nginx"
kubectl set image deployment/web nginx=nginx:1.28
# Change two containers
kubectl set image pod/mypod app=nginx:1.27 sidecar=busybox:1.36
# Change it in all Deployments and DaemonSets
kubectl set image deployments,daemonsets nginx=nginx:1.27 --all
# Change every container
kubectl set image daemonset/agent '*=nginx:1.28'
# Print a changed file, without asking the server
kubectl set image -f deployment.yaml nginx=nginx:1.28 --local -o yaml

[set resources]
# Set the limits of one container
kubectl set resources deployment web -c nginx --limits=cpu=250m,memory=256Mi
# Set the requests and limits of all containers
kubectl set resources deployment web --requests=cpu=50m,memory=64Mi --limits=cpu=250m,memory=256Mi
# Set them to zero, which means no request and no limit
kubectl set resources deployment web --requests=cpu=0,memory=0 --limits=cpu=0,memory=0
# Print a changed file, without asking the server
kubectl set resources -f deployment.yaml --limits=memory=256Mi --local -o yaml

[set selector]
# Point a Service at other pods
kubectl set selector service web 'app=web,version=2'
# Set the selector of a new Service before it is created
kubectl create service clusterip canary --tcp=80 --dry-run=client -o yaml | kubectl set selector --local -f - track=canary -o yaml | kubectl create -f -

[set serviceaccount]
# Run a Deployment's pods as the ServiceAccount "builder"
kubectl set serviceaccount deployment web builder
# Print a changed file, without asking the server
kubectl set sa -f deployment.yaml builder --local -o yaml

[set subject]
# Add a ServiceAccount to a ClusterRoleBinding
kubectl set subject clusterrolebinding viewers --serviceaccount=default:builder
# Add two users and a group to a RoleBinding
kubectl set subject rolebinding editors --user=user3 --user=user4 --group=testers
# Add a user to a manifest, without asking the server
kubectl create rolebinding admins --clusterrole=admin --user=user1 --dry-run=client -o yaml | kubectl set subject --local -f - --user=user2 -o yaml

[rollout history]
# List the revisions of a Deployment
kubectl rollout history deployment/web
# Show the pod template of one revision
kubectl rollout history daemonset/agent --revision=1

[rollout pause]
# Keep changes to the pod template from rolling out
kubectl rollout pause deployment/web

[rollout resume]
# Roll out the changes that were made during a pause
kubectl rollout resume deployment/web

[rollout restart]
# Replace the pods of a Deployment
kubectl rollout restart deployment/web
# Replace the pods of a DaemonSet
kubectl rollout restart daemonset/agent
# Restart all Deployments of a namespace
kubectl rollout restart deployment -n staging
# Select by label
kubectl rollout restart deployment --selector=app=web

[rollout status]
# Wait until a rollout is complete
kubectl rollout status deployment/web
# Give up after two minutes
kubectl rollout status daemonset/agent --timeout=2m

[rollout undo]
# Return to the previous revision
kubectl rollout undo deployment/web
# Return to a given revision
kubectl rollout undo daemonset/agent --to-revision=1
# Check the rollback with the server, and change nothing
kubectl rollout undo deployment/web --dry-run=server

[scale]
# Run three replicas
kubectl scale deployment/web --replicas=3
# Scale only if there are three now
kubectl scale deployment/web --current-replicas=3 --replicas=2
# Scale the object that a file names
kubectl scale -f deployment.yaml --replicas=1
# Scale several objects
kubectl scale deployment/web rs/workers --replicas=2
# Scale a StatefulSet
kubectl scale statefulset/store --replicas=1

[autoscale]
# Keep between 2 and 5 replicas, with the default CPU target
kubectl autoscale deployment web --min=2 --max=5
# Aim at 70% of the requested CPU
kubectl autoscale deployment web --max=5 --cpu=70%
# Aim at an average use per pod
kubectl autoscale deployment web --min=2 --max=5 --cpu=250m --memory=128Mi
# Aim at shares of both requests
kubectl autoscale deployment web --min=2 --max=5 --cpu=70% --memory=80%

[delete]
# Delete the objects that a file names
kubectl delete -f ./pod.yaml
# Delete the objects of a kustomization
kubectl delete -k overlay/
# Use all files that match a pattern
kubectl delete -f 'manifests/*.yaml'
# Read the manifest from standard input
cat pod.yaml | kubectl delete -f -
# Delete the Deployment and the Service named "web"
kubectl delete deployment,service web
# Select by label
kubectl delete pods,services -l app=shop
# Allow a pod one second to stop
kubectl delete pod example --now
# Remove a pod from the API without waiting for its node
kubectl delete pod example --force
# List what would be deleted, and ask first
kubectl delete pods --all --interactive
# Delete all pods of the namespace
kubectl delete pods --all

[certificate approve]
# Approve a CertificateSigningRequest, so that it is signed
kubectl certificate approve user1

[certificate deny]
# Reject a CertificateSigningRequest
kubectl certificate deny user2

[cluster-info]
# Show the addresses of the API server and the cluster's services
kubectl cluster-info

[cluster-info dump]
# Print the objects and logs of the current namespace and kube-system
kubectl cluster-info dump
# Write them to a directory
kubectl cluster-info dump --output-directory=state
# Include every namespace
kubectl cluster-info dump --all-namespaces
# Choose the namespaces
kubectl cluster-info dump --namespaces default,staging --output-directory=state

[cordon]
# Schedule no more pods on a node
kubectl cordon worker-1

[drain]
# Evict a node's pods, except those of DaemonSets
kubectl drain worker-1 --ignore-daemonsets
# Also evict pods that have no controller or that use emptyDir
kubectl drain worker-1 --ignore-daemonsets --force --delete-emptydir-data
# Allow each pod two minutes to stop
kubectl drain worker-1 --ignore-daemonsets --grace-period=120

[uncordon]
# Schedule pods on a node again
kubectl uncordon worker-1

[taint]
# Keep new pods off a node, unless they tolerate dedicated=batch
kubectl taint nodes worker-1 dedicated=batch:NoSchedule
# Remove the taint with this key and effect
kubectl taint nodes worker-1 dedicated:NoSchedule-
# Taint the nodes that have a label
kubectl taint nodes -l kubernetes.io/os=linux dedicated=batch:PreferNoSchedule
# Remove all taints with a key
kubectl taint nodes worker-1 dedicated-
# Add a taint without a value
kubectl taint nodes worker-1 maintenance:NoSchedule

[kustomize]
# Print the manifests of the kustomization in a directory
kubectl kustomize overlay/
# Use the current directory
cd overlay && kubectl kustomize

[convert]
# Print a manifest in the newest version of its API
kubectl convert -f deployment.yaml
# Choose the version and the format
kubectl convert -f deployment.yaml --output-version apps/v1 -o json

[completion]
# Turn on completion in this bash
source <(kubectl completion bash)
# Turn it on in every new bash
echo 'source <(kubectl completion bash)' >> ~/.bashrc
# Write the script for zsh, to put in a directory of $fpath
kubectl completion zsh > _kubectl
# Write the script for fish, to put in ~/.config/fish/completions
kubectl completion fish > kubectl.fish
# Write the script for PowerShell, to load from $PROFILE
kubectl completion powershell > kubectl.ps1

[api-resources]
# List the resources that the server has
kubectl api-resources
# Add their verbs and categories
kubectl api-resources -o wide
# Sort them by name
kubectl api-resources --sort-by=name
# List those that live in a namespace
kubectl api-resources --namespaced=true
# List those that do not
kubectl api-resources --namespaced=false
# List one API group
kubectl api-resources --api-group=networking.k8s.io

[api-versions]
# List the groups and versions that the server has
kubectl api-versions

[version]
# Show the versions of the client and the server
kubectl version
# Show only the client's, as YAML
kubectl version --client -o yaml

[plugin list]
# List the executables on PATH whose names begin with "kubectl-"
kubectl plugin list
# Leave out their directories
kubectl plugin list --name-only

[config current-context]
# Print the name of the context in use
kubectl config current-context

[config set-cluster]
# Add a cluster, or change its address
kubectl config set-cluster lab --server=https://lab.example.com:6443
# Copy its CA certificate into the kubeconfig
kubectl config set-cluster lab --certificate-authority=tls.crt --embed-certs
# Expect another name in the server's certificate
kubectl config set-cluster lab --tls-server-name=kubernetes
# Do not verify that certificate
kubectl config set-cluster lab --insecure-skip-tls-verify=true
# Connect through a proxy
kubectl config set-cluster lab --proxy-url=http://proxy.example.com:3128

[config set-credentials]
# Authenticate with a client certificate, which is copied into the kubeconfig
kubectl config set-credentials user1 --client-certificate=tls.crt --client-key=tls.key --embed-certs=true
# Change only the key, and refer to its file
kubectl config set-credentials user1 --client-key=tls.key
# Authenticate with a token
kubectl config set-credentials builder --token="$(kubectl create token builder)"
# Store a user name and a password
kubectl config set-credentials basic --username=user1 --password=changeme
# Use an authentication provider
kubectl config set-credentials sso --auth-provider=oidc --auth-provider-arg=client-id=kubectl --auth-provider-arg=client-secret=changeme
# Remove one of its arguments
kubectl config set-credentials sso --auth-provider=oidc --auth-provider-arg=client-secret-
# Get credentials from a program
kubectl config set-credentials plugin --exec-command=/usr/local/bin/login --exec-api-version=client.authentication.k8s.io/v1 --exec-interactive-mode=Never
# Set that program's arguments and environment
kubectl config set-credentials plugin --exec-arg=token --exec-arg=lab --exec-env=REGION=eu
# Remove one of its variables
kubectl config set-credentials plugin --exec-env=REGION-

[config set-context]
# Combine a cluster and a user in a context
kubectl config set-context lab --cluster=lab --user=user1
# Change the namespace of the context in use
kubectl config set-context --current --namespace=staging

[config set]
# Set a cluster's address
kubectl config set clusters.lab.server https://lab.example.com:8443
# Set a binary field from base64
kubectl config set clusters.lab.certificate-authority-data "$(base64 -w0 tls.crt)"
# Set a binary field from its plain content
kubectl config set users.user1.client-key-data --set-raw-bytes=true -- "$(cat tls.key)"
# Set a context's namespace
kubectl config set contexts.lab.namespace staging

[config get-clusters]
# List the clusters of the kubeconfig
kubectl config get-clusters

[config get-contexts]
# List the contexts of the kubeconfig
kubectl config get-contexts
# Show one
kubectl config get-contexts lab
# Print only their names
kubectl config get-contexts -o name

[config get-users]
# List the users of the kubeconfig
kubectl config get-users

[config view]
# Print the merged kubeconfig
kubectl config view
# Include certificates and secrets
kubectl config view --raw
# Print only what the context in use needs
kubectl config view --minify
# Print one field
kubectl config view -o jsonpath='{.clusters[?(@.name=="lab")].cluster.server}'

[config use-context]
# Switch to the context "lab"
kubectl config use-context lab

[config unset]
# Remove a context's namespace
kubectl config unset contexts.lab.namespace
# Use no context
kubectl config unset current-context

[config rename-context]
# Rename the context "lab" to "old-lab"
kubectl config rename-context lab old-lab

[config delete-context]
# Remove a context, and keep its cluster and user
kubectl config delete-context old-lab

[config delete-cluster]
# Remove a cluster from the kubeconfig
kubectl config delete-cluster lab

[config delete-user]
# Remove a user from the kubeconfig
kubectl config delete-user user1

[kuberc set]
# Make "kubectl get" print wide output by default
kubectl kuberc set --section defaults --command get --option output=wide
# Change that default
kubectl kuberc set --section defaults --command get --option output=yaml --overwrite
# Make "kubectl nodes" an alias of "kubectl get nodes"
kubectl kuberc set --section aliases --name nodes --command get --prependarg nodes
# Allow only one credential plugin
kubectl kuberc set --section credentialplugin --policy Allowlist --allowlist-entry command=login

[kuberc view]
# Print your preferences
kubectl kuberc view
# Print them as JSON
kubectl kuberc view -o json
`
