kubectl -n {{NS}} create service nodeport kiosk --tcp=80:8080 --node-port={{PORT}}
