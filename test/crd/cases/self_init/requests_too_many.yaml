# At most 64 calls.
# expect: refused
# message: spec.selfInit.requests: Too many: 65: must have at most 64 items
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: requests-too-many
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  selfInit:
    enabled: true
    requests:
    - name: r0
      operation: update
      path: secret/a
      data:
        k: v
    - name: r1
      operation: update
      path: secret/a
      data:
        k: v
    - name: r2
      operation: update
      path: secret/a
      data:
        k: v
    - name: r3
      operation: update
      path: secret/a
      data:
        k: v
    - name: r4
      operation: update
      path: secret/a
      data:
        k: v
    - name: r5
      operation: update
      path: secret/a
      data:
        k: v
    - name: r6
      operation: update
      path: secret/a
      data:
        k: v
    - name: r7
      operation: update
      path: secret/a
      data:
        k: v
    - name: r8
      operation: update
      path: secret/a
      data:
        k: v
    - name: r9
      operation: update
      path: secret/a
      data:
        k: v
    - name: r10
      operation: update
      path: secret/a
      data:
        k: v
    - name: r11
      operation: update
      path: secret/a
      data:
        k: v
    - name: r12
      operation: update
      path: secret/a
      data:
        k: v
    - name: r13
      operation: update
      path: secret/a
      data:
        k: v
    - name: r14
      operation: update
      path: secret/a
      data:
        k: v
    - name: r15
      operation: update
      path: secret/a
      data:
        k: v
    - name: r16
      operation: update
      path: secret/a
      data:
        k: v
    - name: r17
      operation: update
      path: secret/a
      data:
        k: v
    - name: r18
      operation: update
      path: secret/a
      data:
        k: v
    - name: r19
      operation: update
      path: secret/a
      data:
        k: v
    - name: r20
      operation: update
      path: secret/a
      data:
        k: v
    - name: r21
      operation: update
      path: secret/a
      data:
        k: v
    - name: r22
      operation: update
      path: secret/a
      data:
        k: v
    - name: r23
      operation: update
      path: secret/a
      data:
        k: v
    - name: r24
      operation: update
      path: secret/a
      data:
        k: v
    - name: r25
      operation: update
      path: secret/a
      data:
        k: v
    - name: r26
      operation: update
      path: secret/a
      data:
        k: v
    - name: r27
      operation: update
      path: secret/a
      data:
        k: v
    - name: r28
      operation: update
      path: secret/a
      data:
        k: v
    - name: r29
      operation: update
      path: secret/a
      data:
        k: v
    - name: r30
      operation: update
      path: secret/a
      data:
        k: v
    - name: r31
      operation: update
      path: secret/a
      data:
        k: v
    - name: r32
      operation: update
      path: secret/a
      data:
        k: v
    - name: r33
      operation: update
      path: secret/a
      data:
        k: v
    - name: r34
      operation: update
      path: secret/a
      data:
        k: v
    - name: r35
      operation: update
      path: secret/a
      data:
        k: v
    - name: r36
      operation: update
      path: secret/a
      data:
        k: v
    - name: r37
      operation: update
      path: secret/a
      data:
        k: v
    - name: r38
      operation: update
      path: secret/a
      data:
        k: v
    - name: r39
      operation: update
      path: secret/a
      data:
        k: v
    - name: r40
      operation: update
      path: secret/a
      data:
        k: v
    - name: r41
      operation: update
      path: secret/a
      data:
        k: v
    - name: r42
      operation: update
      path: secret/a
      data:
        k: v
    - name: r43
      operation: update
      path: secret/a
      data:
        k: v
    - name: r44
      operation: update
      path: secret/a
      data:
        k: v
    - name: r45
      operation: update
      path: secret/a
      data:
        k: v
    - name: r46
      operation: update
      path: secret/a
      data:
        k: v
    - name: r47
      operation: update
      path: secret/a
      data:
        k: v
    - name: r48
      operation: update
      path: secret/a
      data:
        k: v
    - name: r49
      operation: update
      path: secret/a
      data:
        k: v
    - name: r50
      operation: update
      path: secret/a
      data:
        k: v
    - name: r51
      operation: update
      path: secret/a
      data:
        k: v
    - name: r52
      operation: update
      path: secret/a
      data:
        k: v
    - name: r53
      operation: update
      path: secret/a
      data:
        k: v
    - name: r54
      operation: update
      path: secret/a
      data:
        k: v
    - name: r55
      operation: update
      path: secret/a
      data:
        k: v
    - name: r56
      operation: update
      path: secret/a
      data:
        k: v
    - name: r57
      operation: update
      path: secret/a
      data:
        k: v
    - name: r58
      operation: update
      path: secret/a
      data:
        k: v
    - name: r59
      operation: update
      path: secret/a
      data:
        k: v
    - name: r60
      operation: update
      path: secret/a
      data:
        k: v
    - name: r61
      operation: update
      path: secret/a
      data:
        k: v
    - name: r62
      operation: update
      path: secret/a
      data:
        k: v
    - name: r63
      operation: update
      path: secret/a
      data:
        k: v
    - name: r64
      operation: update
      path: secret/a
      data:
        k: v
