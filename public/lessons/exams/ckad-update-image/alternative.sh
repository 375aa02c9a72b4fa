kubectl -n {{NS}} get deployment store -o yaml | sed 's/shop:1/shop:2/; s/^  replicas: 1/  replicas: {{COUNT}}/' | kubectl replace -f -
