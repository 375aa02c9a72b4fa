rules=$(ssh worker-1 iptables-save | grep -o 'shop ->.*')
grep -q 'probability 0.5' <<<"$rules"
check 'The second rule takes half of the rest'
[ "$(wc -l <<<"$rules")" = 3 ] && [ "$(ssh worker-2 iptables-save | grep -o 'shop ->.*')" = "$rules" ]
check 'Both workers have the same three rules'
