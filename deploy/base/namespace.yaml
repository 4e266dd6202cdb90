apiVersion: v1
kind: Namespace
metadata:
  name: kserf-system
  labels:
    app.kubernetes.io/part-of: kserf
    # Agents use the host network, which the stricter levels reject.
    pod-security.kubernetes.io/enforce: privileged
