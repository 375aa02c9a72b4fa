# Two Ships. Apply custom-resource-1.yaml first,
# then list them:
#   kubectl get ships
apiVersion: harbour.example.com/v1
kind: Ship
metadata:
  name: beagle
spec:
  tons: 242
  crew: 74
---
apiVersion: harbour.example.com/v1
kind: Ship
metadata:
  name: fram
spec:
  tons: 402
  draught: 5
  crew: 16
