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
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      serviceAccountName: orders
      # The preStop hook's 5 s, the drain's 20 s, and up to 45 s for late jobs, afterDrain and stop().
      terminationGracePeriodSeconds: 75
      # With the container's, this passes the `restricted` level of Pod Security.
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      # Without matchLabelKeys, the scheduler counts the old pods, and a rollout undoes the spread.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app: orders
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app: orders
      # The scheduler applies neither constraint to nodes without a zone. This spreads pods there.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                matchLabelKeys: [pod-template-hash] # Needs Kubernetes 1.31.
                labelSelector:
                  matchLabels:
                    app: orders
      containers:
        - name: orders
          image: orders:1
          ports:
            - { name: http, containerPort: 8080 }
            # The peer runs in the container that declares its port.
            - { name: quorate, containerPort: 7400, protocol: TCP }
            - { name: quorate-udp, containerPort: 7400, protocol: UDP }
          resources:
            # No CPU limit: a throttled peer misses heartbeats.
            requests: { cpu: 250m, memory: 256Mi }
            # Fits the storeBytes of 16 MiB below. Raise both together.
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          env:
            - name: QUORATE_SECRET
              valueFrom:
                secretKeyRef: { name: orders, key: secret }
            # The command needs the name, which the program has in its code.
            - { name: QUORATE_CLUSTER, value: orders }
            - { name: QUORATE_LISTEN, value: "0.0.0.0:7400" }
            - { name: QUORATE_KUBERNETES, value: app=orders }
            - { name: QUORATE_DATA, value: memory }
            - { name: QUORATE_LIMITS, value: storeBytes=16777216 }
            # The loss of all pods loses the queue's items. statefulset.yaml keeps them.
            - { name: QUORATE_ACCEPT_RISKS, value: queue-in-memory }
            # Kubernetes 1.35 copies this label from the node. Without it, the peer has no zone.
            - name: QUORATE_ZONE
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" }
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /live, port: http }
            timeoutSeconds: 5
            # A stuck main thread ignores SIGTERM.
            terminationGracePeriodSeconds: 10
          lifecycle:
            # Lets requests drain before SIGTERM stops the peer. Needs Kubernetes 1.30.
            preStop:
              sleep: { seconds: 5 }
