# A Gateway controller, and compact equivalents
# of the Gateway API's CRDs. Apply this first,
# then gateway-2.yaml.
apiVersion: v1
kind: Namespace
metadata:
  name: nginx-gateway
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: nginx-gateway
rules:
  - apiGroups: [""]
    resources: [namespaces, secrets]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses, gateways, httproutes, referencegrants]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses/status, gateways/status, httproutes/status]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: nginx-gateway
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nginx-gateway
subjects:
  - kind: ServiceAccount
    name: nginx-gateway
    namespace: nginx-gateway
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
spec:
  selector:
    matchLabels:
      app: nginx-gateway
  template:
    metadata:
      labels:
        app: nginx-gateway
    spec:
      serviceAccountName: nginx-gateway
      containers:
        - name: nginx-gateway
          image: ghcr.io/nginx/nginx-gateway-fabric:2.3.0
          args:
            - controller
            - --gatewayclass=nginx
            - --service=nginx-gateway
            - --proxy-service-type=NodePort
            - --proxy-node-port=80:30081
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          readinessProbe:
            httpGet:
              path: /readyz
              port: 8081
            periodSeconds: 2
---
# Proxies get their configuration here.
apiVersion: v1
kind: Service
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
spec:
  selector:
    app: nginx-gateway
  ports:
    - port: 443
      targetPort: 8443
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.4.1
    gateway.networking.k8s.io/channel: standard
  name: gatewayclasses.gateway.networking.k8s.io
spec:
  group: gateway.networking.k8s.io
  names:
    categories:
    - gateway-api
    kind: GatewayClass
    listKind: GatewayClassList
    plural: gatewayclasses
    shortNames:
    - gc
    singular: gatewayclass
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.controllerName
      name: Controller
      type: string
    - jsonPath: .status.conditions[?(@.type=="Accepted")].status
      name: Accepted
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Names the controller that implements the Gateways of this class.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: The desired state.
            properties:
              controllerName:
                description: A domain and a path, such as example.net/gateway-controller.
                maxLength: 253
                minLength: 1
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/[A-Za-z0-9/\-._~%!$&'()*+,;=:]+$
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
              description:
                maxLength: 64
                type: string
              parametersRef:
                properties:
                  group:
                    type: string
                  kind:
                    type: string
                  name:
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    type: string
                required:
                - group
                - kind
                - name
                type: object
            required:
            - controllerName
            type: object
          status:
            default:
              conditions:
              - lastTransitionTime: "1970-01-01T00:00:00Z"
                message: Waiting for controller
                reason: Pending
                status: Unknown
                type: Accepted
            description: The observed state.
            properties:
              conditions:
                description: What the controller observed.
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              supportedFeatures:
                items:
                  properties:
                    name:
                      type: string
                  required:
                  - name
                  type: object
                type: array
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.4.1
    gateway.networking.k8s.io/channel: standard
  name: gateways.gateway.networking.k8s.io
spec:
  group: gateway.networking.k8s.io
  names:
    categories:
    - gateway-api
    kind: Gateway
    listKind: GatewayList
    plural: gateways
    shortNames:
    - gtw
    singular: gateway
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.gatewayClassName
      name: Class
      type: string
    - jsonPath: .status.addresses[*].value
      name: Address
      type: string
    - jsonPath: .status.conditions[?(@.type=="Programmed")].status
      name: Programmed
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: 'An entry point for traffic: listeners to which routes attach.'
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: The desired state.
            properties:
              addresses:
                description: Network addresses.
                items:
                  properties:
                    type:
                      default: IPAddress
                      type: string
                    value:
                      type: string
                  type: object
                type: array
              gatewayClassName:
                description: The GatewayClass whose controller implements this Gateway.
                maxLength: 253
                minLength: 1
                type: string
              infrastructure:
                description: Settings for the objects that the controller creates.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: ""
                    type: object
                  labels:
                    additionalProperties:
                      type: string
                    description: ""
                    type: object
                  parametersRef:
                    properties:
                      group:
                        type: string
                      kind:
                        type: string
                      name:
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        type: string
                    required:
                    - group
                    - kind
                    - name
                    type: object
                type: object
              listeners:
                description: The ports, protocols and hosts to serve.
                items:
                  properties:
                    allowedRoutes:
                      default:
                        namespaces:
                          from: Same
                      description: Which routes may attach.
                      properties:
                        kinds:
                          description: Defaults to the kinds that fit the protocol.
                          items:
                            properties:
                              group:
                                default: gateway.networking.k8s.io
                                type: string
                              kind:
                                type: string
                            required:
                            - kind
                            type: object
                          type: array
                        namespaces:
                          default:
                            from: Same
                          description: Where the routes may be.
                          properties:
                            from:
                              default: Same
                              enum:
                              - All
                              - Selector
                              - Same
                              type: string
                            selector:
                              description: A label selector for namespaces.
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          type: object
                      type: object
                    hostname:
                      description: Only requests for this host. It may start with
                        a wildcard label.
                      maxLength: 253
                      minLength: 1
                      pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    name:
                      description: Unique within the Gateway. A route selects it with
                        sectionName.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    port:
                      description: The port to listen on.
                      maximum: 65535
                      minimum: 1
                      type: integer
                    protocol:
                      description: HTTP, HTTPS, TLS, TCP or UDP.
                      maxLength: 255
                      minLength: 1
                      type: string
                    tls:
                      description: Required for HTTPS and TLS.
                      properties:
                        certificateRefs:
                          description: Secrets of type kubernetes.io/tls.
                          items:
                            properties:
                              group:
                                default: ""
                                description: The API group of the object.
                                type: string
                              kind:
                                default: Secret
                                description: The kind of the object.
                                type: string
                              name:
                                description: The name of the object.
                                maxLength: 253
                                minLength: 1
                                type: string
                              namespace:
                                description: Defaults to the namespace of the referring
                                  object.
                                maxLength: 63
                                type: string
                            required:
                            - name
                            type: object
                          maxItems: 64
                          type: array
                        mode:
                          default: Terminate
                          description: Whether the Gateway decrypts the connection.
                          enum:
                          - Terminate
                          - Passthrough
                          type: string
                        options:
                          additionalProperties:
                            type: string
                          description: Settings of the implementation.
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: certificateRefs or options must be specified when
                          mode is Terminate
                        rule: self.mode != 'Terminate' || (has(self.certificateRefs)
                          && size(self.certificateRefs) > 0) || has(self.options)
                  required:
                  - name
                  - port
                  - protocol
                  type: object
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: tls must not be specified for protocols ['HTTP', 'TCP',
                    'UDP']
                  rule: self.all(l, !(l.protocol in ['HTTP', 'TCP', 'UDP']) || !has(l.tls))
                - message: tls mode must be Terminate for protocol HTTPS
                  rule: self.all(l, l.protocol != 'HTTPS' || !has(l.tls) || l.tls.mode
                    == 'Terminate')
                - message: Combination of port, protocol and hostname must be unique
                    for each listener
                  rule: 'self.all(a, self.exists_one(b, a.port == b.port && a.protocol
                    == b.protocol && (has(a.hostname) && has(b.hostname) ? a.hostname
                    == b.hostname : !has(a.hostname) && !has(b.hostname))))'
            required:
            - gatewayClassName
            - listeners
            type: object
          status:
            default:
              conditions:
              - lastTransitionTime: "1970-01-01T00:00:00Z"
                message: Waiting for controller
                reason: Pending
                status: Unknown
                type: Accepted
              - lastTransitionTime: "1970-01-01T00:00:00Z"
                message: Waiting for controller
                reason: Pending
                status: Unknown
                type: Programmed
            description: The observed state.
            properties:
              addresses:
                description: Network addresses.
                items:
                  properties:
                    type:
                      default: IPAddress
                      type: string
                    value:
                      type: string
                  type: object
                type: array
              conditions:
                description: What the controller observed.
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              listeners:
                items:
                  properties:
                    attachedRoutes:
                      type: integer
                    conditions:
                      description: What the controller observed.
                      items:
                        properties:
                          lastTransitionTime:
                            format: date-time
                            type: string
                          message:
                            type: string
                          observedGeneration:
                            type: integer
                          reason:
                            type: string
                          status:
                            enum:
                            - "True"
                            - "False"
                            - Unknown
                            type: string
                          type:
                            type: string
                        required:
                        - type
                        - status
                        - reason
                        - message
                        - lastTransitionTime
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - type
                      x-kubernetes-list-type: map
                    name:
                      type: string
                    supportedKinds:
                      items:
                        properties:
                          group:
                            default: gateway.networking.k8s.io
                            type: string
                          kind:
                            type: string
                        required:
                        - kind
                        type: object
                      type: array
                  required:
                  - name
                  - attachedRoutes
                  type: object
                type: array
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.4.1
    gateway.networking.k8s.io/channel: standard
  name: httproutes.gateway.networking.k8s.io
spec:
  group: gateway.networking.k8s.io
  names:
    categories:
    - gateway-api
    kind: HTTPRoute
    listKind: HTTPRouteList
    plural: httproutes
    singular: httproute
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.hostnames
      name: Hostnames
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Routes HTTP requests from a Gateway to Services.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: The desired state.
            properties:
              hostnames:
                description: Compared with the Host header.
                items:
                  maxLength: 253
                  minLength: 1
                  pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  type: string
                maxItems: 16
                type: array
              parentRefs:
                description: The Gateways to attach to.
                items:
                  properties:
                    group:
                      default: gateway.networking.k8s.io
                      description: The API group of the object.
                      type: string
                    kind:
                      default: Gateway
                      description: The kind of the object.
                      type: string
                    name:
                      description: The name of the object.
                      maxLength: 253
                      minLength: 1
                      type: string
                    namespace:
                      description: Defaults to the namespace of the referring object.
                      maxLength: 63
                      type: string
                    port:
                      description: Only listeners on this port.
                      maximum: 65535
                      minimum: 1
                      type: integer
                    sectionName:
                      description: The name of one listener.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
              rules:
                default:
                - matches:
                  - path:
                      type: PathPrefix
                      value: /
                description: Matches, filters and backends.
                items:
                  properties:
                    backendRefs:
                      description: Where requests go.
                      items:
                        properties:
                          filters:
                            description: Changes to the request or the response.
                            items:
                              properties:
                                extensionRef:
                                  properties:
                                    group:
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    namespace:
                                      type: string
                                  required:
                                  - group
                                  - kind
                                  - name
                                  type: object
                                requestHeaderModifier:
                                  properties:
                                    add:
                                      items:
                                        properties:
                                          name:
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          value:
                                            maxLength: 4096
                                            minLength: 1
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      items:
                                        properties:
                                          name:
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          value:
                                            maxLength: 4096
                                            minLength: 1
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                  type: object
                                requestMirror:
                                  properties:
                                    backendRef:
                                      properties:
                                        group:
                                          default: ""
                                          description: The API group of the object.
                                          type: string
                                        kind:
                                          default: Service
                                          description: The kind of the object.
                                          type: string
                                        name:
                                          description: The name of the object.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        namespace:
                                          description: Defaults to the namespace of
                                            the referring object.
                                          maxLength: 63
                                          type: string
                                        port:
                                          description: The port of the Service.
                                          maximum: 65535
                                          minimum: 1
                                          type: integer
                                      required:
                                      - name
                                      type: object
                                    fraction:
                                      description: ""
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    percent:
                                      type: integer
                                  required:
                                  - backendRef
                                  type: object
                                requestRedirect:
                                  properties:
                                    hostname:
                                      maxLength: 253
                                      minLength: 1
                                      pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      type: string
                                    path:
                                      properties:
                                        replaceFullPath:
                                          type: string
                                        replacePrefixMatch:
                                          type: string
                                        type:
                                          enum:
                                          - ReplaceFullPath
                                          - ReplacePrefixMatch
                                          type: string
                                      required:
                                      - type
                                      type: object
                                    port:
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    scheme:
                                      enum:
                                      - http
                                      - https
                                      type: string
                                    statusCode:
                                      default: 302
                                      enum:
                                      - 301
                                      - 302
                                      - 303
                                      - 307
                                      - 308
                                      type: integer
                                  type: object
                                responseHeaderModifier:
                                  properties:
                                    add:
                                      items:
                                        properties:
                                          name:
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          value:
                                            maxLength: 4096
                                            minLength: 1
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      items:
                                        properties:
                                          name:
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          value:
                                            maxLength: 4096
                                            minLength: 1
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                  type: object
                                type:
                                  enum:
                                  - RequestHeaderModifier
                                  - ResponseHeaderModifier
                                  - RequestMirror
                                  - RequestRedirect
                                  - URLRewrite
                                  - ExtensionRef
                                  type: string
                                urlRewrite:
                                  properties:
                                    hostname:
                                      maxLength: 253
                                      minLength: 1
                                      pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      type: string
                                    path:
                                      properties:
                                        replaceFullPath:
                                          type: string
                                        replacePrefixMatch:
                                          type: string
                                        type:
                                          enum:
                                          - ReplaceFullPath
                                          - ReplacePrefixMatch
                                          type: string
                                      required:
                                      - type
                                      type: object
                                  type: object
                              required:
                              - type
                              type: object
                              x-kubernetes-validations:
                              - message: filter.requestHeaderModifier must be specified
                                  exactly for RequestHeaderModifier filter.type
                                rule: has(self.requestHeaderModifier) == (self.type
                                  == 'RequestHeaderModifier')
                              - message: filter.responseHeaderModifier must be specified
                                  exactly for ResponseHeaderModifier filter.type
                                rule: has(self.responseHeaderModifier) == (self.type
                                  == 'ResponseHeaderModifier')
                              - message: filter.requestMirror must be specified exactly
                                  for RequestMirror filter.type
                                rule: has(self.requestMirror) == (self.type == 'RequestMirror')
                              - message: filter.requestRedirect must be specified
                                  exactly for RequestRedirect filter.type
                                rule: has(self.requestRedirect) == (self.type == 'RequestRedirect')
                              - message: filter.urlRewrite must be specified exactly
                                  for URLRewrite filter.type
                                rule: has(self.urlRewrite) == (self.type == 'URLRewrite')
                              - message: filter.extensionRef must be specified exactly
                                  for ExtensionRef filter.type
                                rule: has(self.extensionRef) == (self.type == 'ExtensionRef')
                            maxItems: 16
                            type: array
                          group:
                            default: ""
                            description: The API group of the object.
                            type: string
                          kind:
                            default: Service
                            description: The kind of the object.
                            type: string
                          name:
                            description: The name of the object.
                            maxLength: 253
                            minLength: 1
                            type: string
                          namespace:
                            description: Defaults to the namespace of the referring
                              object.
                            maxLength: 63
                            type: string
                          port:
                            description: The port of the Service.
                            maximum: 65535
                            minimum: 1
                            type: integer
                          weight:
                            default: 1
                            description: The share of requests, relative to the other
                              backends.
                            maximum: 1000000
                            minimum: 0
                            type: integer
                        required:
                        - name
                        type: object
                        x-kubernetes-validations:
                        - message: Must have port for Service reference
                          rule: size(self.group) > 0 || self.kind != 'Service' ||
                            has(self.port)
                      maxItems: 16
                      type: array
                    filters:
                      description: Changes to the request or the response.
                      items:
                        properties:
                          extensionRef:
                            properties:
                              group:
                                type: string
                              kind:
                                type: string
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                              namespace:
                                type: string
                            required:
                            - group
                            - kind
                            - name
                            type: object
                          requestHeaderModifier:
                            properties:
                              add:
                                items:
                                  properties:
                                    name:
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    value:
                                      maxLength: 4096
                                      minLength: 1
                                      type: string
                                  required:
                                  - name
                                  - value
                                  type: object
                                type: array
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                items:
                                  properties:
                                    name:
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    value:
                                      maxLength: 4096
                                      minLength: 1
                                      type: string
                                  required:
                                  - name
                                  - value
                                  type: object
                                type: array
                            type: object
                          requestMirror:
                            properties:
                              backendRef:
                                properties:
                                  group:
                                    default: ""
                                    description: The API group of the object.
                                    type: string
                                  kind:
                                    default: Service
                                    description: The kind of the object.
                                    type: string
                                  name:
                                    description: The name of the object.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  namespace:
                                    description: Defaults to the namespace of the
                                      referring object.
                                    maxLength: 63
                                    type: string
                                  port:
                                    description: The port of the Service.
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                required:
                                - name
                                type: object
                              fraction:
                                description: ""
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              percent:
                                type: integer
                            required:
                            - backendRef
                            type: object
                          requestRedirect:
                            properties:
                              hostname:
                                maxLength: 253
                                minLength: 1
                                pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              path:
                                properties:
                                  replaceFullPath:
                                    type: string
                                  replacePrefixMatch:
                                    type: string
                                  type:
                                    enum:
                                    - ReplaceFullPath
                                    - ReplacePrefixMatch
                                    type: string
                                required:
                                - type
                                type: object
                              port:
                                maximum: 65535
                                minimum: 1
                                type: integer
                              scheme:
                                enum:
                                - http
                                - https
                                type: string
                              statusCode:
                                default: 302
                                enum:
                                - 301
                                - 302
                                - 303
                                - 307
                                - 308
                                type: integer
                            type: object
                          responseHeaderModifier:
                            properties:
                              add:
                                items:
                                  properties:
                                    name:
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    value:
                                      maxLength: 4096
                                      minLength: 1
                                      type: string
                                  required:
                                  - name
                                  - value
                                  type: object
                                type: array
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                items:
                                  properties:
                                    name:
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    value:
                                      maxLength: 4096
                                      minLength: 1
                                      type: string
                                  required:
                                  - name
                                  - value
                                  type: object
                                type: array
                            type: object
                          type:
                            enum:
                            - RequestHeaderModifier
                            - ResponseHeaderModifier
                            - RequestMirror
                            - RequestRedirect
                            - URLRewrite
                            - ExtensionRef
                            type: string
                          urlRewrite:
                            properties:
                              hostname:
                                maxLength: 253
                                minLength: 1
                                pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              path:
                                properties:
                                  replaceFullPath:
                                    type: string
                                  replacePrefixMatch:
                                    type: string
                                  type:
                                    enum:
                                    - ReplaceFullPath
                                    - ReplacePrefixMatch
                                    type: string
                                required:
                                - type
                                type: object
                            type: object
                        required:
                        - type
                        type: object
                        x-kubernetes-validations:
                        - message: filter.requestHeaderModifier must be specified
                            exactly for RequestHeaderModifier filter.type
                          rule: has(self.requestHeaderModifier) == (self.type == 'RequestHeaderModifier')
                        - message: filter.responseHeaderModifier must be specified
                            exactly for ResponseHeaderModifier filter.type
                          rule: has(self.responseHeaderModifier) == (self.type ==
                            'ResponseHeaderModifier')
                        - message: filter.requestMirror must be specified exactly
                            for RequestMirror filter.type
                          rule: has(self.requestMirror) == (self.type == 'RequestMirror')
                        - message: filter.requestRedirect must be specified exactly
                            for RequestRedirect filter.type
                          rule: has(self.requestRedirect) == (self.type == 'RequestRedirect')
                        - message: filter.urlRewrite must be specified exactly for
                            URLRewrite filter.type
                          rule: has(self.urlRewrite) == (self.type == 'URLRewrite')
                        - message: filter.extensionRef must be specified exactly for
                            ExtensionRef filter.type
                          rule: has(self.extensionRef) == (self.type == 'ExtensionRef')
                      maxItems: 16
                      type: array
                    matches:
                      default:
                      - path:
                          type: PathPrefix
                          value: /
                      description: The rule applies if any of these matches.
                      items:
                        description: All conditions of one match must hold.
                        properties:
                          headers:
                            description: Matches headers.
                            items:
                              properties:
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                type:
                                  default: Exact
                                  enum:
                                  - Exact
                                  - RegularExpression
                                  type: string
                                value:
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            maxItems: 16
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          method:
                            description: Matches the method.
                            enum:
                            - GET
                            - HEAD
                            - POST
                            - PUT
                            - DELETE
                            - CONNECT
                            - OPTIONS
                            - TRACE
                            - PATCH
                            type: string
                          path:
                            default:
                              type: PathPrefix
                              value: /
                            description: Matches the path.
                            properties:
                              type:
                                default: PathPrefix
                                enum:
                                - Exact
                                - PathPrefix
                                - RegularExpression
                                type: string
                              value:
                                default: /
                                maxLength: 1024
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: value must be an absolute path and start with
                                '/' when type one of ['Exact', 'PathPrefix']
                              rule: self.type == 'RegularExpression' || self.value.startsWith('/')
                          queryParams:
                            description: Matches query parameters.
                            items:
                              properties:
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                type:
                                  default: Exact
                                  enum:
                                  - Exact
                                  - RegularExpression
                                  type: string
                                value:
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            maxItems: 16
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                        type: object
                      maxItems: 64
                      type: array
                    name:
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    timeouts:
                      description: Durations such as 10s.
                      properties:
                        backendRequest:
                          type: string
                        request:
                          type: string
                      type: object
                  type: object
                maxItems: 16
                type: array
            type: object
          status:
            description: The observed state.
            properties:
              parents:
                description: One entry for each parent.
                items:
                  properties:
                    conditions:
                      description: What the controller observed.
                      items:
                        properties:
                          lastTransitionTime:
                            format: date-time
                            type: string
                          message:
                            type: string
                          observedGeneration:
                            type: integer
                          reason:
                            type: string
                          status:
                            enum:
                            - "True"
                            - "False"
                            - Unknown
                            type: string
                          type:
                            type: string
                        required:
                        - type
                        - status
                        - reason
                        - message
                        - lastTransitionTime
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - type
                      x-kubernetes-list-type: map
                    controllerName:
                      type: string
                    parentRef:
                      properties:
                        group:
                          default: gateway.networking.k8s.io
                          description: The API group of the object.
                          type: string
                        kind:
                          default: Gateway
                          description: The kind of the object.
                          type: string
                        name:
                          description: The name of the object.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: Defaults to the namespace of the referring
                            object.
                          maxLength: 63
                          type: string
                        port:
                          description: Only listeners on this port.
                          maximum: 65535
                          minimum: 1
                          type: integer
                        sectionName:
                          description: The name of one listener.
                          maxLength: 253
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - parentRef
                  - controllerName
                  type: object
                type: array
            required:
            - parents
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.4.1
    gateway.networking.k8s.io/channel: standard
  name: referencegrants.gateway.networking.k8s.io
spec:
  group: gateway.networking.k8s.io
  names:
    categories:
    - gateway-api
    kind: ReferenceGrant
    listKind: ReferenceGrantList
    plural: referencegrants
    shortNames:
    - refgrant
    singular: referencegrant
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Lets objects in other namespaces refer to objects in this one.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              from:
                description: Who may refer.
                items:
                  properties:
                    group:
                      type: string
                    kind:
                      type: string
                    namespace:
                      type: string
                  required:
                  - group
                  - kind
                  - namespace
                  type: object
                type: array
              to:
                description: What they may refer to.
                items:
                  properties:
                    group:
                      type: string
                    kind:
                      type: string
                    name:
                      type: string
                  required:
                  - group
                  - kind
                  type: object
                type: array
            required:
            - from
            - to
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
