kubectl describe networkpolicy client
kubectl patch networkpolicy client --type=merge -p '{"spec":{"egress":[{"to":[{"podSelector":{"matchLabels":{"run":"{{APP}}"}}}]},{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}]}}'
