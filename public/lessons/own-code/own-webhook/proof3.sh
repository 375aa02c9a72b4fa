! kubectl run good --image=nginx:1.27 --dry-run=server
check 'Other pods are refused too'
