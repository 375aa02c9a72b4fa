# The parts of an operator: a
# CustomResourceDefinition, a ServiceAccount,
# RBAC rules and the controller.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ovens.bakery.example.com
spec:
  group: bakery.example.com
  scope: Namespaced
  names:
    plural: ovens
    singular: oven
    kind: Oven
    shortNames: [ov]
    categories: [bakery]
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Oven bakes bread.
          type: object
          required: [spec]
          properties:
            spec:
              description: What the oven is to do.
              type: object
              required: [bread]
              x-kubernetes-validations:
                - rule: self.celsius <= 300 || self.bread == 'pizza'
                  message: only pizza is baked so hot
              properties:
                bread:
                  description: What is baked.
                  type: string
                  enum: [rye, wheat, pizza]
                celsius:
                  description: How hot the oven is.
                  type: integer
                  minimum: 100
                  maximum: 450
                  default: 220
                loaves:
                  description: How many loaves at once.
                  type: integer
                  default: 1
            status:
              type: object
              properties:
                loaves:
                  type: integer
                phase:
                  type: string
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.loaves
          statusReplicasPath: .status.loaves
      additionalPrinterColumns:
        - name: Bread
          type: string
          jsonPath: .spec.bread
        - name: Celsius
          type: integer
          jsonPath: .spec.celsius
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
---
apiVersion: v1
kind: Namespace
metadata:
  name: bakery
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: baker
  namespace: bakery
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: baker
rules:
  - apiGroups: [bakery.example.com]
    resources: [ovens, ovens/status]
    verbs: [get, list, watch, update, patch]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: ['*']
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: baker
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: baker
subjects:
  - kind: ServiceAccount
    name: baker
    namespace: bakery
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: baker
  namespace: bakery
spec:
  replicas: 1
  selector:
    matchLabels:
      app: baker
  template:
    metadata:
      labels:
        app: baker
    spec:
      serviceAccountName: baker
      containers:
        - name: baker
          image: ghcr.io/example/baker:v1.2.0
