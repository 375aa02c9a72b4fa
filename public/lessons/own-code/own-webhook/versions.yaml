apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: versions
webhooks:
  - name: versions.example.com
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
        operations: [CREATE]
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [kube-system]
    failurePolicy: Fail
    clientConfig:
      service:
        namespace: policy
        name: webhook
    admissionReviewVersions: [v1]
    sideEffects: None
