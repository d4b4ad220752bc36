# Stands for the chart of the other operator: the objects of it that a take-over changes.
apiVersion: v2
name: openbao-operator
version: 0.6.3
