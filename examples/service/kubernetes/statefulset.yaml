# State on a volume per pod. It survives the loss of all pods.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  replicas: 3
  serviceName: orders-peers
  # After a full restart no pod is ready until a majority runs, so they must start together.
  podManagementPolicy: Parallel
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
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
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
            # A subdirectory, because a volume's root may hold lost+found.
            - name: DATA_DIRECTORY
              value: /data/quorate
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
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
