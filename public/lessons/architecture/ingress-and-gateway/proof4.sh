carts=$(for _ in 1 2 3 4 5 6; do curl -s shop.example/cart/items; done | grep -c 'your cart')
[ "$carts" = 0 ]; happened 0
[ "$carts" = 6 ]; happened 1
((carts > 0 && carts < 6)); happened 2
curl -sI blog.example | head -1 | grep -q 404
check 'Another host gets 404'
