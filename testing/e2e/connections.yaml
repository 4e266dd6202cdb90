# A pod on every node, which answers HTTP and passes connections on to a PostgreSQL server and a gRPC server at the address OUTSIDE.
# The Service selects only the pods that the test has labelled.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: backend}
spec:
  selector: {matchLabels: {app: backend}}
  template:
    metadata: {labels: {app: backend}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {name: http, image: "localhost/kserf-e2e:1", imagePullPolicy: Never, args: [hello, "8080"]}
        - {name: postgres, image: "localhost/kserf-e2e:1", imagePullPolicy: Never, args: [listen, "3", ":5432", /helper, forward, "3", "OUTSIDE:5432"]}
        - {name: grpc, image: "localhost/kserf-e2e:1", imagePullPolicy: Never, args: [listen, "3", ":50051", /helper, forward, "3", "OUTSIDE:50051"]}
---
apiVersion: v1
kind: Service
metadata: {name: backend}
spec:
  selector: {app: backend, serving: "true"}
  ports: [{name: http, port: 8080}, {name: postgres, port: 5432}, {name: grpc, port: 50051}]
