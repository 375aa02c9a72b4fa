kubectl -n {{NS}} set resources deployment resizer --requests=cpu={{CPU}},memory=128M --limits=memory={{LIMIT}}
