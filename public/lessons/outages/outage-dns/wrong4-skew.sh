sed -i 's/^      containers:/      topologySpreadConstraints: [{topologyKey: kubernetes.io\/hostname, maxSkew: 2, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: shop}}, matchLabelKeys: [pod-template-hash]}]\n&/' shop.yaml
kubectl apply -f shop.yaml
