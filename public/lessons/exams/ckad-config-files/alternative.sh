cat > /opt/portal/kustomization.yaml <<'EOF'
namespace: {{NS}}
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator:
  - {name: portal-env, envs: [portal.env]}
  - {name: portal-notice, files: [notice.txt=notice-v2.txt], options: {immutable: true}}
EOF
kubectl apply -k /opt/portal
kubectl -n {{NS}} set env deployment/portal --from=configmap/portal-env
kubectl -n {{NS}} patch deployment portal -p '
spec:
  template:
    spec:
      volumes: [{name: notice, configMap: {name: portal-notice}}, {name: site, emptyDir: {}}]
      initContainers:
        - name: assemble
          image: nginx:1.29
          command: [cp, /usr/share/nginx/html/index.html, /notice/notice.txt, /site]
          volumeMounts: [{name: notice, mountPath: /notice}, {name: site, mountPath: /site}]
      containers:
        - name: nginx
          volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]'
