cat > ~/app/overlay/kustomization.yaml <<'EOF'
resources: [../base]
namespace: {{STAGE}}
replicas:
- name: web
  count: {{COUNT}}
images:
- name: nginx
  newTag: "1.28"
EOF
kubectl apply -k ~/app/overlay
