# A whole node of a test takes any free port. At the usual one, it would meet the nodes of other tests.
hazelcast:
  network:
    port:
      port: 0
      auto-increment: false
