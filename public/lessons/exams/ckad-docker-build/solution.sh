sudo docker build -t greeter:{{VERSION}} /opt/build/greeter
sudo docker save -o /opt/answers/greeter.tar greeter:{{VERSION}}
