# The playground's patch for deploy/samples/serfcluster.yaml: a script that answers the query in deploy/samples/serfquery.yaml.
# The stock image has no such program, so in a real cluster a SerfHandler answers queries (docs/guides/send-an-event.md).
spec:
  agent:
    handlers: [{events: [{type: Query, name: load}], command: [cut, "-d ", -f1-3, /proc/loadavg]}]
