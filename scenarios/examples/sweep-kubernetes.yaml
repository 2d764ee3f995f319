# A sweep in 16 parts as an indexed job of Kubernetes. The claim holds the project, built, with grid.yaml and the data files in
# it; every part writes a folder of its own there. When all are done, on the same volume:
#   ./egoist sim merge results/grid.part-* --out results/grid
apiVersion: batch/v1
kind: Job
metadata:
  name: egoist-grid
spec:
  completions: 16
  parallelism: 8
  completionMode: Indexed
  backoffLimit: 32 # a part that was killed goes on from its finished simulations
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: egoist
          image: eclipse-temurin:17-jdk
          workingDir: /shared/egoist
          command: [bash, -c]
          args:
            - >-
              exec "${EGOIST:-./egoist}" sim run grid.yaml --shard "$((JOB_COMPLETION_INDEX + 1))/16"
              --out "results/grid.part-$((JOB_COMPLETION_INDEX + 1))" -j 2 --quiet
          env:
            - name: JDK_JAVA_OPTIONS
              value: -Xmx3g
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 4Gi}
          volumeMounts:
            - {name: shared, mountPath: /shared}
      volumes:
        - name: shared
          persistentVolumeClaim: {claimName: egoist}
