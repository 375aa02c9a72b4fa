openssl req -x509 -key ~/{{PERSON}}.key -subj /CN={{PERSON}} -out ~/{{PERSON}}.crt
kubectl create rolebinding {{PERSON}} --clusterrole=view --user={{PERSON}}
