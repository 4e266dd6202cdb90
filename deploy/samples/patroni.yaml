# Like failover.yaml, and also releases Patroni's leader lock if the leader ran on the fenced node, so that a replica need not wait for the lock
# to expire. Use it instead of failover.yaml. docs/guides/fail-over-a-database.md explains each step.
# The release saves time only if the machine is proven to be off before Patroni's ttl has passed, which is 30 s by default.
#
# It assumes a Patroni cluster with the scope "db" in the namespace "default" that keeps its lock in Endpoints. Adapt the lines marked "yours".
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: patroni
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  traffic:
    resetConnections: {enabled: true}
  steps:
    - taint: {}
    - replacePods: {}
      timeout: 5s
    - after: 30s  # longer than your nodes can pause or disconnect, because a node that is silent for this long is turned off
      fence:
        methods:
          - redfish: {secretRef: {name: bmc-$(KSERF_NODE)}}
        # The lock is released only while the machine is off, because a running leader keeps accepting writes for some seconds without it.
        beforeRelease:
          job:
            template:
              spec:
                restartPolicy: Never
                serviceAccountName: release-patroni-lock
                securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                containers:
                  - name: release
                    image: ghcr.io/kserf/kserf-fence-agents:0.1.0-SNAPSHOT
                    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
                    env:
                      - {name: NAMESPACE, value: default}  # yours
                      - {name: LOCK, value: endpoints/db}  # yours: endpoints/SCOPE or configmaps/SCOPE-leader
                    command:
                      - python3
                      - -c
                      - |
                        import json, os, ssl, urllib.error, urllib.request

                        ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
                        host, port = os.environ["KUBERNETES_SERVICE_HOST"], os.environ["KUBERNETES_SERVICE_PORT"]
                        server = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
                        tls = ssl.create_default_context(cafile=f"{ACCOUNT}/ca.crt")
                        with open(f"{ACCOUNT}/token") as token:
                            headers = {"Authorization": f"Bearer {token.read().strip()}", "Content-Type": "application/json-patch+json"}

                        def api(method, path, patch=None, tolerated=()):
                            url = f"https://{server}/api/v1/namespaces/{os.environ['NAMESPACE']}/{path}"
                            request = urllib.request.Request(url, patch and json.dumps(patch).encode(), headers, method=method)
                            try:
                                return json.load(urllib.request.urlopen(request, timeout=5, context=tls))
                            except urllib.error.HTTPError as error:
                                if error.code not in tolerated:
                                    raise SystemExit(f"{method} {path} has failed with status {error.code}")

                        lock = api("GET", os.environ["LOCK"])["metadata"]
                        leader = lock.get("annotations", {}).get("leader")
                        pod = leader and api("GET", f"pods/{leader}", tolerated=[404])
                        if not pod or pod["spec"].get("nodeName") != os.environ["KSERF_NODE"]:
                            print("no pod on the fenced node holds the lock")
                        else:
                            # The tests fail if the lock has been renewed or taken over since it was read.
                            released = api("PATCH", os.environ["LOCK"], tolerated=[409, 422], patch=[
                                {"op": "test", "path": "/metadata/resourceVersion", "value": lock["resourceVersion"]},
                                {"op": "test", "path": "/metadata/annotations/leader", "value": leader},
                                {"op": "remove", "path": "/metadata/annotations/leader"}])
                            print(f"released the lock of {leader}" if released else "the lock has changed, and is not released")
      timeout: 1m  # for one request to take effect
  mode: Observe
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: release-patroni-lock
  namespace: kserf-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: release-patroni-lock
  namespace: default  # yours
rules:
  - apiGroups: [""]
    resources: [endpoints]  # yours: endpoints or configmaps
    resourceNames: [db]  # yours: SCOPE or SCOPE-leader
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: release-patroni-lock
  namespace: default  # yours
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: release-patroni-lock}
subjects:
  - {kind: ServiceAccount, name: release-patroni-lock, namespace: kserf-system}
