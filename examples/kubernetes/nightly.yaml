# New cases every night, for an hour. Set the URL, then: kubectl apply -f nightly.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: goldeneye-nightly
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A pod whose machine was lost restarts and resumes its run. Findings do not restart it.
      backoffLimit: 5
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: { operator: In, values: [1, 2, 3, 4] }
      template:
        spec:
          restartPolicy: Never
          securityContext: { fsGroup: 1000 }
          containers:
            - name: goldeneye
              image: goldeneye
              imagePullPolicy: IfNotPresent
              args: ["run", "--duration", "1h", "--resume", "--out", "/reports/$(JOB_NAME)"]
              env:
                - { name: GOLDENEYE_SUBJECT, value: "postgres://me@db.example:5432/lake" }
                # Without this, a server that is restarting when the pod starts fails the job.
                - { name: GOLDENEYE_WAIT, value: "10m" }
                - name: JOB_NAME
                  valueFrom:
                    { fieldRef: { fieldPath: "metadata.labels['batch.kubernetes.io/job-name']" } }
              # A secret with PGPASSWORD, if the URL needs a password.
              envFrom:
                - secretRef: { name: goldeneye, optional: true }
              volumeMounts:
                - { name: reports, mountPath: /reports }
          volumes:
            - name: reports
              persistentVolumeClaim: { claimName: goldeneye-reports }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: goldeneye-reports
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 10Gi } }
