kubectl -n {{NS}} autoscale deployment search --max={{MAX}} --cpu={{TARGET}}%
