sudo docker build -t greeter:{{VERSION}} /opt/build/greeter
sudo docker create --name greeter greeter:{{VERSION}}
sudo docker export -o /opt/answers/greeter.tar greeter
