# A guestbook: a frontend, a database leader for
# writes, and followers that replicate it.
apiVersion: v1
kind: Service
metadata:
  name: redis-leader
  labels:
    app: guestbook
    tier: store
spec:
  selector:
    app: guestbook
    tier: store
    role: leader
  ports:
    - port: 6379
      targetPort: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-leader
spec:
  replicas: 1
  selector:
    matchLabels:
      app: guestbook
      tier: store
      role: leader
  template:
    metadata:
      labels:
        app: guestbook
        tier: store
        role: leader
    spec:
      containers:
        - name: redis
          image: redis:7.4
          ports:
            - containerPort: 6379
          resources:
            requests:
              cpu: 100m
              memory: 100Mi
---
apiVersion: v1
kind: Service
metadata:
  name: redis-follower
  labels:
    app: guestbook
    tier: store
spec:
  selector:
    app: guestbook
    tier: store
    role: follower
  ports:
    - port: 6379
      targetPort: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-follower
spec:
  replicas: 2
  selector:
    matchLabels:
      app: guestbook
      tier: store
      role: follower
  template:
    metadata:
      labels:
        app: guestbook
        tier: store
        role: follower
    spec:
      containers:
        - name: redis
          image: redis:7.4
          ports:
            - containerPort: 6379
          resources:
            requests:
              cpu: 100m
              memory: 100Mi
---
apiVersion: v1
kind: Service
metadata:
  name: frontend
  labels:
    app: guestbook
    tier: frontend
spec:
  type: NodePort
  selector:
    app: guestbook
    tier: frontend
  ports:
    - port: 80
      targetPort: 80
      nodePort: 30080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
spec:
  replicas: 3
  selector:
    matchLabels:
      app: guestbook
      tier: frontend
  template:
    metadata:
      labels:
        app: guestbook
        tier: frontend
    spec:
      containers:
        - name: web
          image: nginx:1.29
          env:
            - name: GET_HOSTS_FROM
              value: dns
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 100m
              memory: 100Mi
