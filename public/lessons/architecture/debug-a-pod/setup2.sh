kubectl set image pod/shop shop=example/shop:1 || true
