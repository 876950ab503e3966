apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: keeper-backup, namespace: keeper }
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 50Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: keeper-backup, namespace: keeper }
spec:
  schedule: "0 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 1800
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            fsGroup: 1000
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: keeper:0.15.0
              command: [keeper-backup, /var/lib/keeper-backup, "168"]
              env:
                - name: KEEPER_ENDPOINTS
                  value: keeper-0.keeper.keeper.svc:7400,keeper-1.keeper.keeper.svc:7400,keeper-2.keeper.keeper.svc:7400
                - { name: KEEPER_CACERT, value: /etc/keeper/clients-ca.pem }
                - { name: KEEPER_TOKEN_FILE, value: /etc/keeper/backup.token }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: backup, mountPath: /var/lib/keeper-backup }
                - { name: access, mountPath: /etc/keeper, readOnly: true }
          volumes:
            - { name: backup, persistentVolumeClaim: { claimName: keeper-backup } }
            - { name: access, secret: { secretName: keeper-backup } }
