# Apply this file, and either deployment.yaml or statefulset.yaml.

# The list of replicas. A headless service's name resolves to the addresses of its pods.
apiVersion: v1
kind: Service
metadata:
  name: orders-peers
spec:
  clusterIP: None
  # The list must include pods that are not ready yet, and pods that are terminating.
  publishNotReadyAddresses: true
  selector:
    app: orders
  ports:
    - { name: quorate, port: 7400, protocol: TCP }
    - { name: quorate-udp, port: 7400, protocol: UDP }
---
# For clients. It leads only to ready pods.
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
    - { name: http, port: 80, targetPort: http }
---
# Node drains evict one pod at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: orders
