# The command in this step fills this file.
