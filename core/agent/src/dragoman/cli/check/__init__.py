"""``dragoman config check``: finds in files what the API server, prepare or attach would refuse later."""
