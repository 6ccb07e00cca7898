# Merges the shards of search.yaml into one run: kubectl logs job/goldeneye-merge prints its result. It fails if there are findings.
apiVersion: batch/v1
kind: Job
metadata:
  name: goldeneye-merge
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: { fsGroup: 1000 }
      containers:
        - name: goldeneye
          image: goldeneye
          imagePullPolicy: IfNotPresent
          args: ["report", "merge", "/reports/search", "--out", "/reports"]
          volumeMounts:
            - { name: reports, mountPath: /reports }
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: goldeneye-reports }
