# A bookstore of five services. The first
# document says what its images do, so mistakes
# fail as they would on a real cluster. Try a
# wrong port, probe path or tag, or stop Redis:
#   kubectl scale deploy cart-store --replicas=0
apiVersion: wheelhouse/v1
kind: ImageDescription
metadata:
  name: bookstore
images:
  - name: bookstore/storefront
    tags: ["1.0", "1.1"]
    ports: [8080]
    requiredEnv: [CATALOG_URL, CART_URL]
    startDelay: 3s
    shutdown: 3s
    memory: 48Mi
    responses:
      /healthz: ok
      /:
        body: |
          Bookstore on $(HOSTNAME)
        calls:
          - $(CATALOG_URL)/books
          - $(CART_URL)/items
  - name: bookstore/catalog
    tags: ["1.0"]
    ports: [8080]
    requiredEnv: [REVIEWS_URL]
    startDelay: 5s
    shutdown: 3s
    logs: [Loaded 1200 books]
    responses:
      /healthz: ok
      /books:
        body: '["Moby-Dick", "Kidnapped"]'
        calls: [$(REVIEWS_URL)/ratings]
  - name: bookstore/reviews
    tags: ["1.0"]
    ports: [9080]
    shutdown: 3s
    responses:
      /healthz: ok
      /ratings: '{"Moby-Dick": 4}'
  - name: bookstore/cart
    tags: ["1.0"]
    ports: [7070]
    requiredEnv: [REDIS_URL, SESSION_KEY]
    shutdown: 3s
    responses:
      /healthz: ok
      /items:
        body: "[]"
        calls: [$(REDIS_URL)]
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: storefront
data:
  CATALOG_URL: http://catalog
  CART_URL: http://cart
---
apiVersion: v1
kind: Secret
metadata:
  name: cart
stringData:
  SESSION_KEY: example-key
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  replicas: 2
  selector:
    matchLabels:
      app: storefront
  template:
    metadata:
      labels:
        app: storefront
    spec:
      containers:
        - name: storefront
          image: bookstore/storefront:1.0
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: storefront
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: storefront
spec:
  type: NodePort
  selector:
    app: storefront
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  replicas: 2
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
        - name: catalog
          image: bookstore/catalog:1.0
          ports:
            - containerPort: 8080
          env:
            - name: REVIEWS_URL
              value: http://reviews
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector:
    app: catalog
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews
spec:
  replicas: 1
  selector:
    matchLabels:
      app: reviews
  template:
    metadata:
      labels:
        app: reviews
    spec:
      containers:
        - name: reviews
          image: bookstore/reviews:1.0
          ports:
            - containerPort: 9080
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          readinessProbe:
            httpGet:
              path: /healthz
              port: 9080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: reviews
spec:
  selector:
    app: reviews
  ports:
    - port: 80
      targetPort: 9080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
spec:
  replicas: 2
  selector:
    matchLabels:
      app: cart
  template:
    metadata:
      labels:
        app: cart
    spec:
      containers:
        - name: cart
          image: bookstore/cart:1.0
          ports:
            - containerPort: 7070
          env:
            - name: REDIS_URL
              value: redis://cart-store:6379
          envFrom:
            - secretRef:
                name: cart
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          readinessProbe:
            httpGet:
              path: /healthz
              port: 7070
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: cart
spec:
  selector:
    app: cart
  ports:
    - port: 80
      targetPort: 7070
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart-store
spec:
  replicas: 1
  selector:
    matchLabels:
      app: cart-store
  template:
    metadata:
      labels:
        app: cart-store
    spec:
      containers:
        - name: cart-store
          image: redis:7.4
          ports:
            - containerPort: 6379
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          readinessProbe:
            tcpSocket:
              port: 6379
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: cart-store
spec:
  selector:
    app: cart-store
  ports:
    - port: 6379
      targetPort: 6379
