# The application of docs/guides/send-an-event.md: a plain HTTP server on three nodes. It remembers the last configuration and the last members that
# failed, and answers every request with them. serfhandler.yaml sends events and queries to it.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      automountServiceAccountToken: false
      # As process 1 of a container, Python ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: web}
      containers:
        - name: web
          image: python:3-slim
          ports:
            - {name: http, containerPort: 8080}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
          command:
            - python3
            - -c
            - |
              import http.server, json, os, socketserver
              state = {"config": None, "failed": []}
              class Handler(http.server.BaseHTTPRequestHandler):
                  def do_POST(self):
                      event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                      if event["type"] == "io.kserf.user": state["config"] = event["data"]["payload"]
                      if event["type"] == "io.kserf.member.failed": state["failed"] = [m["name"] for m in event["data"]["members"]]
                      self.send_response(200); self.end_headers(); self.wfile.write(json.dumps(state).encode())
              socketserver.TCPServer.allow_reuse_address = True
              socketserver.ThreadingTCPServer((os.environ["POD_IP"], 8080), Handler).serve_forever()
