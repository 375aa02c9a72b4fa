kubectl -n {{NS}} label pods -l app=catalog app={{TYPO}} --overwrite
