# An online shop of a dozen microservices. Each
# has a Deployment and a Service, and finds the
# others through DNS.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
  namespace: shop
data:
  CURRENCY: EUR
  LOG_LEVEL: info
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
  namespace: shop
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: storefront
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  type: NodePort
  selector:
    app: storefront
  ports:
    - name: main
      port: 80
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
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
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/storefront:2.3.1
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: CATALOGUE
              value: http://catalogue:8080
            - name: CART
              value: http://cart:8080
            - name: CHECKOUT
              value: http://checkout:8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: catalogue
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: catalogue
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalogue
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: catalogue
  template:
    metadata:
      labels:
        app: catalogue
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/catalogue:2.3.1
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: DATABASE
              value: postgres:5432
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: search
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: search
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: search
  template:
    metadata:
      labels:
        app: search
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/search:2.3.0
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: CATALOGUE
              value: http://catalogue:8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: cart
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: cart
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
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
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/cart:2.3.1
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: STORE
              value: cart-store:6379
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: checkout
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: checkout
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: checkout
  template:
    metadata:
      labels:
        app: checkout
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/checkout:2.3.1
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: CART
              value: http://cart:8080
            - name: PAYMENT
              value: http://payment:8080
            - name: SHIPPING
              value: http://shipping:8080
            - name: MAIL
              value: http://mail:8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: payment
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: payment
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: payment
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: payment
  template:
    metadata:
      labels:
        app: payment
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/payment:2.2.9
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: shipping
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: shipping
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shipping
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shipping
  template:
    metadata:
      labels:
        app: shipping
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/shipping:2.2.9
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: currency
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: currency
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: currency
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: currency
  template:
    metadata:
      labels:
        app: currency
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/currency:2.1.0
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: reviews
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: reviews
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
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
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/reviews:2.3.0
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: suggestions
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: suggestions
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: suggestions
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: suggestions
  template:
    metadata:
      labels:
        app: suggestions
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/suggestions:2.3.1
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: CATALOGUE
              value: http://catalogue:8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: mail
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: mail
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mail
  template:
    metadata:
      labels:
        app: mail
    spec:
      serviceAccountName: shop
      containers:
        - name: server
          image: ghcr.io/example/shop/mail:2.2.4
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
            limits:
              memory: 128Mi
---
apiVersion: v1
kind: Service
metadata:
  name: cart-store
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  selector:
    app: cart-store
  ports:
    - name: main
      port: 6379
      targetPort: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart-store
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: cart-store
  template:
    metadata:
      labels:
        app: cart-store
    spec:
      containers:
        - name: redis
          image: redis:7.4
          ports:
            - containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: 6379
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          emptyDir: {}
---
# Only the cart service may reach its database.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cart-store
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app: cart-store
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: cart
      ports:
        - port: 6379
