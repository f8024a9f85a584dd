# No test opens this machine's own socket, where it would meet other tests, or an installed node.
dockermod:
  socket: ""
  # No test orders a certificate from a public CA.
  ingress:
    acme-directory: https://acme.invalid/directory
