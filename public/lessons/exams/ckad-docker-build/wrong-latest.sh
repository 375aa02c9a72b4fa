sudo docker build -t greeter /opt/build/greeter
sudo docker save -o /opt/answers/greeter.tar greeter
