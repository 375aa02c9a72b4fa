kubectl -n {{NS}} create service nodeport kiosk --tcp=80:80 --node-port={{PORT}}
