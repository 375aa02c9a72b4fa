# Your manifest goes here.
