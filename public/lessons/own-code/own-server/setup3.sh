serving server > /tmp/old-pods
