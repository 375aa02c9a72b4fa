kubectl describe pods -l app={{APP}} | grep -A3 'Last State'
kubectl set resources deployment {{APP}} --limits=memory=400Mi
