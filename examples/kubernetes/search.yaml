# One run on eight machines. Set the URL, then: kubectl create -f search.yaml; when all pods have ended: kubectl create -f merge.yaml
# A finished search only repeats its result. To start a new one, change /reports/search in both files.
apiVersion: batch/v1
kind: Job
metadata:
  name: goldeneye
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A pod whose machine was lost restarts and resumes its run. Findings do not restart it.
  backoffLimitPerIndex: 5
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: { operator: In, values: [1, 2, 3, 4] }
  template:
    spec:
      restartPolicy: Never
      securityContext: { fsGroup: 1000 }
      containers:
        - name: goldeneye
          image: goldeneye
          imagePullPolicy: IfNotPresent
          args:
            [
              "run",
              "--shard",
              "$(JOB_COMPLETION_INDEX)/8",
              "--resume",
              "--out",
              "/reports/search/$(JOB_COMPLETION_INDEX)",
            ]
          env:
            - { name: GOLDENEYE_SUBJECT, value: "postgres://me@db.example:5432/lake" }
            # Without this, a server that is restarting when the pod starts fails the job.
            - { name: GOLDENEYE_WAIT, value: "10m" }
            - { name: GOLDENEYE_SEED, value: "1" }
            - { name: GOLDENEYE_CASES, value: "10000" }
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
  # Pods on all machines write to this volume.
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 10Gi } }
