value=$(./etcdctl get ships/3 --print-value-only)
[ "$value" = Unnamed ]
mistake 'That was its first value. The ship was renamed one revision later.' '그것은 첫 번째 값입니다. 바로 다음 리비전에서 이름이 바뀌었습니다.'
[ "$value" = "$SHIP" ]
check 'ships/3 has its last value again' 'ships/3의 마지막 값 복구'
