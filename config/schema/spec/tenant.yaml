# OpenBaoTenant.spec.

TenantSpec:
  description: The desired state.
  type: object
  required: [targetNamespace]
  properties:
    targetNamespace:
      $feature: tenants
      description: >-
        Namespace to prepare. A tenant outside the operator's namespace may name only its own namespace. It
        cannot be changed later.
      type: string
      minLength: 1
      maxLength: 63
      x-kubernetes-validations:
      - rule: self == oldSelf
        message: >-
          cannot be changed, because rights would stay behind in the old namespace; delete this tenant and
          create another one
    quota:
      $feature: tenants
      description: >-
        ResourceQuota of the namespace; absent means 50 pods, requests of 20 CPUs and 64Gi, limits of 40
        CPUs and 128Gi.
      type: object
      properties:
        hard:
          description: >-
            Limit of each resource or object count, for example pods: "50" or requests.cpu: "20".
          type: object
          additionalProperties:
            $ref: Quantity
            description: Limit.
        scopes:
          description: Scopes a pod must have to be counted, for example NotTerminating; absent counts all.
          type: array
          items:
            description: One scope.
            type: string
        scopeSelector:
          description: Conditions on scopes, with operators.
          type: object
          x-kubernetes-map-type: atomic
          properties:
            matchExpressions:
              description: Conditions that must all hold.
              type: array
              items:
                description: One condition.
                type: object
                required: [operator, scopeName]
                properties:
                  scopeName:
                    description: Scope the condition is about, for example PriorityClass.
                    type: string
                  operator:
                    description: In, NotIn, Exists or DoesNotExist.
                    type: string
                  values:
                    description: Values for In and NotIn.
                    type: array
                    items:
                      description: One value.
                      type: string
    limitRange:
      $feature: tenants
      description: >-
        LimitRange of the namespace; absent means limits of 500m and 512Mi and requests of 100m and 128Mi
        for containers that set none.
      type: object
      required: [limits]
      properties:
        limits:
          description: Limits, one entry for each type of object.
          type: array
          items:
            description: Limits of one type of object.
            type: object
            required: [type]
            properties:
              type:
                description: Container, Pod or PersistentVolumeClaim.
                type: string
              default:
                description: Limit that a container without one gets.
                type: object
                additionalProperties:
                  $ref: Quantity
                  description: Amount of this resource.
              defaultRequest:
                description: Request that a container without one gets.
                type: object
                additionalProperties:
                  $ref: Quantity
                  description: Amount of this resource.
              max:
                description: Largest allowed amount.
                type: object
                additionalProperties:
                  $ref: Quantity
                  description: Amount of this resource.
              min:
                description: Smallest allowed amount.
                type: object
                additionalProperties:
                  $ref: Quantity
                  description: Amount of this resource.
              maxLimitRequestRatio:
                description: Largest allowed ratio of limit to request.
                type: object
                additionalProperties:
                  $ref: Quantity
                  description: Amount of this resource.
