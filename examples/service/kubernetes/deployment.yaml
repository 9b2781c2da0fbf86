# State in memory. It survives rolling updates and scaling, but not the loss of all pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 3
  strategy:
    # Stop an old pod only after a new one is ready.
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      # The preStop hook's 5 s, and up to 30 s for stop() while voters are missing.
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: orders
      containers:
        - name: orders
          image: orders:1
          ports:
            - { name: http, containerPort: 8080 }
          env:
            - name: QUORATE_SECRET
              valueFrom:
                secretKeyRef: { name: orders, key: secret }
            - name: NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: PEERS_DNS
              value: orders-peers.$(NAMESPACE).svc.cluster.local:7400
            # CoreDNS is commonly set up to cache an answer for 30 s.
            - name: PEERS_LAG_MS
              value: "35000"
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /live, port: http }
            timeoutSeconds: 5
          lifecycle:
            # Lets requests drain before SIGTERM stops the peer. Needs Kubernetes 1.30.
            preStop:
              sleep: { seconds: 5 }
