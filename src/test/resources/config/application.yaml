# No test opens this machine's own socket, where it would meet other tests, or an installed node.
dockermod:
  socket: ""
