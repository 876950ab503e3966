# Three keepers in the namespace `keeper`. ../README.md lists the Secrets that they need.
apiVersion: v1
kind: Service
metadata: { name: keeper, namespace: keeper }
spec:
  clusterIP: None
  # Keepers must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: { app: keeper }
  ports:
    - { name: client, port: 7400 }
    - { name: peer, port: 7401 }
    - { name: https, port: 7480 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: keeper, namespace: keeper }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: keeper }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: keeper, namespace: keeper }
spec:
  serviceName: keeper
  replicas: 3
  podManagementPolicy: OrderedReady
  # DNS caches must forget a pod's old address before the next pod stops.
  minReadySeconds: 30
  selector:
    matchLabels: { app: keeper }
  template:
    metadata:
      labels: { app: keeper }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: keeper }
      containers:
        - name: keeper
          image: keeper:0.15.0
          command: [keeper-pod-start]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - name: HOSTS
              value: keeper-0.keeper.keeper.svc keeper-1.keeper.keeper.svc keeper-2.keeper.keeper.svc
            # Not a file: `fsGroup` lets the group read mounted files, and a keeper refuses such a key file.
            - name: KEEPER_SECRET_KEY
              valueFrom:
                secretKeyRef: { name: keeper-sealing, key: secret.key }
          ports:
            - { name: client, containerPort: 7400 }
            - { name: peer, containerPort: 7401 }
            - { name: https, containerPort: 7480 }
          startupProbe:
            httpGet: { scheme: HTTPS, port: https, path: /healthz }
            periodSeconds: 2
            failureThreshold: 150
          # Not /readyz: a restart does not help a keeper that lacks a majority.
          livenessProbe:
            httpGet: { scheme: HTTPS, port: https, path: /healthz }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            exec: { command: [keeper-pod-ready] }
            periodSeconds: 5
            timeoutSeconds: 10
          # No CPU limit: a throttled leader misses its heartbeats.
          resources:
            requests: { cpu: "2", memory: 4Gi }
            limits: { memory: 4Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/keeper }
            - { name: tls, mountPath: /etc/keeper, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tls, secret: { secretName: keeper-tls } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
