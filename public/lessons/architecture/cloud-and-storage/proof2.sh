[ "$(kubectl get pv -o jsonpath='{..csi.driver} {..claimRef.name}')" = 'disk.csi.example.com orders' ]
check 'The CSI driver made a volume for the claim'
