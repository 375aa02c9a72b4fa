sudo -i
cd /opt/build/greeter
docker build -t greeter .
docker tag greeter greeter:{{VERSION}}
docker save greeter:{{VERSION}} > /opt/answers/greeter.tar
