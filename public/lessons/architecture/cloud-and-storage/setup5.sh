kubectl annotate pods -l app=shop example.com/old=true
